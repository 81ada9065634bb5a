"""The start of each subscription, and the mark of an event that is sent again (`chassis.schema.subscriptions`)."""

STATEMENTS = (
    "CREATE TABLE chassis_subscriptions (type text PRIMARY KEY, since timestamptz NOT NULL)",
    """
    DO $$ BEGIN
        IF to_regclass('applied_migrations') IS NOT NULL THEN
            INSERT INTO chassis_subscriptions SELECT '', coalesce(min(applied_at), now()) FROM applied_migrations;
        END IF;
    END $$
    """,
    # A restore to an earlier time has added the column already.
    "ALTER TABLE outbox ADD COLUMN IF NOT EXISTS resent boolean NOT NULL DEFAULT false",
)
