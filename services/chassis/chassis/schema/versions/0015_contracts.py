"""The contracts that were deployed, and the fields that only newer code reads (`chassis.schema.contracts`)."""

STATEMENTS = (
    """
    CREATE TABLE chassis_contracts (digest text PRIMARY KEY, snapshot text NOT NULL, deployed_at timestamptz NOT NULL)
    """,
    "CREATE TABLE chassis_new_fields (field text PRIMARY KEY)",
)
