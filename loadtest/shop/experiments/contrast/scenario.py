"""Kills components of one implementation while orders arrive at a steady rate.

1. The order service, after a quarter of the orders.
2. The payment service, after half of them, and again right after its next charge.
3. The broker, right after the next email, while the backlog is in flight through all services.

The kills depend on progress, not on time, so they hit Quicksand and each baseline at the same point on any host.
"""

import asyncio
import time
from collections.abc import Awaitable, Callable, Mapping

import aiohttp

from quicksand.clients.history import Fault
from quicksand.clients.http import ask, session
from quicksand.clients.tokens import Tokens
from quicksand.stack import Stack
from shop.bench.shop import OrderRequest
from shop.experiments.contrast.orders import Customers
from shop.experiments.contrast.running import Baseline
from shop.history.client_record import Record
from shop.invariants.outside import PAGE

# The killed components, in the order in which to wait for them: a baseline's service cannot start without the broker.
COMPONENTS = ("rabbitmq", "order", "payment")
POLL_SECONDS = 0.005
STALL_SECONDS = 0.25
TIMEOUT_SECONDS = 30.0


async def run(shop: Stack | Baseline, tokens: Tokens, orders: list[OrderRequest]) -> Record:
    """Place the orders and run the kills. Return the client history."""
    customers = Customers(shop.addresses["EDGE_URL"], tokens, orders)

    async def kill(component: str) -> None:
        customers.history.append(Fault(at=time.time(), name=f"kill {component}"))
        await asyncio.to_thread(shop.kill, component)
        print(f"  {component} killed after {customers.completed} responses", flush=True)

    async def run_kills() -> None:
        async with session() as client:
            progress = Progress(client, shop.addresses)
            await customers.wait_for(len(orders) // 4)
            await kill("order")
            await customers.wait_for(len(orders) // 2)
            await kill("payment")
            await wait_until_resumed(progress.charges)
            await kill("payment")
            await wait_until_resumed(progress.mails)
            await kill("rabbitmq")
        for component in COMPONENTS:
            await asyncio.to_thread(shop.wait_ready, component)

    await asyncio.gather(customers.place(), run_kills())
    return Record(customers.history)


async def wait_until_resumed(count: Callable[[], Awaitable[int]]) -> None:
    """Wait until a count stops changing, and then until it changes again. Give up at the timeout."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    before, now = -1, await count()
    while before != now and time.monotonic() < deadline:
        await asyncio.sleep(STALL_SECONDS)
        before, now = now, await count()
    while before == now and time.monotonic() < deadline:
        await asyncio.sleep(POLL_SECONDS)
        now = await count()


class Progress:
    """Reads the progress of the orders from the provider and the mail server."""

    def __init__(self, client: aiohttp.ClientSession, addresses: Mapping[str, str]) -> None:
        self._client = client
        self._ledger = f"{addresses['PROVIDER_URL']}/v1/ledger"
        self._messages = f"{addresses['MAILSINK_URL']}/api/v1/messages"
        self._charges = 0

    async def charges(self) -> int:
        """Count the entries of the provider's ledger, reading only the new ones."""
        after: int | None = self._charges
        while after is not None:
            page = await ask(self._client, "GET", self._ledger, after=after, limit=PAGE)
            self._charges = page["entries"][-1]["n"] if page["entries"] else self._charges
            after = page["next"]
        return self._charges

    async def mails(self) -> int:
        page = await ask(self._client, "GET", self._messages, limit=1)
        return int(page["total"])
