"""Injects faults into the simulated card provider and mail server, through their HTTP APIs."""

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import asynccontextmanager, nullcontext, suppress
from itertools import starmap
from typing import Any, Literal

from quicksand.base.failures import Failures
from quicksand.clients.http import ask, session
from quicksand.drill.faults import Fault, marked
from quicksand.stack import Stack, StackError

# By simulator: the variable that holds its URL, and the path at which its faults are set.
FAULTS_AT = {"provider": ("PROVIDER_URL", "/faults"), "mailsink": ("MAILSINK_URL", "/api/v1/chaos")}
LEASE_SECONDS, RENEW_SECONDS = 30, 5  # a fault is leased, so that it expires if the drill is killed
PROVIDER_DESCRIPTIONS = {
    "down": "is down",
    "latency_ms": "responds {} ms late",
    "jitter_ms": "responds up to {} ms later at random",
    "error_rate": "fails {:.0%} of the calls",
    "decline_rate": "declines {:.0%} of the charges",
    "lost_answer_rate": "loses {:.0%} of its responses",
    "requests_per_second": "accepts only {} requests/s",
    "refund_error_rate": "responds to {:.0%} of the refunds with an error",
    "refund_delay_ms": "keeps each refund pending for {} ms",
    "refund_failure_rate": "lets {:.0%} of the refunds fail later",
    "webhook_delay_ms": "sends its webhooks {} ms late",
    "webhook_duplicate_rate": "sends {:.0%} of its webhooks twice",
    "webhook_loss_rate": "loses {:.0%} of its webhooks",
}


class Simulated(Fault):
    """A fault of the provider or the mail server. `faults` is the request body, as in the simulator's README."""

    simulator: Literal["provider", "mailsink"]
    faults: dict[str, Any]

    def __str__(self) -> str:
        return f"the {self.simulator} {' and '.join(starmap(_describe, self.faults.items()))}"

    @property
    def components(self) -> Sequence[str]:
        return (self.simulator,)

    def check(self, stack: Stack) -> None:
        if FAULTS_AT[self.simulator][0] not in stack.addresses:
            raise StackError(f"'{stack.name}' has no {self.simulator} that could fail: see quicksand status")

    @asynccontextmanager
    async def at_work(self, stack: Stack) -> AsyncIterator[None]:
        """Keep the fault active during the block, and remove it afterwards."""
        # Mark the mail server's fault for the dashboards. The provider needs no mark: it reports its faults itself.
        mark = nullcontext() if self.simulator == "provider" else marked(stack, "errors", "mailsink")
        stop = asyncio.Event()
        try:
            await self._put(stack, self.faults, seconds=LEASE_SECONDS)
            renewing = asyncio.create_task(self._renew_until(stop, stack))
            try:
                with mark:
                    yield
            finally:
                stop.set()
                await renewing  # do not cancel the task: its request could still arrive after the repair
        finally:
            await self.repair(stack)

    async def repair(self, stack: Stack) -> None:
        await self._put(stack, {})

    async def _renew_until(self, stop: asyncio.Event, stack: Stack) -> None:
        failures = Failures()
        while True:
            with suppress(TimeoutError):
                await asyncio.wait_for(stop.wait(), RENEW_SECONDS)
                return
            with failures.attempt("Renewing the fault"):
                await self._put(stack, self.faults, seconds=LEASE_SECONDS)

    async def _put(self, stack: Stack, faults: dict[str, Any], **query: int) -> None:
        variable, path = FAULTS_AT[self.simulator]
        async with session() as http:
            await ask(http, "PUT", stack.addresses[variable] + path, faults, **query)


def _describe(name: str, value: Any) -> str:
    match value:
        case int() | float() if value and name in PROVIDER_DESCRIPTIONS:
            return PROVIDER_DESCRIPTIONS[name].format(value)
        case {"ErrorCode": code, "Probability": percent}:
            return f"rejects the {name.lower()} of {percent}% of the emails with {code}"
    return f"has {name} set to {value}"
