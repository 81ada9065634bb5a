"""Measures the shop's recovery in a drill, by following the orders of the load test that runs during the drill."""

import asyncio
import time
from collections.abc import Sequence
from contextlib import suppress

import aiohttp

from quicksand.clients.history import Request
from quicksand.drill.recovery import POLL_SECONDS, USUAL_SECONDS, Recovery, Sample, requests_since
from shop.faults.outcomes import Orders, latencies
from shop.history.lines import Placed

GOOD_CARD = "tok_ok"
# Twice the time allowed for a normal order, because some test cards are slow on purpose.
COMPLETION_SECONDS = 2 * USUAL_SECONDS


class OrderRecovery(Recovery):
    """Samples recovery by polling, through the edge, the newest order that was placed with a good card."""

    pause_seconds = POLL_SECONDS

    def starts(self, request: Request) -> bool:
        """Whether the request started a saga."""
        return isinstance(request, Placed) and request.accepted

    async def sample(self, newest: Sequence[Request]) -> Sample | None:
        plain = [one for one in newest if isinstance(one, Placed) and one.payment_token == GOOD_CARD]
        return Sample(plain[-1].at, await self._is_completed(plain[-1])) if plain else None

    async def completed(self, begun: float, over: float) -> Sequence[bool]:
        """Return, for each order sent from `begun` until `over`, whether it reached its expected outcome in time."""
        await asyncio.sleep(over + COMPLETION_SECONDS - time.time())
        requests = await asyncio.to_thread(requests_since, self._told, begun)
        placed = [one for one in requests if isinstance(one, Placed) and one.sent < over]
        async with Orders(self.target.stack) as orders:
            ends = await orders.ends({one.order_id for one in placed if one.order_id})
        return [any(seconds <= COMPLETION_SECONDS for seconds in latencies([one], ends)) for one in placed]

    async def _is_completed(self, placed: Placed) -> bool:
        """Poll until the order is confirmed, or cancelled by its customer. Return False after `USUAL_SECONDS`."""
        url, headers = f"{self.target.edge}/orders/{placed.order_id}", self.target.tokens.header(placed.customer)
        async with aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(USUAL_SECONDS)) as http:
            while time.time() < placed.at + USUAL_SECONDS:
                with suppress(aiohttp.ClientError, OSError):  # a timeout is an OSError
                    async with http.get(url, headers=headers) as response:
                        order = await response.json() if response.status == 200 else {}
                        if order.get("status") == "confirmed" or order.get("reason") == "customer_request":
                            return True
                await asyncio.sleep(POLL_SECONDS)
        return False
