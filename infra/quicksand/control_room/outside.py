"""Health checks of the broker, Redis and the simulators, each with the server's cheapest request."""

import asyncio
import math
from collections.abc import Awaitable, Callable, Mapping

import aiohttp

from quicksand.base.failures import Failures
from quicksand.base.simulators import SIMULATORS
from quicksand.control_room.places import Places
from quicksand.control_room.snapshot import Outside

TIMEOUT_SECONDS = 1.0
GRACE_SECONDS = 10.0  # a failing poll is shown only after this long, because a busy host misses single ones
FAILURES = (aiohttp.ClientError, OSError, TimeoutError, ValueError, LookupError)
MONITOR = "monitor"

# Given a simulator's URL, returns its problem ("is slow"), or "". It raises if there is no response.
Check = Callable[[aiohttp.ClientSession, str], Awaitable[str]]


class HealthChecks:
    """Runs the health checks. `checks` replace the readiness checks of the simulators that they name."""

    def __init__(
        self, http: aiohttp.ClientSession, places: Places, failures: Failures, checks: Mapping[str, Check]
    ) -> None:
        self._failures = failures
        self._http = http
        self._places = places
        self._checks = checks
        self._auth_headers = {"Authorization": aiohttp.encode_basic_auth(MONITOR, places.password(MONITOR))}

    async def look(self) -> tuple[Outside, Outside, dict[str, Outside]]:
        """Return the state of the broker, of Redis, and of each simulator by name."""
        broker, redis, *simulators = await asyncio.gather(
            self._state("Checking RabbitMQ", self._broker()),
            self._state("Checking Redis", self._redis()),
            *(self._state(f"Checking the simulator {name}", self._simulator(name)) for name in SIMULATORS),
        )
        return broker, redis, dict(zip(SIMULATORS, simulators, strict=True))

    async def _state(self, activity: str, check: Awaitable[Outside]) -> Outside:
        try:
            found = await check
        except FAILURES as error:
            self._failures.report(activity, error, *FAILURES, grace_seconds=math.inf)  # the map shows it
            return Outside("silent" if isinstance(error, TimeoutError) else "gone")
        except Exception as error:  # noqa: BLE001  a project's check may raise anything
            self._failures.report(activity, error)
            return Outside()
        self._failures.clear(activity)
        return found

    async def _broker(self) -> Outside:
        """Check RabbitMQ's resource alarms, during which it blocks publishers."""
        url = f"{self._places.broker}/api/health/checks/local-alarms"
        async with self._http.get(url, headers=self._auth_headers) as response:
            return Outside("ready", "" if response.status == 200 else "blocks publishers")

    async def _redis(self) -> Outside:
        """Send HELLO, for which even an authentication error proves life. A paused server rejects PING at once."""
        host, _, port = self._places.redis.rpartition(":")
        async with asyncio.timeout(TIMEOUT_SECONDS):
            reader, writer = await asyncio.open_connection(host, int(port))
            try:
                writer.write(b"HELLO\r\n")
                return Outside("ready" if await reader.readline() else "gone")
            finally:
                writer.close()

    async def _simulator(self, name: str) -> Outside:
        url = self._places.simulators[name]
        if check := self._checks.get(name):
            return Outside("ready", await check(self._http, url))
        async with self._http.get(url + SIMULATORS[name].ready) as response:
            return Outside("ready" if response.ok else "waiting")
