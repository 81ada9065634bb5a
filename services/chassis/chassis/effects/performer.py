"""Performers: a class for each kind of effect that makes the call and applies the outcome."""

import time
from abc import ABC, abstractmethod
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC
from email.utils import parsedate_to_datetime
from typing import Any, Generic, Self, TypeAlias, TypeVar

from pydantic import Field, model_validator

from chassis.compat.names import alias_method
from chassis.data import ParkError, Transaction
from chassis.effects.effect import Attempt, Effect
from chassis.messaging.payloads import parse
from chassis.resilience import BreakerPolicy, Guard, Policy
from chassis.runtime import SettingsGroup

QUEUED_PER_CALL = 8  # calls that may wait, for each that may run; the leases of others are released
SLOW_SHARE = 0.8  # of the timeout: from then on the circuit breaker counts a call as slow
MAX_RETRY_AFTER_SECONDS = 24 * 3600.0
EffectT = TypeVar("EffectT", bound=Effect)
OutcomeT = TypeVar("OutcomeT")
MethodT = TypeVar("MethodT", bound=Callable[..., Any])


class EffectSettings(SettingsGroup):
    """Limits of calls to external systems."""

    concurrency: int = Field(default=32, ge=1, description="maximum of concurrent calls to a dependency (its bulkhead)")
    lease_seconds: float = Field(default=10, gt=0, description="duration of an instance's lease on an effect")
    timeout_seconds: float = Field(default=2, gt=0, description="timeout of one call")
    rate_per_second: float = Field(
        default=0, ge=0, description="calls per second that one instance makes to a dependency; 0: no limit"
    )

    @model_validator(mode="after")
    def check_times(self) -> Self:
        """Check that a call ends before its lease, because otherwise two instances would often make the same call."""
        if self.timeout_seconds >= self.lease_seconds:
            raise ValueError("timeout_seconds must be less than lease_seconds")
        return self


class RetryableError(Exception):
    """`perform` raises it if the outcome is unknown, or if the dependency asks to try again later.

    `alive` means that the dependency itself works, so that its circuit breaker does not count a failure.
    `pause_seconds` is the time until the next attempt, instead of the usual back-off.
    """

    def __init__(self, reason: str, *, alive: bool = False, pause_seconds: float | None = None) -> None:
        super().__init__(reason)
        self.alive = alive
        self.pause_seconds = pause_seconds


class RateLimitedError(RetryableError):
    """`perform` raises it if the dependency rejects the call because it gets too many, as with HTTP status 429.

    The effect is retried, not before `retry_after_seconds`, and all calls to the dependency slow down to the rate that
    it accepts. The circuit breaker counts no failure.
    """

    def __init__(self, reason: str, retry_after_seconds: float | None = None) -> None:
        seconds = retry_after_seconds or 0
        super().__init__(
            reason, alive=True, pause_seconds=min(seconds, MAX_RETRY_AFTER_SECONDS) if seconds > 0 else None
        )

    @classmethod
    def from_header(cls, reason: str, retry_after: str | None) -> Self:
        """Take the delay from the value of a `Retry-After` header: seconds, or a date. An invalid value is ignored."""
        with suppress(ValueError):
            return cls(reason, float(retry_after or 0))
        with suppress(ValueError, OverflowError):
            date = parsedate_to_datetime(retry_after or "")
            return cls(reason, date.replace(tzinfo=date.tzinfo or UTC).timestamp() - time.time())
        return cls(reason)


@dataclass(frozen=True)
class Unanswered(Generic[OutcomeT]):
    """`perform` returns it when the request has arrived, but its answer may take much longer than the timeout.

    `answer` ends within `seconds`, and raises as `perform` does. Meanwhile the effect stays leased, and other calls can
    be made.
    """

    answer: Awaitable[OutcomeT]
    seconds: float


def _required(method: MethodT) -> MethodT:
    """Abstract at run time only. A type checker does not see that a released class has it under its former name."""
    return abstractmethod(method)


class Performer(ABC, Generic[EffectT, OutcomeT]):
    """Performs one kind of effect: `perform` makes the call, and `apply_outcome` writes what came of it.

    `perform` has no transaction. `apply_outcome` and `give_up` run in one.

    An effect is given up `give_up_seconds` after its request; `None` means never. Performers that call the same
    dependency share its `guard`.

    `outcome_window_seconds` lets outcomes that nobody waits for share a transaction: after writing some, the service
    collects the next ones for so long. After a crash, the calls of those that were not written are made again. The
    lowest value among a service's performers applies.
    """

    effect: type[EffectT]
    give_up_seconds: float | None = None
    outcome_window_seconds = 0.0

    def __init_subclass__(cls, **options: Any) -> None:
        super().__init_subclass__(**options)
        alias_method(cls, former="settle", current="apply_outcome")

    def __init__(self, guard: Guard) -> None:
        self.guard = guard

    @property
    def kind(self) -> str:
        return self.effect.kind

    def read(self, attempt: Attempt) -> EffectT:
        """Parse the attempt's effect. Raises `ValidationError` if another release has stored it incompatibly."""
        return parse(self.effect, attempt.payload)

    @abstractmethod
    async def perform(self, effect: EffectT, attempt: Attempt) -> OutcomeT | Unanswered[OutcomeT]:
        """Make the call and return its outcome. After any exception it is tried again later.

        It may run more than once for the same effect, after a freeze even concurrently. So it must send an idempotency
        key that is made from the attempt's `subject` or `id`.
        """

    @_required
    async def apply_outcome(self, attempt: Attempt, outcome: OutcomeT, changes: Transaction, /) -> None:
        """Apply the outcome to the aggregate, which is already locked."""

    async def settle(self, attempt: Attempt, outcome: OutcomeT, session: Transaction) -> None:
        """Deprecated: use `apply_outcome`."""

    async def give_up(self, attempt: Attempt, session: Transaction) -> None:
        """Handle a deadline that has passed without an outcome. Needed if there is a deadline."""
        raise ParkError(f"{attempt.kind} has no deadline")


Performers: TypeAlias = Sequence[Performer[Any, Any]]


def effect_guard(name: str, settings: EffectSettings) -> Guard:
    """A guard for a dependency that effects call. It does not retry, because the effect's row is retried."""
    policy = Policy(
        timeout_seconds=settings.timeout_seconds,
        concurrency=settings.concurrency,
        queue=QUEUED_PER_CALL * settings.concurrency,
        rate_per_second=settings.rate_per_second,
        breaker=BreakerPolicy(slow_seconds=SLOW_SHARE * settings.timeout_seconds),
    )
    return Guard(name, policy, blames=lambda error: not (isinstance(error, RetryableError) and error.alive))
