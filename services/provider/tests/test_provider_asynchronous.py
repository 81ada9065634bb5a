"""Confirmations, slow refunds and webhooks, of the real process and with a merchant that receives the webhooks."""

import asyncio
import sqlite3
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, closing
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Any
from uuid import uuid4

import aiohttp
import pytest
from aiohttp import web

from chassis.webhooks import sign
from outside.waiting import eventually
from provider.testing import RunningProvider
from simulator.testing import free_port

SECRET = "a secret for tests"
RELEASED = sorted(Path(__file__).parents[3].glob("tests/upgrades/released/*/ledger.sql"))


@dataclass(frozen=True)
class Received:
    id: str
    body: dict[str, Any]


class Merchant:
    """Calls the provider, and keeps the correctly signed webhooks by key. It responds 503 to keys in `failing`."""

    def __init__(self, client: aiohttp.ClientSession) -> None:
        self.client = client
        self.received: dict[str, list[Received]] = {}
        self.failing: set[str] = set()

    async def receive(self, request: web.Request) -> web.Response:
        body, id_ = await request.read(), request.headers["webhook-id"]
        signed = sign(SECRET, id_, int(request.headers["webhook-timestamp"]), body)
        if request.headers["webhook-signature"] != signed["webhook-signature"]:
            return web.Response(status=401)
        webhook = await request.json()
        self.received.setdefault(webhook["data"]["key"], []).append(Received(id_, webhook))
        return web.Response(status=503 if webhook["data"]["key"] in self.failing else 204)

    async def call(self, method: str, path: str, **options: Any) -> tuple[int, Any]:
        async with self.client.request(method, path, **options) as response:
            return response.status, await (response.json() if "json" in response.content_type else response.text())

    async def charge(self, token: str, key: str | None = None, **options: bool) -> dict[str, Any]:
        body = {"amount_cents": 1250, "currency": "EUR", "payment_token": token, **options}
        status, charge = await self.call("POST", "/v1/charges", json=body, headers={"Idempotency-Key": key or new()})
        assert status == (200 if key else 201)
        return dict(charge)

    async def request(self, command: str, charge: dict[str, Any]) -> str:
        status, after = await self.call("POST", f"/v1/charges/{charge['key']}/{command}")
        assert status == 200, after
        return str(after["status"])

    async def refund_part(self, charge: dict[str, Any], key: str, cents: object) -> tuple[int, Any]:
        path, headers = f"/v1/charges/{charge['key']}/refund", {"Idempotency-Key": key}
        return await self.call("POST", path, json={"amount_cents": cents}, headers=headers)

    async def refunds(self, charge: dict[str, Any]) -> list[int]:
        entries = (await self.call("GET", "/v1/ledger"))[1]["entries"]
        return [each["amount_cents"] for each in entries if (each["key"], each["kind"]) == (charge["key"], "refund")]

    async def decide(self, charge: dict[str, Any], *, confirmed: bool = True) -> int:
        return (await self.call("POST", f"/bank/{charge['id']}", json={"confirmed": confirmed}))[0]

    async def look_up(self, charge: dict[str, Any]) -> dict[str, Any]:
        return dict((await self.call("GET", f"/v1/charges/{charge['key']}"))[1])

    async def ledger(self, charge: dict[str, Any]) -> list[str]:
        _, page = await self.call("GET", "/v1/ledger")
        return [entry["kind"] for entry in page["entries"] if entry["key"] == charge["key"]]

    async def faults(self, **faults: float) -> None:
        assert (await self.call("PUT", "/faults", json=faults))[0] == 200

    async def webhooks(self, charge: dict[str, Any], count: int) -> list[str]:
        """Wait for this many; the statuses in all that came."""

        async def came() -> bool:
            return len(self.received.get(charge["key"], [])) >= count

        await eventually(came, bool, poll_seconds=0.01)
        return [webhook.body["data"]["status"] for webhook in self.received[charge["key"]]]


def new() -> str:
    return str(uuid4())


async def all_delivered(provider: RunningProvider) -> None:
    async def none_stored() -> bool:
        with closing(sqlite3.connect(provider.ledger_file)) as db:
            return not db.execute("SELECT * FROM webhooks").fetchall()

    await eventually(none_stored, bool, poll_seconds=0.01)


def sending_to(port: int, data_dir: Path) -> RunningProvider:
    return RunningProvider(data_dir, QS_WEBHOOK_URL=f"http://127.0.0.1:{port}/hooks", QS_WEBHOOK_SECRET=SECRET)


@asynccontextmanager
async def listening(merchant: Merchant, port: int) -> AsyncIterator[None]:
    app = web.Application()
    app.router.add_post("/hooks", merchant.receive)
    runner = web.AppRunner(app)
    await runner.setup()
    try:
        await web.TCPSite(runner, "127.0.0.1", port).start()
        yield
    finally:
        await runner.cleanup()


@pytest.fixture(scope="module")
def port() -> int:
    return free_port()


@pytest.fixture(scope="module")
def provider(tmp_path_factory: pytest.TempPathFactory, port: int) -> Iterator[RunningProvider]:
    with sending_to(port, tmp_path_factory.mktemp("provider")) as running:
        yield running


@pytest.fixture
async def merchant(provider: RunningProvider, port: int) -> AsyncIterator[Merchant]:
    async with aiohttp.ClientSession(provider.url) as client, listening(merchant := Merchant(client), port):
        await merchant.faults()
        yield merchant
        await all_delivered(provider)


async def test_a_charge_that_needs_confirmation_is_captured_once_when_the_customer_confirms(
    provider: RunningProvider, merchant: Merchant
) -> None:
    charge = await merchant.charge("tok_3ds")
    assert charge["status"] == "requires_action"
    assert charge["action"] == {"url": f"http://localhost:{provider.port}/bank/{charge['id']}"}
    assert await merchant.charge("tok_3ds", charge["key"]) == charge
    assert await merchant.ledger(charge) == []

    assert await asyncio.gather(*(merchant.decide(charge) for _ in range(5))) == [200] * 5
    assert await merchant.decide(charge, confirmed=False) == 409

    assert await merchant.look_up(charge) == {**charge, "status": "captured", "action": None}
    assert await merchant.ledger(charge) == ["capture"]
    await all_delivered(provider)
    (webhook,) = merchant.received[charge["key"]]
    assert datetime.fromisoformat(webhook.body.pop("timestamp")).tzinfo
    data = {"key": charge["key"], "id": charge["id"], "status": "captured"}
    assert webhook.body == {"type": "charge.updated", "data": data}
    _, log = await merchant.call("GET", "/v1/requests")
    assert [row["outcome"] for row in log["requests"] if row["key"] == charge["key"]] == ["requires_action"] * 2


async def test_a_rejected_charge_is_declined_for_good(merchant: Merchant) -> None:
    charge = await merchant.charge("tok_3ds")

    assert [await merchant.decide(charge, confirmed=each) for each in (False, False, True)] == [200, 200, 409]

    assert (await merchant.look_up(charge))["decline_reason"] == "authentication_failed"
    assert (await merchant.ledger(charge), await merchant.webhooks(charge, 1)) == (["decline"], ["declined"])


async def test_a_confirmation_after_the_void_takes_nothing(provider: RunningProvider, merchant: Merchant) -> None:
    charge = await merchant.charge("tok_3ds")
    assert await merchant.request("void", charge) == "voided"

    assert await merchant.decide(charge) == 409
    status, page = await merchant.call("POST", f"/bank/{charge['id']}", data={"confirmed": "true"})

    assert (status, "Payment cancelled" in page, "<form" in page) == (409, True, False)
    await all_delivered(provider)
    assert (await merchant.ledger(charge), merchant.received) == (["void"], {})


@pytest.mark.parametrize(("confirmed", "title"), [("true", "Payment confirmed"), ("false", "Payment rejected")])
async def test_the_bank_asks_with_a_form_and_then_sends_the_customer_back(
    merchant: Merchant, confirmed: str, title: str
) -> None:
    path = f"/bank/{(await merchant.charge('tok_3ds'))['id']}"
    status, question = await merchant.call("GET", path)
    assert (status, "12.50 EUR" in question, f'name="confirmed" value="{confirmed}"' in question) == (200, True, True)

    status, page = await merchant.call("POST", path, data={"confirmed": confirmed})

    assert (status, title in page, "return to the shop" in page, "<form" in page) == (200, True, True, False)


async def test_the_bank_decides_nothing_on_bad_input_and_escapes_it(merchant: Merchant) -> None:
    charge, ordinary = await merchant.charge("tok_3ds"), await merchant.charge("tok_ok")
    path = f"/bank/{charge['id']}"

    for unknown in (charge["key"], ordinary["id"], "ch_0"):
        assert (await merchant.call("GET", f"/bank/{unknown}"))[0] == 404
        assert await merchant.decide({"id": unknown}) == 404
    for body in ({}, {"confirmed": "perhaps"}, {"confirmed": None}):
        status, problem = await merchant.call("POST", path, json=body)
        assert (status, problem["errors"][0]["field"]) == (422, "confirmed")
    assert (await merchant.call("POST", path, data="yes"))[0] == 415
    status, page = await merchant.call("POST", path, data={"confirmed": "true", "<b>": "1"})

    assert (status, "&lt;b&gt;" in page, "<b>" in page, "<form" in page) == (422, True, False, True)
    assert await merchant.look_up(charge) == charge


async def test_the_refund_tokens_are_pending_first_and_one_fails_once(merchant: Merchant) -> None:
    async def refunded(token: str, command: str, *ends: str) -> None:
        charge = await merchant.charge(token)
        for count in range(1, len(ends) + 1):
            assert await merchant.ledger(charge) == ["capture"]
            both = await asyncio.gather(merchant.request(command, charge), merchant.request(command, charge))
            assert list(both) == ["refund_pending"] * 2
            assert await merchant.webhooks(charge, count) == list(ends[:count])
        assert await merchant.ledger(charge) == ["capture", "refund"]
        assert (await merchant.look_up(charge))["failed_refunds"] == len(ends) - 1

    await asyncio.gather(
        *(refunded("tok_slow_refund", command, "refunded") for command in ("refund", "void")),
        *(refunded("tok_refund_fails_once", command, "refund_failed", "refunded") for command in ("refund", "void")),
    )


async def test_faults_delay_any_refund_and_fail_only_the_first(merchant: Merchant) -> None:
    await merchant.faults(refund_delay_ms=1, refund_failure_rate=1)
    charge = await merchant.charge("tok_ok")

    for count in (1, 2):
        assert await merchant.request("refund", charge) == "refund_pending"
        statuses = await merchant.webhooks(charge, count)

    assert (statuses, await merchant.ledger(charge)) == (["refund_failed", "refunded"], ["capture", "refund"])


@pytest.mark.parametrize(("fault", "count"), [("webhook_loss_rate", 0), ("webhook_duplicate_rate", 2)])
async def test_a_webhook_is_lost_or_sent_twice_with_one_id(
    provider: RunningProvider, merchant: Merchant, fault: str, count: int
) -> None:
    await merchant.faults(**{fault: 1})
    charge = await merchant.charge("tok_3ds")

    assert await merchant.decide(charge) == 200
    await all_delivered(provider)

    received = merchant.received.get(charge["key"], [])
    assert received == received[:1] * count
    assert len(received) == count


async def test_delayed_webhooks_arrive_in_another_order(provider: RunningProvider, merchant: Merchant) -> None:
    await merchant.faults(webhook_delay_ms=1000)
    made = [await merchant.charge("tok_3ds") for _ in range(30)]

    for charge in made:
        await merchant.decide(charge)
    await all_delivered(provider)

    keys = [charge["key"] for charge in made]
    assert sorted(merchant.received) == sorted(keys)
    assert list(merchant.received) != keys


async def test_a_rejected_webhook_is_retried_unchanged_and_blocks_no_other(merchant: Merchant) -> None:
    bad, good = await merchant.charge("tok_3ds"), await merchant.charge("tok_3ds")
    merchant.failing.add(bad["key"])

    await merchant.decide(bad)
    await merchant.decide(good)

    assert await merchant.webhooks(good, 1) == ["captured"]
    await merchant.webhooks(bad, 2)
    merchant.failing.clear()
    assert merchant.received[bad["key"]][0] == merchant.received[bad["key"]][1]


async def test_a_partial_refund_that_fails_can_be_made_again(merchant: Merchant) -> None:
    charge = await merchant.charge("tok_ok")
    await merchant.faults(refund_delay_ms=1, refund_failure_rate=1)

    for count, status in enumerate(("failed", "succeeded"), 1):
        assert (await merchant.refund_part(charge, "a", 900))[1]["parts"]["a"]["status"] == "pending"
        await merchant.webhooks(charge, count)
        assert (await merchant.look_up(charge))["parts"] == {
            "a": {"status": status, "amount_cents": 900, "failures": 1}
        }
    assert await merchant.refunds(charge) == [900]


@pytest.mark.parametrize(("cents", "refunds"), [(900, [900, 350]), (1250, [1250])])
async def test_a_pending_part_arrives_with_the_rest(merchant: Merchant, cents: int, refunds: list[int]) -> None:
    charge = await merchant.charge("tok_ok")
    await merchant.faults(refund_delay_ms=60_000)
    await merchant.refund_part(charge, "a", cents)
    await merchant.faults()

    assert await merchant.request("refund", charge) == "refunded"
    assert await merchant.refunds(charge) == refunds


@pytest.mark.parametrize("body", [{"amount_cents": 0}, {"amount_cents": "900"}, {"amount": 900}])
async def test_a_wrong_amount_refunds_nothing(merchant: Merchant, body: dict[str, Any]) -> None:
    charge = await merchant.charge("tok_ok")

    assert (await merchant.call("POST", f"/v1/charges/{charge['key']}/refund", json=body))[0] == 422
    assert await merchant.refunds(charge) == []


async def test_confirmations_refunds_and_webhooks_survive_a_kill(tmp_path: Path) -> None:
    port = free_port()
    with sending_to(port, tmp_path) as provider:
        async with aiohttp.ClientSession(provider.url) as client:
            merchant = Merchant(client)
            waiting, unsent = await merchant.charge("tok_3ds"), await merchant.charge("tok_3ds")
            pending = await merchant.charge("tok_refund_fails_once")
            assert await merchant.decide(unsent) == 200
            assert await merchant.request("refund", pending) == "refund_pending"
            in_part = await merchant.charge("tok_slow_refund")
            assert (await merchant.refund_part(in_part, "a", 1250))[1]["status"] == "captured"
            provider.kill()
        provider.start()

        async with aiohttp.ClientSession(provider.url) as client, listening(merchant := Merchant(client), port):
            assert await merchant.decide(waiting) == 200
            statuses = [await merchant.webhooks(charge, 1) for charge in (waiting, unsent, pending, in_part)]
            assert statuses == [["captured"], ["captured"], ["refund_failed"], ["refunded"]]

            await merchant.faults(refund_delay_ms=60_000)
            assert await merchant.request("refund", waiting) == "refund_pending"
            assert await asyncio.to_thread(provider.stop) == 0, "a pending refund does not hold up SIGTERM"


async def test_a_holds_expiry_survives_a_kill_and_a_persons_capture_is_reported(tmp_path: Path) -> None:
    port = free_port()
    with sending_to(port, tmp_path) as provider:
        async with aiohttp.ClientSession(provider.url) as client:
            expiring, lasting = [
                await Merchant(client).charge(card, hold=True) for card in ("tok_hold_expires", "tok_3ds")
            ]
            provider.kill()
        provider.start()

        async with aiohttp.ClientSession(provider.url) as client, listening(merchant := Merchant(client), port):
            assert "wants to reserve 12.50 EUR" in (await merchant.call("GET", f"/bank/{lasting['id']}"))[1]
            assert await merchant.decide(lasting) == 200
            await merchant.call("POST", f"/v1/dashboard/charges/{lasting['key']}/capture", json={"amount_cents": 900})

            assert await merchant.webhooks(expiring, 1) == ["expired"]
            assert sorted(await merchant.webhooks(lasting, 2)) == ["authorized", "captured"]
            assert [await merchant.ledger(each) for each in (expiring, lasting)] == [
                ["hold", "expiry"],
                ["hold", "capture"],
            ]


@pytest.mark.parametrize("dump", RELEASED, ids=lambda dump: dump.parent.name)
async def test_a_released_ledger_opens_and_works_without_webhooks(tmp_path: Path, dump: Path) -> None:
    provider = RunningProvider(tmp_path, QS_PUBLIC_URL="https://bank.example/")
    with closing(sqlite3.connect(provider.ledger_file)) as db:
        db.executescript(await asyncio.to_thread(dump.read_text))
        old = {"key": db.execute("SELECT key FROM charges WHERE status = 'captured'").fetchone()[0]}

    async def refunded() -> bool:
        return await merchant.ledger(old) == ["capture", "refund", "refund", "refund"]

    with provider:
        async with aiohttp.ClientSession(provider.url) as client:
            merchant = Merchant(client)
            assert (await merchant.look_up(old))["failed_refunds"] == 0
            assert [(await merchant.refund_part(old, key, 1))[0] for key in "ab"] == [200, 200]
            await merchant.faults(refund_delay_ms=1)
            assert await merchant.request("refund", old) == "refund_pending"
            await eventually(refunded, bool, poll_seconds=0.01)
            charge = await merchant.charge("tok_3ds")
            assert charge["action"] == {"url": f"https://bank.example/bank/{charge['id']}"}
            assert await merchant.decide(charge) == 200
            await all_delivered(provider)


async def test_the_list_of_charges_has_what_the_ledger_lacks_even_while_the_provider_is_down(
    merchant: Merchant,
) -> None:
    waiting, paid = await merchant.charge("tok_3ds"), await merchant.charge("tok_ok")
    await merchant.faults(down=True)
    listed, after = [], ""
    while after is not None:
        _, page = await merchant.call("GET", "/v1/ledger/charges", params={"after": after, "limit": 1})
        listed, after = listed + page["charges"], page["next"]
    by_key = {row["key"]: row for row in listed}
    first, second = by_key[waiting["key"]], by_key[paid["key"]]
    assert len(by_key) == len(listed)
    assert (first["id"], first["status"], first["decided_at"]) == (waiting["id"], "requires_action", None)
    assert first["changed_at"] <= second["changed_at"] == second["decided_at"]


async def test_a_persons_refunds_are_reported_apart_from_the_merchants(merchant: Merchant) -> None:
    key = (await merchant.charge("tok_slow_refund"))["key"]
    path = f"/v1/dashboard/charges/{key}/refund"

    _, charge = await merchant.call("POST", path, json={"amount_cents": 250})
    assert (charge["status"], charge["other_refunds"]["succeeded_cents"], "parts" in charge) == ("captured", 250, False)
    _, charge = await merchant.call("POST", path)
    assert (charge["status"], charge["other_refunds"]["succeeded_cents"]) == ("refunded", 1250)
    assert (await merchant.call("POST", path))[0] == 409


@pytest.mark.parametrize(("dispute", "refund"), [("inquiry", 200), ("open", 409), ("won", 200), ("lost", 409)])
async def test_a_dispute_forbids_refunds_while_the_bank_has_the_money(
    merchant: Merchant, dispute: str, refund: int
) -> None:
    key = (await merchant.charge("tok_ok"))["key"]
    path = f"/v1/dashboard/charges/{key}/dispute"
    _, charge = await merchant.call("POST", path, json={"status": dispute})

    assert charge["disputes"][0]["allows_refund"] == (refund == 200)
    assert (await merchant.call("POST", f"/v1/charges/{key}/refund"))[0] == refund
    assert (await merchant.call("POST", path, json={"status": "open"}))[0] == (
        409 if dispute in ("won", "lost") else 200
    )
