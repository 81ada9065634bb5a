"""From requests and answers to the lines of the record, and from its PUTs to what was on the shelf when."""

from typing import Any
from uuid import UUID, uuid4

import pytest

from quicksand.clients.history import Exchange
from shop.history.client_record import Record
from shop.history.lines import Cancelled, OrderSeen, Overview, Placed, ProductPut, ProductSeen, StockSeen

ID = UUID("00000000-0000-7000-8000-000000000000")
TIMES: dict[str, Any] = {"sent": 1.0, "at": 2.0}
ORDER = {"items": [{"sku": "a", "quantity": 2}], "email": "c@mail.example", "payment_token": "tok_ok"}
PLACED: dict[str, Any] = {
    "key": "k",
    "customer": "c",
    "items": {"a": 2},
    "email": "c@mail.example",
    "payment_token": "tok_ok",
}


def line(method: str, path: str, status: Any, answer: Any = None, **more: Any) -> object:
    """The line of one exchange."""
    return Exchange(method, path, 1.0, 2.0, status, answer, customer="c", **more).line


def test_placing_is_recorded_with_what_was_asked_and_what_was_told() -> None:
    told = {"id": str(ID), "status": "pending", "total_cents": 5, "currency": "EUR"}
    replayed = {"Idempotent-Replayed": "true"}
    assert line("POST", "/orders", 202, told, body=ORDER, key="k", headers=replayed) == Placed(
        **TIMES, **PLACED, status=202, order_id=ID, total_cents=5, currency="EUR", replayed=True
    )
    assert line("POST", "/orders", "timeout", body=ORDER, key="k") == Placed(**TIMES, **PLACED, status="timeout")
    assert line("POST", "/orders", 400, {"detail": "?"}, body={"items": 7}, key="k") is None


def test_cancels_and_reads_are_recorded_with_what_they_showed() -> None:
    seen = {"status": "cancelled", "total_cents": 5, "currency": "EUR"}
    mine: dict[str, Any] = {**TIMES, "order_id": ID, "customer": "c", "status": 200, "shown": "cancelled"}
    assert line("POST", f"/orders/{ID}/cancel", 200, seen) == Cancelled(**mine)
    assert line("GET", f"/orders/{ID}", 200, seen, token=True, headers={"X-Served-By": "replica"}) == OrderSeen(
        **mine, token=True, total_cents=5, currency="EUR", served_by="replica"
    )
    product = {"sku": "a", "price_cents": 7, "currency": "EUR"}
    stock: dict[str, Any] = {"stocked": 3, "available": 3, "reserved": 0, "sold": 0}
    look: dict[str, Any] = {**TIMES, "sku": "a", "token": False, "status": 200}
    assert line("GET", "/products/a?x=1", 200, product) == ProductSeen(**look, price_cents=7, currency="EUR")
    assert line("GET", "/products/a/stock", 200, stock) == StockSeen(**look, **stock)
    assert line("GET", "/products", 200, {"products": []}) is None


def test_lists_and_timelines_are_recorded_with_all_that_they_showed() -> None:
    times = {"created_at": "2026-01-01T00:00:00Z", "expires_at": "2026-01-01T00:02:00Z"}
    order = {
        "id": str(ID),
        "status": "pending",
        "items": [],
        "total_cents": 5,
        "currency": "EUR",
        "email": "c",
        **times,
    }
    payment = {"id": str(ID), "status": "pending", "reason": None, "amount_cents": 5, "currency": "EUR", "new": 1}
    timeline = {"order": order, "payments": [payment], "notifications": None, "missing": ["notification"]}
    for path, answer, parts in (
        ("/orders?limit=1", {"orders": [order]}, (1, 0)),
        (f"/orders/{ID}/timeline", timeline, (1, 1)),
        (f"/payments?order_id={ID}", {"payments": [payment]}, (0, 1)),
    ):
        overview = line("GET", path, 200, answer)
        assert isinstance(overview, Overview)
        assert [(id_, len(one.orders), len(one.payments)) for id_, one in overview.by_order()] == [(ID, *parts)]
        assert line("GET", path, 503, {"detail": "busy"}) is None


def test_a_put_is_recorded_unless_it_was_wrong_and_refused() -> None:
    body = {"name": "A", "price_cents": 7, "stocked": 3}
    put = ProductPut(**TIMES, sku="a", name="A", price_cents=7, currency="EUR", stocked=3, status=200)
    assert line("PUT", "/products/a", 200, {}, body=body) == put
    assert line("PUT", "/products/a", 422, {}, body=body | {"stocked": "many"}) is None
    assert line("PUT", "/products/a", 422, {}, body=[]) is None


def put(sent: float, at: float, cents: int, status: Any = 200) -> ProductPut:
    """Somebody puts a price, and as many pieces."""
    return ProductPut(
        sent=sent, at=at, sku="a", name="A", price_cents=cents, currency="EUR", stocked=cents, status=status
    )


@pytest.mark.parametrize(
    ("puts", "prices", "pieces"),
    [
        ([], set(), set()),
        ([put(1, 2, 5)], {5}, {5}),
        ([put(1, 2, 5), put(3, 4, 6)], {6}, {6}),
        ([put(1, 4, 5), put(2, 3, 6)], {5, 6}, {5, 6}),  # which one came last?
        ([put(1, 2, 5), put(3, 4, 6, 409)], {5}, {5}),
        ([put(1, 2, 5), put(3, 4, 6, "timeout")], {5, 6}, {5, 6}),
        ([put(1, 2, 5), put(10.5, 12, 6)], {5, 6}, {6}),  # it was changed while the order was placed
        ([put(1, 2, 5), put(20, 21, 6)], {5}, {6}),
        ([put(10.5, 12, 6)], set(), {6}),  # what held before is not known
    ],
)
def test_a_shelf_tells_every_value_that_may_have_held(
    puts: list[ProductPut], prices: set[int], pieces: set[int]
) -> None:
    shelf = Record(puts).shelf
    assert {cents for cents, _ in shelf.prices("a", 10, 11)} == prices
    assert shelf.pieces("a") == pieces


def test_an_order_costs_what_it_did_when_it_was_first_asked_for() -> None:
    lost = Placed(sent=1, at=9, status="timeout", **PLACED)
    again = Placed(sent=10, at=11, status=202, order_id=ID, **PLACED)
    other = Placed(sent=5, at=6, status=202, order_id=uuid4(), **(PLACED | {"key": "other"}))
    accepted = Record([lost, again, other]).accepted
    assert [placed.sent for placed in accepted.values()] == [1, 5]
