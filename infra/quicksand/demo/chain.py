"""Reads the chain of events of one saga from all outboxes and inboxes, for the demo to print.

A saga is identified by its *subject*, the id of the aggregate that the events are about.
"""

from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass
from uuid import UUID

from quicksand.base.project import PROJECT
from quicksand.clients.broker import Subscribers
from quicksand.clients.database import Node
from quicksand.clients.polling import polls
from quicksand.clients.sagas import Saga, fetching, read
from quicksand.stack import StackError

POLL_SECONDS = 0.03
TIMEOUT_SECONDS = 60
TYPE_WIDTH = 38


@dataclass(frozen=True)
class Step:
    """One event of a chain. `at` is its Unix time, and `handled` has when each subscriber handled it."""

    at: float
    publisher: str
    type: str
    detail: str
    handled: dict[str, float]

    def line(self, start: float) -> str:
        name = f"{self.type} ({self.detail})" if self.detail else self.type
        listeners = ", ".join(f"{subscriber} +{when - start:.3f}" for subscriber, when in self.handled.items())
        return f"     +{self.at - start:.3f}  {name:<{TYPE_WIDTH}} -> {listeners or 'no subscriber'}"


@dataclass(frozen=True)
class Chain:
    """All events of a subject, the oldest first."""

    subject: UUID
    steps: list[Step]

    @property
    def end(self) -> Step:
        """The last event of the service that started the saga."""
        return [step for step in self.steps if step.publisher == self.steps[0].publisher][-1]

    @property
    def outcome(self) -> str:
        """The last event's type without its prefix, and its detail, as in `cancelled (expired)`."""
        return self.end.type.partition(".")[2] + (f" ({self.end.detail})" if self.end.detail else "")

    def __str__(self) -> str:
        start = self.steps[0].at
        heading = f"  {PROJECT.subject} {self.subject}  {self.outcome} in {self.end.at - start:.2f} s"
        return "".join(f"{line}\n" for line in (heading, *(step.line(start) for step in self.steps)))


class Chains:
    def __init__(self, node: Node, subscribers: Subscribers) -> None:
        self._node = node
        self._subscribers = subscribers

    async def asked_for(self, subject: UUID, service: str, kind: str) -> None:
        """Wait until the service has requested an effect of this kind for the subject."""
        async for _ in polls(TIMEOUT_SECONDS, POLL_SECONDS):
            if (service, kind) in {(name, row["kind"]) for name, row in (await self._read(subject)).effects}:
                return
        raise StackError(f"no {kind} of {PROJECT.subject} {subject} within {TIMEOUT_SECONDS} s: see quicksand status")

    async def subjects(self, ids: Iterable[str]) -> list[UUID]:
        """Return those of the `ids` that are the subject of an event, without duplicates."""
        found = []
        for id_ in dict.fromkeys(ids):
            with suppress(ValueError):  # skip an id that is not a UUID
                if (await self._read(subject := UUID(id_))).events:
                    found.append(subject)
        return found

    async def complete(self, subject: UUID) -> Chain:
        """Wait until all events and effects of the subject are handled, and return the subject's chain.

        Raises `StackError` if an event or effect is parked, or is still unhandled after `TIMEOUT_SECONDS`.
        """
        async for _ in polls(TIMEOUT_SECONDS, POLL_SECONDS):
            saga = await self._read(subject)
            missing = self._missing(subject, saga)
            if not saga.events and not missing:  # do not wait: a command's events are committed before its response
                raise StackError(f"no service has emitted an event about {subject}: show the id of a saga's subject")
            if not missing:
                return Chain(subject, self._steps(saga))
        raise StackError(f"{PROJECT.subject} {subject} still waits for {', '.join(missing)}: try quicksand doctor")

    async def _read(self, subject: UUID) -> Saga:
        return (await read(fetching(self._node), [subject], self._node))[subject]

    def _missing(self, subject: UUID, saga: Saga) -> list[str]:
        """Describe each thing that is still pending. Raises `StackError` for a dead letter."""
        missing = [f"{service}'s {row['kind']}" for service, row in saga.open_effects]
        for service, row in saga.parked:
            if row["state"] == "dead":
                raise StackError(
                    f"{service} has parked {row['kind']} of {PROJECT.subject} {subject} ({row['outcome']}):"
                    f" see quicksand parked list {service}"
                )
            missing.append(f"{service} to handle {row['kind']} ({row['outcome']})")
        parked = {(service, row["id"]) for service, row in saga.parked}
        for _, row, subscriber in saga.unhandled(self._subscribers):
            if subscriber in self._node and (subscriber, row["id"]) not in parked:  # an external service has no inbox
                missing.append(f"{subscriber} to handle {row['type'].removesuffix('.v1')}")
        return missing

    def _steps(self, saga: Saga) -> list[Step]:
        steps, handled = [], saga.handled
        for publisher, row in saga.events:
            subscribers = sorted(self._node.keys() & self._subscribers[publisher].get(row["type"], ()))
            times = {subscriber: handled[subscriber, row["id"]] for subscriber in subscribers}
            steps.append(Step(row["at"], publisher, row["type"].removesuffix(".v1"), row["detail"], times))
        return sorted(steps, key=lambda step: step.at)
