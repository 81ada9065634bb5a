"""A gray failure, in which every component stays up: a bug in a service's event handlers.

The bug hits only the events of some subjects. A subject is the id of the aggregate that an event is about.
"""

import asyncio
import json
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager, suppress
from typing import Any, Literal
from uuid import UUID

from pydantic import Field

from quicksand.base.failures import Failures
from quicksand.base.project import PROJECT
from quicksand.clients.tokens import ADMIN, Tokens
from quicksand.drill.faults import Fault, each
from quicksand.drill.mistakes import require_service
from quicksand.stack import Stack, StackError

LEASE_SECONDS = 15.0  # if the drill is killed, its bug expires after this time
RENEW_SECONDS, POLL_SECONDS = 2.0, 0.1


class Buggy(Fault):
    """A fault: a service's event handlers have a bug. The service must run with `ENVIRONMENT=development`.

    The bug affects events of the type `event`, by default all. It hits one subject in `one_in`, or with `single`
    exactly one subject.
    """

    service: str
    bug: Literal["error", "sql", "hang", "cpu", "oversize"]
    event: str | None = None
    one_in: int = Field(default=1, ge=1)
    single: bool = False

    def __str__(self) -> str:
        one, every = f"one {PROJECT.subject}", f"every {PROJECT.subject}"
        share = one if self.single else f"{one} in {self.one_in}" if self.one_in > 1 else every
        return f"{self.service}: bug '{self.bug}' in {self.event or 'every event'} of {share}"

    @property
    def components(self) -> Sequence[str]:
        return (self.service,)

    def check(self, stack: Stack) -> None:
        require_service(self.service)
        if stack.runtime == "remote":
            raise StackError(f"{self.service} cannot be given a bug from here: run the drill where the stack runs")

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[set[UUID]]:
        """Inject the bug, and yield the set of affected subjects. The set grows, and is complete after the block."""
        injection, stopped = await asyncio.to_thread(_Injection, self, stack), asyncio.Event()
        try:
            await each(injection.inject, injection.instances)
            renewing = asyncio.create_task(injection.renew_until(stopped))
            try:
                yield injection.victims
            finally:
                stopped.set()
                await renewing
        finally:
            await each(injection.remove, injection.instances)


class _Injection:
    """One bug in all instances of a service. Injecting is repeated, so a restarted instance gets the bug again."""

    def __init__(self, fault: Buggy, stack: Stack) -> None:
        self._fault, self._stack = fault, stack
        self._tokens = Tokens(stack.signing_key)
        self._failures = Failures()
        self.instances = stack.instances(fault.service)
        self.victims: set[UUID] = set()

    @property
    def _choosing(self) -> bool:
        """Whether a `single` bug still waits for the one subject that it will hit."""
        return self._fault.single and not self.victims

    def inject(self, instance: str) -> None:
        fault = self._fault
        bug: dict[str, Any] = {"kind": fault.bug, "type": fault.event, "one_in": fault.one_in, "seconds": LEASE_SECONDS}
        if self._choosing:
            if instance != self.instances[0]:  # only one instance may choose, or each would hit another subject
                return
            bug["first"] = True
        elif fault.single:
            bug["subject"] = str(min(self.victims))
        try:
            self.victims.update(self._post(instance, json.dumps(bug)))
        except StackError as error:
            advice = " (it needs ENVIRONMENT=development)" if "responded 404" in str(error) else ""
            raise StackError(f"{instance} has not taken the bug{advice}: {error}") from None

    def remove(self, instance: str) -> None:
        with self._failures.attempt(f"Removing the bug from {instance}", StackError):
            victims = self._post(instance, "")
            # The other instances may report the victims of an earlier bug, so ignore those.
            if not self._fault.single or instance == self.instances[0]:
                self.victims.update(victims)

    async def renew_until(self, stopped: asyncio.Event) -> None:
        interval = POLL_SECONDS
        while True:
            with suppress(TimeoutError):
                await asyncio.wait_for(stopped.wait(), interval)
                return
            interval = POLL_SECONDS if self._choosing else RENEW_SECONDS
            await each(self._renew, self.instances)

    def _renew(self, instance: str) -> None:
        with self._failures.attempt("Renewing the bug", StackError):
            self.inject(instance)

    def _post(self, instance: str, body: str) -> list[UUID]:
        response = self._stack.post_internal(instance, "/bug", self._tokens.of(ADMIN, ADMIN), body)
        return [UUID(subject) for subject in json.loads(response)["victims"]]
