"""The minimal saga keeps its guarantees, and loses one with each safeguard that is removed.

The tests run a copy that handles one message at a time. So when a later order has its email, all earlier messages were
attempted, and no test has to wait for something not to happen.
"""

import importlib
import json
import re
import runpy
import shutil
import sys
from collections.abc import AsyncIterator, Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from textwrap import indent
from types import ModuleType
from typing import Any, NamedTuple
from uuid import uuid4

import pytest
import requests
from aiohttp import ClientResponseError, web
from aiohttp.test_utils import RawTestServer
from prometheus_client import REGISTRY
from sqlalchemy.ext.asyncio import AsyncSession

from quicksand.base.waiting import until
from quicksand.runtimes.native import NativeStack, processes
from shop.experiments.contrast import workspace
from shop.experiments.contrast.running import Minimal

TIMEOUT_SECONDS = 90
STOCK = 10


class Shop(Minimal):
    """The running saga, with what a test does to it."""

    def request(self, component: str, path: str, method: str = "GET", **options: Any) -> requests.Response:
        with requests.Session() as session:
            session.trust_env = False
            return session.request(method, self.url(component) + path, timeout=TIMEOUT_SECONDS, **options)

    def product(self) -> str:
        self.stock({(sku := uuid4().hex): STOCK}, price_cents=100)
        return sku

    def post(self, sku: str, key: str = "", quantity: int = 1, **fields: Any) -> requests.Response:
        body = {"items": [{"sku": sku, "quantity": quantity}], "payment_token": "tok_ok", "email": "me@shop.example"}
        headers = {"Idempotency-Key": key or uuid4().hex}
        return self.request("order", "/orders", "POST", json=body | fields, headers=headers)

    def place(self, sku: str = "", **fields: Any) -> str:
        response = self.post(sku or self.product(), **fields)
        assert response.status_code == 202, response.text
        return response.json()["id"]

    def status(self, order: str) -> str:
        return self.request("order", f"/orders/{order}").json()["status"]

    def available(self, sku: str) -> int:
        return int(self.sql("order", f"SELECT available FROM products WHERE sku = '{sku}'"))  # noqa: S608  our own name

    def ledger(self, order: str) -> list[str]:
        entries = self.request("provider", "/v1/ledger").json()["entries"]
        return [entry["kind"] for entry in entries if entry["key"].startswith(order)]

    def emails(self, order: str) -> int:
        return len(self.request("mailsink", f"/api/v1/search?query=subject:{order}").json()["messages"])

    def metric(self, service: str, series: str) -> float:
        lines = self.request(service, "/metrics").text.splitlines()
        return sum(float(line.split()[-1]) for line in lines if line.startswith(series))

    def finish(self, order: str) -> str:
        wait(lambda: self.emails(order) > 0)
        return order

    def drain(self) -> None:
        wait(lambda: not any(self.metric(service, "outbox_backlog") for service in workspace.SERVICES))
        self.finish(self.place())

    def publish(self, routing_key: str, body: str) -> None:
        self.sql("payment", f"INSERT INTO outbox (routing_key, body) VALUES ('{routing_key}', '{body}')")  # noqa: S608  our own text

    def restart(self, service: str) -> None:
        self.kill(service)
        self.wait_ready(service)


def wait(condition: Callable[[], bool]) -> None:
    if not until(condition, TIMEOUT_SECONDS):
        raise TimeoutError  # no AssertionError, which a mutant is expected to cause


def edited(file: str, edits: dict[str, str]) -> str:
    text = (Minimal.source / file).read_text()
    for old, new in edits.items():
        assert text.count(old) == 1, old
        text = text.replace(old, new)
    return text


@pytest.fixture(scope="module")
def shop(stack: NativeStack, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Shop]:
    Shop.source = shutil.copytree(Minimal.source, tmp_path_factory.mktemp("minimal") / "copied")
    (Shop.source / "consumer.py").write_text(edited("consumer.py", {"CONCURRENCY = 10": "CONCURRENCY = 1"}))
    with Shop.running(stack, "copied") as shop:
        yield shop


def crash_between_commit_and_publish(shop: Shop) -> None:
    # Without the binding nothing can be published. The restarted service declares it again.
    workspace.management(shop._stack).delete("bindings", shop.name, "e", "events", "q", "payment", "OrderPlaced")
    order = shop.place()
    shop.restart("order")
    shop.drain()
    assert shop.status(order) == "confirmed", "the order is stranded"


def event_published_twice(shop: Shop) -> None:
    shop.drain()
    sku, handled = shop.product(), set(shop.sql("order", "SELECT id FROM inbox").split())
    order = shop.finish(shop.place(sku, payment_token="tok_declined"))
    [event] = set(shop.sql("order", "SELECT id FROM inbox").split()) - handled
    shop.publish("PaymentFinished", json.dumps({"id": event, "order_id": order, "captured": False}))
    shop.drain()
    assert shop.available(sku) == STOCK, "the stock was released twice"
    assert shop.emails(order) == 1


def provider_response_lost(shop: Shop) -> None:
    with provider_faults(shop, lost_answer_rate=1):
        order = shop.place()
        wait(lambda: bool(shop.ledger(order)))
    assert shop.status(shop.finish(order)) == "confirmed"
    assert shop.ledger(order) == ["capture"], "the card was charged twice"


@contextmanager
def provider_faults(shop: Shop, **faults: float) -> Iterator[None]:
    """The faults last until the block has ended and a charge has failed."""
    retries = 'deliveries_total{outcome="retry"}'
    before = shop.metric("payment", retries)
    shop.request("provider", "/faults", "PUT", json=faults).raise_for_status()
    try:
        yield
        wait(lambda: shop.metric("payment", retries) > before)
    finally:
        shop.request("provider", "/faults", "PUT", json={}).raise_for_status()


class Safeguard(NamedTuple):
    failure: Callable[[Shop], None]
    damage: str
    service: str
    file: str
    removal: dict[str, str]


DUAL_WRITE = {
    "session.add(Outbox(": "row = (Outbox(",
    "committed.set()": "asyncio.create_task(publish(relay.exchange, row.routing_key, row.body.encode()))",
    "committed.clear()": "relay.exchange = exchange",
}
NEW_KEY = {"key = str(event.order_id)": "key = f'{event.order_id}:{os.urandom(8).hex()}'"}
SAFEGUARDS = {
    "outbox": Safeguard(crash_between_commit_and_publish, "stranded", "order", "outbox.py", DUAL_WRITE),
    "inbox": Safeguard(event_published_twice, "released twice", "order", "inbox.py", {"if is_new:": "if True:"}),
    "idempotency key": Safeguard(provider_response_lost, "charged twice", "payment", "payment.py", NEW_KEY),
}
each_safeguard = pytest.mark.parametrize("safeguard", SAFEGUARDS.values(), ids=SAFEGUARDS)


@pytest.mark.long
@each_safeguard
def test_a_failure_does_no_damage(shop: Shop, safeguard: Safeguard) -> None:
    safeguard.failure(shop)


@pytest.mark.long
@each_safeguard
def test_it_does_damage_without_the_safeguard(shop: Shop, safeguard: Safeguard) -> None:
    (shop.source / safeguard.file).write_text(edited(safeguard.file, safeguard.removal))
    try:
        shop.restart(safeguard.service)
        with pytest.raises(AssertionError, match=safeguard.damage):
            safeguard.failure(shop)
    finally:
        shutil.copy(Minimal.source / safeguard.file, shop.source)
        shop.restart(safeguard.service)


@each_safeguard
def test_each_removal_applies_to_the_code(safeguard: Safeguard) -> None:
    compile(edited(safeguard.file, safeguard.removal), safeguard.file, "exec")


@pytest.mark.long
def test_concurrent_requests_neither_repeat_an_order_nor_oversell(shop: Shop) -> None:
    sku = shop.product()
    with ThreadPoolExecutor(8) as pool:
        retries = list(pool.map(lambda _: shop.post(sku, key=sku).json()["id"], range(8)))
        statuses = sorted(pool.map(lambda _: shop.post(sku, quantity=3).status_code, range(8)))
    assert len(set(retries)) == 1
    assert (statuses, shop.available(sku)) == ([202] * 3 + [409] * 5, 0)
    assert shop.post(sku, key=sku, quantity=2).status_code == 422


@pytest.mark.long
def test_a_rejected_order_reserves_nothing(shop: Shop) -> None:
    sku = shop.product()
    invalid = [{"quantity": -1}, {"items": []}, {"email": "me@shop.example\n"}, {"payment_token": "\0"}, {"key": "a b"}]
    assert {shop.post(sku, **fields).status_code for fields in invalid} == {422}
    assert shop.post(sku, items=[{"sku": name, "quantity": 1} for name in (sku, "unknown")]).status_code == 409
    assert shop.available(sku) == STOCK


@pytest.mark.long
def test_poison_messages_are_dead_lettered(shop: Shop, stack: NativeStack) -> None:
    shop.publish("OrderPlaced", "no JSON")
    without_id = {"order_id": str(uuid4()), "cents": 1, "payment_token": "tok_ok"}
    shop.publish("OrderPlaced", json.dumps(without_id))
    shop.publish("OrderPlaced", json.dumps(without_id | {"id": str(uuid4()), "cents": -1}))  # the provider rejects it
    shop.publish("PaymentFinished", json.dumps({"id": str(uuid4()), "order_id": str(uuid4()), "captured": True}))
    shop.place(email="refused@shop.example")
    shop.drain()
    broker, expected = workspace.management(stack), {"order.dead": 1, "payment.dead": 3, "notification.dead": 1}
    wait(lambda: {queue: broker.get("queues", shop.name, queue).get("messages") for queue in expected} == expected)


@pytest.mark.long
def test_an_event_that_keeps_failing_blocks_no_other_and_succeeds_after_the_repair(shop: Shop) -> None:
    shop.sql("payment", "ALTER TABLE payments ADD CONSTRAINT bug CHECK (status <> 'declined') NOT VALID")
    order = shop.place(payment_token="tok_declined")
    shop.drain()
    assert shop.status(order) == "pending"
    shop.sql("payment", "ALTER TABLE payments DROP CONSTRAINT bug")
    assert shop.status(shop.finish(order)) == "cancelled"


@pytest.mark.long
def test_a_charge_that_needs_confirmation_is_voided(shop: Shop) -> None:
    order = shop.finish(shop.place(payment_token="tok_3ds"))
    assert (shop.status(order), shop.ledger(order)) == ("cancelled", ["void"])


@pytest.mark.long
def test_an_order_outlasts_an_open_circuit_and_lost_database_connections(shop: Shop) -> None:
    logged = len(shop.log("payment").read_text())
    with provider_faults(shop, down=True):
        order = shop.place()
        wait(lambda: "CircuitOpenError" in shop.log("payment").read_text()[logged:])
    for service in workspace.SERVICES:
        shop.sql(
            service,
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
            " WHERE datname = current_database() AND pid <> pg_backend_pid()",
        )
    assert shop.ledger(shop.finish(order)) == ["capture"]


@pytest.mark.long
def test_products_are_cached_and_can_be_read_while_redis_hangs(shop: Shop) -> None:
    wait(lambda: shop.request("order", "/products").ok and shop.metric("order", 'cache_reads_total{result="hit"}') > 0)
    processes.freeze(shop.pid("redis"))
    try:
        assert shop.product() in shop.request("order", "/products").text
    finally:
        processes.resume(shop.pid("redis"))


def test_an_open_circuit_allows_one_probe_and_closes_if_it_succeeds() -> None:
    module = runpy.run_path(str(Minimal.source / "breaker.py"))
    breaker, is_open = module["CircuitBreaker"](threshold=2, open_seconds=3600), module["CircuitOpenError"]
    for expected in (ConnectionError, ConnectionError, is_open):
        with pytest.raises(expected), breaker.guard():
            raise ConnectionError
    breaker.probe_at = 0
    with breaker.guard(), pytest.raises(is_open), breaker.guard():
        pass
    with breaker.guard():
        assert breaker.failures == 0


class ScriptedProvider:
    """Responds with these statuses, and then with a captured charge. `pay` runs the payment service's handler."""

    def __init__(self, payment: ModuleType) -> None:
        self.payment = payment
        self.statuses: list[int] = []
        self.keys: list[str] = []

    async def respond(self, request: web.BaseRequest) -> web.Response:
        self.keys.append(request.headers["Idempotency-Key"])
        return web.json_response({"status": "captured"}, status=self.statuses.pop(0) if self.statuses else 201)

    async def pay(self) -> list[str]:
        """Returns the statuses of the payments that the handler has added."""
        session = AsyncSession()
        event = self.payment.OrderPlaced(id=uuid4(), order_id=uuid4(), cents=100, payment_token="tok_ok")
        await self.payment.pay(session, event)
        return [row.status for row in session.new if isinstance(row, self.payment.Payment)]


@pytest.fixture
async def provider(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[ScriptedProvider]:
    monkeypatch.syspath_prepend(Minimal.source.parent)
    monkeypatch.setattr(REGISTRY, "register", lambda _: None)  # other tests' metrics have the same names
    monkeypatch.setenv("DATABASE_URL", "postgresql+asyncpg://")  # nothing connects
    monkeypatch.setenv("PROVIDER_URL", "")
    provider = ScriptedProvider(importlib.import_module("minimal.payment"))
    async with RawTestServer(provider.respond) as server:
        monkeypatch.setattr(provider.payment, "PROVIDER_URL", str(server.make_url("")))
        yield provider
    for name in [name for name in sys.modules if name.partition(".")[0] == "minimal"]:
        del sys.modules[name]


async def test_a_charge_is_retried_at_once_with_the_same_key(provider: ScriptedProvider) -> None:
    provider.statuses = [503, 503]
    assert await provider.pay() == ["captured"]
    assert provider.keys == provider.keys[:1] * 3


async def test_retries_are_limited_and_stop_when_the_circuit_opens(provider: ScriptedProvider) -> None:
    provider.statuses = [503] * 9
    with pytest.raises(ClientResponseError):
        await provider.pay()
    assert len(provider.keys) == 3
    with pytest.raises(sys.modules["minimal.breaker"].CircuitOpenError):
        await provider.pay()
    assert len(provider.keys) == provider.payment.breaker.threshold


async def test_rejected_charges_are_not_retried_and_do_not_open_the_circuit(provider: ScriptedProvider) -> None:
    rejections = provider.payment.breaker.threshold + 1
    provider.statuses = [422] * rejections
    for _ in range(rejections):
        with pytest.raises(provider.payment.PermanentError):
            await provider.pay()
    assert await provider.pay() == ["captured"]
    assert len(provider.keys) == rejections + 1


def test_it_has_fewer_than_600_lines() -> None:
    assert sum(len(file.read_text().splitlines()) for file in Minimal.source.glob("*.py")) < 600


def test_each_excerpt_of_the_page_is_in_the_file_that_it_names() -> None:
    blocks = re.findall(r"^```python\n(.*?)^```", (Minimal.source / "README.md").read_text(), re.MULTILINE | re.DOTALL)
    assert blocks
    for block in blocks:
        name, _, excerpt = block.removeprefix("# ").partition("\n")
        source = (Minimal.source / name).read_text()
        assert any("\n" + indent(excerpt, " " * width) in source for width in range(0, 20, 4)), block
