"""The tables whose rows a restore carries over, and the rows that wait to be written (`chassis.restores`)."""

STATEMENTS = (
    "CREATE TABLE chassis_carried_tables (name text PRIMARY KEY)",
    # A restore to a time before this migration creates this table itself.
    """
    CREATE TABLE IF NOT EXISTS chassis_carried (
        position bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        name text NOT NULL,
        record jsonb NOT NULL
    )
    """,
)
