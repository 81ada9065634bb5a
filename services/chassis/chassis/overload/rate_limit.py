"""The rate limit: a token bucket for each caller, which permits short bursts.

Each instance decides locally, so that no request waits for Redis. In the background, the instance subtracts the tokens
it has used from the shared buckets in Redis, and so learns what the other instances have used. A caller who sends
requests to all instances at once gets a burst from each instance, and has to wait longer afterwards. While Redis is
unavailable, a caller's limit is multiplied by the number of instances at most.
"""

import asyncio
import time
from collections import Counter, OrderedDict
from collections.abc import Callable, Mapping
from contextvars import Context
from dataclasses import dataclass

from chassis.cache import Redis
from chassis.cache.redis import RedisAwayError, Script
from chassis.overload import metrics

LOCAL_BUCKETS = 10_000  # how many buckets a process keeps; the least recently used one is evicted
SHARE_SECONDS = 0.05  # the interval between calls to Redis; a call per request would cost too much

# For each key, adds the tokens for the time since the last call, and subtracts the used tokens. Returns what is
# left, which is negative if several instances have used the same tokens.
TAKE = Script("""
local rate, burst = tonumber(ARGV[1]), tonumber(ARGV[2])
local clock = redis.call('TIME')
local now = clock[1] + clock[2] / 1000000
local left = {}
for n, key in ipairs(KEYS) do
    local bucket = redis.call('HMGET', key, 'tokens', 'at')
    local passed = math.max(0, now - (tonumber(bucket[2]) or now))
    local tokens = math.min(burst, (tonumber(bucket[1]) or burst) + passed * rate) - tonumber(ARGV[n + 2])
    redis.call('HSET', key, 'tokens', tostring(tokens), 'at', string.format('%.6f', now))
    redis.call('PEXPIRE', key, math.ceil((burst - tokens) / rate * 1000) + 1000)
    left[n] = tostring(tokens)
end
return left
""")


async def take_shared(redis: Redis, rate: float, burst: float, used: Mapping[str, int]) -> list[float]:
    """Take each caller's used tokens out of its bucket in Redis, and return what is left. Raises `RedisAwayError`."""
    keys = [f"{redis.prefix}:bucket:{caller}" for caller in used]
    return [*map(float, await redis.run(TAKE, keys, [rate, burst, *used.values()]))]


@dataclass
class Bucket:
    tokens: float
    at: float


class LocalBuckets:
    """Token buckets in the memory of this process."""

    def __init__(self, rate: float, burst: float, clock: Callable[[], float] = time.monotonic) -> None:
        self._rate, self._burst, self._clock = rate, burst, clock
        self._buckets: OrderedDict[str, Bucket] = OrderedDict()

    def take(self, caller: str) -> float:
        """Take a token of this caller. Returns 0, or the seconds until there is one."""
        now = self._clock()
        bucket = self._buckets.setdefault(caller, Bucket(self._burst, now))
        self._buckets.move_to_end(caller)
        if len(self._buckets) > LOCAL_BUCKETS:
            self._buckets.popitem(last=False)
        bucket.tokens = min(self._burst, bucket.tokens + (now - bucket.at) * self._rate)
        bucket.at = now
        if bucket.tokens < 1:
            return (1 - bucket.tokens) / self._rate
        bucket.tokens -= 1
        return 0

    def put(self, caller: str, tokens: float) -> None:
        """Set the caller's current number of tokens."""
        self._buckets[caller] = Bucket(tokens, self._clock())


class RateLimiter:
    """Takes tokens from this instance's buckets, and keeps them in step with those in Redis."""

    def __init__(self, redis: Redis, rate: float, burst: float) -> None:
        self._redis = redis
        self._rate, self._burst = rate, burst
        self._buckets = LocalBuckets(rate, burst)
        self._used: Counter[str] = Counter()  # the tokens that Redis does not know of, by caller
        self._sharing: asyncio.Task[None] | None = None

    def wait_seconds(self, caller: str) -> float:
        """Take a token of this caller. Returns 0, or the seconds until there is one."""
        if wait := self._buckets.take(caller):
            return wait
        self._used[caller] += 1
        if self._sharing is None or self._sharing.done():
            self._sharing = asyncio.create_task(self._share(), context=Context())
        return 0

    async def shared(self) -> None:
        """Wait until the background task has reported all used tokens to Redis."""
        if self._sharing is not None:
            await self._sharing

    async def _share(self) -> None:
        """Report the used tokens to Redis, and copy the shared balances into the local buckets."""
        while self._used:
            await asyncio.sleep(SHARE_SECONDS)
            used, self._used = self._used, Counter()
            try:
                left = await take_shared(self._redis, self._rate, self._burst, used)
            except RedisAwayError:
                metrics.THROTTLED_LOCALLY_TOTAL.inc(used.total())
                continue
            for caller, tokens in zip(used, left, strict=True):
                self._buckets.put(caller, tokens - self._used[caller])
