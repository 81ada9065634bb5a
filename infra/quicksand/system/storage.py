"""A service's temporary database: migrated once, with a virtual `now()`, and reset before each simulated run."""

import asyncio
import re
import secrets
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from datetime import datetime
from urllib.parse import unquote, urlsplit

import asyncpg
from pydantic import SecretStr

from chassis.data import Database, DatabaseSettings
from chassis.schema.migrations import upgrade
from chassis.schema.namespace import sidecar_schema
from chassis.schema.tables import TABLES as CHASSIS_SQL
from chassis.testing.provisioning import Logins, ProvisioningError, connected, drop, provision
from quicksand.base.errors import StackError
from quicksand.base.services import SERVICES, SIDECARS
from quicksand.clients.database import Connection
from quicksand.system import state
from quicksand.system.clock import EPOCH
from quicksand.system.state import State, Table

MAX_WATCHED_ROWS = 200  # a table that starts with more rows is not tracked: reading it would slow down every step
RESETS_PER_TRUNCATE = 50  # most resets use DELETE, which is much faster; an occasional TRUNCATE removes the dead rows
CHASSIS_TABLES = {*re.findall(r"CREATE TABLE (\w+)", CHASSIS_SQL), "timers", "alembic_version"}

# This search path makes the functions in `virtual` hide those of `pg_catalog`, also in the migrations' column defaults.
SETTINGS = ("search_path = public, virtual, pg_catalog", "synchronous_commit = off", "timezone = 'UTC'", "jit = off")
CLOCK = """
    CREATE SCHEMA virtual; GRANT USAGE ON SCHEMA virtual TO PUBLIC;
    CREATE SEQUENCE virtual.clock; GRANT SELECT ON virtual.clock TO PUBLIC
"""
CLOCK_FUNCTIONS = ("now", "transaction_timestamp", "statement_timestamp", "clock_timestamp")
CLOCK_FUNCTION = """
    CREATE FUNCTION virtual.{name}() RETURNS timestamptz STABLE LANGUAGE plpgsql
    AS $$ BEGIN RETURN to_timestamp(pg_sequence_last_value('virtual.clock') / 1000.0); END $$
"""
RANDOM_UUID = """
    CREATE SEQUENCE virtual.ids; GRANT USAGE ON virtual.ids TO PUBLIC;
    CREATE FUNCTION virtual.gen_random_uuid() RETURNS uuid LANGUAGE sql AS $$
        SELECT CASE current_setting('transaction_read_only') WHEN 'on' THEN pg_catalog.gen_random_uuid() ELSE CAST(
            overlay(overlay(md5('{service} ' || nextval('virtual.ids')) PLACING '4' FROM 13) PLACING '8' FROM 17)
        AS uuid) END $$
"""
TABLES = """
    SELECT CAST(CAST(pg_class.oid AS regclass) AS text) AS name,
           array_agg(quote_ident(attname) ORDER BY attnum) FILTER (WHERE attnum = ANY(indkey)) AS key,
           array_agg(quote_ident(attname)) FILTER (WHERE attgenerated = '') AS columns,
           array_agg(attname) FILTER (WHERE atttypid = CAST('timestamptz' AS regtype)) AS times
    FROM pg_class JOIN pg_attribute ON attrelid = pg_class.oid AND attnum > 0 AND NOT attisdropped
         LEFT JOIN pg_index ON indrelid = pg_class.oid AND indisprimary
    WHERE relkind IN ('r', 'p') AND NOT relispartition
      AND CAST(CAST(relnamespace AS regnamespace) AS text) !~ '^(pg_|information_schema$|virtual$)'
      AND NOT EXISTS (SELECT FROM pg_depend WHERE objid = pg_class.oid AND deptype = 'e')  -- an extension's own
    GROUP BY 1 ORDER BY 1
"""
SEQUENCES = """
    SELECT format('SELECT setval(%L, %s, %L)', format('%I.%I', schemaname, sequencename),
                  coalesce(last_value, start_value), last_value IS NOT NULL)
    FROM pg_sequences
"""
DAYS = "SELECT string_agg(tablename, ', ') FROM pg_tables WHERE tablename ~ '^(in|out)box_[0-9]{8}$'"


class Storage:
    """One service's database. `settings` has the service's login. `connection` is an admin's, and sees all rows."""

    def __init__(self, logins: Logins, connection: Connection, resetting: Connection) -> None:
        self.settings = logins.app
        self._owner = logins.owner
        self.connection = connection
        self._resetting = resetting  # skips triggers; switching that on `connection` would discard its cached plans
        self.watched: dict[str, Table] = {}
        self.watches_all = True
        self._now: datetime | None = None
        self._resets = 0

    async def migrate(self, service: str) -> None:
        functions = (CLOCK_FUNCTION.format(name=name) for name in CLOCK_FUNCTIONS)
        await self.connection.execute(";".join([CLOCK, *functions, RANDOM_UUID.format(service=service)]))
        await self.set_time(EPOCH)
        await asyncio.to_thread(upgrade, service, Database(self._owner))
        if days := await self.connection.fetchval(DAYS):  # drop the daily partitions, which only slow down planning
            await self.connection.execute(f"DROP TABLE {days}")
        # Use the virtual clock in the trigger too, because event ids derive from the commit time.
        if service in SIDECARS:
            trigger = f"{sidecar_schema(service)}.chassis_position_at_commit"
            await self.connection.execute(f"ALTER FUNCTION {trigger} SET search_path = virtual, pg_catalog")

    async def set_time(self, now: datetime) -> None:
        if now != self._now:
            await self.connection.execute("SELECT setval('virtual.clock', $1)", round(now.timestamp() * 1000))
            self._now = now

    async def keep_baseline(self) -> None:
        """Remember the rows and sequences as they are now, for `reset`. The clock is one of the sequences."""
        await self.set_time(EPOCH)
        tables = [Table(row[0], *(names or () for names in row[1:])) for row in await self.connection.fetch(TABLES)]
        inserts = []
        for number, table in enumerate(tables):
            columns, copy = ", ".join(table.columns), f"virtual.baseline_{number}"
            if rows := await self.connection.fetchval(f"SELECT count(*) FROM {table.name}"):  # noqa: S608  quoted
                await self.connection.execute(f"CREATE TABLE {copy} AS SELECT {columns} FROM {table.name}")  # noqa: S608  quoted
                inserts.append(f"INSERT INTO {table.name} ({columns}) OVERRIDING SYSTEM VALUE TABLE {copy}")
            if table.name not in CHASSIS_TABLES and rows <= MAX_WATCHED_ROWS:
                self.watched[table.name] = table
            elif table.name not in CHASSIS_TABLES:
                self.watches_all = False
        names = [table.name for table in tables]
        with suppress(asyncpg.InsufficientPrivilegeError):
            await self._resetting.execute("SET session_replication_role = replica")
        deletes = [f"DELETE FROM {name}" for name in names]  # noqa: S608  quoted
        await self._resetting.execute(f"PREPARE empty AS {_combined(deletes)}; PREPARE refill AS {_combined(inserts)}")
        self._truncate = f"TRUNCATE {', '.join(names)}"
        self._refill = ";".join(["EXECUTE refill", *(row[0] for row in await self.connection.fetch(SEQUENCES))])
        self._read = state.statement(self.watched, has_timers="timers" in names)

    async def reset(self) -> None:
        self._resets += 1
        empty = "EXECUTE empty" if self._resets % RESETS_PER_TRUNCATE else self._truncate
        await self._resetting.execute(f"{empty}; {self._refill}")
        self._now = EPOCH

    async def read(self) -> State:
        """Read the current state. Each event of the outbox is returned only once."""
        return State.model_validate_json(await self.connection.fetchval(self._read))


@asynccontextmanager
async def created(address: str, service: str) -> AsyncIterator[Storage]:
    """Create an empty database on the server at this URL, and drop it afterwards. Raises `StackError`."""
    name = f"system_{service}_{secrets.token_hex(4)}"
    try:
        url = urlsplit(address)
        settings = DatabaseSettings(
            hosts=f"{unquote(url.hostname or '')}:{url.port or 5432}",
            name=name,
            user=unquote(url.username or "postgres"),
            password=SecretStr(unquote(url.password or "")),
        )
        async with connected(settings, "postgres") as server:
            await server.execute(f"CREATE DATABASE {name}")
            await server.execute(";".join(f"ALTER DATABASE {name} SET {setting}" for setting in SETTINGS))
    except (ValueError, OSError, asyncpg.PostgresError) as error:
        raise StackError(
            f"no database can be created ({type(error).__name__}): set TEST_DATABASE_URL to"
            " postgresql://user:password@host:port, with a user who may create databases"
        ) from None
    try:
        declared = SERVICES[service]
        logins = await provision(settings, service, declared.extensions, roles=declared.test_with_roles)
        async with connected(settings) as connection, connected(settings) as resetting:
            yield Storage(logins, connection, resetting)
    except ProvisioningError as error:
        raise StackError(str(error)) from None
    finally:
        await drop(settings)


def _combined(statements: list[str]) -> str:
    """Combine the statements into one, so that foreign keys are checked only at the end."""
    return f"WITH {', '.join(f'_{number} AS ({each})' for number, each in enumerate(statements))} SELECT"
