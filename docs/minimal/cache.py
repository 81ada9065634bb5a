"""Cache-aside: a value may be stale until it expires, and reads go on without Redis."""

import json
import os
from collections.abc import Awaitable, Callable
from contextlib import suppress
from typing import Any

from redis.asyncio import Redis, RedisError

from . import metrics

TTL_SECONDS = 2
TIMEOUT_SECONDS = 0.2

redis = Redis.from_url(os.environ["REDIS_URL"], socket_timeout=TIMEOUT_SECONDS, socket_connect_timeout=TIMEOUT_SECONDS)


async def cached(key: str, load: Callable[[], Awaitable[Any]]) -> Any:
    with suppress(RedisError):
        if stored := await redis.get(key):
            metrics.CACHE_READS.labels("hit").inc()
            return json.loads(stored)
    metrics.CACHE_READS.labels("miss").inc()
    value = await load()
    with suppress(RedisError):
        await redis.set(key, json.dumps(value), ex=TTL_SECONDS)
    return value
