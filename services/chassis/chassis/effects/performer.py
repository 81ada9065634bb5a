"""Performers: a class for each kind of effect that makes the call and applies the outcome."""

import time
from abc import ABC, abstractmethod
from collections.abc import Awaitable, Coroutine, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC
from email.utils import parsedate_to_datetime
from typing import Any, Self

from pydantic import Field

from chassis.data import ParkError, Transaction
from chassis.effects.effect import Attempt, Effect
from chassis.messaging.payloads import parse
from chassis.resilience import BreakerPolicy, Guard, Policy
from chassis.runtime import SettingsGroup

QUEUED_PER_CALL = 8  # this many calls may queue for each bulkhead slot; any further call releases its lease
SLOW_SHARE = 0.8  # a call that takes this share of its timeout counts as slow for the circuit breaker
MAX_RETRY_AFTER_SECONDS = 24 * 3600.0


class EffectSettings(SettingsGroup):
    """The limits of calls to external systems: the variables `QS_EFFECT_*`."""

    concurrency: int = Field(default=32, ge=1, description="maximum of concurrent calls to a dependency (its bulkhead)")
    lease_seconds: float = Field(
        default=10, gt=0, description="duration of an instance's lease on an effect; a running call renews it"
    )
    timeout_seconds: float = Field(default=2, gt=0, description="timeout of one call, unless its performer has its own")
    rate_per_second: float = Field(
        default=0, ge=0, description="calls per second that one instance makes to a dependency; 0: no limit"
    )
    grace_seconds: float = Field(
        default=5, ge=0, description="time for running calls to finish when an instance stops; the others are repeated"
    )


class RetryableError(Exception):
    """Raise it in `Performer.perform` if the outcome is unknown, or if the dependency asks for a later retry.

    `alive=True` says that the dependency itself works, so the circuit breaker counts no failure. `pause_seconds`
    replaces the backoff before the next attempt.
    """

    def __init__(self, reason: str, *, alive: bool = False, pause_seconds: float | None = None) -> None:
        super().__init__(reason)
        self.alive = alive
        self.pause_seconds = pause_seconds


class RateLimitedError(RetryableError):
    """Raise it in `Performer.perform` if the call exceeds the dependency's rate limit, as with HTTP status 429.

    The effect is retried, not before `retry_after_seconds`, which is capped at a day. The circuit breaker counts no
    failure. All calls to the dependency slow down to the rate that the dependency accepts. With `per_tenant`, only the
    calls for the effect's `tenant` (an argument of `request()`) slow down, and none do if the effect has no tenant.
    """

    def __init__(self, reason: str, retry_after_seconds: float | None = None, *, per_tenant: bool = False) -> None:
        self.per_tenant = per_tenant
        seconds = retry_after_seconds or 0
        super().__init__(
            reason, alive=True, pause_seconds=min(seconds, MAX_RETRY_AFTER_SECONDS) if seconds > 0 else None
        )

    @classmethod
    def from_header(cls, reason: str, retry_after: str | None, *, per_tenant: bool = False) -> Self:
        """Create the error from a `Retry-After` header, in seconds or as a date. An invalid value is ignored."""
        error = cls(reason, _seconds_of(retry_after))
        error.per_tenant |= per_tenant  # set afterwards, because a subclass's constructor may lack this argument
        return error


def _seconds_of(retry_after: str | None) -> float | None:
    with suppress(ValueError):
        return float(retry_after or 0)
    with suppress(ValueError, OverflowError):
        date = parsedate_to_datetime(retry_after or "")
        return date.replace(tzinfo=date.tzinfo or UTC).timestamp() - time.time()
    return None


@dataclass(frozen=True)
class Unanswered[OutcomeT]:
    """Return it from `Performer.perform` if the dependency has the request, but may respond only after the timeout.

    Awaiting `answer` must give the outcome within `seconds`, or raise as `perform` does. Meanwhile the effect stays
    leased, and its bulkhead slot is free for other calls.
    """

    answer: Awaitable[OutcomeT]
    seconds: float


class Performer[EffectT: Effect, OutcomeT](ABC):
    """The handler of one kind of effect: `perform` makes the call, and `apply_outcome` records its outcome.

    Performers that call the same dependency must share one `guard`, from `effect_guard()`.

    ```python
    class Unlocker(Performer[Unlock, DoorOpened]):
        effect = Unlock

        async def perform(self, effect: Unlock, attempt: Attempt) -> DoorOpened:
            return await client.unlock(effect.door, idempotency_key=attempt.id)

        async def apply_outcome(self, attempt: Attempt, outcome: DoorOpened, changes: Changes) -> None:
            booking = await changes.locked_or_draft(Booking, attempt.aggregate_id)
            booking.apply(outcome, changes)

    effects = Effects(settings.effect, Unlocker(effect_guard("locks", settings.effect)))
    ```
    """

    effect: type[EffectT]
    """The class of the effects that this performer handles."""
    give_up_seconds: float | None = None
    """The deadline, counted from the effect's request, after which `give_up` runs. `None` means no deadline.

    If the command `parked replay` or `backfill` has requested the effect, the time counts from the first attempt.
    """
    retry_for_seconds: float | None = None
    """How long an effect is retried after its first call, before `give_up` runs. `None` means no limit.

    Unlike `give_up_seconds`, this time does not run while the effect waits in a backlog. If both are set, the earlier
    deadline applies.
    """
    perform_timeout_seconds: float | None = None
    """The timeout of one call, or `None` for the guard's timeout. It may be hours, because the lease is renewed."""
    outcome_window_seconds = 0.0
    """How long the service waits after writing outcomes, so that further outcomes can share one transaction.

    After a crash, the calls of unwritten outcomes are made again. The lowest value among a service's performers
    applies.
    """

    def __init_subclass__(cls, **options: Any) -> None:
        super().__init_subclass__(**options)
        if "settle" in vars(cls) and "apply_outcome" not in vars(cls):  # an inherited one would run in its place
            raise TypeError(f"{cls.__name__}.settle is never called: name it `apply_outcome`")

    def __init__(self, guard: Guard) -> None:
        self.guard = guard

    @property
    def kind(self) -> str:
        return self.effect.kind

    def read(self, attempt: Attempt) -> EffectT:
        """Parse and return the attempt's effect. Raises pydantic's `ValidationError` if its JSON is incompatible."""
        return parse(self.effect, attempt.payload)

    @abstractmethod
    def perform(
        self, effect: EffectT, attempt: Attempt
    ) -> Coroutine[Any, Any, OutcomeT | Unanswered[OutcomeT]] | OutcomeT:
        """Make the call, outside any transaction, and return its outcome. A final rejection is an outcome, too.

        After an exception or a timeout, the call is retried with backoff. The call may run more than once for the same
        effect, even concurrently, so it must send an idempotency key, made from the attempt's `id` or `subject`.
        `ParkError` dead-letters the effect instead of retrying it.

        Write this method as `async def`, or as a plain `def` if it blocks. A plain `def` runs in a thread, which a
        timeout cannot stop: until the thread ends, the call keeps its bulkhead slot, and this process does not retry
        the effect. Each call starts with the context variables that were set when the service started. If a newer
        effect supersedes this one, a long async call is cancelled at its next lease renewal.
        """

    @abstractmethod
    async def apply_outcome(self, attempt: Attempt, outcome: OutcomeT, changes: Transaction, /) -> None:
        """Apply the outcome to the aggregate, which is already locked. The changes are committed at most once.

        Declare the last parameter as `Changes`, or as a `Transaction` to run SQL.
        """

    async def give_up(self, attempt: Attempt, session: Transaction) -> None:
        """Handle an effect that has no outcome after `give_up_seconds` or `retry_for_seconds`.

        This method runs in a transaction, like `apply_outcome`. An earlier call may have taken effect without a
        response. The default raises `ParkError`.
        """
        raise ParkError(f"{attempt.kind} was given up: implement {type(self).__name__}.give_up, then replay it")


type Performers = Sequence[Performer[Any, Any]]


def effect_guard(name: str, settings: EffectSettings) -> Guard:
    """Return the `Guard` for the performers that call one dependency. `name` is its label in metrics.

    The guard has a timeout, a bulkhead and a circuit breaker. It does not retry, because the effect itself is retried.
    """
    policy = Policy(
        timeout_seconds=settings.timeout_seconds,
        concurrency=settings.concurrency,
        queue=QUEUED_PER_CALL * settings.concurrency,
        rate_per_second=settings.rate_per_second,
        breaker=BreakerPolicy(slow_seconds=SLOW_SHARE * settings.timeout_seconds),
    )
    return Guard(name, policy, blames=lambda error: not (isinstance(error, RetryableError) and error.alive))
