"""A Redis client whose calls end within a deadline.

Everything in Redis can be restored from elsewhere. So callers catch `RedisAwayError` and continue without Redis.
"""

import asyncio
import hashlib
from collections.abc import Awaitable, Callable, Sequence
from typing import Any

lazy from redis.asyncio import Redis as Client
lazy from redis.exceptions import NoScriptError, RedisError, ResponseError

from chassis.cache import metrics
from chassis.cache.settings import RedisSettings
from chassis.resilience import BreakerPolicy, Guard, Policy, RefusedError, State
from chassis.runtime import TlsError
from chassis.telemetry import get_logger
lazy from chassis.cache.connections import client_for  # redis-py is slow to import, so only `Redis()` loads it

CONNECTIONS = 16  # enough, because a command takes a fraction of a millisecond, and Redis runs one at a time
WAITING = 1024  # this many calls may wait for a connection; further calls fail at once


def policy(timeout_seconds: float) -> Policy:
    """Return the limits of one call. The deadline includes connecting and waiting for a connection."""
    breaker = BreakerPolicy(slow_seconds=timeout_seconds, consecutive_failures=5)
    return Policy(timeout_seconds, CONNECTIONS, breaker, queue=WAITING)


class RedisAwayError(OSError):
    """Redis is unavailable: it did not respond in time, or responded with an error."""


class Script:
    """A Lua script, which Redis executes atomically.

    Services may not run arbitrary scripts (`infra/redis/rights`). So `quicksand generate` turns each script into a
    function that Redis loads at startup. If Redis lacks that function, the client sends the script's text.
    """

    def __init__(self, lua: str) -> None:
        self.lua = lua
        self.sha = hashlib.sha1(lua.encode()).hexdigest()  # noqa: S324  Redis identifies scripts by SHA-1
        self.function = f"script_{self.sha}"


class Redis:
    """A Redis client with a circuit breaker. Each call ends within the settings' `timeout_seconds`."""

    def __init__(self, settings: RedisSettings) -> None:
        self.prefix = settings.user
        self.guard = Guard("redis", policy(settings.timeout_seconds))
        self.guard.breaker.listeners.append(self._close_idle)
        self._logged_error = ""  # the last TLS error that was logged
        self._client = client_for(settings)

    async def call[T](self, command: Callable[[Client], Awaitable[T]]) -> T:
        """Await `command(client)` with redis-py's client, and return its result.

        Raises `RedisAwayError`, an `OSError`, if Redis is unreachable, times out, or responds with an error.
        """
        try:
            return await self.guard.call(lambda: command(self._client))
        except (RefusedError, TimeoutError, OSError, RedisError) as error:
            metrics.REDIS_AWAY_TOTAL.inc()
            # Log TLS errors here, because callers swallow `RedisAwayError`.
            if isinstance(error, TlsError) and str(error) != self._logged_error:
                self._logged_error = str(error)
                get_logger().warning("going on without Redis", error=self._logged_error)
            raise RedisAwayError(f"{type(error).__name__}: {error}") from error

    def _close_idle(self, state: State) -> None:
        """Close idle connections when the breaker opens, because its trial call would time out on a stale socket."""
        if state is not State.OPEN:
            return
        self._closing_idle = asyncio.ensure_future(self._client.connection_pool.disconnect(inuse_connections=False))
        self._closing_idle.add_done_callback(lambda task: task.cancelled() or task.exception())

    async def run(self, script: Script, keys: Sequence[str], args: Sequence[str | int | float | bytes]) -> Any:
        """Run a script. Raises `RedisAwayError`."""
        return await self.call(lambda client: _run(client, script, [*keys, *args], len(keys)))

    async def close(self) -> None:
        """Close all connections. The cache and the rate limiter call this when the service stops."""
        await self._client.aclose(close_connection_pool=True)


async def _run(client: Client, script: Script, arguments: Sequence[Any], keys: int) -> Any:
    try:
        return await client.fcall(script.function, keys, *arguments)
    except ResponseError as error:
        if str(error) != "Function not found":
            raise
    try:
        return await client.evalsha(script.sha, keys, *arguments)
    except NoScriptError:
        return await client.eval(script.lua, keys, *arguments)
