"""For a service's tests: deliver an event to a handler or call a route, then see the events and effects.

Everything runs in the fixture `transaction`, on a real database. It is rolled back (`chassis.fixtures`).
"""

import json
from datetime import UTC, datetime, timedelta
from types import ModuleType
from typing import TYPE_CHECKING, Any, TypeVar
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

if TYPE_CHECKING:  # importing it declares the table `timers`, which most services do not have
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
    "settle",
    "uuid7",
]

OutcomeT = TypeVar("OutcomeT")


def _received(event: Event) -> Envelope:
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
    """The event classes in a service's `events.py` that its aggregates react to: all but those it publishes."""
    declared = [each for each in vars(module).values() if isinstance(each, type) and each.__module__ == module.__name__]
    return [event for event in declared if event not in module.CONTRACT.publishes]


def requests(session: Changes) -> list[Request]:
    """The effects that this transaction has requested so far."""
    return session.state(Requests).all


def attempt_at(aggregate_id: UUID, *, number: int = 1) -> Attempt:
    """An attempt at an effect of this aggregate, if the test has no `requests(session)[..].attempt`."""
    return Attempt(uuid7(), "test", aggregate_id, aggregate_id, "{}", 0, uuid7(), None, number=number)


async def apply_outcome(
    session: Transaction, performer: Performer[Any, OutcomeT], attempt: Attempt, outcome: OutcomeT
) -> None:
    """Apply the outcome of an effect as if `perform` had returned it. Nothing is called."""
    await session.rows.refresh()
    async with session.atomic():
        await performer.apply_outcome(attempt, outcome, session)
    await session.prepare()


async def settle(
    session: Transaction, performer: Performer[Any, OutcomeT], attempt: Attempt, outcome: OutcomeT
) -> None:
    """The name of `apply_outcome` in the tests of released services."""
    await apply_outcome(session, performer, attempt, outcome)


async def fire(transaction: Transaction, timers: "Timers[Any]", *, after: timedelta) -> list[str]:
    """Let so much time pass for all timers, and fire up to 100 that are due then. Returns their kinds, in order.

    Raises what a handler raised.
    """
    await transaction.prepare()
    fired = await timers.firing.fire_early(transaction, after)
    await transaction.prepare()
    return fired


async def deliver(session: Transaction, consumer: Consumer, *events: Event) -> list[str]:
    """Handle events one after the other in this transaction, and write everything that is deferred to the commit.

    Returns each event's result: ok, duplicate or parked. Raises what a handler raised.
    """
    results = []
    for event in events:
        await session.rows.refresh()
        results += await handle(consumer, session, [_received(event)], Progress())
    await session.prepare()
    return results
