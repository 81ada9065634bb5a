"""`Changes`, the unit of work: the rows, events and effects of one command, event or effect outcome.

Handlers and models add to `Changes`. The code that called the handler (a route, the consumer or the effect runner) then
writes the changes, and commits.

`Changes` is the interface, and `Transaction` implements it: read `transaction.py` for what a method does. The only
other implementation is an optimization, for HTTP commands that share a commit (`Member` in `group.py`).

A variable is named `changes`, or `transaction` where its SQL is used. Only the parameter of functions such as `emit` is
named `session`, because callers may pass it by keyword. It is the same object.
"""

from abc import ABC, abstractmethod
from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from copy import deepcopy
from dataclasses import dataclass, field
from datetime import datetime
from functools import cached_property, partial
from types import MappingProxyType
from typing import TYPE_CHECKING, Any, Self
from uuid import UUID, uuid4

from sqlalchemy import Row
from sqlalchemy.ext.asyncio import AsyncSession
from sqlalchemy.orm.attributes import instance_state

from chassis.data.aggregate import Aggregate, Base
from chassis.data.cluster import Clock
from chassis.data.errors import ClosedError
from chassis.data.ids import uuid7
from chassis.data.partitions import Partitioner, parent_of
from chassis.data.writes import Write


@dataclass(frozen=True)
class Cause:
    """The origin of a transaction. All events and effects of the transaction inherit its `correlation_id`.

    `event_id` is the id of the causing event, or `None` for a request or a timer. `time` is when it happened, if
    that is known. `subject` and `partition` are those of the causing event, timer or effect.
    """

    correlation_id: UUID
    event_id: UUID | None = None
    partition: int = 0
    time: datetime | None = field(default=None, compare=False)
    subject: UUID | None = field(default=None, compare=False)

    @classmethod
    def new(cls, correlation_id: UUID | None = None) -> Cause:
        """Return the cause for a request or a timer, with a new correlation id unless one is given."""
        return cls(correlation_id or uuid7())


# A rule can reject changes before they are written: see `Changes.check`. The rule's first argument is the
# `Transaction`, typed as `Any` because this module does not import that subclass of `Changes`.
Rule = Callable[[Any, Sequence["Changes"]], Awaitable[Mapping["Changes", Exception]]]
Listener = Callable[["Changes"], None]
APPLIED = "chassis:applied"  # in a draft's `InstanceState.info`: its transition table has decided whether it is saved


def _values_of(row: Aggregate) -> list[Any]:
    """Return the columns' values. Lists and dicts are copied, because they may be changed in place."""
    values = map(vars(row).get, row.__mapper__.columns.keys())
    return [deepcopy(value) if isinstance(value, list | dict) else value for value in values]


class Changes(ABC):
    """The unit of work of one handler or command: its rows, events, effects and timers.

    The chassis commits them atomically after the handler returns, and discards them if it raises. A handler may run
    more than once before that commit, so it must change nothing outside the database. To run SQL, take a `Transaction`.

    The attribute `cause` is the `Cause` of these changes. The methods `state`, `defer` and `check` let the handlers of
    one batch gather their work, and then do it in a single statement.

    ```python
    @consumer.on(SlotHeld)
    async def confirm(event: SlotHeld, changes: Changes) -> None:
        booking = await changes.locked_or_draft(Booking, event.subject)
        if booking.apply(event, changes):
            emit(changes, booking, BookingConfirmed.of(booking))
    ```
    """

    closed = False
    turn = 0  # changes with each handler and each commit, because several of them may share this object
    knows_cause = True  # false in a test that may call a handler itself, and not with its event
    is_replay = False
    """Whether a backfill is rerunning the handler to rebuild data. Events, effects and timers are then discarded."""

    def __init__(self, cause: Cause | None = None, shared: Mapping[type, object] = MappingProxyType({})) -> None:
        self.cause = cause or Cause.new()
        self.shared = shared
        self._begin()

    if not TYPE_CHECKING:  # type checkers would accept every name

        def __getattr__(self, name: str) -> Any:
            hint = f": take a `Transaction`, and use `transaction.session.{name}`" if name in dir(AsyncSession) else ""
            raise AttributeError(f"{type(self).__name__} has no `{name}`{hint}")

    def _begin(self) -> None:
        self._state: dict[type, Any] = dict(self.shared)
        self._deferred: dict[Callable[[Any], Awaitable[Write | None]], None] = {}
        self._rules: dict[Rule, None] = {}
        self._validations: dict[Callable[[], None], None] = {}
        # What a savepoint's rollback calls; `None` marks a change that cannot be undone.
        self._undo: list[Callable[[], object] | None] = []
        self._has_hooks = False  # whether the service has called `defer` or `check`, which may write anything

    @cached_property
    def now(self) -> datetime:
        """The database's time, which stays the same during the transaction.

        In handlers of events, timers and effect outcomes, and in idempotent commands, the value is SQL's `now()`.
        Elsewhere it is an estimate of the database's clock, taken when this property is first read.
        """
        return self.state(Clock).now()

    @property
    @abstractmethod
    def is_ending(self) -> bool:
        """Whether no more of the service's code runs before the commit, so that nothing can undo a write made now."""

    def state[StateT](self, kind: type[StateT]) -> StateT:
        """Return this unit of work's instance of the class `kind`. The first call creates it, without arguments."""
        found: StateT | None = self._state.get(kind)
        if found is None:
            found = self._state[kind] = kind()
        return found

    @abstractmethod
    async def find(self, model: type[Base], keys: Iterable[Any]) -> dict[Any, Row[Any]]:
        """Read rows by primary key, without locks. Returns read-only rows by key, and omits keys without a row."""

    @abstractmethod
    async def lock[AggregateT: Aggregate](self, model: type[AggregateT], ids: Iterable[UUID]) -> None:
        """Lock these rows until the commit, in one round trip. The ids are sorted, so two calls cannot deadlock."""

    @abstractmethod
    async def locked[AggregateT: Aggregate](self, model: type[AggregateT], id_: UUID) -> AggregateT | None:
        """Lock the row with this id until the commit, and return it. Returns `None` if it does not exist.

        The row includes the transaction's changes so far. Assignments to its attributes are written with the commit.
        """

    async def locked_or_draft[AggregateT: Aggregate](
        self, model: type[AggregateT], id_: UUID, **fields: Any
    ) -> AggregateT:
        """Return the locked row or, if it does not exist, an unsaved draft with these `fields`.

        The draft is saved only by `create`, or by its first transition in `StateMachine.apply`. If it is changed, and
        passed to neither, `LookupError` is raised before the commit.
        """
        if (row := await self.locked(model, id_)) is None:
            row = model(id=id_, **fields)
            if parent := parent_of(row):  # read it, because a parent must not be locked after its child
                for stored in (await self.find(parent, [row.subject])).values():
                    row.partition = fields.get("partition", stored.partition)
            self._validate_later(partial(self._require_saved, row, _values_of(row)))
        return row

    def _require_saved(self, draft: Aggregate, drafted: list[Any]) -> None:
        state = instance_state(draft)
        if state.transient and not (self.has(draft) or APPLIED in state.info) and _values_of(draft) != drafted:
            raise LookupError(
                f"{type(draft).__name__} {draft.id} does not exist, so the change to its draft would be lost: save the"
                " draft with `create`, or get the row with `locked` and test for None"
            )

    @abstractmethod
    def create[AggregateT: Aggregate](self, row: AggregateT) -> AggregateT:
        """Add a new aggregate, as SQLAlchemy's `session.add` does, and return it. It gets a partition if it has none.

        Raises `LookupError` for a child whose parent this handler has neither locked, loaded nor created.
        """

    def place(self, row: Aggregate) -> int:
        """Return the row's partition. A new row without one gets the default now."""
        partition: int | None = row.partition
        if partition is None:
            partition = row.partition = self._default_partition(row)
        return partition

    def _place_early(self, row: Aggregate) -> None:
        """Place a row that is being created, unless only the flush of a relationship or a default sets its subject."""
        if isinstance(row, Aggregate) and vars(row).get("partition") is None and row.subject is not None:
            row.partition = self._default_partition(row)

    def _default_partition(self, row: Aggregate) -> int:
        """Choose a new row's partition. All rows of a subject must have the same, or its events lose their order.

        Only the handler's cause and its own rows count, so the result is the same alone and in a batch.
        """
        # A model may have another `subject`, such as a title. And a column's default sets its id only later.
        cause, subject = self.cause, row.subject if isinstance(row.subject, UUID) else row.id
        if (stored := self.partition_of(subject, row)) is not None:
            return stored
        is_foreign = subject != cause.subject and (self.knows_cause or cause.subject)
        if subject != row.id and (is_foreign or parent_of(row)):
            raise LookupError(
                f"a new {type(row).__name__} must have the partition of its subject {subject}: first get that row with"
                " `locked` or create it, or pass `partition=`"
            )
        if cause.subject or cause.event_id:
            return cause.partition
        return self.state(Partitioner).choose(subject if isinstance(subject, UUID) else uuid4(), row.partition_key)

    @abstractmethod
    def partition_of(self, id_: UUID, asking: Aggregate) -> int | None:
        """Return the partition of the handler's aggregate with this id, if there is one besides `asking`."""

    @abstractmethod
    def has(self, row: Aggregate) -> bool:
        """Whether the row is written with these changes: it was locked or created, or loaded by the transaction."""

    @abstractmethod
    def holds(self, row: Aggregate) -> bool:
        """Whether the row is locked or new. Unlike `has`, this excludes a row that was loaded without a lock."""

    def defer(self, hook: Callable[[Self], Awaitable[Write | None]]) -> None:
        """Await `hook(changes)` before the commit, inside the transaction. A hook that is deferred twice runs once.

        A hook may return a `Write`. All such writes are sent in one round trip, together with new aggregates. Do not
        call `defer` inside a savepoint: if the savepoint is rolled back, the transaction raises `RuntimeError`.
        """
        self._add_hook()
        self._deferred[hook] = None

    def defer_write(self, write: Write) -> None:
        """Send this statement just before the commit, in the same round trip as the other writes.

        Rules registered with `check` run first, and a command that a rule rejects writes nothing. As with `defer`, do
        not call this method inside a savepoint.
        """

        async def hook(_: Self) -> Write:
            return write

        self.defer(hook)

    def enqueue(
        self,
        hook: Callable[[Self], Awaitable[Write | None]],
        *,
        undo: Callable[[], object],
        validate: Callable[[], None] | None = None,
    ) -> None:
        """Like `defer`, for the chassis' own tables, which handlers do not read.

        `undo` is called if a savepoint around this call is rolled back. Otherwise `validate` runs after the handler.
        """
        self._require_open()
        if not self.is_replay:
            self._deferred[hook] = None
        self._undo.append(undo)
        if validate:
            self._validate_later(validate)

    def _validate_later(self, validate: Callable[[], None]) -> None:
        self._validations[validate] = None
        self._undo.append(partial(self._validations.pop, validate, None))

    def check(self, rule: Rule) -> None:
        """Register a rule that can reject these changes just before they are written.

        `await rule(transaction, changes)` runs once for all commands that share the transaction and have registered the
        rule. `changes` lists the `Changes` of those commands in order of arrival. The rule returns a mapping from each
        rejected `Changes` to the exception that the command should raise.
        """
        self._add_hook()
        self._rules[rule] = None

    def _add_hook(self) -> None:
        self._require_open()
        self._undo.append(None)
        self._has_hooks = True

    async def collect(self) -> tuple[list[Write], Iterable[Rule]]:
        """Run the deferred hooks. Returns the remaining writes, and the rules that must be checked before writing."""
        writes: list[Write] = []
        while True:
            hooks, self._deferred = self._deferred, {}
            writes += [write for hook in hooks if (write := await hook(self)) is not None]
            await self._flush()
            if not self._deferred:  # otherwise loop, because a hook or a flush listener has deferred more
                rules, self._rules = self._rules, {}
                return [*self._take_writes(), *writes], rules

    @abstractmethod
    async def _flush(self) -> None:
        """Run `_validate`, and write the changed rows that `_take_writes` cannot return."""

    @abstractmethod
    def _take_writes(self) -> list[Write]:
        """Return the statements for the new and changed rows, which count as written from now on."""

    def _validate(self) -> None:
        validations, self._validations = self._validations, {}
        for validate in validations:
            validate()

    def seal(self) -> None:
        """Reject further changes, because the transaction has ended."""
        self.closed = True
        self._undo.clear()  # these callbacks form reference cycles, which would delay freeing the rows

    def _require_open(self) -> None:
        if self.closed:
            raise ClosedError
