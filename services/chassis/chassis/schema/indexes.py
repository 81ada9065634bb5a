"""Detects an index that a migration has created, and that is missing or invalid.

The migrations are rendered as SQL, without a database, and their `CREATE INDEX` statements are compared with the
catalogue. So nothing has to be declared twice. Primary keys and unique constraints are not compared.
"""

import re
from dataclasses import dataclass

from sqlalchemy import text

from chassis.data import Database
from chassis.runtime import Loop, Looping, Shared
from chassis.schema import chassis_migrations, metrics
from chassis.schema.migrations import as_sql, scripts_of
from chassis.telemetry import get_logger

IGNORED = re.compile(r"--[^\n]*|(\$\w*\$).*?\1", re.DOTALL)  # comments, and the bodies of functions
CREATE = re.compile(r"CREATE (?:UNIQUE )?INDEX (?:IF NOT EXISTS )?(\w+) ON (?:ONLY )?(\w+)(.*)", re.IGNORECASE)
REMOVE = re.compile(r"\b(?:DROP|RENAME|USING INDEX)\b", re.IGNORECASE)
WHOLE = re.compile(r"DROP TABLE|ALTER TABLE .* RENAME TO", re.IGNORECASE)
COLUMN = re.compile(r'\b(?:DROP|RENAME) (?!NOT NULL)(?:COLUMN )?(?:IF EXISTS )?"?(\w+)', re.IGNORECASE)

# Reports nothing if the database has migrations that this code does not know: those may drop an index on purpose.
MISSING = text("""
    SELECT name FROM unnest(CAST(:names AS text[])) AS name
    WHERE NOT EXISTS (SELECT FROM pg_index WHERE indexrelid = to_regclass(name) AND indisvalid)
      AND (SELECT revision FROM applied_migrations ORDER BY position DESC LIMIT 1) = ANY(CAST(:revisions AS text[]))
      AND NOT EXISTS (SELECT FROM chassis_migrations WHERE name <> ALL(CAST(:of_chassis AS text[])))
""")


@dataclass(frozen=True)
class Index:
    """An index that a migration creates with `statement`. `words` are the words after the table name: its columns."""

    name: str
    table: str
    words: frozenset[str]
    statement: str


def rendered(service: str) -> tuple[str, list[str]]:
    """Return the SQL of all migrations, and the service's revisions. Raises whatever a migration raises."""
    migrations = scripts_of(service)
    sql = as_sql(migrations) + "".join(each.sql for each in chassis_migrations.known())
    return sql, [each.revision for each in migrations]


def indexes_created_by(sql: str) -> list[Index]:
    """Return the indexes that this SQL creates, except those that a later statement may remove or rename."""
    indexes: list[Index] = []
    for piece in IGNORED.sub("", sql).split(";"):
        statement = " ".join(piece.split())
        if made := CREATE.fullmatch(statement):
            name, table, rest = made.groups()
            indexes.append(Index(name.lower(), table.lower(), _words(rest), statement))
        elif REMOVE.search(statement):
            indexes = [index for index in indexes if not _may_remove(statement, index)]
    return indexes


def _may_remove(statement: str, index: Index) -> bool:
    named, columns = _words(statement), {column.lower() for column in COLUMN.findall(statement)}
    if index.name in named or "cascade" in named:
        return True
    return index.table in named and bool(WHOLE.match(statement) or columns & index.words)


def _words(sql: str) -> frozenset[str]:
    return frozenset(re.findall(r"\w+", sql.lower()))


class Indexes(Looping):
    """Exports a gauge for each index that the service's migrations create: 1 while the index is missing."""

    interval_seconds = 10.0

    def __init__(self, service: str) -> None:
        self._service = service
        self._indexes: list[Index] = []
        self._revisions: list[str] = []
        self._of_chassis = [migration.name for migration in chassis_migrations.known()]
        self.loops = [Loop("indexes", self.compare, self.interval_seconds)]

    def join(self, shared: Shared) -> None:
        self._database = shared.get(Database)

    async def open(self) -> None:
        """Read the migrations. If a migration cannot be rendered without a database, no index is compared."""
        try:
            sql, self._revisions = rendered(self._service)
        except Exception as error:  # noqa: BLE001  a migration is the service's own code, and may raise anything
            get_logger().info("indexes are not compared, because a migration needs a database", error=repr(error))
        else:
            self._indexes = indexes_created_by(sql)

    async def compare(self) -> None:
        """Check the indexes on the primary, and update the metric."""
        names = [index.name for index in self._indexes]
        parameters = {"names": names, "revisions": self._revisions, "of_chassis": self._of_chassis}
        missing = {row.name for row in await self._database.upkeep.poll(MISSING, parameters)}
        for index in self._indexes:
            metrics.INDEX_MISSING.labels(index.name, index.statement).set(index.name in missing)
