"""What clients were shown: no read that carried a token shows less than its bearer wrote, and none anything else."""

from typing import Any

import pytest

from quicksand.clients.history import Fault, Line
from quicksand.verify.report import Report
from shop.history import client_record
from shop.history.client_record import Record
from shop.history.lines import Cancelled, OrderSeen, Placed, ProductPut, ProductSeen, StockSeen
from tools.verify.world import World, red

pytest_plugins = ("tools.verify.fixtures",)
pytestmark = pytest.mark.usefixtures("quickly")

SKU, CENTS = "qs-test-concert-floor", 4500


async def check(world: World, *more: Line) -> Report:
    """The world's record with these lines more."""
    return await world.check(record=Record([*client_record.read(world.record).lines, *more]))


def look(placed: Placed, after: float = 1.0, **shown: Any) -> OrderSeen:
    """The customer looks so many seconds after being answered, with the token."""
    at = placed.at + after
    usual = {"shown": "confirmed", "total_cents": placed.total_cents, "currency": placed.currency, "status": 200}
    who = {"order_id": placed.order_id, "customer": placed.customer, "token": True, "served_by": "replica"}
    return OrderSeen(sent=at, at=at + 0.1, **(who | usual | shown))


def of(world: World, order: str) -> Placed:
    """What was told about one of the world's orders."""
    return client_record.read(world.record).accepted[getattr(world, order)]


@pytest.mark.parametrize(
    ("order", "shown", "words"),
    [
        ("paid", {"status": 404}, "own order was not found"),
        ("paid", {"total_cents": 1}, "shown with a total that differs from the acknowledged one"),
        ("paid", {"customer": "somebody"}, "shown to another customer"),
        ("declined", {"shown": "confirmed"}, "shown with a status that the order never had"),
        ("paid", {"shown": "sent"}, "shown with a status that the order never had"),
    ],
)
async def test_an_order_that_is_shown_otherwise_is_named(
    world: World, order: str, shown: dict[str, Any], words: str
) -> None:
    report = await check(world, look(of(world, order), 9.0, **shown))
    said = "\n".join(report.lines)
    assert red(report) == {14}, said
    assert words in said
    assert str(getattr(world, order)) in said


async def test_without_the_token_an_own_order_may_not_be_there_yet(world: World) -> None:
    report = await check(world, look(of(world, "paid"), token=False, status=404, shown=None))
    assert report.ok, "\n".join(report.lines)


async def test_a_cancelled_order_that_is_shown_as_not_cancelled_is_named(world: World) -> None:
    placed = of(world, "refunded")
    cancel = next(line for line in client_record.read(world.record).cancelled if line.order_id == placed.order_id)
    late = look(placed, cancel.at - placed.at + 0.1, shown="confirmed")
    report = await check(world, late)
    assert "although the read sent its consistency token" in "\n".join(report.of(14).lines)


@pytest.mark.parametrize(
    ("served_by", "broken", "ok"),
    [
        (("replica", "replica"), False, False),
        (("primary", "primary"), False, False),
        (("primary", "replica"), False, True),  # a token is of what was written: the replica may lag behind
        (("replica", "replica"), True, True),
    ],
)
async def test_an_order_that_goes_back_is_named(
    world: World, served_by: tuple[str, str], *, broken: bool, ok: bool
) -> None:
    placed = of(world, "unmailable")  # nobody has looked at it so far
    first, second = served_by
    lines: list[Line] = [
        look(placed, 1.0, served_by=first),
        look(placed, 2.0, served_by=second, shown="pending"),
        *([Fault(at=placed.at, name="failover")] if broken else []),
    ]
    report = await check(world, *lines)
    assert ("went back" in "\n".join(report.of(14).lines)) is not ok
    assert report.ok is ok, "\n".join(report.lines)


async def test_a_price_must_have_been_put_and_cover_the_readers_token(world: World) -> None:
    last = max(put.at for put in client_record.read(world.record).products_put if put.sku == SKU)
    put: dict[str, Any] = {"sku": SKU, "name": "x", "currency": "EUR", "stocked": 1, "status": 200}
    raised = ProductPut(sent=last - 99, at=last - 98, price_cents=1, **put)  # of before, and so no longer so

    def seen(cents: int, *, token: bool = True) -> ProductSeen:
        return ProductSeen(
            sent=last + 900, at=last + 901, sku=SKU, token=token, status=200, price_cents=cents, currency="EUR"
        )

    for look_, words in (
        (seen(CENTS), ""),
        (seen(1), "shown at an older price than the reader's token covers"),
        (seen(1, token=False), ""),
        (seen(2), "shown at a price that was never set"),
        (seen(2, token=False), "shown at a price that was never set"),
    ):
        report = await check(world, raised, look_)
        said = "\n".join(report.lines)
        assert red(report) == ({14} if words else set()), said
        assert words in said


async def test_a_stock_that_does_not_add_up_is_named(world: World) -> None:
    counts: dict[str, Any] = {"stocked": 9, "available": 5, "reserved": 2, "sold": 1}
    report = await check(world, StockSeen(sent=1, at=2, sku=SKU, token=False, status=200, **counts))
    assert red(report) == {14}
    assert f"does not add up:\n           {SKU}: 9, 5, 2, 1" in "\n".join(report.lines)


@pytest.mark.parametrize(
    ("status", "shown", "words", "broken"),
    [
        (200, "cancelled", "a cancel request got 200, but the order is not cancelled", {12}),
        (200, "confirmed", "a cancel request got 200 with an order that is not cancelled", {12}),
        (404, None, "a cancel request got 404, but the order had been acknowledged", {12}),
        ("timeout", None, "", set()),
    ],
)
async def test_a_cancel_that_was_answered_and_forgotten_is_named(
    world: World, status: Any, shown: str | None, words: str, broken: set[int]
) -> None:
    placed = of(world, "paid")
    late = placed.at + 1000
    cancel = Cancelled(sent=late, at=late + 1, order_id=world.paid, customer="demo", status=status, shown=shown)
    report = await check(world, cancel)
    said = "\n".join(report.lines)
    assert red(report) == broken, said
    assert words in said
    assert (f"{world.paid}: confirmed" in said) is bool(broken)
