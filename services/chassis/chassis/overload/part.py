"""The parts (service components) that protect against overload: a rate limit for each caller, and load shedding.

The age of the oldest unpublished event in the outbox signals *back-pressure* from the broker: new work is shed while
accepted work cannot be published.
"""

import math
from collections.abc import Callable

from pydantic import Field
from starlette.middleware import Middleware

from chassis.cache import Redis
from chassis.data import Database
from chassis.http import ProblemError
from chassis.http.admission import Admission
from chassis.http.authentication import Caller
from chassis.http.problems import LATER
from chassis.messaging.consuming.worker import Worker
from chassis.overload import metrics
from chassis.overload.rate_limit import RateLimiter
from chassis.overload.shedding import Shedding
from chassis.overload.slots import CommandSlots
from chassis.overload.standing_queue import StandingQueue
from chassis.runtime import Loop, Looping, Part, SettingsGroup, Shared
from chassis.schema.maintenance import Maintenance
from chassis.telemetry.metrics import preset

SAMPLE_SECONDS = 1.0  # the interval between checks for a standing queue (a backlog that does not drain)


class RateSettings(SettingsGroup):
    """The rate limit of each caller: the variables `QS_RATE_*`."""

    per_second: float = Field(
        default=100,
        gt=0,
        description="sustained rate limit per caller; raise it for a load test with few callers",
    )
    burst: int = Field(default=500, ge=1, description="burst size of the rate limit per caller")


class SheddingSettings(SettingsGroup):
    """The thresholds of load shedding: the variables `QS_SHEDDING_*`."""

    target_seconds: float = Field(
        default=1, gt=0, description="target mean latency; above it, the concurrency limit shrinks"
    )
    max_backlog_seconds: float = Field(
        default=30,
        gt=0,
        description="shed new work when the outbox is older than this; keep it below the work's expiry",
    )


class RateLimit(Part):
    """The part that limits each authenticated caller's request rate. Excess requests get 429 with `Retry-After`.

    The service must also have the part `Http`. The instances share their token buckets through Redis.
    """

    def __init__(self, redis: Redis, settings: RateSettings) -> None:
        self._redis = redis
        self._limiter = RateLimiter(redis, settings.per_second, settings.burst)

    def join(self, shared: Shared) -> None:
        shared.get(Admission).checks.append(self._check)
        metrics.REFUSED_TOTAL.labels("rate")

    async def close(self) -> None:
        await self._limiter.shared()
        await self._redis.close()

    async def _check(self, caller: Caller, _: bool) -> None:  # noqa: FBT001  called positionally
        if wait := self._limiter.wait_seconds(caller.identity):
            metrics.REFUSED_TOTAL.labels("rate").inc()
            raise ProblemError(
                429, "too many requests; wait, then try again", headers={"Retry-After": str(math.ceil(wait))}
            )


class LoadShedding(Looping):
    """The part that responds with 503 at once while the service is overloaded. The service must also have `Http`.

    An adaptive concurrency limit keeps the mean latency near the settings' `target_seconds`. Commands that take an
    idempotency key start new work. They are also shed while the outbox is older than `max_backlog_seconds`, or while
    the optional `StandingQueue` detects a backlog.
    """

    def __init__(self, settings: SheddingSettings, queue: StandingQueue | None = None) -> None:
        self._settings = settings
        self._queue = queue

    def join(self, shared: Shared) -> None:
        self._backlog_seconds: Callable[[], float] = lambda: shared.get(Maintenance).backlog_seconds
        admission, worker = shared.get(Admission), shared.find(Worker)
        admission.middleware.append(Middleware(Shedding, target_seconds=self._settings.target_seconds))
        admission.checks.append(self._check)
        admission.slots = CommandSlots(lambda: worker is not None and worker.behind)
        if (queue := self._queue) is not None:
            database = shared.get(Database).upkeep
            self.loops = [Loop("standing queue", lambda: queue.sample(database), SAMPLE_SECONDS)]
        preset(metrics.REFUSED_TOTAL, ("overload", "backlog", "pending"))

    async def _check(self, caller: Caller, begins_work: bool) -> None:  # noqa: FBT001  called positionally
        if begins_work and self._backlog_seconds() > self._settings.max_backlog_seconds:
            raise _shed("backlog", "events of accepted requests are not published yet; try again")
        if begins_work and self._queue is not None and self._queue.sheds(caller.principal):
            raise _shed("pending", "accepted requests take too long to complete; try again")


def _shed(reason: str, detail: str) -> ProblemError:
    metrics.REFUSED_TOTAL.labels(reason).inc()
    return ProblemError(503, detail, headers=LATER)
