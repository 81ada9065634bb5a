"""A durable SQLite store with group commit. Writes are atomic, and survive a kill -9 once acknowledged.

Writes that arrive during a commit share the next commit. The writes run in turn on the event loop, because each takes
only microseconds and there is no other writer. Only COMMIT waits for the disk, so only COMMIT runs in a thread.
"""

import asyncio
import sqlite3
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, ClassVar

from chassis.telemetry import get_logger

LOCK_WAIT_SECONDS = 1  # only an operator who opens the file by hand can hold a lock
COLUMNS = """
    SELECT tables.name, columns.name, columns.type
    FROM sqlite_schema AS tables, pragma_table_info(tables.name) AS columns WHERE tables.type = 'table'
"""


class StoreError(Exception):
    """A write failed, and none of it was stored."""


class Store:
    """A database in `<name>.sqlite3`. One connection writes; the other, `reader`, sees only committed data."""

    name: ClassVar[str]
    schema: ClassVar[str]

    def __init__(self, directory: Path) -> None:
        """Open the file, creating it if necessary. Raises `SystemExit` with a message on failure."""
        file = directory / f"{self.name}.sqlite3"
        try:
            directory.mkdir(parents=True, exist_ok=True)
            self._writer, self.reader = _connect(file, self.schema), _connect(file, self.schema)
        except (OSError, sqlite3.Error) as error:
            raise SystemExit(
                f"cannot open the {self.name} in QS_DATA_DIR={directory}: {error}; name another one"
            ) from None
        self._thread = ThreadPoolExecutor(1, "commit")
        self._waiting: list[tuple[Callable[[sqlite3.Connection], Any], asyncio.Future[Any]]] = []
        self._committing: asyncio.Task[None] | None = None

    def write[T](self, change: Callable[[sqlite3.Connection], T]) -> asyncio.Future[T]:
        """Enqueue a change. The future gives the change's result after the commit, or raises `StoreError`.

        Cancelling the future does not cancel the change.
        """
        waiter: asyncio.Future[T] = asyncio.get_running_loop().create_future()
        self._waiting.append((change, waiter))
        if self._committing is None or self._committing.done():
            self._committing = asyncio.create_task(self._commit_waiting())
        return waiter

    def numbered(self, table: str, after: int, limit: int) -> list[dict[str, Any]]:
        """Return at most `limit` rows of `table` whose row number `n` is above `after`, oldest first."""
        query = f"SELECT * FROM {table} WHERE n > ? ORDER BY n LIMIT ?"  # noqa: S608  our own names
        return [dict(row) for row in self.reader.execute(query, (after, limit))]

    def last_before(self, table: str, moment: datetime, column: str = "at") -> int:
        """Return the number of the last row that is older than `moment`, or 0. Only the newer rows are read."""
        query = f"SELECT n FROM {table} WHERE {column} < ? ORDER BY n DESC LIMIT 1"  # noqa: S608  our own names
        row = self.reader.execute(query, (timestamp(moment),)).fetchone()
        return int(row[0]) if row else 0

    async def close(self) -> None:
        """Commit the queued writes, then close the file."""
        if self._committing is not None:
            await self._committing
        self._thread.shutdown()
        self.reader.close()
        self._writer.close()

    async def _commit_waiting(self) -> None:
        while self._waiting:
            batch, self._waiting = self._waiting, []
            waiters = [waiter for _, waiter in batch]
            try:
                results = await self._transact([change for change, _ in batch])
            except Exception as error:  # noqa: BLE001  nothing was stored, so every waiter must get the error
                get_logger().error("nothing could be written", error=str(error), writes=len(batch), exc_info=error)
                for waiter in waiters:
                    if not waiter.done():
                        waiter.set_exception(StoreError(str(error)))
            else:
                for waiter, result in zip(waiters, results, strict=True):
                    if not waiter.done():
                        waiter.set_result(result)

    async def _transact(self, changes: list[Callable[[sqlite3.Connection], Any]]) -> list[Any]:
        self._writer.execute("BEGIN IMMEDIATE")
        try:
            results = [change(self._writer) for change in changes]
            await asyncio.get_running_loop().run_in_executor(self._thread, self._writer.execute, "COMMIT")
        except Exception:
            if self._writer.in_transaction:
                self._writer.execute("ROLLBACK")
            raise
        return results


def timestamp(moment: datetime | None = None) -> str:
    """Format a time, by default now, as it is stored: in UTC, so that the texts sort by time."""
    return (moment or datetime.now(UTC)).astimezone(UTC).isoformat(timespec="milliseconds")


def _connect(file: Path, schema: str) -> sqlite3.Connection:
    db = sqlite3.connect(file, timeout=LOCK_WAIT_SECONDS, isolation_level=None, check_same_thread=False)
    db.row_factory = sqlite3.Row
    db.execute("PRAGMA journal_mode = WAL")
    db.execute("PRAGMA synchronous = FULL")  # in WAL mode, a lower setting can lose commits in a power failure
    db.execute("PRAGMA foreign_keys = ON")
    _add_columns(db, schema)  # this comes before the schema script, whose new indexes may use the new columns
    db.executescript(schema)
    return db


def _add_columns(db: sqlite3.Connection, schema: str) -> None:
    """Add the columns that the tables of an older release lack. New columns must be nullable."""
    with closing(sqlite3.connect(":memory:")) as new:
        new.executescript(schema)
        wanted = new.execute(COLUMNS).fetchall()
    found = {tuple(row) for row in db.execute(COLUMNS)}
    tables = {table for table, _, _ in found}
    for table, column, kind in wanted:
        if table in tables and (table, column, kind) not in found:
            db.execute(f"ALTER TABLE {table} ADD COLUMN {column} {kind}")
