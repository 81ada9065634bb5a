"""Two generated services in a chain each call a third party once, through restores and a loss of the broker's data."""

import asyncio
import json
import shutil
from collections import defaultdict
from datetime import UTC, datetime, timedelta

import aiohttp
import pytest
from aiohttp import web
from aiohttp.test_utils import RawTestServer

from chassis.personal import ERASED
from outside.checkout import copied, run
from outside.shop import Shop
from outside.waiting import eventually
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.native import NativeStack, free_base
from quicksand.topology.files import is_marker

pytestmark = [pytest.mark.phase("no_stack"), pytest.mark.timeout(1500)]

NAME = "chain"
# Each service's third party, what it listens to, and what it emits.
CHAIN = {
    "shipping": ("carrier", "order.confirmed", "shipment.dispatched"),
    "invoicing": ("ledger", "shipment.dispatched", "invoice.issued"),
}
IS_ERASED = f"SELECT email = '{ERASED}' FROM orders WHERE customer = 'before'"  # noqa: S608  a constant
REPUBLISHED = "SELECT lost_at IS NOT NULL AND cursor IS NULL FROM chassis_recovery"


class Scene:
    """A copy of the checkout with its stack. `keys` has each call's idempotency key, by third party and order."""

    def __init__(self, checkout):
        self.checkout, self.keys, self.is_down = checkout, defaultdict(list), False
        self.variables = {"RUNTIME": "native", "STACK": NAME, "BASE_PORT": str(free_base())}

    async def third_party(self, request):
        self.keys[request.path.strip("/"), (await request.json())["id"]].append(request.headers["Idempotency-Key"])
        return web.Response(status=503 if self.is_down else 201)

    async def quicksand(self, *words):
        command = (".venv/bin/python", "-m", "quicksand", *words)
        await asyncio.to_thread(run, self.checkout, *command, variables=self.variables)

    async def sql(self, database, statement):
        return (await asyncio.to_thread(NativeStack(NAME).sql, statement, database)).strip()

    async def until(self, database, condition):
        await eventually(lambda: self.sql(database, condition), lambda said: said == "t", seconds=180)

    async def confirmed(self, shop, customer, sku):
        order = str(await shop.placed(customer, {sku: 1}))
        await self.until("orders", f"SELECT status = 'confirmed' FROM orders WHERE id = '{order}'")  # noqa: S608  a UUID
        return order

    async def moment(self):
        """A whole second that is after all earlier commits, and before all later ones."""
        second = (datetime.now(UTC) + timedelta(seconds=1)).replace(microsecond=0)
        await self.until("orders", f"SELECT now() > '{second}'")
        return f"{second:%F %T}"

    async def invoiced(self, count):
        """Wait until the chain has ended for so many orders, and return the ids of its events."""
        await self.until("invoices", f"SELECT count(*) >= {count} FROM outbox WHERE type = 'invoice.issued.v1'")  # noqa: S608  a number
        return [await self.sql(database, "SELECT id FROM outbox ORDER BY id") for database in ("shipments", "invoices")]

    async def is_queued(self):
        listing = ("rabbitmq", "list_queues", "--vhost", "orders", "--formatter", "json", "name", "messages")
        queues = json.loads(await asyncio.to_thread(NativeStack(NAME).control, *listing))
        return any(queue["messages"] for queue in queues if not is_marker(queue["name"]))


@pytest.fixture
def scene(tmp_path):
    NativeStack(NAME).down(volumes=True)
    with copied(tmp_path) as checkout:
        yield Scene(checkout)
        NativeStack(NAME).down(volumes=True)


async def test_a_third_party_sees_one_key_for_each_action_and_no_order_from_before_its_service(scene):
    async with RawTestServer(scene.third_party) as server, aiohttp.ClientSession() as session:
        await scene.quicksand("up")
        shop = Shop(session, NativeStack(NAME).url("edge"), Tokens.load(NAME))
        sku = await shop.stock_up()
        await scene.confirmed(shop, "before", sku)
        for service, (party, heard, told) in CHAIN.items():
            await scene.quicksand("new-service", service, "--listens-to", heard, "--emits", told, "--effect", party)
            with (scene.checkout / "services" / service / "service.toml").open("a") as manifest:
                manifest.write(f'QS_{party.upper()}_URL = "{server.make_url(party)}"\n')
        await scene.quicksand("up")
        await scene.quicksand("backup")

        scene.is_down = True
        orders = [await scene.confirmed(shop, "calling", sku)]
        await scene.until("shipments", "SELECT count(*) = 1 FROM effects")
        await scene.quicksand("stop", "shipping")
        await scene.quicksand("stop", "invoicing")
        orders.append(await scene.confirmed(shop, "queued", sku))
        before_shipping, scene.is_down = await scene.moment(), False
        await scene.quicksand("start", "shipping")
        await scene.until("shipments", "SELECT count(published_at) = 2 FROM outbox")
        before_invoicing = await scene.moment()
        await scene.quicksand("start", "invoicing")
        events = await scene.invoiced(2)
        key = {"Idempotency-Key": "leaver"}
        await shop.ask("POST", "/erasures", customer="admin", body={"user": "before"}, headers=key)
        await scene.until("orders", IS_ERASED)

        for moment in (before_invoicing, before_shipping):
            await scene.quicksand("restore", "--to", moment, "--in-place", "--confirm", NAME)
            assert await scene.invoiced(2) == events
            await scene.until("orders", IS_ERASED)

        await scene.quicksand("down")
        shutil.rmtree(NativeStack(NAME).layout.data("rabbitmq"))
        await scene.quicksand("up")
        await scene.until("orders", REPUBLISHED)
        await eventually(scene.is_queued, lambda queued: not queued, seconds=180)
        assert await scene.sql("shipments", "SELECT count(*) FROM shipments") == "2"

    assert scene.keys.keys() == {(party, order) for party in ("carrier", "ledger") for order in orders}
    assert all(len(keys) > 1 and len({*keys}) == 1 for keys in scene.keys.values())
