"""Servers that are asked whether they answer, each in the way that costs it least."""

import asyncio
import math
from collections.abc import Awaitable
from typing import Any

import aiohttp

from quicksand.failures import Failures
from quicksand.room.places import Places
from quicksand.room.seen import Outside

ANSWER_SECONDS = 1.0
GRACE_SECONDS = 10.0  # the page shows a poll's failure once it has lasted so long: a busy machine misses single ones
FAILURES = (aiohttp.ClientError, OSError, TimeoutError, ValueError, LookupError)
MONITOR = "monitor"
PROVIDER_TROUBLE = {
    "down": "is down",
    "error_rate": "fails often",
    "lost_answer_rate": "loses answers",
    "decline_rate": "declines cards",
    "latency_ms": "is slow",
}


class Neighbours:
    """Broker, Redis, card provider and mail server."""

    def __init__(self, http: aiohttp.ClientSession, places: Places, failures: Failures) -> None:
        self._failures = failures
        self._http = http
        self._places = places
        self._monitor = {"Authorization": aiohttp.encode_basic_auth(MONITOR, places.password(MONITOR))}

    async def look(self) -> tuple[Outside, Outside, Outside, Outside]:
        """In that order."""
        return await asyncio.gather(
            self._state("Checking RabbitMQ", self._broker()),
            self._state("Checking Redis", self._redis()),
            self._state("Checking the card provider", self._provider()),
            self._state("Checking the mail server", self._mails()),
        )

    async def _state(self, activity: str, check: Awaitable[Outside]) -> Outside:
        try:
            found = await check
        except FAILURES as error:
            self._failures.report(activity, error, *FAILURES, grace_seconds=math.inf)  # the map shows it
            return Outside("silent" if isinstance(error, TimeoutError) else "gone")
        self._failures.clear(activity)
        return found

    async def _broker(self) -> Outside:
        """An alarm means that it takes no messages."""
        url = f"{self._places.broker}/api/health/checks/local-alarms"
        async with self._http.get(url, headers=self._monitor) as answer:
            return Outside("ready", "" if answer.status == 200 else "takes no messages")

    async def _redis(self) -> Outside:
        """Any answer will do, if only that a password is missing. A paused server refuses PING at once, HELLO not."""
        host, _, port = self._places.redis.rpartition(":")
        async with asyncio.timeout(ANSWER_SECONDS):
            reader, writer = await asyncio.open_connection(host, int(port))
            try:
                writer.write(b"HELLO\r\n")
                return Outside("ready" if await reader.readline() else "gone")
            finally:
                writer.close()

    async def _provider(self) -> Outside:
        async with self._http.get(f"{self._places.provider}/faults") as answer:
            faults: dict[str, Any] = await answer.json()
        return Outside("ready", next((words for name, words in PROVIDER_TROUBLE.items() if faults.get(name)), ""))

    async def _mails(self) -> Outside:
        """Both mail servers tell how often they refuse on purpose."""
        async with self._http.get(f"{self._places.mails}/api/v1/chaos") as answer:
            found = await answer.json() if answer.status == 200 else {}
        refuses = any(isinstance(each, dict) and each.get("Probability") for each in found.values())
        return Outside("ready", "refuses mails" if refuses else "")
