"""Fault injection for the provider. Faults are kept in memory, so a restart ends them.

Outages, latency and errors occur before any money moves. A lost response occurs after the change is on disk. A client
cannot tell the two cases apart, just as with a real provider.
"""

import asyncio
import contextlib
import random
import time
from typing import Annotated

from prometheus_client import CollectorRegistry, Gauge
from pydantic import BaseModel, ConfigDict, Field

from provider.cards import (
    HANG_SECONDS,
    SLOW_SECONDS,
    TOK_ANSWER_LOST,
    TOK_DOWN_ONCE,
    TOK_HANGS,
    TOK_REJECTED,
    TOK_SLOW,
    SlowRefund,
)
from provider.problems import Problem

Delay = Annotated[int, Field(ge=0, le=60_000)]
Rate = Annotated[float, Field(ge=0, le=1)]
REGISTRY = CollectorRegistry()
ACTIVE = Gauge("faults_active", "1 while an injected fault is active.", ("fault", "target"), registry=REGISTRY)


class Faults(BaseModel):
    """The active faults. Rates are probabilities from 0 to 1."""

    model_config = ConfigDict(frozen=True, extra="forbid", strict=True)

    latency_ms: Delay = 0
    jitter_ms: Delay = 0
    error_rate: Rate = 0
    decline_rate: Rate = 0
    lost_answer_rate: Rate = 0
    down: bool = False
    requests_per_second: int = Field(default=0, ge=0, le=1_000_000)
    refund_error_rate: Rate = 0
    refund_delay_ms: Delay = 0
    refund_failure_rate: Rate = 0
    webhook_delay_ms: Delay = 0
    webhook_duplicate_rate: Rate = 0
    webhook_loss_rate: Rate = 0


class InjectedFault(Problem):
    """An injected failure. `fault` is a field name of `Faults`, or the test token that caused the failure."""

    def __init__(self, fault: str, status: int, detail: str) -> None:
        super().__init__(status, detail)
        self.fault = fault


class FaultInjector:
    """Applies the active faults and the test tokens to requests."""

    def __init__(self) -> None:
        self.set_faults(Faults())
        self._triggered: set[tuple[str, str]] = set()
        self._stopping = asyncio.Event()
        self._tokens, self._refilled_at = 0.0, 0.0

    def set_faults(self, faults: Faults) -> None:
        """Replace the active faults, and export them as metrics, which the dashboards show as annotations."""
        self.faults = faults
        for name, value in faults.model_dump().items():
            ACTIVE.labels(name, "provider").set(bool(value))

    def end_delays(self) -> None:
        """End all injected delays, so that the requests in flight can finish at shutdown."""
        self._stopping.set()

    async def apply_general_faults(self) -> None:
        """Apply the outage, rate limit, latency and error faults. Raises if one of them fails the request."""
        faults = self.faults
        if faults.down:
            raise InjectedFault("down", 503, "the provider is down: an injected fault")
        if faults.requests_per_second:
            self._limit_rate(faults.requests_per_second)
        delay_ms = faults.latency_ms + faults.jitter_ms * random.random()  # noqa: S311  a fault, not a secret
        if delay_ms:
            await self._delay(delay_ms / 1000)
        if _roll(faults.error_rate):
            raise InjectedFault("error_rate", 500, "the provider failed before any money moved: an injected fault")

    def apply_refund_faults(self) -> None:
        """Apply `refund_error_rate`. Raises if it fails the request."""
        if _roll(self.faults.refund_error_rate):
            raise InjectedFault(
                "refund_error_rate", 500, "the provider failed before the refund began: an injected fault"
            )

    async def apply_test_token(self, payment_token: str, key: str) -> None:
        """Apply a test token: `tok_slow` and `tok_down_once` affect only a key's first attempt."""
        if payment_token == TOK_REJECTED:
            raise InjectedFault(TOK_REJECTED, 400, f"the request is invalid for {TOK_REJECTED}, so no card was tried")
        if payment_token == TOK_HANGS:
            await self._delay(HANG_SECONDS)
            raise InjectedFault(TOK_HANGS, 504, f"the card's bank does not respond for {TOK_HANGS}")
        if payment_token not in (TOK_SLOW, TOK_DOWN_ONCE) or (payment_token, key) in self._triggered:
            return
        self._triggered.add((payment_token, key))
        if payment_token == TOK_DOWN_ONCE:
            raise InjectedFault(TOK_DOWN_ONCE, 503, f"the provider is down once for {TOK_DOWN_ONCE}: try again")
        await self._delay(SLOW_SECONDS)

    def should_decline(self) -> bool:
        """Decide whether `decline_rate` declines this charge, whatever its card."""
        return _roll(self.faults.decline_rate)

    def should_lose_response(self, payment_token: str | None, key: str) -> bool:
        """Decide whether to drop this response. `tok_answer_lost` drops the first response for each key."""
        if payment_token == TOK_ANSWER_LOST and (TOK_ANSWER_LOST, key) not in self._triggered:
            self._triggered.add((TOK_ANSWER_LOST, key))
            return True
        return _roll(self.faults.lost_answer_rate)

    def slow_refund(self) -> SlowRefund | None:
        """Decide the delay and outcome of a new refund. None means that it succeeds immediately."""
        fails = _roll(self.faults.refund_failure_rate)
        if self.faults.refund_delay_ms:
            return SlowRefund(self.faults.refund_delay_ms / 1000, fails)
        return SlowRefund(fails=True) if fails else None

    def webhook_delays(self) -> list[float]:
        """Return the delay in seconds of each delivery of a new webhook: none if it is lost, two if duplicated."""
        faults = self.faults
        if _roll(faults.webhook_loss_rate):
            return []
        copies = 2 if _roll(faults.webhook_duplicate_rate) else 1
        return [faults.webhook_delay_ms / 1000 * random.random() for _ in range(copies)]  # noqa: S311  not a secret

    def _limit_rate(self, per_second: int) -> None:
        """Take a token from a bucket that holds one second's requests. Raises a 429 if the bucket is empty."""
        now = time.monotonic()
        self._tokens, self._refilled_at = min(per_second, self._tokens + per_second * (now - self._refilled_at)), now
        if self._tokens < 1:
            injected = InjectedFault(
                "requests_per_second", 429, f"more than {per_second} requests a second: an injected fault"
            )
            injected.headers = {"Retry-After": "1"}
            raise injected
        self._tokens -= 1

    async def _delay(self, seconds: float) -> None:
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                await self._stopping.wait()


def _roll(rate: float) -> bool:
    return rate > 0 and random.random() < rate  # noqa: S311  a fault, not a secret
