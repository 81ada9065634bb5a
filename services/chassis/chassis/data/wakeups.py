"""Tells a service's instances that an operator's command has left them work, so that they need not wait for a poll.

`NOTIFY` takes a lock that all databases share, so only commands use it. Instances hand their own work over in memory. A
lost notification only costs time, because the polls remain.
"""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from typing import Any
from weakref import WeakSet

import asyncpg
from sqlalchemy import text

from chassis.data.errors import DRIVER_ERRORS
from chassis.data.polls import Fetch
from chassis.resilience.timer import FairTimer

CHANNEL = "chassis_work"
NOTIFY = text(f"SELECT pg_notify('{CHANNEL}', '')")
NOTIFY_SECONDS = 2.0


async def wake_instances(fetch: Fetch) -> None:
    """Notify the running instances. Errors are ignored, so that they do not hide the command's result."""
    with suppress(Exception):
        async with asyncio.timeout(NOTIFY_SECONDS):
            await fetch(NOTIFY, {})


class Wakeups:
    """Calls `listeners` for each notification."""

    def __init__(self) -> None:
        self.listeners: list[Callable[[], None]] = []
        self._tried: WeakSet[asyncpg.Connection[Any]] = WeakSet()

    async def listen(self, connection: asyncpg.Connection[Any], seconds: float) -> None:
        """Listen on a connection to the primary, unless that was tried before. Terminates it after a timeout."""
        if connection in self._tried:
            return
        self._tried.add(connection)
        limit = FairTimer(seconds, connection.terminate)
        try:
            with suppress(*DRIVER_ERRORS):
                await connection.add_listener(CHANNEL, self._wake)
        finally:
            limit.cancel()

    def _wake(self, *_: object) -> None:
        for listener in self.listeners:
            listener()
