"""`Timers`, the component (`Part`) of a service that registers timer handlers and calls them."""

from collections.abc import Awaitable, Callable, Collection
from typing import Any

from sqlalchemy import text

from chassis.data import Aggregate, Changes, Database, Transaction
from chassis.runtime import Loop, Looping, Shared, Stage
from chassis.timers import metrics
from chassis.timers.firing import Firing, Setup
from chassis.timers.scheduling import Schedule, Timer
from chassis.timers.table import StoredTimer

POLL_SECONDS = 1.0  # finds the timers that other processes have scheduled
SAMPLE_SECONDS = 2.0

EXISTS = text("SELECT to_regclass(CAST(:table AS text)) IS NOT NULL")
# Covers all kinds, so that the metric also shows a timer for which no instance has a handler.
OVERDUE = text("""
    SELECT greatest(0, extract(epoch FROM now() - min(due_at))) FROM timers HAVING min(due_at) IS NOT NULL
""")

type Handler[TimerT: Timer, AggregateT: Aggregate] = Callable[[TimerT, AggregateT, Transaction], Awaitable[None]]


class Kinds(set[str]):
    """The timer kinds that a service has registered. Each must be unique, because a stored timer names no model."""


class TimerPart(Looping):
    """The base of components that fire timers. It checks that the table `timers` exists, and exports their delay."""

    stage = Stage.SCHEDULE

    def _join(self, shared: Shared, own: Collection[str], loop: Loop) -> None:
        self._database = shared.get(Database).upkeep
        kinds = shared.find(Kinds) or Kinds()
        if twice := sorted(kinds.intersection(own)):
            part = type(self).__name__
            raise SystemExit(f"the timer kind '{twice[0]}' is in two `{part}`: give each timer its own kind")
        shared.put(Kinds({*kinds, *own}))
        self.loops = [loop, Loop("timers sample", self._sample, SAMPLE_SECONDS)]

    async def open(self) -> None:
        """Raises `SystemExit` if the table is missing."""
        [[exists]] = await self._database.fetch(EXISTS, {"table": StoredTimer.__tablename__})
        if not exists:
            raise SystemExit("this service has timers, but no table for them: quicksand new-migration SERVICE timers")

    async def _sample(self) -> None:
        rows = await self._database.poll(OVERDUE, ages=bool)
        metrics.TIMERS_OVERDUE.set(rows[0][0] if rows else 0)


class Timers[AggregateT: Aggregate](TimerPart):
    """The part that runs the timer handlers of one model. A timer fires as soon as it is due.

    It may be a second late if a running script has scheduled it, or an instance that has stopped since.

    A handler that raises, or exceeds `timeout_seconds`, is retried until it succeeds or its timer is cancelled. While a
    handler runs, the model's other timers wait. The service does not start without the table `timers`.

    The optional `setup(timer, transaction)` is awaited before the model's row is read, for example to choose the tenant
    for row-level security. With `setup`, each timer has its own transaction.
    """

    def __init__(
        self, aggregate: type[AggregateT], *, timeout_seconds: float = 1.0, setup: Setup | None = None
    ) -> None:
        self._handlers: dict[str, tuple[type[Timer], Handler[Any, AggregateT]]] = {}
        self._aggregate = aggregate
        self.firing = Firing(aggregate, self._handlers, timeout_seconds, setup)

    def on[TimerT: Timer](
        self, timer: type[TimerT]
    ) -> Callable[[Handler[TimerT, AggregateT]], Handler[TimerT, AggregateT]]:
        """Register the decorated function as the handler of this timer. The handler's changes commit exactly once.

        The handler takes the timer, the locked row, and `Changes` or a `Transaction`. Raises `ValueError` if the kind
        already has a handler.

        ```python
        timers = Timers(Booking)

        @timers.on(TimedOut)
        async def expire(timer: TimedOut, booking: Booking, changes: Changes) -> None:
            if booking.apply(timer, changes):
                emit(changes, booking, BookingExpired.of(booking))
        ```
        """

        def register(handler: Handler[TimerT, AggregateT]) -> Handler[TimerT, AggregateT]:
            if timer.kind in self._handlers:
                raise ValueError(f"the timer kind '{timer.kind}' has a handler already: give each timer its own kind")
            self._handlers[timer.kind] = (timer, handler)
            timer.aggregate = self._aggregate
            return handler

        return register

    def join(self, shared: Shared) -> None:
        database = shared.get(Database)

        async def step() -> bool:
            return await self.firing.step(database, self._loop.wake_within)

        self._loop: Loop = Loop("timers", step, POLL_SECONDS)
        self._join(shared, self._handlers.keys(), self._loop)
        database.listeners.append(self._wake_when_due)
        database.watch.wakeups.listeners.append(self._loop.wake)

    def _wake_when_due(self, changes: Changes) -> None:
        """After a commit, wake the loop for the timers that the transaction has scheduled."""
        for scheduled in changes.state(Schedule).all.values():
            if scheduled and scheduled.timer.kind in self._handlers:
                self._loop.wake_within(scheduled.after.total_seconds())
