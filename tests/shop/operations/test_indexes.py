"""An index that the migrations have made is missed when it is gone, and only then."""

from collections.abc import Awaitable, Callable

from prometheus_client import REGISTRY
from sqlalchemy import text

from chassis.data import Database
from chassis.runtime import Shared
from chassis.schema.indexes import Indexes
from chassis.testing.databases import as_owner


async def test_a_dropped_index_is_missed_unless_the_schema_is_newer_than_the_code(
    database_of: Callable[[str], Awaitable[Database]],
) -> None:
    database, shared, indexes = as_owner(await database_of("order")), Shared(), Indexes("order")
    shared.put(database)
    indexes.join(shared)
    await indexes.open()

    async def missing_after(statement: str) -> dict[str, str]:
        async with database.engines["primary"].begin() as connection:
            await connection.execute(text(statement))
        await indexes.compare()
        (gauge,) = [metric for metric in REGISTRY.collect() if metric.name == "database_index_missing"]
        return {sample.labels["index"]: sample.labels["statement"] for sample in gauge.samples if sample.value}

    assert await missing_after("SELECT 1") == {}
    made = "CREATE INDEX outbox_subject ON outbox (subject)"
    assert await missing_after("DROP INDEX outbox_subject") == {"outbox_subject": made}
    assert await missing_after("INSERT INTO applied_migrations (revision, compatible_from) VALUES ('x', '0001')") == {}
    await database.close()
