"""What the servers have recorded is compared without a client history, and a history counts only for its orders."""
# ruff: noqa: S608  the statements are the tests' own

from contextlib import contextmanager
from datetime import UTC, datetime

import pytest

from quicksand.verify import checks, live
from quicksand.verify.bounds import Bounds
from shop.history import client_record
from shop.history.client_record import Record
from tools.verify.test_damage import DAMAGES, KEY, Harm, row
from tools.verify.world import World, harmed, red

pytest_plugins = ("tools.verify.fixtures",)
pytestmark = pytest.mark.usefixtures("quickly")

PRODUCT = "WHERE sku = 'qs-test-concert-floor'"


def product(change: str) -> Harm:
    """Like `row`, which cannot delete a product to restore it."""

    @contextmanager
    def harm(world: World):
        before = world.stack.sql(
            f"SELECT version, price_cents, quote_literal(currency) FROM products {PRODUCT}", "orders"
        )
        world.stack.sql(f"UPDATE products SET {change} {PRODUCT}", "orders")
        try:
            yield
        finally:
            restore = f"(version, price_cents, currency) = ({before.replace('|', ', ')})"
            world.stack.sql(f"UPDATE products SET {restore} {PRODUCT}", "orders")

    return harm


def acknowledged(field: str, value: str) -> str:
    answer = f"jsonb_set(CAST(convert_from(body, 'UTF8') AS jsonb), '{{{field}}}', '{value}')"
    return f"body = convert_to(CAST({answer} AS text), 'UTF8')"


TRACES = {
    "overcharge": (product("version = 1, price_cents = price_cents - 1"), 13),
    "currency": (product("version = 1, currency = 'CHF'"), 13),
    "a stranger's card": (DAMAGES["another card"].harm, 15),
    "acknowledged total": (row("orders", "idempotency", KEY, acknowledged("total_cents", "1")), 1),
    "acknowledged expiry": (row("orders", "idempotency", KEY, acknowledged("expires_at", '"2020-01-01T00:00Z"')), 1),
    "owner": (row("orders", "idempotency", KEY, "caller = 'another'"), 1),
}


@pytest.mark.parametrize("name", TRACES)
async def test_harm_that_leaves_a_trace_needs_no_history(world: World, name: str) -> None:
    harm, number = TRACES[name]
    since = datetime.fromtimestamp((world.paid.int >> 80) / 1000 - 1, UTC)
    with harm(world):
        reports = await live.run(world.addresses, since=since, wait_seconds=20), await checks.run(world.addresses)
    for report in reports:
        assert red(report) == {number}, "\n".join(report.lines)
        assert any(str(world.paid) in each for names in report.of(number).findings.values() for each in names)


async def test_a_price_that_was_updated_is_unknown(world: World) -> None:
    with product("version = 2, price_cents = price_cents - 1")(world):
        prices = (await checks.run(world.addresses)).of(13)
    assert prices.status == "partial"
    assert prices.counts["listed"] < prices.counts["orders"]


async def test_a_history_covers_only_its_own_orders_and_products(world: World) -> None:
    one = Record([client_record.read(world.record).accepted[world.paid]])
    report = await world.check(record=one)
    orders = report.of(2).counts["accepted"]
    assert report.ok, "\n".join(report.lines)
    assert {*report.incomplete} >= {1, 4, 9, 11, 12, 13, 14, 15}
    for number in (1, 9, 11, 12, 14, 15):
        assert f"for {orders - 1:,} of {orders:,} orders" in next(report.of(number).lines)
    assert f"for {orders:,} of {orders:,} orders" in next(report.of(13).lines), "this history has no price"


async def test_the_wait_for_a_confirmation_is_measured_without_a_history(world: World) -> None:
    report = await checks.run(world.addresses, bounds=Bounds(max_gap_seconds=0))
    assert [*report.of(11).findings] == ["no order was confirmed for longer than 0 s"]


@pytest.mark.parametrize("status", ["pending", "refunding"])
async def test_neither_a_stored_id_nor_a_refund_shows_that_a_charge_was_applied(world: World, status: str) -> None:
    payment, event = f"id = '{world.paid}'", f"subject = '{world.paid}' AND type = 'payment.captured.v1'"
    with (
        harmed(
            world.stack, "payments", "payments", payment, f"UPDATE payments SET status = '{status}' WHERE {payment}"
        ),
        harmed(world.stack, "payments", "outbox", event, f"DELETE FROM outbox WHERE {event}"),
    ):
        assert world.stack.sql(f"SELECT provider_id FROM payments WHERE {payment}", "payments")
        report = await world.check(wait_seconds=2)
    unapplied = report.of(16).findings["a charge finished, but its result was not applied"]
    assert unapplied == [f"order {world.paid}: {status}"]


async def test_a_complete_run_clears_these_violations(world: World) -> None:
    report = await checks.run(world.addresses)
    assert report.ok, "\n".join(report.lines)
