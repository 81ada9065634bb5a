"""Group commit: HTTP commands that arrive together share one transaction, as its *members*.

Each command's endpoint gets a `Member` as its `Changes`, which collects the command's rows and events in memory. The
members' concurrent reads are combined in one query, and their writes in one statement at the end. So a rejected command
has written nothing, and the other commands continue. `chassis.http.commands` calls the endpoints, and commits.

A member has no connection of its own. If its endpoint needs one, for example to lock a row, the member raises
`rerun_alone()`, and the command starts again in a separate transaction.
"""

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from typing import Any, NoReturn
from uuid import UUID

from sqlalchemy import Row, TypeDecorator

from chassis.data.aggregate import Base
from chassis.data.changes import AggregateT, Cause, Changes, Rule
from chassis.data.consistency import Position, written
from chassis.data.errors import DRIVER_ERRORS
from chassis.data.transaction import Transaction
from chassis.data.writes import Write
from chassis.runtime import crash_points

Rejected = dict[Changes, Exception]


class CommandTransaction(Transaction):
    """The transaction of one or several HTTP commands. `position` is the WAL position after its commit."""

    position: Position | None = None
    before_commit: Callable[[], Awaitable[None]] | None = None  # runs before each commit, also the endpoint's own
    _members: Sequence[Changes] = ()
    _opened: Sequence[Changes] = ()
    _loader: "Loader"

    def members(self, causes: Iterable[Cause]) -> list[Changes]:
        """Create a member's `Changes` for each cause. Write them with `write_members`, and always call `end_reads`."""
        loader = self._loader = Loader(self)
        members = [Member(loader, cause, self._state) for cause in causes]
        for member in members:
            member.now = self.now
        self._opened = members
        return [*members]

    async def end_reads(self) -> None:
        """Cancel the members' reads in flight, and reject further ones, so that none outlives the transaction."""
        for member in self._opened:
            member.seal()
        await self._loader.close()

    async def write_members(self, members: Sequence[Changes]) -> Rejected:
        """Write the members' changes without a commit. Returns the errors of rejected members, which write nothing.

        A read may still be running for commands that have timed out. This method first waits for such a read, and
        raises the read's error, if any.
        """
        await self._loader.wait()
        writes: dict[Changes, list[Write]] = {}
        rules: dict[Rule, list[Changes]] = {}
        rejected: Rejected = {}
        for member in members:
            try:
                writes[member], requested = await member.collect()
            except Exception as error:  # noqa: BLE001  it fails only this member's command
                rejected[member] = error
                continue
            for rule in requested:
                rules.setdefault(rule, []).append(member)
        for rule, concerned in rules.items():
            rejected |= await rule(self, [member for member in concerned if member not in rejected])
        checked = {member for concerned in rules.values() for member in concerned}
        for member in checked - rejected.keys():
            if member.is_pending:  # a rule has added changes, which need a separate transaction
                rejected[member] = member.rerun_alone()
        self._members = [member for member in members if member not in rejected]
        # `rows` is the transaction's unit of work. It sends all staged writes in one statement.
        self.rows.staged = [write for member in self._members for write in writes[member]]
        await self.rows.write()
        return rejected

    @property
    def committed(self) -> Sequence[Changes]:
        """The members whose changes were written, or this transaction if it is not shared."""
        return self._members or [self]

    async def _commit_uncancelled(self) -> None:
        await super()._commit_uncancelled()
        crash_points.reach("http.after_commit")

    async def commit(self) -> None:
        """Commit, and read the WAL position on the same connection, so that it comes from the same node."""
        if self.before_commit:
            await self.before_commit()
        await super().commit()
        if not self.is_atomic and (driver := self.access.driver):
            with suppress(*DRIVER_ERRORS):  # the command is committed in any case
                self.position = await written(driver)


class Loader:
    """Combines concurrent reads by key, like Facebook's *DataLoader*.

    A read runs in a separate task, and continues if a command that waits for it is cancelled or times out.
    """

    def __init__(self, transaction: Transaction) -> None:
        self._transaction = transaction
        self._connection = asyncio.Lock()
        self._requested: dict[type[Base], set[Any]] = {}
        self._next: asyncio.Task[dict[type[Base], dict[Any, Row[Any]]]] | None = None
        self._reads: list[asyncio.Task[Any]] = []
        self.catalog = transaction.access.catalog
        self.is_serializable = transaction.is_serializable

    async def find(self, model: type[Base], keys: Iterable[Any]) -> dict[Any, Row[Any]]:
        """Read rows by primary key, in one query with concurrent callers. Returns the rows that exist, by key."""
        wanted = list(keys)
        self._requested.setdefault(model, set()).update(wanted)
        if self._next is None:
            self._next = asyncio.create_task(self._read())
            self._reads.append(self._next)
        rows = (await asyncio.shield(self._next))[model]
        return {key: rows[key] for key in wanted if key in rows}

    async def wait(self) -> None:
        """Wait until no read uses the connection. Raises the error of a running read that fails."""
        for read in self._reads:
            if not read.done():
                await read

    async def close(self) -> None:
        """Cancel the reads in flight, and wait until they have ended."""
        if running := [read for read in self._reads if read.cancel()]:
            await asyncio.gather(*running, return_exceptions=True)

    async def _read(self) -> dict[type[Base], dict[Any, Row[Any]]]:
        async with self._connection:
            requested, self._requested, self._next = self._requested, {}, None
            return {model: await self._transaction.find(model, keys) for model, keys in requested.items()}


class Member(Changes):
    """The changes of one of the commands that share a transaction."""

    def __init__(self, loader: Loader, cause: Cause, shared: Mapping[type, object]) -> None:
        super().__init__(cause, shared)
        self._loader = loader

    @property
    def session(self) -> NoReturn:
        raise self.rerun_alone(always=True)

    execute = scalar = scalars = session  # a command that runs alone has these, so they must not fail under load

    async def locked(self, model: type[AggregateT], id_: UUID) -> AggregateT | None:
        """Make the command rerun alone: members would overwrite each other's changes, and all wait for the lock."""
        raise self.rerun_alone()

    async def find(self, model: type[Base], keys: Iterable[Any]) -> dict[Any, Row[Any]]:
        """Read rows by primary key, in one query for all commands that read at the same time."""
        self._require_open()
        wanted = list(keys)
        # A custom type may read this command's context variables, which the shared read does not have.
        # And under SERIALIZABLE, a read must see the changes of earlier members, which are not written yet.
        if self._loader.is_serializable or any(isinstance(each.type, TypeDecorator) for each in model.__table__.c):
            raise self.rerun_alone(always=True)
        if self._buffer.affects(model, wanted, self._loader.catalog, self._buffer.used):
            raise self.rerun_alone()
        return await self._loader.find(model, wanted)
