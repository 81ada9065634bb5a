"""`verify` accepts payments that wait for a customer or a refund, and names one that waits in vain."""
# ruff: noqa: S608  the statements are the tests' own

import asyncio
from collections.abc import AsyncIterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from uuid import UUID

import aiohttp
import pytest

from outside.provider import Provider
from outside.recording import RecordingShop
from outside.shop import fresh
from outside.waiting import eventually
from quicksand.clients import database
from quicksand.clients.addresses import Addresses
from quicksand.clients.history import stream
from quicksand.clients.tokens import Tokens
from quicksand.ops.doctor import overdue
from quicksand.runtimes.native import NativeStack
from quicksand.verify import checks
from quicksand.verify.bounds import Bounds
from tools.verify.world import harmed, red, simulator

pytest_plugins = ("tools.verify.fixtures",)
pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("quickly")]

CUSTOMER = fresh("confirming")
POSTPONE = """
    UPDATE timers SET due_at = now() + interval '1 hour', next_attempt_at = now() + interval '1 hour'
    WHERE aggregate_id = '{}' RETURNING 'postponed'
"""
CHECK = """
    INSERT INTO effects (id, kind, subject, aggregate_id, payload, partition, correlation_id, leased_until, created_at,
                         done_at, outcome)
    VALUES ('{0}', 'check', '{0}', '{0}', '{{}}', 0, '{0}', 'infinity', {1})
"""


@dataclass
class Scene:
    stack: NativeStack
    addresses: Addresses
    shop: RecordingShop
    provider: Provider
    sku: str

    async def at_the_bank(self) -> tuple[UUID, str]:
        """A new order, and its bank's page."""
        order = await self.shop.placed(CUSTOMER, {self.sku: 1}, token="tok_3ds")
        seen = await eventually(partial(self.shop.order, CUSTOMER, order), lambda seen: seen["action"])
        await self.shop.ask("GET", f"/orders/{order}/timeline", customer=CUSTOMER)
        return order, seen["action"]["url"]

    async def without_polls(self, order: UUID) -> None:
        postpone = partial(asyncio.to_thread, self.stack.sql, POSTPONE.format(order), "payments")
        await eventually(postpone, lambda said: "postponed" in said)

    async def report(self, wait_seconds: float = 20):
        history, bounds = stream(self.shop.told), Bounds(max_unasked=0)
        return await checks.run(self.addresses, history, wait_seconds=wait_seconds, bounds=bounds)

    async def counts(self, number: int) -> dict[str, int]:
        """Of one invariant. All must hold."""
        report = await self.report()
        assert report.ok, "\n".join(report.lines)
        return report.of(number).counts

    @contextmanager
    def check(self, order: UUID, created_done_outcome: str):
        """An effect `check` that no runner takes."""
        self.stack.sql(CHECK.format(order, created_done_outcome), "payments")
        try:
            yield
        finally:
            self.stack.sql(f"DELETE FROM effects WHERE id = '{order}'", "payments")


@pytest.fixture
async def scene(stack, addresses, tmp_path) -> AsyncIterator[Scene]:
    async with aiohttp.ClientSession() as http:
        shop = RecordingShop(http, stack.url("edge"), Tokens.load(stack.name))
        shop.told = tmp_path / "told.jsonl"
        yield Scene(stack, addresses, shop, Provider(http, stack.url("provider")), await shop.stock_up())


@pytest.fixture
async def waiting(scene: Scene) -> AsyncIterator[UUID]:
    """An order whose customer is at the bank."""
    order, _ = await scene.at_the_bank()
    await scene.without_polls(order)
    yield order
    await scene.shop.cancelled(CUSTOMER, order)
    await scene.shop.payment_is(CUSTOMER, order, "voided")


async def test_a_customer_at_the_bank_is_counted_and_not_waited_for(scene: Scene, waiting: UUID) -> None:
    assert (await scene.counts(2))["at the bank"] == 1


async def test_a_poll_in_flight_is_no_leftover_until_it_is_late(scene: Scene, waiting: UUID) -> None:
    with scene.check(waiting, "now() + interval '1 minute', NULL, NULL"):
        assert (await scene.counts(3))["waiting for the customer"] == 1
    with scene.check(waiting, "now() - interval '1 minute', NULL, NULL"):
        assert red(await scene.report(wait_seconds=0)) == {0, 6}


@pytest.mark.parametrize(
    ("name", "table", "change", "breaks", "words"),
    [
        ("payments", "timers", "kind = 'other'", {3}, "no poll is scheduled"),
        ("payments", "payments", "provider_id = 'ch_other'", {3}, "the stored id is not the provider's"),
        ("orders", "orders", "expires_at = expires_at + interval '1 s'", {14, 16}, "the published time to confirm"),
        ("orders", "orders", """action = '{"url": "x"}'""", {16}, "action differs from the published one"),
    ],
)
async def test_a_damaged_row_is_named(scene: Scene, waiting: UUID, name, table, change, breaks, words) -> None:
    where = f"{'aggregate_id' if table == 'timers' else 'id'} = '{waiting}'"
    with harmed(scene.stack, name, table, where, f"UPDATE {table} SET {change} WHERE {where}"):
        report = await scene.report()
    said = "\n".join(report.lines)
    assert (red(report), words in said, str(waiting) in said) == (breaks, True, True), said


async def test_a_confirmation_may_be_unknown_until_a_check_has_found_it(scene: Scene, waiting: UUID) -> None:
    url = (await scene.shop.order(CUSTOMER, waiting))["action"]["url"]
    async with scene.provider.faults(webhook_loss_rate=1):
        await scene.provider.confirm(url)
    assert (await scene.counts(3))["waiting for the customer"] == 1
    with scene.check(waiting, "now() + interval '2 s', now(), 'done'"):
        report = await scene.report()
    assert list(report.of(3).findings) == ["the payment still waits, although a check has found the provider's result"]


async def test_a_pending_refund_is_counted_and_is_not_overdue(scene: Scene) -> None:
    order = await scene.shop.placed(CUSTOMER, {scene.sku: 1})
    await scene.shop.ended(CUSTOMER, order)
    async with scene.provider.faults(refund_delay_ms=60_000):
        await scene.shop.cancelled(CUSTOMER, order)
        await eventually(partial(scene.shop.payment, CUSTOMER, order), lambda payment: payment["waiting_for"])
    assert (await scene.counts(3))["refunds pending"] == 1
    where = f"id = '{order}'"
    expired = f"UPDATE orders SET expires_at = now() - interval '1 hour' WHERE {where}"
    with harmed(scene.stack, "orders", "orders", where, expired), scene.check(order, "'infinity', NULL, NULL"):
        async with database.connect(scene.addresses) as databases:
            assert order not in await overdue.examine(databases.primary)
    await scene.without_polls(order)  # a poll would take the damage for a failed refund, and repair it
    with simulator(scene.stack, "provider", "ledger.sqlite3") as db:
        db.execute("UPDATE charges SET status = 'captured' WHERE key = ?", (str(order),))
        report = await scene.report()
        db.execute("UPDATE charges SET status = 'refund_pending', refund_due = 1 WHERE key = ?", (str(order),))
    await asyncio.to_thread(scene.stack.kill, "provider")  # it ends the overdue refund when it starts
    await asyncio.to_thread(scene.stack.wait_ready, "provider")
    scene.stack.sql(
        f"UPDATE timers SET due_at = now(), next_attempt_at = now() WHERE aggregate_id = '{order}'", "payments"
    )
    await scene.shop.payment_is(CUSTOMER, order, "refunded")
    assert red(report) == {3, 12}, "\n".join(report.lines)


async def test_every_end_of_a_confirmation_is_the_customers_doing(scene: Scene) -> None:
    before = await scene.counts(3)
    (confirmed, one), (rejected, other), (late, last) = [await scene.at_the_bank() for _ in range(3)]
    await scene.without_polls(late)
    await scene.provider.confirm(one)
    await scene.provider.confirm(other, confirmed=False)
    async with scene.provider.faults(webhook_loss_rate=1):
        await scene.provider.confirm(last)
    async with scene.provider.faults(refund_delay_ms=200, refund_failure_rate=1):
        await scene.shop.cancelled(CUSTOMER, late)
        await scene.shop.payment_is(CUSTOMER, late, "refunded")
    for order in (confirmed, rejected):
        await scene.shop.ended(CUSTOMER, order)
    after = await scene.counts(3)
    names = ("confirmed at the bank", "rejected at the bank", "confirmed too late", "failed refunds")
    assert [after[name] - before.get(name, 0) for name in names] == [1, 1, 1, 1]
    change = "UPDATE charges SET changed_at = ? WHERE key = ?"
    with simulator(scene.stack, "provider", "ledger.sqlite3") as db:
        (refunded,) = db.execute("SELECT changed_at FROM charges WHERE key = ?", (str(late),)).fetchone()
        db.execute(change, ("2999-01-01T00:00:00Z", str(late)))
        report = await scene.report()
        db.execute(change, (refunded, str(late)))
    assert list(report.of(3).findings) == ["published as refunded while the refund was still pending"]
