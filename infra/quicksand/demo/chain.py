"""Reads the chain of events of one saga from all outboxes and inboxes, for the demo to print.

A saga is identified by its *subject*, the id of the aggregate that the events are about.
"""

import asyncio
import json
import time
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

import asyncpg

from quicksand.base.project import PROJECT
from quicksand.clients.broker import Subscribers
from quicksand.clients.database import Node, from_each
from quicksand.stack import StackError

POLL_SECONDS = 0.03
TIMEOUT_SECONDS = 60
TYPE_WIDTH = 38

EVENTS = "SELECT id, type, data, created_at FROM outbox WHERE subject = $1 ORDER BY seq"
HANDLED = "SELECT id, handled_at FROM inbox WHERE subject = $1"
# Selects pending effects and parked (dead-lettered) work, which looks finished in `inbox` and `effects`. One statement
# reads both tables, so that an effect is not missed while it is being parked.
UNFINISHED = """
    SELECT kind, NULL AS state, NULL AS reason FROM effects WHERE subject = $1 AND done_at IS NULL
    UNION ALL SELECT type, state, reason FROM parked WHERE subject = $1
"""
REQUESTED = "SELECT count(*) FROM effects WHERE subject = $1 AND kind = $2"


@dataclass(frozen=True)
class Step:
    """One event of a chain. `at` is when it was written, and `handled` has when each subscriber handled it."""

    at: datetime
    publisher: str
    type: str
    detail: str
    handled: dict[str, datetime | None]

    def line(self, start: datetime) -> str:
        name = f"{self.type} ({self.detail})" if self.detail else self.type
        listeners = ", ".join(f"{subscriber} {_offset(start, when)}" for subscriber, when in self.handled.items())
        return f"     {_offset(start, self.at)}  {name:<{TYPE_WIDTH}} -> {listeners or 'no subscriber'}"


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
        heading = f"  {PROJECT.subject} {self.subject}  {self.outcome} in {(self.end.at - start).total_seconds():.2f} s"
        return "".join(f"{line}\n" for line in (heading, *(step.line(start) for step in self.steps)))


class Chains:
    def __init__(self, node: Node, subscribers: Subscribers) -> None:
        self._node = node
        self._subscribers = subscribers

    async def asked_for(self, subject: UUID, service: str, kind: str) -> None:
        """Wait until the service has requested an effect of this kind for the subject."""
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while not await self._node[service].fetchval(REQUESTED, subject, kind):
            if time.monotonic() > deadline:
                raise StackError(
                    f"no {kind} of {PROJECT.subject} {subject} within {TIMEOUT_SECONDS} s: see quicksand status"
                )
            await asyncio.sleep(POLL_SECONDS)

    async def subjects(self, ids: Iterable[str]) -> list[UUID]:
        """Return those of the `ids` that are the subject of an event, without duplicates."""
        found = []
        for id_ in dict.fromkeys(ids):
            with suppress(ValueError):  # skip an id that is not a UUID
                if any((await from_each(self._node, EVENTS, subject := UUID(id_))).values()):
                    found.append(subject)
        return found

    async def complete(self, subject: UUID) -> Chain:
        """Wait until all events and effects of the subject are handled, and return the subject's chain.

        Raises `StackError` if an event or effect is parked, or is still unhandled after `TIMEOUT_SECONDS`.
        """
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while True:
            steps, missing = await self._read(subject)
            if not steps and not missing:  # do not wait: a command's events are committed before its response
                raise StackError(f"no service has emitted an event about {subject}: show the id of a saga's subject")
            if not missing:
                return Chain(subject, steps)
            if time.monotonic() > deadline:
                raise StackError(
                    f"{PROJECT.subject} {subject} still waits for {', '.join(missing)}: try quicksand doctor"
                )
            await asyncio.sleep(POLL_SECONDS)

    async def _read(self, subject: UUID) -> tuple[list[Step], list[str]]:
        """Return the subject's events so far, and a description of each thing that is still pending.

        Read the inboxes first, then the unfinished work, and the outboxes last. In this order, if every event in the
        outboxes was already in the inboxes and no work was unfinished, then no further event can follow.
        """
        inboxes = await from_each(self._node, HANDLED, subject)
        unfinished = await from_each(self._node, UNFINISHED, subject)
        outboxes = await from_each(self._node, EVENTS, subject)
        handled = {(service, row["id"]): row["handled_at"] for service, rows in inboxes.items() for row in rows}
        steps = [self._step(publisher, row, handled) for publisher, rows in outboxes.items() for row in rows]
        missing = [_describe_pending(subject, service, *row) for service, rows in unfinished.items() for row in rows]
        missing += [
            f"{name} to handle {step.type}" for step in steps for name, at in step.handled.items() if at is None
        ]
        return sorted(steps, key=lambda step: step.at), missing

    def _step(self, publisher: str, row: asyncpg.Record, handled: dict[tuple[str, UUID], datetime]) -> Step:
        subscribers = self._subscribers[publisher].get(row["type"], ())
        listeners = sorted(name for name in subscribers if name in self._node)  # an external service has no inbox
        data = json.loads(row["data"])
        return Step(
            at=row["created_at"],
            publisher=publisher,
            type=row["type"].removesuffix(".v1"),
            detail=str(data.get("reason") or data.get("kind") or ""),
            handled={subscriber: handled.get((subscriber, row["id"])) for subscriber in listeners},
        )


def _describe_pending(subject: UUID, service: str, kind: str, state: str | None, reason: str | None) -> str:
    """Describe a pending effect, or an event that is being retried. Raises `StackError` for a dead letter."""
    error = (reason or "").partition("\n")[0]
    if state == "dead":
        raise StackError(
            f"{service} has parked {kind} of {PROJECT.subject} {subject} ({error}): see quicksand parked list {service}"
        )
    return f"{service} to handle {kind} ({error})" if state else f"{service}'s {kind}"


def _offset(start: datetime, at: datetime | None) -> str:
    return "never" if at is None else f"+{(at - start).total_seconds():.3f}"
