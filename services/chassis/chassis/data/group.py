"""Group commit, an optimization: HTTP commands that arrive together share one `Transaction`, as a `Group`.

Each command's endpoint gets a `Member` as its `Changes`, which collects the command's rows and events in memory. The
members' concurrent reads are combined in one query, and their writes in one statement at the end. So a rejected command
has written nothing, and the other commands continue. `chassis.http.commands` calls the endpoints, and commits.

A member has no connection of its own. If its endpoint needs one, for example to lock a row, the member raises
`rerun_alone()`, and the command starts again in a separate transaction.
"""

import asyncio
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Literal, NoReturn, Self
from uuid import UUID

from sqlalchemy import Row, TypeDecorator

from chassis.data.aggregate import Aggregate, Base
from chassis.data.changes import Cause, Changes, Rule
from chassis.data.driver.catalog import Catalog
from chassis.data.errors import ClosedError, NeedsOwnTransactionError
from chassis.data.orm.buffer import Buffer
from chassis.data.transaction import Transaction
from chassis.data.writes import Write


class Group:
    """The commands that share one transaction. Use it with `async with`, so that no read outlives the transaction."""

    def __init__(self, transaction: Transaction) -> None:
        self.transaction = transaction
        self._members: list[Member] = []
        self._connection = asyncio.Lock()
        self._requested: dict[type[Base], set[Any]] = {}
        self._next_read: asyncio.Task[dict[type[Base], dict[Any, Row[Any]]]] | None = None
        self._reads: list[asyncio.Task[Any]] = []

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        for member in self._members:
            member.seal()
        if running := [read for read in self._reads if read.cancel()]:
            await asyncio.gather(*running, return_exceptions=True)

    def join(self, cause: Cause) -> Member:
        """Return the `Changes` for one more command."""
        member = Member(self, cause, self.transaction.shared)
        member.now = self.transaction.now
        self._members.append(member)
        return member

    async def write(self, members: Sequence[Member]) -> dict[Changes, Exception]:
        """Write the members' changes without a commit. Returns the errors of rejected members, which write nothing.

        A read may still be running for commands that have timed out. This method first waits for such a read, and
        raises the read's error, if any.
        """
        for read in self._reads:
            if not read.done():
                await read
        writes: dict[Member, list[Write]] = {}
        rules: dict[Rule, list[Member]] = {}
        rejected: dict[Changes, Exception] = {}
        for member in members:
            try:
                writes[member], requested = await member.collect()
            except Exception as error:  # noqa: BLE001  it fails only this member's command
                rejected[member] = error
                continue
            for rule in requested:
                rules.setdefault(rule, []).append(member)
        for rule, concerned in rules.items():
            rejected |= await rule(self.transaction, [member for member in concerned if member not in rejected])
        for member in {member for concerned in rules.values() for member in concerned}:
            if member not in rejected and member.is_pending:  # a rule has added changes: they need a transaction
                rejected[member] = member.rerun_alone()
        self.transaction.members = accepted = [member for member in members if member not in rejected]
        self.transaction.rows.staged = [write for member in accepted for write in writes[member]]
        await self.transaction.rows.write()  # sends all staged writes in one statement
        return rejected

    async def find(self, model: type[Base], keys: Sequence[Any]) -> dict[Any, Row[Any]]:
        """Read rows by primary key, in one query with concurrent callers, like Facebook's *DataLoader*.

        The query runs in a separate task, and continues if a command that waits for it is cancelled or times out.
        """
        self._requested.setdefault(model, set()).update(keys)
        if self._next_read is None:
            self._next_read = asyncio.create_task(self._read())
            self._reads.append(self._next_read)
        rows = (await asyncio.shield(self._next_read))[model]
        return {key: rows[key] for key in keys if key in rows}

    async def _read(self) -> dict[type[Base], dict[Any, Row[Any]]]:
        async with self._connection:
            requested, self._requested, self._next_read = self._requested, {}, None
            return {model: await self.transaction.find(model, keys) for model, keys in requested.items()}


class Member(Changes):
    """The changes of one command of a `Group`. They stay in memory until `Group.write`."""

    def __init__(self, group: Group, cause: Cause, shared: Mapping[type, object]) -> None:
        super().__init__(cause, shared)
        self._group = group
        self._buffer = Buffer()
        # The error that `rerun_alone` returned. It is stored, because the command may catch it.
        self.needs_own_transaction: NeedsOwnTransactionError | Literal[False] = False

    def rerun_alone(self, *, always: bool = False) -> Exception:
        """Return the error to raise if an operation needs a connection.

        The route then runs the command again in a transaction of its own. With `always`, so do its later commands.
        """
        self.needs_own_transaction = NeedsOwnTransactionError(lasting=always)
        return ClosedError() if self.closed else self.needs_own_transaction

    @property
    def session(self) -> NoReturn:
        raise self.rerun_alone(always=True)

    execute = scalar = scalars = session  # a command that runs alone has these, so they must not fail under load

    async def lock[AggregateT: Aggregate](self, model: type[AggregateT], ids: Iterable[UUID]) -> None:
        """Make the command rerun alone: members would overwrite each other's changes, and all wait for the lock."""
        raise self.rerun_alone()

    async def locked[AggregateT: Aggregate](self, model: type[AggregateT], id_: UUID) -> AggregateT | None:
        raise self.rerun_alone()

    async def find(self, model: type[Base], keys: Iterable[Any]) -> dict[Any, Row[Any]]:
        self._require_open()
        wanted, transaction = list(keys), self._group.transaction
        # A custom type may read this command's context variables, which the shared read does not have.
        # And under SERIALIZABLE, a read must see the changes of earlier members, which are not written yet.
        if transaction.is_serializable or any(isinstance(each.type, TypeDecorator) for each in model.__table__.c):
            raise self.rerun_alone(always=True)
        if self._buffer.affects(model, wanted, transaction.access.catalog, self._buffer.used):
            raise self.rerun_alone()
        return await self._group.find(model, wanted)

    def create[AggregateT: Aggregate](self, row: AggregateT) -> AggregateT:
        self._require_open()
        self._place_early(row)
        if not (self._buffer.accepts(row) or self._buffer.has(row)):
            raise self.rerun_alone()
        self._buffer.add(row)
        return row

    def partition_of(self, id_: UUID, asking: Aggregate) -> int | None:
        return self._buffer.partition_of(id_, self._buffer.used)

    def has(self, row: Aggregate) -> bool:
        return self._buffer.has(row)

    holds = has  # all its rows are new

    @property
    def is_ending(self) -> bool:
        return True  # a member is written only once, just before the commit

    @property
    def is_pending(self) -> bool:
        """Whether there is more to write since the last `collect`."""
        return bool(self._deferred or self._rules or self._buffer.pending(self._buffer.used))

    async def _flush(self) -> None:
        self._validate()
        if not self._buffer.can_write(self._buffer.used, Catalog()):
            raise self.rerun_alone()

    def _take_writes(self) -> list[Write]:
        return self._buffer.take_writes()
