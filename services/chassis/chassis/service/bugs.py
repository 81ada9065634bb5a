"""Fault injection into event handlers: a bug that an administrator turns on in a running development process."""

import asyncio
import hashlib
import time
from typing import Literal
from uuid import UUID

from pydantic import BaseModel, ConfigDict, Field
from sqlalchemy import text

from chassis.data import Transaction
from chassis.messaging import Consumer, Envelope, Event, emit
from chassis.messaging.publishing import outbox
from chassis.service import metrics

MAX_SECONDS = 300.0
BURN_SECONDS = 1.0
POLL_SECONDS = 0.1
WRONG_SQL = "SELECT gen_random_uuid() = CAST('' AS text)"  # 42883: there is no such operator


class Bug(BaseModel):
    """A bug to inject: its kind, the events that it affects, and its duration.

    `type`, `subject` (an aggregate's id) and `one_in` each narrow the events. `one_in=N` hits one subject in N, the
    same ones in every process. With `first`, the bug hits only the subject of the first event that matches.
    """

    model_config = ConfigDict(frozen=True, extra="forbid")

    kind: Literal["error", "sql", "hang", "cpu", "oversize"]
    type: str | None = None
    one_in: int = Field(default=1, ge=1)
    subject: UUID | None = None
    first: bool = False
    seconds: float = Field(default=60.0, gt=0, le=MAX_SECONDS)

    def matches(self, envelope: Envelope) -> bool:
        if self.type not in (None, envelope.type) or self.subject not in (None, envelope.subject):
            return False
        # Hash the id anew: choosing by its bits, or by the partitioning hash, could put all victims in one partition.
        return int.from_bytes(hashlib.blake2b(envelope.subject.bytes, digest_size=8).digest()) % self.one_in == 0


class InjectedError(Exception):
    """Raised by a handler with a bug of the kind `error`."""


class Oversized(Event, type="bug.oversized.v1"):
    padding: str


class Bugs:
    """Wraps a consumer's handlers, and runs the current bug before them. `victims` are the subjects hit so far."""

    def __init__(self, consumer: Consumer) -> None:
        self.victims: set[UUID] = set()
        self._bug: Bug | None = None
        self._expiry: asyncio.TimerHandle | None = None
        self._deadline = 0.0  # checked besides `_expiry`, which cannot fire while a handler blocks the event loop
        self._consumer, self._handler = consumer, consumer.call
        consumer.call = self._call  # type: ignore[method-assign]  # patched, so `Consumer` needs no fault hook

    def inject(self, bug: Bug) -> None:
        """Replace the current bug, or renew it. Raises `ValueError` for a type that the service does not consume."""
        contract = self._consumer.contract
        if bug.type is not None and bug.type not in contract.homes:
            raise ValueError(
                f"{contract.service} has no handler for {bug.type}: use one of {', '.join(contract.homes)}"
            )
        if self._bug is None:
            self.victims = set()
        self.remove()
        self._bug, self._deadline = bug, time.monotonic() + bug.seconds
        self._expiry = asyncio.get_running_loop().call_later(bug.seconds, self.remove)
        metrics.FAULTS_ACTIVE.labels(f"bug: {bug.kind}", contract.service).set(1)

    def remove(self) -> None:
        """End the current bug, if there is one. Handlers that the bug has made hang then resume."""
        if self._bug and self._expiry:
            self._expiry.cancel()
            metrics.FAULTS_ACTIVE.remove(f"bug: {self._bug.kind}", self._consumer.contract.service)
        self._bug = None

    def _hits(self, envelope: Envelope) -> Bug | None:
        """Return the current bug if it applies to this event."""
        if time.monotonic() > self._deadline:
            self.remove()
        bug = self._bug
        if bug is None or not bug.matches(envelope):
            return None
        return None if bug.first and self.victims and envelope.subject not in self.victims else bug

    async def _call(self, envelope: Envelope, session: Transaction) -> None:
        if bug := self._hits(envelope):
            self.victims.add(envelope.subject)
            await self._misbehave(bug, envelope, session)
        await self._handler(envelope, session)

    async def _misbehave(self, bug: Bug, envelope: Envelope, session: Transaction) -> None:
        match bug.kind:
            case "error":
                raise InjectedError("this bug was injected")
            case "sql":
                # Bypass the ORM session: using it would turn off this handler's batching until the process restarts.
                await session.access.fetch(text(WRONG_SQL), {})
            case "hang":
                while self._hits(envelope):  # noqa: ASYNC110  polls, so that it outlasts a renewal of the bug
                    await asyncio.sleep(POLL_SECONDS)
            case "cpu":
                end = time.monotonic() + BURN_SECONDS
                while time.monotonic() < end:
                    pass
            case "oversize":
                event = Oversized(subject=envelope.subject, padding="x" * outbox.MAX_EVENT_BYTES)
                emit(session, self._consumer.aggregate(), event)
