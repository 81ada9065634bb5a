"""Runs the commands of docs/tutorials/first-service.md in a copy of the checkout, on a separate stack.

The same stack shows what the page leaves out: `verify` misses what the new service should have had and has not.
"""

import asyncio
import re
import time
from collections import Counter
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from pathlib import Path

import aiohttp
import pytest

from outside import examples
from outside.checkout import copied, run
from outside.flowing import orders_flowing
from outside.shop import Shop, fresh
from outside.waiting import eventually
from quicksand.base.checkout import CHECKOUT
from quicksand.clients.prometheus import Prometheus
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.native import NativeStack, free_base
from quicksand.topology.management import Management

pytestmark = pytest.mark.phase("no_stack")

PAGE = (CHECKOUT / "docs" / "tutorials" / "first-service.md").read_text()
STEP = re.compile(r"^```sh\n(.*?)^```\n\n```\n(.*?)^```", re.MULTILINE | re.DOTALL)  # commands, and what they print
STEPS = STEP.findall(PAGE)
NAME = "tutorial"
ACTIVATE = ". .venv/bin/activate"


@pytest.fixture(scope="module")
def checkout(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """The reader's clone."""
    with copied(tmp_path_factory.mktemp(NAME)) as checkout:
        yield checkout


@pytest.fixture(scope="module")
def reader() -> Iterator[dict[str, str]]:
    """The variables in the reader's shell."""
    NativeStack(NAME).down(volumes=True)
    yield {"STACK": NAME, "BASE_PORT": str(free_base())}
    NativeStack(NAME).down(volumes=True)


def does_what_the_page_says(checkout: Path, reader: dict[str, str], step: int) -> None:
    """Run a step's commands; each line below them is printed, one after the other."""
    commands, printed = STEPS[step]
    activated = f"{ACTIVATE}\n" if step else ""  # the reader stays in the first step's shell
    said = run(checkout, "bash", "-ec", activated + commands, variables={"RUNTIME": "native", **reader})
    for line in printed.splitlines():
        pattern = ".*".join(map(re.escape, line.split("..")))
        assert re.search(pattern, said), f"{line!r} is not in what was printed:\n{said}"


def test_every_command_has_its_output() -> None:
    assert len(STEPS) == PAGE.count("```sh")
    assert ACTIVATE in STEPS[0][0]


@asynccontextmanager
async def open_shop() -> AsyncIterator[None]:
    """Inside, orders flow, and each is accepted."""
    async with aiohttp.ClientSession() as session:
        shop = Shop(session, NativeStack(NAME).url("edge"), Tokens.load(NAME))
        async with orders_flowing(shop, await shop.stock_up(100_000)) as statuses:
            yield
        assert set(statuses) == {202}, Counter(statuses)


@pytest.mark.parametrize("step", range(len(STEPS) - 1), ids=lambda step: STEPS[step][0].split("\n")[-2][:40])
async def test_a_step(checkout: Path, reader: dict[str, str], step: int) -> None:
    if "quicksand up" in STEPS[step][0] and NativeStack(NAME).running:
        async with open_shop():  # here, because `verify` waits until no order is on its way
            await asyncio.to_thread(run, checkout, "make", "up", variables={"RUNTIME": "native", **reader})
    await asyncio.to_thread(does_what_the_page_says, checkout, reader, step)


async def test_a_service_whose_code_has_changed_is_replaced_while_orders_flow(
    checkout: Path, reader: dict[str, str]
) -> None:
    stack = NativeStack(NAME)
    before = stack.pid("order")
    with (checkout / "services" / "order" / "order" / "api.py").open("a") as code:
        code.write("# One more line.\n")
    async with open_shop():
        await asyncio.to_thread(run, checkout, "make", "up", variables=reader)
        changed = stack.pid("order")
        await asyncio.to_thread(run, checkout, "make", "restart", "C=order", variables=reader)
    assert len({before, changed, stack.pid("order")}) == 3


async def test_code_that_does_not_start_leaves_the_shop_open(checkout: Path, reader: dict[str, str]) -> None:
    stack, code = NativeStack(NAME), checkout / "services" / "order" / "order" / "api.py"
    before, text = stack.pid("order"), code.read_text()
    code.write_text(f"{text}raise SystemExit('a mistake')\n")
    async with open_shop():
        said = await asyncio.to_thread(run, checkout, "make", "up", status=2, variables=reader)
    assert re.search(r"order-2 ended while starting and was stopped; correct what its log says .*\n +a mistake\n", said)
    assert stack.pid("order") == before
    code.write_text(text)


async def test_a_shipment_can_be_read_and_is_counted_and_verify_misses_the_one_that_was_lost(
    checkout: Path, reader: dict[str, str]
) -> None:
    stack, customer = NativeStack(NAME), fresh("customer")
    broker = Management(stack.url("rabbitmq-management"), "topology", stack.secret("topology"))
    async with aiohttp.ClientSession() as session:
        shop = Shop(session, stack.url("edge"), Tokens.load(NAME))
        sku = await shop.stock_up()
        order_id = await shop.placed(customer, {sku: 1})
        shipment = await eventually(
            lambda: shop.ask("GET", f"/shipments/{order_id}", customer=customer),
            lambda answer: answer.status == 200 and answer.json()["status"] == "dispatched",
        )
        assert shipment.json()["id"] == str(order_id)
        posted = await shop.ask("POST", "/shipments", customer=customer, body={}, headers={"Idempotency-Key": "first"})
        await eventually(
            lambda: shop.ask("GET", posted.headers["Location"], customer=customer),
            lambda answer: answer.status == 200 and answer.json()["status"] == "dispatched",
        )
        counted = Prometheus(stack.url("prometheus")).at("shipments_dispatched_total", time.time())
        assert [series.labels["instance"] for series in counted] == ["shipping"]

        run(checkout, "make", "stop", "C=shipping", variables=reader)
        lost = await shop.placed(customer, {sku: 1})
        await eventually(lambda: shop.notifications(customer, lost), bool)  # who has it from the same exchange
        for partition in range(4):
            broker.delete("queues", "orders", f"shipping.p{partition:02d}", "contents")
        run(checkout, "make", "start", "C=shipping", variables=reader)
    [check] = [example for example in examples.of_page() if example.file.startswith("checks/")]
    check.follow(checkout / "services" / "shipping")
    said = run(checkout, "make", "verify", status=2, variables=reader)
    (checkout / "services" / "shipping" / check.file).unlink()  # uncommitted work would stop `remove-service`
    assert re.search(rf"RED +17  shipping: 1 checks\n +A confirmed order has no shipment:\n +{lost}\n", said), said
    assert re.search(rf"shipping never received order.confirmed.v1:\n.* of order {lost}\n", said), said


async def test_a_backfill_ships_the_lost_order_while_orders_flow(checkout: Path, reader: dict[str, str]) -> None:
    async with open_shop():
        await asyncio.to_thread(run, checkout, ".venv/bin/quicksand", "backfill", "shipping", "--yes", variables=reader)
    run(checkout, "make", "verify", variables=reader)


async def test_the_last_step_takes_it_away_while_orders_flow(checkout: Path, reader: dict[str, str]) -> None:
    async with open_shop():
        await asyncio.to_thread(does_what_the_page_says, checkout, reader, -1)


def test_nothing_of_it_is_left_in_the_checkout(checkout: Path) -> None:
    assert run(checkout, ".venv/bin/python", "-m", "quicksand.dev.generate", "--check") == ""
    assert [str(path) for path in checkout.rglob("*shipping*")] == []
