"""`Changes`, the unit of work: the rows, events and effects of one command, event or effect outcome.

Handlers and models add to `Changes`, which needs no connection. Their caller, the *boundary*, writes them: a route, the
consumer or the effect runner. It may write the changes of several commands in one statement (`chassis.data.group`).
"""

from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property, partial
from types import MappingProxyType
from typing import Any, Literal, Self, TypeVar
from uuid import UUID

from sqlalchemy import Row

from chassis.compat.sessions import FormerChanges
from chassis.data.aggregate import Aggregate, Base
from chassis.data.cluster import Clock
from chassis.data.driver.catalog import Catalog
from chassis.data.errors import ClosedError, NeedsOwnTransactionError
from chassis.data.ids import uuid7
from chassis.data.orm.buffer import Buffer
from chassis.data.writes import Write

AggregateT = TypeVar("AggregateT", bound=Aggregate)
StateT = TypeVar("StateT")


@dataclass(frozen=True)
class Cause:
    """The origin of a transaction. All events and effects of the transaction inherit its `correlation_id`.

    `event_id` is the id of the causing event, or `None` for a request or a timer. `partition` is that event's
    partition.
    """

    correlation_id: UUID
    event_id: UUID | None = None
    partition: int = 0

    @classmethod
    def new(cls, correlation_id: UUID | None = None) -> "Cause":
        """Return the cause for a request or a timer, with a new correlation id unless one is given."""
        return cls(correlation_id or uuid7())


# Its first argument is the `Transaction`, a subclass of `Changes` that this module does not import.
Rule = Callable[[Any, Sequence["Changes"]], Awaitable[Mapping["Changes", Exception]]]
Listener = Callable[["Changes"], None]


class Changes(FormerChanges):
    """The unit of work of one handler or command: its rows, events, effects and timers.

    The chassis commits them atomically after the handler returns, and discards them if it raises. A handler may run
    more than once before that commit, so it must change nothing outside the database. To run SQL, take a `Transaction`.

    The attribute `cause` is the `Cause` of these changes. `state`, `defer` and `check` are for set-based work: the
    handlers of one batch share them.

    ```python
    @consumer.on(SlotHeld)
    async def confirm(event: SlotHeld, changes: Changes) -> None:
        booking = await changes.locked_or_draft(Booking, event.subject)
        if booking.apply(event, changes):
            emit(changes, booking, BookingConfirmed.of(booking))
    ```
    """

    closed = False
    is_replay = False
    """Whether a backfill's rebuild is repeating the handler. Its events, effects and timers are then discarded."""
    needs_own_transaction: NeedsOwnTransactionError | Literal[False] = False  # kept in case the command catches it

    def __init__(self, cause: Cause | None = None, shared: Mapping[type, object] = MappingProxyType({})) -> None:
        self.cause = cause or Cause.new()
        self._shared = shared
        self._begin()

    def _begin(self) -> None:
        self._state: dict[type, Any] = dict(self._shared)
        self._deferred: dict[Callable[[Any], Awaitable[Write | None]], None] = {}
        self._rules: dict[Rule, None] = {}
        self._validations: dict[Callable[[], None], None] = {}
        self._undo: list[Callable[[], object] | None] = []  # for savepoints; `None` cannot be undone
        self._has_hooks = False  # whether the service has added hooks or rules, whose writes are unknown

    @cached_property
    def _buffer(self) -> Buffer:
        return Buffer()

    @cached_property
    def now(self) -> datetime:
        """The database's time, which stays the same during the transaction.

        In handlers, timers, outcomes and idempotent commands it is SQL's `now()`. Elsewhere it is the time of its
        first use, by the database's clock.
        """
        return self.state(Clock).now()

    @property
    def is_ending(self) -> bool:
        """Whether the commit follows with no further code of the service, so that nothing can undo a write made now."""
        return True

    def state(self, kind: type[StateT]) -> StateT:
        """Return this unit of work's instance of the class `kind`. The first call creates it, without arguments."""
        found: StateT | None = self._state.get(kind)
        if found is None:
            found = self._state[kind] = kind()
        return found

    async def find(self, model: type[Base], keys: Iterable[Any]) -> dict[Any, Row[Any]]:
        """Read rows by primary key, without locks. Returns read-only rows by key, and omits keys without a row."""
        raise self.unconnected()

    async def lock(self, model: type[AggregateT], ids: Iterable[UUID]) -> None:
        """Lock these rows until the commit, in one round trip. The ids are sorted, so two calls cannot deadlock."""
        raise self.unconnected()

    async def locked(self, model: type[AggregateT], id_: UUID) -> AggregateT | None:
        """Lock the row with this id until the commit, and return it. Returns `None` if it does not exist.

        The row includes the transaction's changes so far. Assignments to its attributes are written with the commit.
        """
        row = self._buffer.objects.get((model, id_))
        if not isinstance(row, model):
            raise self.unconnected()
        return row

    async def locked_or_draft(self, model: type[AggregateT], id_: UUID, **fields: Any) -> AggregateT:
        """Return the locked row or, if it does not exist, an unsaved draft with these `fields`.

        The draft has the partition of the causing event. Only `create`, or its first transition by
        `StateMachine.apply`, saves it.
        """
        row = await self.locked(model, id_)
        return model(id=id_, partition=self.cause.partition, **fields) if row is None else row

    def create(self, row: AggregateT) -> AggregateT:
        """Add a new aggregate, as SQLAlchemy's `session.add` does, and return it."""
        self._require_open()
        if not (self._buffer.accepts(row) or self._buffer.has(row)):
            raise self.unconnected()
        self._buffer.add(row)
        return row

    def has(self, row: Aggregate) -> bool:
        """Whether the row is written with these changes: it was locked or created, or loaded by the transaction."""
        return self._buffer.has(row)

    def holds(self, row: Aggregate) -> bool:
        """Whether the row is locked or new."""
        return self._buffer.has(row)

    def defer(self, hook: Callable[[Self], Awaitable[Write | None]]) -> None:
        """Await `hook(changes)` before the commit, inside the transaction. A hook that is deferred twice runs once.

        A hook may return a `Write`. All of those are sent in one round trip, together with new aggregates. Do not call
        `defer` inside a savepoint: if that is rolled back, the transaction raises `RuntimeError`.
        """
        self._add_hook()
        self._deferred[hook] = None

    def defer_write(self, write: Write) -> None:
        """Send this statement just before the commit, in the same round trip as the other writes.

        The rules of `check` run first, and a command that they reject writes nothing. As with `defer`, do not call this
        inside a savepoint.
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
            self._validations[validate] = None
            self._undo.append(partial(self._validations.pop, validate, None))

    def check(self, rule: Rule) -> None:
        """Register a rule that can reject these changes just before they are written.

        `await rule(transaction, changes)` runs once for all commands that share the transaction and have registered it.
        Its second argument lists their `Changes` in order of arrival. It returns a mapping from each rejected `Changes`
        to the exception that its command raises.
        """
        self._add_hook()
        self._rules[rule] = None

    def _add_hook(self) -> None:
        self._require_open()
        self._undo.append(None)
        self._has_hooks = True

    async def collect(self) -> tuple[list[Write], Iterable[Rule]]:
        """Run the deferred hooks. Returns what is left to write, and the rules to apply before that."""
        writes: list[Write] = []
        while True:
            hooks, self._deferred = self._deferred, {}
            writes += [write for hook in hooks if (write := await hook(self)) is not None]
            await self._flush()
            if not self._deferred:  # else a hook, or a listener of the flush, has deferred more
                rules, self._rules = self._rules, {}
                return [*self._take_writes(), *writes], rules

    @property
    def is_pending(self) -> bool:
        """Whether there is more to write since the last `collect`. Only for changes without a connection."""
        return bool(self._deferred or self._rules or self._buffer.pending(self._buffer.used))

    async def _flush(self) -> None:
        self._validate()
        if not self._buffer.can_write(self._buffer.used, Catalog()):
            raise self.unconnected()

    def _validate(self) -> None:
        validations, self._validations = self._validations, {}
        for validate in validations:
            validate()

    def _take_writes(self) -> list[Write]:
        return self._buffer.take_writes()

    def seal(self) -> None:
        """Reject further changes, because the transaction has ended."""
        self.closed = True
        self._undo.clear()  # its reference cycles would leave every row to the garbage collector

    def _require_open(self) -> None:
        if self.closed:
            raise ClosedError

    def unconnected(self, *, lasting: bool = False) -> Exception:
        """Return the error for an operation that needs a connection. The route then reruns the command on its own."""
        self.needs_own_transaction = NeedsOwnTransactionError(lasting=lasting)
        return ClosedError() if self.closed else self.needs_own_transaction
