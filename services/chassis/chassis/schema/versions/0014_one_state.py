"""The retry state is only in the columns of `parked`, and the relay's recovery only in `chassis_recovery`.

Code with `0004_relay_recovery` writes those itself, and reads the row of `idempotency` only while it exists. The index
`parked_subject` stays, because running instances would report it as missing.
"""

COMPATIBLE_FROM = "0004_relay_recovery"

STATEMENTS = (
    "DROP TRIGGER state_from_reason ON parked",
    "DROP FUNCTION chassis_state_from_reason",
    "ALTER TABLE parked ALTER COLUMN state SET DEFAULT 'dead'",
    # The row is locked in a statement of its own, so that the next one sees what a running relay has just saved.
    "SELECT FROM chassis_recovery FOR UPDATE",
    """
    WITH moved AS (DELETE FROM idempotency WHERE (caller, route, key) = ('', 'relay', 'marker') RETURNING headers)
    INSERT INTO chassis_recovery (lost_at, cursor)
    SELECT CAST(headers ->> 'lost_at' AS timestamptz), CAST(headers ->> 'cursor' AS uuid) FROM moved
    ON CONFLICT (id) DO UPDATE SET lost_at = excluded.lost_at, cursor = excluded.cursor
    """,
)
