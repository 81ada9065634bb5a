"""When the shop works again: seen by its customers, in the orders that flow anyway.

From time to time the newest accepted order is followed until it is completed. The shop has recovered with the first of
three such orders in a row that each took no longer than an order may take when nothing is broken.
"""

import asyncio
import time
from collections.abc import AsyncIterator, Iterable
from contextlib import asynccontextmanager, suppress
from itertools import pairwise
from math import inf
from pathlib import Path

import aiohttp

from quicksand.bearer import Tokens
from quicksand.verify.lines import LINE, Asked, Overview, Placed

USUAL_SECONDS = 5.0  # at a third of the capacity an order takes a fraction of one
IN_A_ROW = 3
POLL_SECONDS = 0.25
PATIENCE_SECONDS = 180.0  # measured until then, so that a failure says how long it took


class Recovery:
    """Follows orders of a load while it runs: those that are in the customers' record, asked for at the edge."""

    def __init__(self, told: Path, edge: str, tokens: Tokens) -> None:
        self._told = told
        self._edge = edge
        self._tokens = tokens
        self._read = 0  # bytes
        self._watching: asyncio.Task[None] | None = None
        self._followed: list[tuple[float, bool]] = []  # when each was accepted, and whether it was completed as usual
        self.accepted: list[float] = []  # when each order was, in UNIX time

    @asynccontextmanager
    async def watching(self) -> AsyncIterator[None]:
        task = self._watching = asyncio.create_task(self._watch())
        try:
            yield
        finally:
            task.cancel()
            with suppress(asyncio.CancelledError):
                await task

    async def since(self, moment: float) -> float:
        """Wait until the shop has recovered: how many seconds after this UNIX time it had; infinite if it has not."""
        while True:
            if self._watching and self._watching.done():
                self._watching.result()  # it has failed: without it, the shop would seem never to recover
            seconds = self._recovered(moment)
            if seconds < inf or time.time() > moment + PATIENCE_SECONDS:
                return seconds
            await asyncio.sleep(POLL_SECONDS)

    def _recovered(self, moment: float) -> float:
        after = [(accepted, good) for accepted, good in self._followed if accepted >= moment]
        for first in range(len(after) - IN_A_ROW + 1):
            if all(good for _, good in after[first : first + IN_A_ROW]):
                return after[first][0] - moment
        return inf

    async def _watch(self) -> None:
        async with aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(USUAL_SECONDS)) as http:
            while True:
                newest = self._newest()
                self.accepted += [placed.at for placed in newest]
                if plain := [placed for placed in newest if placed.payment_token == "tok_ok"]:  # noqa: S105  of the provider's tests
                    self._followed.append((plain[-1].at, await self._is_completed(http, plain[-1])))
                await asyncio.sleep(POLL_SECONDS)

    def _newest(self) -> list[Placed]:
        """What was accepted since the last look; a line that is still being written is left for the next one."""
        with self._told.open("rb") as file:
            file.seek(self._read)
            lines = [line for line in file if line.endswith(b"\n")]
        self._read += sum(map(len, lines))
        found = [LINE.validate_json(line) for line in lines if b'"placed"' in line]
        return [line for line in found if isinstance(line, Placed) and line.accepted]

    async def _is_completed(self, http: aiohttp.ClientSession, placed: Placed) -> bool:
        """Whether it is confirmed in the usual time, or its customer did not want it any more."""
        url, headers = f"{self._edge}/orders/{placed.order_id}", self._tokens.header(placed.customer)
        while time.time() < placed.at + USUAL_SECONDS:
            with suppress(aiohttp.ClientError, OSError):  # a time-out is an OSError
                async with http.get(url, headers=headers) as answer:
                    order = await answer.json() if answer.status == 200 else {}
                    if order.get("status") == "confirmed" or order.get("reason") == "customer_request":
                        return True
            await asyncio.sleep(POLL_SECONDS)
        return False


def requests_since(told: Path, moment: float, offset: int = 0) -> list[Asked]:
    """The requests in a growing client history that were sent at this UNIX time or later.

    `offset` is a size that the file had before that time; what precedes it is not read.
    """
    with told.open("rb") as file:
        if offset:
            file.seek(offset - 1)
            file.readline()  # to the beginning of a line
        lines = [LINE.validate_json(line) for line in file if line.endswith(b"\n")]
    counted = (line for line in lines if not isinstance(line, Overview))  # only their successes are recorded
    return [line for line in counted if isinstance(line, Asked) and line.sent >= moment]


def longest_pause(accepted: Iterable[float], since: float) -> float:
    """The longest time in which no order was accepted, in seconds; from a UNIX time to the last accepted order."""
    after = sorted(at for at in accepted if at > since)
    return max((later - earlier for earlier, later in pairwise([since, *after])), default=0.0)
