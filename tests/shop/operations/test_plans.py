"""No statement reads more because its table has grown, not even while the planner still knows the table as empty.

Each statement runs on a small and on a large table, without an ANALYZE since there were a few finished rows. The rows
and pages that its plan touches are compared; time is not.
"""

import asyncio
import importlib
import json
import pkgutil
import re
from collections.abc import Awaitable, Callable, Iterator
from datetime import UTC, date, datetime, timedelta
from typing import Any
from uuid import UUID

import pytest
from sqlalchemy import ClauseElement, text
from sqlalchemy.dialects.postgresql import asyncpg
from sqlalchemy.sql import Executable

from chassis.data import Database
from chassis.effects import leases
from chassis.messaging.publishing import relay
from chassis.schema import sidecar
from chassis.testing.databases import settings_at
from chassis.timers.table import StoredTimer

FEW, SMALL, LARGE = 100, 500, 4_000  # rows, half of them finished
BATCH = 50  # values of each parameter that is an array
MORE = 2  # times as much may be touched: indexes are deeper

READ_ALL = {
    "PENDING": "a person lists what waits",
    "LIST": "a person lists what is parked",
    "UP_TO": "a person replays what is parked",
    "PUBLISHED": "a person republishes a time",
    "OTHER_WRITERS": "once before a rebuild",
    "UNFINISHED_EFFECT": "once before a rebuild",
    "WITHDRAWN": "once after a backfill",
    "MAKE_DUE": "once, when a dependency has recovered",
    "RETRIES": "ranks the due timers, only after a step in which some have failed",
    "WAITING": "counts what is pending",
    "PENDING_BY_STATE": "counts what is pending",
    "SAMPLE": "counts what is pending",
    "SAMPLE_DRAINED": "counts what is pending",
    "UNPAID": "reads what is pending, which load shedding limits; only with a quota",
    "BACKLOG": "counts what is pending",
    "COUNT_DISPUTED": "reads the payments that are being polled, every 10 s",
    "INTAKE": "an erasure waits for what is pending",
    "IS_COMING": "reads what is pending, for a sidecar's unknown subject; the backlog drains without waiting for it",
    "INVALID_IDS": "reads what is pending, every 15 s",
    "BOOKED": "a whole day",
    "UNPOLLED": "the calls of three days, once a day",
    "ADVANCE": "for tests",
    "DROP_SUSPECTS": "once an hour",
}

# The nth row of each table, `done` or not. Ids are of today's partition.
KEY = """
    CREATE FUNCTION key(n bigint) RETURNS uuid LANGUAGE sql IMMUTABLE AS
    $$ SELECT CAST(left(CAST(day_floor(DATE '{day}') AS text), 24) || lpad(to_hex(n), 12, '0') AS uuid) $$
"""
ROWS = {
    "outbox (id, shard, type, subject, sequence, data, correlation_id, published_at)": (
        "key(n), n % 4, 'x', key(n), 1, '{}', key(n), done"
    ),
    "inbox (id, source, type, subject, sequence)": "key(n), 'x', 'x', key(n), 1",
    "effects (id, kind, subject, aggregate_id, payload, partition, correlation_id, done_at)": (
        "key(n), 'x', key(n), key(n), '{}', 0, key(n), done"
    ),
    "idempotency (caller, route, key, command_id, request_hash)": "CAST(n AS text), 'x', 'x', key(n), ''",
    "suspects (id)": "key(n)",
    "timers (aggregate_id, kind, payload, correlation_id, due_at, next_attempt_at)": (
        "key(n), 'x', '{}', key(n), now(), now() + INTERVAL '1 day' * CAST(done IS NOT NULL AS int)"
    ),
    "parked (id, source, type, subject, body, reason, state, failure_kind, retry_at)": (
        "key(n), 'x', 'x', key(n), '', '', CASE WHEN done IS NULL THEN 'retrying' ELSE 'dead' END, 'x',"
        " CASE WHEN done IS NULL THEN now() END"
    ),
    "chassis_intake (type, subject, key, data)": "'x', key(n), 'x', '{}'",
    "quarantine (subject)": "key(n)",
    "invalidations (cache, key, version)": "'x', CAST(n AS text), 1",
    "products (sku, name, price_cents, currency, version)": "CAST(n AS text), 'x', 1, 'EUR', 1",
    "stock (sku, stocked, available, reserved, sold)": "CAST(n AS text), 1, 1, 0, 0",
    "orders (id, partition, version, customer, email, items, total_cents, currency, created_at, expires_at, status)": (
        "key(n), 0, 1, CAST(n AS text), '', '[]', 1, 'EUR', now() - INTERVAL '1 hour', now(),"
        " CASE WHEN done IS NULL THEN 'pending' ELSE 'confirmed' END"
    ),
    "payments (id, partition, version, customer, amount_cents, currency, email, captured_at, status)": (
        "key(n), 0, 1, CAST(n AS text), 1, 'EUR', '', done, CASE WHEN done IS NULL THEN 'pending' ELSE 'captured' END"
    ),
}
# Values of parameters by name, where the type does not tell enough.
NAMED = {
    "kinds": ["x"],
    "types": ["x"],
    "known": ["x"],
    "partitions": [0, 1, 2, 3],
    "currency": "EUR",
    "age": 0,  # as if the tables had grown over days; otherwise the result depends on how fast this test is
    "limit": 32,
    "before_seq": 10**9,
    "batch": 100,
    "last": 20,
    "kind": "x",
    "state": "retrying",
    "window": 20,
    "lost_at": datetime(2999, 1, 1, tzinfo=UTC),
    "parent": "outbox",
    "table": "timers",
    "tables": ["timers"],
    "commands": ["SELECT"],
}
DIALECT: Any = asyncpg.dialect()  # type: ignore[no-untyped-call]
MODES = ("force_custom_plan", "force_generic_plan")
NEW = 10**9  # rows that no table has; the last writes of a transaction insert such
OWN_TABLES = """
    SELECT CAST(oid AS regclass) AS name FROM pg_class JOIN pg_stat_user_tables ON oid = relid WHERE relkind = 'r'
"""
EXPLAIN = """
    LOAD 'auto_explain';
    SET auto_explain.log_min_duration = 0; SET auto_explain.log_analyze = on; SET auto_explain.log_buffers = on;
    SET auto_explain.log_timing = off;
    SET auto_explain.log_format = json; SET auto_explain.log_level = notice;
"""


def statements(*packages: str) -> Iterator[tuple[str, ClauseElement]]:
    """Every statement that a module of these packages holds, by its name."""
    known = set()
    for package in packages:
        for found in pkgutil.walk_packages(importlib.import_module(package).__path__, f"{package}."):
            if found.name.rpartition(".")[2] in ("app", "__main__", "env") or re.search(
                "migrations|versions", found.name
            ):
                continue  # importing these runs something
            for name, held in vars(importlib.import_module(found.name)).items():
                for each in held if isinstance(held, tuple) else (held,):
                    if each is leases.LEASE:  # a template; test_chassis_effect_isolation.py fills the other lanes
                        for newest in (False, True):
                            yield f"LEASE {newest=}", leases._lease_statement(leases.Lane.NEW, newest_first=newest)
                    elif isinstance(each, str) and each.lstrip().startswith(("INSERT INTO", "UPDATE")):
                        yield f"{found.name}.{name}", text(each)
                    elif isinstance(each, ClauseElement) and isinstance(each, Executable) and each not in known:
                        known.add(each)
                        yield f"{found.name}.{name}", each


def key(n: int) -> UUID:
    """The id of the nth row, as the function `key` of the database."""
    midnight = datetime.combine(date.today(), datetime.min.time(), UTC)  # noqa: DTZ011  the server's days are UTC, too
    return UUID(f"{int(midnight.timestamp() * 1000):012x}{n:020x}")


def value(name: str, kind: str, first: int) -> Any:
    """A value for a parameter of this type: about the nth row, or about a batch from there on."""
    if name.startswith(("outbox_", "effects_")):
        first = NEW
    if name in NAMED:
        return NAMED[name]
    if kind.endswith("[]"):
        return [value("", kind.removesuffix("[]"), first + n) for n in range(BATCH)]
    now = datetime.now(UTC)
    known = {"uuid": key(first), "text": str(first), "varchar": str(first), "jsonb": "{}", "bytea": b"", "bool": True}
    return {**known, "name": "timers", "timestamptz": now - timedelta(days=1), "date": now.date()}.get(kind, 1)


def rows(node: dict[str, Any]) -> int:
    """The rows that a plan has looked at."""
    each: int = sum(count for name, count in node.items() if name.startswith(("Actual Rows", "Rows Removed")))
    return each * int(node["Actual Loops"]) + sum(map(rows, node.get("Plans", ())))


class Tables:
    """A service's tables, to which rows are added. Statements are prepared once, as a service's connections do it."""

    def __init__(self, sql: Any) -> None:
        self.rows = 0
        self._sql = sql
        self._prepared: dict[ClauseElement, Any] = {}
        self._plans: list[dict[str, Any]] = []
        sql.add_log_listener(self._note)

    def _note(self, _: object, message: Any) -> None:
        _, found, plan = message.message.partition("plan:\n")
        if found:
            self._plans.append(json.loads(plan)["Plan"])

    async def fill(self, rows: int, *, done: str) -> None:
        """Add rows up to this number; `done` is an SQL condition."""
        existing = {row["relname"] for row in await self._sql.fetch("SELECT relname FROM pg_class")}
        for table, columns in ROWS.items():
            if table.partition(" ")[0] in existing:
                await self._sql.execute(f"""
                    INSERT INTO {table} SELECT {columns}
                    FROM (SELECT n, CASE WHEN {done} THEN now() END AS done
                          FROM generate_series({self.rows + 1}, {rows}) AS n) AS row
                """)  # noqa: S608  constants of this module
        self.rows = rows

    async def touched(self, statement: ClauseElement) -> int:
        """Run a statement about the last rows, undo it, and return how many rows and pages it has touched."""
        transaction = self._sql.transaction()
        await transaction.start()
        if statement is relay.FETCH:
            await self._run(relay.LOCK)  # it also sets what the planner may do
        self._plans.clear()
        await self._run(statement)
        await transaction.rollback()
        await asyncio.sleep(0)  # the driver calls its listeners later
        return sum(rows(plan) + plan["Shared Hit Blocks"] + plan["Shared Read Blocks"] for plan in self._plans)

    async def _run(self, statement: ClauseElement) -> None:
        compiled: Any = statement.compile(dialect=DIALECT)
        if statement not in self._prepared:
            self._prepared[statement] = await self._sql.prepare(str(compiled))
        prepared = self._prepared[statement]
        parameters = zip(compiled.positiontup or (), prepared.get_parameters(), strict=True)
        first = self.rows - BATCH
        await prepared.fetch(*(compiled.params[name] or value(name, kind.name, first) for name, kind in parameters))


@pytest.mark.parametrize(("service", "packages"), [("order", ("chassis", "order")), ("payment", ("payment",))])
async def test_a_statement_reads_no_more_rows_because_its_table_has_grown(
    database_of: Callable[[str], Awaitable[Database]], database_address: str, service: str, packages: tuple[str, ...]
) -> None:
    await (await database_of(service)).close()
    database = Database(settings_at(database_address, f"test_{service}"))  # auto_explain needs the superuser
    async with database.engines["primary"].begin() as connection:
        await connection.run_sync(StoredTimer.metadata.create_all, [StoredTimer.__table__])
    async with database.engines["primary"].connect() as connection:
        sql: Any = (await connection.get_raw_connection()).driver_connection
        await sql.execute(KEY.format(day=datetime.now(UTC).date()))
        await sql.execute(
            ";".join(each for each in sidecar.STATEMENTS if re.search("CREATE (TABLE|FUNCTION subject_of)", each))
        )
        await sql.execute("CREATE TABLE chassis_origin (table_oid oid, resumed_at timestamptz)")
        for row in await sql.fetch(OWN_TABLES):  # autovacuum would change the statistics at a random moment
            await sql.execute(f"ALTER TABLE {row['name']} SET (autovacuum_enabled = off)")
        tables, found = Tables(sql), dict(statements(*packages))
        await tables.fill(FEW, done="true")
        await sql.execute(f"ANALYZE; {EXPLAIN}")
        counts: dict[tuple[str, str], list[int]] = {(name, mode): [] for name in found for mode in MODES}
        for size in (FEW, SMALL, LARGE):
            await tables.fill(size, done="n % 2 = 0")
            for (name, mode), touched in counts.items():
                await sql.execute(f"SET plan_cache_mode = {mode}")
                touched.append(await tables.touched(found[name]))
    await database.close()
    grown = {
        each: touched
        for each, touched in counts.items()
        if touched[2] > (3 * LARGE // SMALL if each[0].rpartition(".")[2] in READ_ALL else MORE) * touched[1] + BATCH
    }
    assert not grown, "\n".join(f"{name}, {mode}: {touched}" for (name, mode), touched in grown.items())
