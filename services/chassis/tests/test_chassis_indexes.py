"""An index that the migrations have made is missed when it is gone, and only then."""

import pytest
from chassis_kit import Sql
from prometheus_client import REGISTRY

from chassis.data.database import Database
from chassis.runtime import Shared
from chassis.schema.indexes import Indexes, left_by
from chassis.schema.migrations import APPLIED_TABLE

MADE = "CREATE UNIQUE INDEX by_size ON things (size)\n  WHERE colour IS NOT NULL; -- not CREATE INDEX a ON b (c);\n"


@pytest.mark.parametrize(
    "later",
    [
        "DROP INDEX IF EXISTS other, by_size",
        "ALTER INDEX by_size RENAME TO other",
        "DROP TABLE things",
        "ALTER TABLE things RENAME TO others",
        "ALTER TABLE things DROP COLUMN colour",
        "ALTER TABLE things RENAME size TO length",
        "DROP FUNCTION length_of CASCADE",
    ],
)
def test_an_index_that_a_later_migration_may_have_removed_is_not_expected(later: str) -> None:
    assert left_by(MADE + later) == []


@pytest.mark.parametrize(
    "later",
    [
        "DROP INDEX other",
        "ALTER TABLE others DROP COLUMN size",
        "ALTER TABLE things DROP COLUMN weight",
        "ALTER TABLE things ALTER COLUMN size DROP NOT NULL",
        "CREATE FUNCTION f() RETURNS void AS $$ BEGIN; CREATE INDEX a ON b (c); DROP TABLE things; END $$",
    ],
)
def test_other_changes_leave_it_expected(later: str) -> None:
    statements = [index.statement for index in left_by(MADE + later)]
    assert statements == ["CREATE UNIQUE INDEX by_size ON things (size) WHERE colour IS NOT NULL"]


async def test_a_dropped_index_is_missed_unless_the_schema_is_newer_than_the_code(database: Database, sql: Sql) -> None:
    shared, indexes = Shared(), Indexes("maker")
    shared.put(database)
    indexes.join(shared)
    await indexes.open()

    async def missing() -> dict[str, str]:
        await indexes.compare()
        (gauge,) = [metric for metric in REGISTRY.collect() if metric.name == "database_index_missing"]
        return {sample.labels["index"]: sample.labels["statement"] for sample in gauge.samples if sample.value}

    applied = "INSERT INTO applied_migrations (revision, compatible_from) VALUES ($1, '0001')"
    await sql.execute(APPLIED_TABLE)
    try:
        await sql.execute(applied, "0002")
        assert await missing() == {}
        await sql.execute("DROP INDEX outbox_subject")
        assert await missing() == {"outbox_subject": "CREATE INDEX outbox_subject ON outbox (subject)"}
        await sql.execute(applied, "0003")
        assert await missing() == {}
    finally:
        await sql.execute("CREATE INDEX IF NOT EXISTS outbox_subject ON outbox (subject)")
        await sql.execute("DROP TABLE applied_migrations")
