"""Carries the rows of the services' `CarriedOver` tables from the live databases into a recovered cluster.

The rows go into `chassis_carried` before that cluster replaces the live one, and the service writes them at its next
start. Rows that still wait there are carried, too. So at every step of a restore, the primary has all of them.
"""

from collections.abc import Collection, Iterator

from quicksand.base.services import HOSTED
from quicksand.base.waiting import until
from quicksand.stack import Report, Stack, StackError

PRIMARY_SECONDS = 60  # an election may be under way, as after the nodes of a killed restore were started

EXISTING = (
    "SELECT relname FROM pg_class WHERE oid IN (to_regclass('chassis_carried_tables'), to_regclass('chassis_carried'))"
)
# The service writes these names, and a superuser reads the tables. So each must be a table of the database's owner.
TABLES = """
    SELECT CAST(pg_class.oid AS regclass), quote_literal(name)
    FROM chassis_carried_tables JOIN pg_class ON pg_class.oid = to_regclass(name)
    WHERE relkind IN ('r', 'p') AND pg_class.oid >= 16384
      AND relowner = (SELECT datdba FROM pg_database WHERE datname = current_database())
"""
# One line for each row. Hexadecimal needs no quoting, and passes through any locale.
LINE = "encode(convert_to(CAST(jsonb_build_array({name}, {record}) AS text), 'UTF8'), 'hex')"
ROWS = "SELECT " + LINE.format(name="{name}", record="to_jsonb(carried.*)") + " FROM {table} AS carried"  # noqa: S608  quoted by Postgres
WAITING = "SELECT " + LINE.format(name="name", record="record") + " FROM chassis_carried ORDER BY position"  # noqa: S608  constants
# The recovered database may be older than the migration that creates this table.
STORE = r"""
SELECT count(*) = 1 AS found, min(pg_get_userbyid(datdba)) AS owner FROM pg_database WHERE datname = '{database}' \gset
\if :found
\connect {database}
SET ROLE :"owner";
CREATE TABLE IF NOT EXISTS chassis_carried (
    position bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, name text NOT NULL, record jsonb NOT NULL);
INSERT INTO chassis_carried (name, record) SELECT pair ->> 0, pair -> 1
FROM string_to_table('{lines}', ' ') WITH ORDINALITY AS lines (line, number),
    CAST(convert_from(decode(line, 'hex'), 'UTF8') AS jsonb) AS pair ORDER BY number;
\connect postgres
\endif
"""
HAS_DATABASE = """
SELECT 'warning: {lost}, because it had no database then'
WHERE NOT EXISTS (SELECT FROM pg_database WHERE datname = '{database}');
"""
LOST = "the erasures and other carried rows that {service} has recorded since that time are lost"


def unreadable(stack: Stack, report: Report) -> list[str]:
    """Return the services whose rows cannot be read, and say for each what a restore would lose."""
    until(lambda: _has_primary(stack), PRIMARY_SECONDS, poll_seconds=1)
    found = []
    for name, service in HOSTED.items():
        try:
            _read(stack, service.database)
        except StackError as error:
            report(f"warning: {LOST.format(service=name)}, because its database cannot be read ({error})")
            found.append(name)
    return found


def scripts(stack: Stack, may_lose: Collection[str]) -> Iterator[str]:
    """Yield psql scripts that store the live rows in a recovered cluster, and print what cannot be stored.

    Raises `StackError` if the rows of a service cannot be read, unless the service is in `may_lose`.
    """
    for name, service in HOSTED.items():
        try:
            lines = _read(stack, service.database)
        except StackError as error:
            if name in may_lose:
                continue
            raise StackError(
                f"the rows that {name} carries over cannot be read ({error}): repeat the restore"
            ) from None
        if lines:
            yield HAS_DATABASE.format(database=service.database, lost=LOST.format(service=name))
            yield STORE.format(database=service.database, lines=" ".join(lines))


def _has_primary(stack: Stack) -> bool:
    try:
        return bool(stack.sql("SELECT true"))
    except StackError:
        return False


def _read(stack: Stack, database: str) -> list[str]:
    """Return the tables' rows, and then the waiting ones, which are newer."""
    existing, queries = stack.sql(EXISTING, database).split(), []
    if "chassis_carried_tables" in existing:
        tables = (line.split("|", 1) for line in stack.sql(TABLES, database).splitlines())
        queries += [ROWS.format(table=table, name=name) for table, name in tables]
    if "chassis_carried" in existing:
        queries.append(WAITING)
    return [line for query in queries for line in stack.sql(query, database).split()]
