"""Schedules and cancels timers; the changes are written with the commit. A row has at most one timer of each kind."""

from dataclasses import dataclass
from datetime import timedelta
from typing import ClassVar
from uuid import UUID

from chassis.data import Changes, Write
from chassis.data.aggregate import Aggregate
from chassis.data.ids import Lineage
from chassis.messaging.payloads import StoredPayload, dump
from chassis.telemetry import tracing

# The id from which the handler's outputs follow is a key of the payload, because the table cannot get a column.
ID = "'chassis:id'"
SCHEDULE = f"""
    INSERT INTO timers (aggregate_id, kind, payload, correlation_id, traceparent, due_at, next_attempt_at)
    SELECT id, kind, CAST(payload AS jsonb) || jsonb_build_object({ID}, timer_id),
           correlation_id, traceparent, due_at, due_at
    FROM unnest(CAST(:scheduled_id AS uuid[]), CAST(:scheduled_kind AS text[]), CAST(:scheduled_payload AS text[]),
                CAST(:scheduled_correlation_id AS uuid[]), CAST(:scheduled_traceparent AS text[]),
                CAST(:scheduled_seconds AS float8[]), CAST(:scheduled_timer_id AS uuid[]))
         AS row (id, kind, payload, correlation_id, traceparent, seconds, timer_id),
         LATERAL (SELECT now() + make_interval(secs => seconds) AS due_at) AS time
    ON CONFLICT (aggregate_id, kind) DO UPDATE SET payload = excluded.payload, correlation_id = excluded.correlation_id,
        traceparent = excluded.traceparent, due_at = excluded.due_at, next_attempt_at = excluded.due_at, error = NULL
"""  # noqa: S608  a constant of this module
CANCEL = """
    DELETE FROM timers WHERE aggregate_id = ANY(CAST(:cancelled_id AS uuid[]))
      AND (aggregate_id, kind) IN (SELECT * FROM unnest(CAST(:cancelled_id AS uuid[]), CAST(:cancelled_kind AS text[])))
"""
MAX_AFTER = timedelta(days=36_500)  # the driver cannot read a time after the year 9999


class Timer(StoredPayload):
    """The payload of a timer, as a pydantic model. Each subclass names its `kind`, which is unique in the service.

    A timer is stored as JSON, which another version of the service may read, so changes must be additive.

    ```python
    class Reminder(Timer, kind="reminder"):
        number: int = 1
    ```
    """

    kind: ClassVar[str]
    # The model that this timer is for; set when its handler is registered.
    aggregate: ClassVar[type[Aggregate]] = Aggregate

    def __init_subclass__(cls, *, kind: str) -> None:
        super().__init_subclass__()
        cls.kind = kind


@dataclass(frozen=True)
class Scheduled:
    aggregate_id: UUID
    timer: Timer
    payload: str
    after: timedelta
    correlation_id: UUID
    traceparent: str | None
    id: UUID
    turn: int


class Schedule:
    """One transaction's changes to timers, by row id and kind. The last call wins, and `None` cancels."""

    def __init__(self) -> None:
        self.all: dict[tuple[UUID, str], Scheduled | None] = {}
        self.unwritten: list[tuple[UUID, str]] = []


def schedule(changes: Changes, row: Aggregate, timer: Timer, *, after: timedelta) -> None:
    """Schedule a timer for a row, if the transaction commits. The new timer replaces the row's timer of that kind.

    `after` counts from the start of the transaction. The row must be locked or new, or the commit raises `LookupError`.
    Raises `TypeError` if the timer belongs to another model. Raises `ValueError` beyond 100 years, or if this handler
    has given the row a different timer of that kind, and has not cancelled it.

    ```python
    schedule(changes, booking, Reminder(), after=timedelta(hours=1))
    ```
    """
    if abs(after) > MAX_AFTER:
        raise ValueError(f"timer {timer.kind}: `after` must be within 100 years, not {after.days} days")
    payload, cause = dump(timer), changes.cause
    earlier = changes.state(Schedule).all.get((row.id, timer.kind))
    if earlier and earlier.turn == changes.turn and (earlier.payload, earlier.after) != (payload, after):
        raise ValueError(
            f"a second timer {timer.kind} of {type(row).__name__} {row.id} would replace the one that this handler has"
            " scheduled: give each timer its own kind, schedule the next when the first fires, or `cancel` the first"
        )
    id_ = changes.state(Lineage).next(f"timer {timer.kind}", row, after)
    _set(
        changes,
        row,
        type(timer),
        Scheduled(row.id, timer, payload, after, cause.correlation_id, tracing.current(), id_, changes.turn),
    )


def cancel(changes: Changes, row: Aggregate, timer: type[Timer]) -> None:
    """Delete the row's timer of this class, if any. After the commit the timer cannot fire, even if it is due.

    The row must be locked or new, or the commit raises `LookupError`. Raises `TypeError` if the timer belongs to
    another model.
    """
    _set(changes, row, timer, None)


def _set(changes: Changes, row: Aggregate, timer: type[Timer], scheduled: Scheduled | None) -> None:
    if not isinstance(row, timer.aggregate):
        raise TypeError(f"{timer.__name__} is a timer of {timer.aggregate.__name__}, not of {type(row).__name__}")
    state, key = changes.state(Schedule), (row.id, timer.kind)
    before = {key: state.all[key]} if key in state.all else {}

    def undo() -> None:
        del state.all[key], state.unwritten[-1:]
        state.all.update(before)
        if scheduled:
            changes.state(Lineage).undo()

    def validate() -> None:
        if not changes.holds(row):
            raise LookupError(
                f"the timer {timer.kind} of {type(row).__name__} {key[0]} was changed, but this transaction has not"
                " locked the row: get it with `locked`, or add it with `create`"
            )

    changes.enqueue(_cancellations if scheduled is None else _insertions, undo=undo, validate=validate)
    state.all[key] = scheduled
    state.unwritten.append(key)


def _take(changes: Changes, *, cancelled: bool) -> list[tuple[UUID, str]]:
    """Remove and return the keys of the unwritten cancellations, or else of the unwritten new timers."""
    state = changes.state(Schedule)
    keys = dict.fromkeys(key for key in state.unwritten if (state.all[key] is None) == cancelled)
    state.unwritten = [key for key in state.unwritten if key not in keys]
    return [*keys]


async def _insertions(changes: Changes) -> Write:
    new = [each for key in _take(changes, cancelled=False) if (each := changes.state(Schedule).all[key])]
    parameters = {
        "id": [each.aggregate_id for each in new],
        "kind": [each.timer.kind for each in new],
        "payload": [each.payload for each in new],
        "correlation_id": [each.correlation_id for each in new],
        "traceparent": [each.traceparent for each in new],
        "seconds": [each.after.total_seconds() for each in new],
        "timer_id": [each.id for each in new],
    }
    return Write("scheduled", SCHEDULE, parameters)


async def _cancellations(changes: Changes) -> Write:
    keys = _take(changes, cancelled=True)
    return Write("cancelled", CANCEL, {"id": [id_ for id_, _ in keys], "kind": [kind for _, kind in keys]})
