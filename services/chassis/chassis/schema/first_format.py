"""Converts a database of the first released format to the schema that migration 0001 creates today.

Such a database has no table `applied_migrations`, and its migrations have since been squashed into 0001. Only the
chassis' tables differ. A service declares the last revision before the squash, as in
`migrations.FIRST_FORMAT = "0003"`.
"""

from typing import Any

from sqlalchemy import text

from chassis import engines
from chassis.data.cluster import TIMELINE
from chassis.schema.days import FUNCTIONS
from chassis.schema.tables import PARTITIONS

# Effects (durable jobs) now run in the order of `seq`. The first format ran them by id, so `seq` is filled in id order.
STATEMENTS = f"""
ALTER TABLE effects ADD COLUMN seq bigint;
UPDATE effects SET seq = numbered.seq
    FROM (SELECT id, row_number() OVER (ORDER BY id) AS seq FROM effects) AS numbered WHERE effects.id = numbered.id;
DROP INDEX effects_due, effects_open;
ALTER TABLE effects ALTER seq SET NOT NULL, ALTER seq ADD GENERATED ALWAYS AS IDENTITY,
    ADD COLUMN untried integer NOT NULL DEFAULT 0,
    ADD COLUMN open boolean GENERATED ALWAYS AS (done_at IS NULL) STORED;
SELECT setval(pg_get_serial_sequence('effects', 'seq'), 1 + (SELECT count(*) FROM effects), false);
CREATE INDEX effects_open ON effects (kind, seq) WHERE open;

ALTER TABLE idempotency RENAME customer TO caller;
CREATE INDEX parked_subject ON parked (subject);
CREATE INDEX invalidations_age ON invalidations (created_at);

ALTER TABLE heartbeat ADD COLUMN timeline integer;
UPDATE heartbeat SET timeline = {TIMELINE};
ALTER TABLE heartbeat ALTER timeline SET NOT NULL;

CREATE TABLE members (
    name text PRIMARY KEY,
    available boolean NOT NULL,
    since timestamptz NOT NULL DEFAULT now(),
    expires_at timestamptz NOT NULL
);
CREATE TABLE partitions (
    number smallint PRIMARY KEY,
    active boolean NOT NULL,
    holder text,
    generation bigint NOT NULL DEFAULT 0
);
INSERT INTO partitions (number, active) SELECT number, true FROM generate_series(0, {PARTITIONS - 1}) AS number;

DROP FUNCTION day_floor(date), make_days(date, integer), drop_days(text, date);
"""  # noqa: S608  constants of the chassis


def last_migration(service: str) -> tuple[str, ...]:
    """Return the service's `FIRST_FORMAT` revision as a tuple like Alembic's heads; empty if none is declared."""
    revision = getattr(engines.modules(service, "migrations")[0], "FIRST_FORMAT", None)
    return (revision,) if revision else ()


def convert(connection: Any, revision: str) -> None:
    """Convert the chassis' tables in this transaction, and set the database's Alembic revision."""
    for statement in (*STATEMENTS.split(";\n"), *FUNCTIONS):
        if statement.strip():
            connection.exec_driver_sql(statement)
    connection.execute(text("UPDATE alembic_version SET version_num = :revision"), {"revision": revision})
