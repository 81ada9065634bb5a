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
GRACE_SECONDS = 10.0  # a failing poll is shown only after this long, because single polls fail on a busy host
FAILURES = (aiohttp.ClientError, OSError, TimeoutError, ValueError, LookupError)
MONITOR = "monitor"

# A simulator's health check. Given the simulator's URL, it returns a problem such as "is slow", or "" if there is none.
# It raises if the simulator does not respond.
Check = Callable[[aiohttp.ClientSession, str], Awaitable[str]]


class HealthChecks:
    """Runs the health checks. `checks` is keyed by simulator, and replaces those simulators' readiness checks."""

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
            # Only log; the page shows the state.
            self._failures.report(activity, error, *FAILURES, grace_seconds=math.inf)
            return Outside("silent" if isinstance(error, TimeoutError) else "gone")
        except Exception as error:  # noqa: BLE001  a project's check may raise anything
            self._failures.report(activity, error)
            return Outside()
        self._failures.clear(activity)
        return found

    async def _broker(self) -> Outside:
        """Check RabbitMQ's memory and disk alarms. While an alarm is on, RabbitMQ blocks publishers."""
        url = f"{self._places.broker}/api/health/checks/local-alarms"
        async with self._http.get(url, headers=self._auth_headers) as response:
            return Outside("ready", "" if response.status == 200 else "blocks publishers")

    async def _redis(self) -> Outside:
        """Send HELLO without logging in. Any reply, even an authentication error, shows that Redis responds.

        PING would not detect a paused Redis, which rejects an unauthenticated PING at once.
        """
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
