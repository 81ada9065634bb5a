"""Stores rows on disk and reads them back in slices (ranges of subjects, the aggregates' ids).

This serves data whose source cannot be queried by subject. SQLite keeps the rows in a temporary file, in
`SQLITE_TMPDIR`, `TMPDIR` or `/var/tmp`. The file has no name, so it disappears with the process. No file is created
while the rows fit into 2 MB.
"""

import sqlite3
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from contextlib import closing, contextmanager
from hashlib import blake2b
from typing import NamedTuple
from uuid import UUID

from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT

ID_BYTES = 16
FIRST, LAST = UUID(int=0), UUID(int=2**128 - 1)

SCHEMA = """
    CREATE TABLE rows (subject BLOB, kind TEXT, name TEXT, content BLOB);
    CREATE TABLE owners (name TEXT PRIMARY KEY, subject BLOB) WITHOUT ROWID;
"""
SORT = """
    DROP INDEX IF EXISTS by_subject;
    UPDATE rows SET subject = coalesce((SELECT subject FROM owners WHERE name = rows.name), subject) WHERE name <> '';
    CREATE INDEX by_subject ON rows (subject);
"""
NTH = "SELECT subject FROM rows WHERE subject >= ? ORDER BY subject LIMIT 1 OFFSET ?"
BETWEEN = "SELECT kind, content FROM rows INDEXED BY by_subject WHERE subject BETWEEN ? AND ? ORDER BY rowid"


class Slice(NamedTuple):
    """The subjects from `low` to `high`, both included."""

    low: UUID
    high: UUID

    def has(self, subject: UUID) -> bool:
        return self.low <= subject <= self.high

    @property
    def next_low(self) -> UUID | None:
        """The first subject of the next slice; `None` after the last slice."""
        return None if self.high == LAST else UUID(int=self.high.int + 1)


class Row(NamedTuple):
    """A stored row with JSON `content`. If `Spool.own` assigns the row's `name` to a subject, the row moves there."""

    subject: bytes
    kind: str
    content: bytes
    name: str = ""


def subject_of(text: str) -> bytes:
    """Return the bytes of a UUID. Any other text is hashed, so that such rows spread evenly over the slices."""
    try:
        found = bytes.fromhex(text.replace("-", ""))
    except ValueError:
        found = b""
    return found if len(found) == ID_BYTES else blake2b(text.encode(errors="replace"), digest_size=ID_BYTES).digest()


@contextmanager
def scratch(schema: str) -> Iterator[sqlite3.Connection]:
    """Yield a temporary SQLite database with this schema. Raises `StackError` if the disk cannot be written."""
    try:
        with closing(sqlite3.connect("")) as database:
            database.executescript(f"PRAGMA temp_store = FILE; PRAGMA journal_mode = OFF; {schema}")
            yield database
    except sqlite3.OperationalError as error:
        advice = f"set SQLITE_TMPDIR to a directory with 4 KB free for each {PROJECT.subject}"
        raise StackError(f"a temporary file cannot be written ({error}): {advice}") from None


class Spool:
    """Rows on disk. Call `add` and `own` in any order, then `sort`, then `read`. After adding more, `sort` again."""

    def __init__(self, database: sqlite3.Connection) -> None:
        self._database = database

    def add(self, rows: Iterable[Row]) -> None:
        self._database.executemany("INSERT INTO rows (subject, kind, content, name) VALUES (?, ?, ?, ?)", rows)

    def own(self, owners: Iterable[tuple[str, UUID]]) -> None:
        """Assign names to subjects: `sort` moves the rows with such a name to that subject.

        The last assignment wins.
        """
        rows = ((name, subject.bytes) for name, subject in owners)
        self._database.executemany("INSERT OR REPLACE INTO owners VALUES (?, ?)", rows)

    def sort(self) -> None:
        self._database.executescript(SORT)

    def end(self, low: UUID, rows: int) -> UUID:
        """Return the last subject of the slice that begins at `low` and has about `rows` rows."""
        found = self._database.execute(NTH, (low.bytes, rows - 1)).fetchone()
        return UUID(bytes=found[0]) if found else LAST

    def subjects(self) -> set[UUID]:
        return {UUID(bytes=subject) for (subject,) in self._database.execute("SELECT DISTINCT subject FROM rows")}

    def read(self, subjects: Slice | list[UUID]) -> defaultdict[str, list[bytes]]:
        """Return the contents of a slice or of some subjects, by kind. Each subject's rows keep the order of `add`."""
        found: defaultdict[str, list[bytes]] = defaultdict(list)
        for low, high in [subjects] if isinstance(subjects, Slice) else zip(subjects, subjects, strict=True):
            for kind, content in self._database.execute(BETWEEN, (low.bytes, high.bytes)):
                found[kind].append(content)
        return found


@contextmanager
def spooling() -> Iterator[Spool]:
    with scratch(SCHEMA) as database:
        yield Spool(database)


def array(contents: Sequence[bytes]) -> bytes:
    """Join JSON documents into one array, which is faster to parse than the separate documents."""
    return b"[" + b",".join(contents) + b"]"
