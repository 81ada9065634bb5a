"""A service's unit tests find an event that its contract does not publish."""

from functools import partial

import pytest
from sqlalchemy import text

from chassis.data import Transaction
from chassis.messaging import Event, emit, emitted
from chassis.testing import call, uuid7
from order import api
from order.events import OrderPlaced
from order.models import Order
from order.settings import Settings


class OrderPraised(Event, type="order.praised.v1"):
    pass


def test_emit_rejects_an_undeclared_type_and_changes_nothing(transaction: Transaction) -> None:
    row = Order(id=uuid7(), partition=0, version=1)
    with pytest.raises(ValueError, match=r"order emits order\.praised\.v1.* add OrderPraised to CONTRACT\.publishes"):
        emit(transaction, row, OrderPraised.of(row))
    assert (row.version, emitted(transaction)) == (1, [])


async def test_route_called_in_a_test_rejects_an_undeclared_event(
    transaction: Transaction, monkeypatch: pytest.MonkeyPatch
) -> None:
    await transaction.execute(text("INSERT INTO products VALUES ('t', 't', 500, 'EUR', 1)"))
    await transaction.execute(text("INSERT INTO stock VALUES ('t', 9, 9, 0, 0)"))
    body = {"items": [{"sku": "t", "quantity": 1}], "payment_token": "tok_ok", "email": "a@shop.example"}
    place = partial(
        call, transaction, api.router, "POST", "/orders", caller="ann", json=body, provide=[Settings.model_construct()]
    )
    assert (await place()).status == 202
    monkeypatch.setattr(OrderPlaced, "type", "order.placed.v2")
    assert (await place()).status == 500
