"""Which file each of a service's migrations came from (`chassis.schema.branches`)."""

STATEMENTS = ("ALTER TABLE IF EXISTS applied_migrations ADD COLUMN file text, ADD COLUMN checksum text",)
