"""Takes the steps of charges, and runs what they leave for later: pending refunds and webhooks.

The ledger holds both, so a restart resumes them. Each is one sleeping task, and without any nothing wakes up.
"""

import asyncio
import time
from collections.abc import Awaitable, Callable
from functools import partial
from typing import Self

from provider import charges
from provider.charges import Charge, Outcome, Part, Step
from provider.faults import Mishaps
from provider.ledger import Asked, Ledger, Webhook
from provider.problems import Problem
from provider.webhooks import Endpoint
from simulator import StoreError

RETRY_SECONDS = 1.0


class Processor:
    """An async context manager. Without an `endpoint` it makes no webhooks, and leaves the stored ones alone."""

    def __init__(self, ledger: Ledger, mishaps: Mishaps, endpoint: Endpoint | None) -> None:
        self._ledger = ledger
        self._mishaps = mishaps
        self._endpoint = endpoint
        self._tasks: set[asyncio.Task[None]] = set()

    async def __aenter__(self) -> Self:
        for charge in self._ledger.pending_refunds():
            self._end_refund_later(charge)
            self._end_parts_later(charge.key, charge.parts)
        self._deliver_later(self._ledger.webhooks())
        return self

    async def __aexit__(self, *_: object) -> None:
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)

    async def request(self, asked: Asked, step: Step) -> Outcome:
        """A step that the merchant requested, and learns of by the response. Raises `Problem`."""
        outcome = await self._ledger.record(asked.key, step, asked)
        if outcome.charge.status is not outcome.was:
            self._end_refund_later(outcome.charge)
        self._end_parts_later(asked.key, outcome.parts)
        return outcome

    async def announce(self, key: str, step: Step) -> Outcome:
        """A step of the customer or the bank, which the merchant learns of by webhook. Raises `Problem`."""
        delays = self._mishaps.webhook_delays() if self._endpoint else []
        outcome, webhooks = await self._ledger.announce(key, step, delays)
        self._deliver_later(webhooks)
        return outcome

    def _end_refund_later(self, charge: Charge) -> None:
        if charge.refund_due is not None:
            self._schedule(charge.refund_due, partial(self.announce, charge.key, charges.end_refund))

    def _end_parts_later(self, key: str, parts: tuple[Part, ...]) -> None:
        for part in parts:
            if part.due is not None:
                self._schedule(part.due, partial(self.announce, key, partial(charges.end_part, key=part.key)))

    def _deliver_later(self, webhooks: list[Webhook]) -> None:
        if self._endpoint:
            for webhook in webhooks:
                self._schedule(webhook.due, partial(self._endpoint.deliver, webhook))

    def _schedule(self, due: float, job: Callable[[], Awaitable[object]]) -> None:
        task = asyncio.create_task(_run(due, job))
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)


async def _run(due: float, job: Callable[[], Awaitable[object]]) -> None:
    """Run the job at this Unix time, and again while the ledger cannot be written. The store logs why."""
    await asyncio.sleep(due - time.time())
    while True:
        try:
            await job()
        except (Problem, StoreError):
            await asyncio.sleep(RETRY_SECONDS)
        else:
            return
