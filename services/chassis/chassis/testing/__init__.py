"""Unit tests of one service: deliver an event or call a route, then inspect the rows, events and effects.

Everything runs on a real Postgres, in the fixture `transaction` of `chassis.fixtures`. No broker is needed.

```python
async def test_a_held_slot_confirms_the_booking(transaction: Transaction) -> None:
    response = await call(transaction, router, "POST", "/bookings", caller="ann", json={"slot": "a"})
    await deliver(transaction, consumer, SlotHeld(subject=response.json["id"]))
    assert [each.type for each in emitted(transaction)] == ["booking.confirmed.v1"]
```
"""

import json
from datetime import UTC, datetime, timedelta
from functools import partial
from types import ModuleType
from typing import TYPE_CHECKING, Any
from uuid import UUID

from chassis.data import Changes, Transaction
from chassis.data.ids import uuid7
from chassis.data.isolation import Progress
from chassis.effects import Attempt, Performer
from chassis.effects.requests import Request, Requests
from chassis.messaging import Consumer, Envelope, Event, emitted
from chassis.messaging.consuming.handling import handle
from chassis.messaging.payloads import dump
from chassis.testing.routes import Answer, call
from chassis.testing.transactions import as_new

if TYPE_CHECKING:  # a real import would declare the table `timers`, which most services do not have
    from chassis.timers import Timers

__all__ = [
    "Answer",
    "apply_outcome",
    "attempt_at",
    "call",
    "deliver",
    "emitted",
    "events_of",
    "fire",
    "requests",
    "uuid7",
]


def _received(event: Event) -> Envelope:
    """Wrap the event in an envelope, as if the broker had delivered it."""
    return Envelope(
        id=uuid7(),
        source="test",
        type=event.type,
        subject=event.subject,
        time=datetime.now(UTC),
        data=json.loads(dump(event)),
        correlationid=uuid7(),
        partition=0,
        sequence=1,
    )


def events_of(module: ModuleType) -> list[type]:
    """Return the classes in a service's `events.py` that it does not publish: the inputs of its state machine."""
    declared = [each for each in vars(module).values() if isinstance(each, type) and each.__module__ == module.__name__]
    return [event for event in declared if event not in module.CONTRACT.publishes]


def requests(session: Changes) -> list[Request]:
    """Return the effects that the transaction has requested so far. Each item has `effect` and `attempt`."""
    return session.state(Requests).all


def attempt_at(aggregate_id: UUID, *, number: int = 1) -> Attempt:
    """Return an `Attempt` with an empty payload, for an outcome whose effect the test has not requested."""
    return Attempt(uuid7(), "test", aggregate_id, aggregate_id, "{}", 0, uuid7(), None, number=number)


async def apply_outcome[OutcomeT](
    session: Transaction, performer: Performer[Any, OutcomeT], attempt: Attempt, outcome: OutcomeT
) -> None:
    """Apply an effect's outcome as if `Performer.perform` had returned it, without the external call.

    Take `attempt` from `requests()` or `attempt_at()`. Raises what the performer raises.
    """

    async def apply() -> None:
        async with session.atomic():
            await performer.apply_outcome(attempt, outcome, session)

    await as_new(session, apply)


async def fire(transaction: Transaction, timers: Timers[Any], *, after: timedelta) -> list[str]:
    """Advance all timers by `after`, and fire up to 100 that are then due. Returns their kinds, in order.

    Raises what a handler raises.
    """
    await transaction.prepare()
    fired = []
    for key in await timers.firing.advance(transaction, after):
        fired += await as_new(transaction, partial(timers.firing.fire, transaction, [key], Progress()))
    return [kind for _, kind in fired]


async def deliver(session: Transaction, consumer: Consumer, *events: Event) -> list[str]:
    """Run the handlers of these events in order, and write their changes without committing.

    Returns each event's result: `"ok"`, or `"parked"` if an earlier event of the same aggregate is dead-lettered. Each
    delivery has a new event id, so the inbox does not deduplicate it. Raises what a handler raises, even `ParkError`.
    """
    results = []
    for event in events:
        results += await as_new(session, partial(handle, consumer, session, [_received(event)], Progress()))
    return results
