"""`chassis.testing.call` runs routes inside the test's transaction, shown with those of the order service."""

from collections.abc import AsyncIterator, Awaitable, Callable
from typing import Any

import pytest

from chassis.data import Database, Transaction
from chassis.testing import Answer, call, deliver, emitted
from order import api, products
from order.events import OrderConfirmed, OrderPlaced, PaymentCaptured
from order.handlers import consumer
from order.models import Order
from order.settings import Settings

PRODUCT = {"name": "Concert", "price_cents": 4500, "stocked": 1}
ORDER = {"items": [{"sku": "concert", "quantity": 1}], "payment_token": "tok_ok", "email": "me@shop.example"}


@pytest.fixture(scope="module")
async def database(database_of: Callable[[str], Awaitable[Database]]) -> AsyncIterator[Database]:
    database = await database_of("order")
    yield database
    await database.close()


async def stock_up(transaction: Transaction, scope: str = "admin") -> Answer:
    return await call(transaction, products.router, "PUT", "/products/concert", caller="me", scope=scope, json=PRODUCT)


async def place(transaction: Transaction, **options: Any) -> Answer:
    options = {"caller": "ann", "json": ORDER, "provide": [Settings.model_construct()], **options}
    return await call(transaction, api.router, "POST", "/orders", **options)


async def test_routes_and_handlers_see_what_the_other_has_done(transaction: Transaction) -> None:
    await stock_up(transaction)
    placed = await place(transaction)
    assert (placed.status, [each.type for each in placed.emitted]) == (202, [OrderPlaced.type])
    captured = PaymentCaptured(subject=placed.json["id"])
    await deliver(transaction, consumer, captured)
    assert [each.type for each in emitted(transaction)] == [OrderConfirmed.type]
    order = await transaction.locked(Order, captured.subject)

    path = placed.headers["Location"]
    assert (await call(transaction, api.router, "GET", path, caller="ann")).json["status"] == "confirmed"
    await call(transaction, api.router, "POST", f"{path}/cancel", caller="ann")
    assert order is not None
    assert order.status == "cancelled"


async def test_a_repeated_request_is_replayed_and_a_refused_one_commits_nothing(transaction: Transaction) -> None:
    await stock_up(transaction)
    first, again = [await place(transaction, headers={"Idempotency-Key": "one"}) for _ in range(2)]
    assert (first.status, again.json, again.emitted) == (202, first.json, [])
    sold_out = await place(transaction)
    assert (sold_out.status, sold_out.emitted) == (409, [])
    assert len((await call(transaction, api.router, "GET", "/orders", caller="ann")).json["orders"]) == 1


async def test_tokens_and_bodies_are_checked(transaction: Transaction) -> None:
    assert (await place(transaction, caller=None)).status == 401
    assert (await stock_up(transaction, scope="")).status == 403
    assert (await place(transaction, json={})).status == 422
