"""Copies the client history (the clients' requests and responses) into temporary SQLite databases, to save memory."""

import sqlite3
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from itertools import groupby, islice

from quicksand.clients.history import Command, Line, dump, parse
from quicksand.verify.gaps import Waits, served, waiting
from quicksand.verify.spool import Spool, scratch, spooling

BATCH_SIZE = 1_000  # lines per batch
COMMANDS = "CREATE TABLE commands (identity TEXT, line BLOB)"
ACCEPTED = "accepted"  # the group under which `Waits` stores how long each command waited


@dataclass
class History:
    """The client history.

    `spool` has the rows that the project stores for its checks. `commands` counts the commands.
    """

    spool: Spool
    waits: Waits
    _database: sqlite3.Connection
    commands: int = 0

    def add(self, lines: list[Line]) -> None:
        commands = [line for line in lines if isinstance(line, Command)]
        self.commands += len(commands)
        self.waits.add(ACCEPTED, ((line.sent, line.at, served(line.status)) for line in commands))
        keyed = (line for line in commands if line.caller and line.key)
        rows = ((ascii((line.caller, line.key)), dump(line)) for line in keyed)
        self._database.executemany("INSERT INTO commands VALUES (?, ?)", rows)

    def has(self, caller: str, key: str) -> bool:
        """Whether this caller has sent a command with this idempotency key."""
        found = self._database.execute("SELECT 1 FROM commands WHERE identity = ?", [ascii((caller, key))])
        return found.fetchone() is not None

    def attempts(self) -> Iterator[list[Command]]:
        """Yield the commands in groups, one for each caller and idempotency key."""
        rows = self._database.execute("SELECT identity, line FROM commands ORDER BY identity, rowid")
        for _, group in groupby(rows, key=lambda row: row[0]):
            yield [line for _, text in group if isinstance(line := parse(text), Command)]


@contextmanager
def history(lines: Iterable[Line], store: Callable[[Sequence[Line], Spool], None]) -> Iterator[History]:
    """Copy the lines to disk in one pass, and yield the history. `store` is called with each batch of lines."""
    with spooling() as spool, waiting() as waits, scratch(COMMANDS) as database:
        client_history, remaining = History(spool, waits, database), iter(lines)
        while batch := list(islice(remaining, BATCH_SIZE)):
            client_history.add(batch)
            store(batch, spool)
        database.execute("CREATE INDEX identities ON commands (identity)")
        yield client_history
