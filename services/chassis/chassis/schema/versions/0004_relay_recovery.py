"""The state of the relay's recovery (`chassis.messaging.publishing.recovery_state`)."""

STATEMENTS = (
    """
    CREATE TABLE chassis_recovery (
        id smallint PRIMARY KEY DEFAULT 1 CHECK (id = 1),
        lost_at timestamptz,
        cursor uuid
    )
    """,
    """
    INSERT INTO chassis_recovery (lost_at, cursor)
    SELECT CAST(headers ->> 'lost_at' AS timestamptz), CAST(headers ->> 'cursor' AS uuid)
    FROM idempotency WHERE (caller, route, key) = ('', 'relay', 'marker')
    """,
)
