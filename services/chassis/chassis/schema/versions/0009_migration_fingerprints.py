"""What each of a service's migrations did when it was applied (`chassis.schema.branches`)."""

STATEMENTS = ("ALTER TABLE IF EXISTS applied_migrations ADD COLUMN fingerprint text",)
