"""The erasures of personal data (`chassis.personal`)."""

STATEMENTS = (
    """
    CREATE TABLE chassis_erasures (
        id uuid PRIMARY KEY,
        partition integer NOT NULL,
        version integer NOT NULL,
        user_id text NOT NULL,
        round integer NOT NULL,
        requested_by text,
        requested_at timestamptz,
        completed_at timestamptz,
        due_at timestamptz,
        last_subject uuid,
        batch jsonb NOT NULL,
        reports jsonb NOT NULL,
        waiting_for jsonb NOT NULL
    )
    """,
    "CREATE INDEX IF NOT EXISTS chassis_erasures_due ON chassis_erasures (due_at) WHERE due_at IS NOT NULL",
)
