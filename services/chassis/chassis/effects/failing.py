"""Distinguishes failures of particular effects from failures of the dependency.

Three things can keep failing while a dependency works: one effect, one tenant's effects of a kind, and a whole kind.
Such failures are *isolated*, and do not count against the dependency, if a call that began after the first failure has
succeeded. In an outage no call succeeds, so every failure counts against the dependency.
"""

import math
import time
from dataclasses import dataclass

from chassis.effects.effect import Attempt

# A tenant or a kind is failing once this many first attempts have failed in a row. The tenant's threshold is lower, so
# that one tenant's failures are not blamed on the whole kind.
TENANT_FAILURES, KIND_FAILURES = 5, 8
FORGET_SECONDS = 60.0  # a streak is forgotten this long after its last failure
# How long a success counts as proof that the dependency works. The time is shorter when a whole kind fails, because
# that is stronger evidence of an outage.
PROOF_SECONDS, KIND_PROOF_SECONDS = 60.0, 10.0
# How long a failing kind counts as recovering after a success.
RECOVERY_SECONDS = 3.0
MAX_STREAKS = 1000

Group = tuple[str, str | None]  # a kind of effect, and either one tenant or `None` for all tenants


@dataclass
class Streak:
    """Consecutive failures, and the times of the first and the last failure."""

    since: float
    last: float
    failures: int = 0


class Failing:
    """Tracks which kinds and tenants keep failing at one dependency, in this process."""

    def __init__(self) -> None:
        self._streaks: dict[Group, Streak] = {}  # ordered by the time of the last failure, oldest first
        self._success_began = self._recovered_at = -math.inf

    @property
    def tenants(self) -> list[Group]:
        """The failing tenants, each with the kind that fails."""
        return [group for group in self._streaks if group[1] is not None and self.has(*group)]

    @property
    def recovering(self) -> bool:
        """Whether a failing kind has just had a success. Older effects of that kind may still fail."""
        return time.monotonic() - self._recovered_at < RECOVERY_SECONDS

    def has(self, kind: str, tenant: str | None = None) -> bool:
        """Whether this kind keeps failing for this tenant, or for all tenants if `tenant` is `None`."""
        return self._since((kind, tenant)) < math.inf

    def includes(self, attempt: Attempt) -> bool:
        """Whether the effect's kind or its tenant keeps failing."""
        return bool(self._streaks) and (self.has(attempt.kind) or self.has(attempt.kind, attempt.tenant))

    def is_representative(self, attempt: Attempt) -> bool:
        """Whether the call's result counts for its whole kind: true for a first attempt, unless its tenant fails."""
        return attempt.tries == 1 and (attempt.tenant is None or not self.has(attempt.kind, attempt.tenant))

    def is_isolated(self, attempt: Attempt) -> bool:
        """Whether a recent call has succeeded that began after this effect, its tenant or its kind started to fail."""
        own = attempt.leased_at - attempt.age_seconds if attempt.tries > 1 else math.inf
        tenant = math.inf if attempt.tenant is None else self._since((attempt.kind, attempt.tenant))
        age_seconds = time.monotonic() - self._success_began
        kind = self._since((attempt.kind, None)) if age_seconds < KIND_PROOF_SECONDS else math.inf
        return age_seconds < PROOF_SECONDS and min(own, tenant, kind) < self._success_began

    def responded(self, began: float) -> None:
        """Record a success of the dependency, in a call that started at `began`."""
        self._success_began = max(self._success_began, began)

    def succeeded(self, attempt: Attempt) -> None:
        """End the streaks of the effect's kind and tenant."""
        if self._streaks:
            if self.has(attempt.kind):
                self._recovered_at = time.monotonic()
            self._streaks.pop((attempt.kind, None), None)
            self._streaks.pop((attempt.kind, attempt.tenant), None)

    def failed(self, attempt: Attempt, began: float, *, blames_kind: bool = True) -> None:
        """Record a failed call. Only first attempts count, so that one bad effect cannot mark its kind as failing."""
        if blames_kind and self.is_representative(attempt):
            self._extend((attempt.kind, None), began)
        if attempt.tries == 1 and attempt.tenant is not None:
            self._extend((attempt.kind, attempt.tenant), began)

    def forget_successes(self) -> None:
        """Treat no failure as isolated until the next success."""
        self._success_began = -math.inf

    def _extend(self, group: Group, began: float) -> None:
        now, streak = time.monotonic(), self._streaks.pop(group, None)
        if streak is None or now - streak.last > FORGET_SECONDS:
            # Date the streak from the middle of the call. The call's end is too late, because a hanging call has failed
            # long before its timeout. The start is too early, because a concurrent call may have succeeded just before
            # an outage.
            streak = Streak(since=(began + now) / 2, last=now)
        streak.last, streak.failures = now, streak.failures + 1
        self._streaks[group] = streak
        if len(self._streaks) > MAX_STREAKS:
            del self._streaks[next(iter(self._streaks))]

    def _since(self, group: Group) -> float:
        """Return when the group began to fail, or infinity if it is not failing."""
        streak, enough = self._streaks.get(group), KIND_FAILURES if group[1] is None else TENANT_FAILURES
        if streak is None or streak.failures < enough or time.monotonic() - streak.last > FORGET_SECONDS:
            return math.inf
        return streak.since
