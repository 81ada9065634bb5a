"""Applies steps (state transitions) to charges, and runs the delayed work: pending refunds, expiries and webhooks.

The ledger stores the delayed work, so a restart resumes it. Each item is one sleeping task, so nothing polls.
"""

import asyncio
import time
from collections.abc import Awaitable, Callable
from functools import partial
from typing import Self

from provider import charges
from provider.charges import Charge, Outcome, Part, Status, Step
from provider.faults import FaultInjector
from provider.ledger import Ledger, LoggedRequest, Webhook
from provider.problems import Problem
from provider.webhooks import Endpoint
from simulator import StoreError

RETRY_SECONDS = 1.0


class Processor:
    """Runs the delayed work inside `async with`. Without an `endpoint`, it neither creates nor delivers webhooks."""

    def __init__(self, ledger: Ledger, injector: FaultInjector, endpoint: Endpoint | None) -> None:
        self._ledger = ledger
        self._injector = injector
        self._endpoint = endpoint
        self._tasks: set[asyncio.Task[None]] = set()

    async def __aenter__(self) -> Self:
        for charge in self._ledger.pending_refunds():
            self._end_refund_later(charge)
            self._end_parts_later(charge.key, charge.parts)
        for charge in self._ledger.holds():
            self._expire_later(charge)
        self._deliver_later(self._ledger.webhooks())
        return self

    async def __aexit__(self, *_: object) -> None:
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)

    async def request(self, logged: LoggedRequest, step: Step) -> Outcome:
        """Apply a merchant's step. No webhook is sent, because the response has the result. Raises `Problem`."""
        outcome = await self._ledger.record(logged.key, step, logged)
        if outcome.charge.status is not outcome.previous_status:
            self._end_refund_later(outcome.charge)
            self._expire_later(outcome.charge)
        self._end_parts_later(logged.key, outcome.parts)
        return outcome

    async def record_and_notify(self, key: str, step: Step) -> Outcome:
        """Apply a step of the customer or the bank, and notify the merchant by webhook. Raises `Problem`."""
        delays = self._injector.webhook_delays() if self._endpoint else []
        outcome, webhooks = await self._ledger.record_and_notify(key, step, delays)
        self._deliver_later(webhooks)
        if outcome.changed:
            self._expire_later(outcome.charge)
        return outcome

    def _expire_later(self, charge: Charge) -> None:
        if charge.status is Status.AUTHORIZED and charge.held_until:
            self._schedule(charge.held_until, partial(self.record_and_notify, charge.key, charges.expire))

    def _end_refund_later(self, charge: Charge) -> None:
        if charge.refund_due is not None:
            self._schedule(charge.refund_due, partial(self.record_and_notify, charge.key, charges.end_refund))

    def _end_parts_later(self, key: str, parts: tuple[Part, ...]) -> None:
        for part in parts:
            if part.due is not None:
                self._schedule(part.due, partial(self.record_and_notify, key, partial(charges.end_part, key=part.key)))

    def _deliver_later(self, webhooks: list[Webhook]) -> None:
        if self._endpoint:
            for webhook in webhooks:
                self._schedule(webhook.due, partial(self._endpoint.deliver, webhook))

    def _schedule(self, due: float, job: Callable[[], Awaitable[object]]) -> None:
        task = asyncio.create_task(_run(due, job))
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)


async def _run(due: float, job: Callable[[], Awaitable[object]]) -> None:
    """Run the job at the Unix time `due`. Retry while the ledger cannot be written; the store logs the cause."""
    await asyncio.sleep(due - time.time())
    while True:
        try:
            await job()
        except Problem, StoreError:
            await asyncio.sleep(RETRY_SECONDS)
        else:
            return
