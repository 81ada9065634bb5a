"""A Redis client whose calls end within a deadline.

Everything in Redis can be restored from elsewhere. So callers catch `RedisAwayError` and continue without Redis.
"""

import asyncio
import hashlib
from collections.abc import Awaitable, Callable, Sequence
from typing import Any, ClassVar

from pydantic import Field, SecretStr
from redis.asyncio import ConnectionPool, SSLConnection
from redis.asyncio import Redis as Client
from redis.asyncio.retry import Retry
from redis.backoff import NoBackoff
from redis.credentials import CredentialProvider
from redis.exceptions import NoScriptError, RedisError, ResponseError

from chassis.cache import metrics
from chassis.resilience import BreakerPolicy, Guard, Policy, RefusedError, State
from chassis.runtime import TlsError, TlsSettings, Variables
from chassis.telemetry import get_logger

CONNECTIONS = 16  # enough, because a command takes a fraction of a millisecond, and Redis runs one at a time
WAITING = 1024  # this many calls may wait for a connection; further calls fail at once


class RedisSettings(TlsSettings):
    """The address, credentials and timeout for Redis: the variables `QS_REDIS_*`."""

    variables: ClassVar[Variables] = Variables.of("redis")

    host: str = Field(description="Redis host")
    port: int = Field(default=6379, ge=1, le=65535, description="Redis port")
    user: str = Field(description="Redis ACL user, and the prefix of the service's keys")
    password: SecretStr = Field(description="the user's password")
    timeout_seconds: float = Field(default=0.05, gt=0, description="timeout of one call, including connecting")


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


class _Credentials(CredentialProvider):
    """Provides the current password for each new connection. During a rotation, Redis also accepts the old password."""

    def __init__(self, settings: RedisSettings) -> None:
        self._settings = settings

    def get_credentials(self) -> tuple[str, str]:
        return self._settings.user, self._settings.password.get_secret_value()

    async def get_credentials_async(self) -> tuple[str, str]:
        return self.get_credentials()


class _TlsConnection(SSLConnection):
    """Reuses the settings' TLS context, because building a context for each connection would exceed the deadline."""

    def __init__(self, *, settings: RedisSettings, **options: Any) -> None:
        super().__init__(**options)
        self._settings = settings

    async def connect(self) -> None:
        """Connect and log in. Raises `TlsError` if TLS fails."""
        with self._settings.explaining_tls(f"Redis {self.host}:{self.port}"):
            self.ssl_context.context = self._settings.tls_context()
            try:
                await super().connect()  # type: ignore[no-untyped-call]  # the library declares no types for it
            except RedisError as error:
                if "Connection closed by server" in str(error):  # redis-py has no exception class for this case
                    raise ConnectionResetError from error
                raise


class Redis:
    """A Redis client with a circuit breaker. Each call ends within the settings' `timeout_seconds`."""

    def __init__(self, settings: RedisSettings) -> None:
        self.prefix = settings.user
        self.guard = Guard("redis", policy(settings.timeout_seconds))
        self.guard.breaker.listeners.append(self._close_idle)
        self._logged_error = ""  # the last TLS error that was logged
        tls_options: dict[str, Any] = {"connection_class": _TlsConnection, "settings": settings} if settings.tls else {}
        self._client = Client(
            connection_pool=ConnectionPool(
                host=settings.host,
                port=settings.port,
                credential_provider=_Credentials(settings),
                socket_timeout=None,  # `self.guard` enforces one deadline for the whole call
                socket_connect_timeout=None,
                retry=Retry(NoBackoff(), 0),
                protocol=2,
                driver_info=None,
                **tls_options,
            )
        )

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
