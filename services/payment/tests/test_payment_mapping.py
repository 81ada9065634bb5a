"""From the shop's events to the provider."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from chassis.data import ParkError
from chassis.data.orm.plain import is_plain
from chassis.testing import deliver, requests, uuid7
from payment.events import OrderCancelled, OrderPlaced
from payment.handlers import consumer
from payment.mapping import to_request
from quicksand_payment.core.calls import ChargeCard, VoidCharge
from quicksand_payment.models import Payment

CARD = {"currency": "EUR", "payment_token": "tok_ok"}
PLACED = OrderPlaced(
    subject=uuid7(),
    customer="ann",
    total_cents=900,
    email="a@b.example",
    expires_at=datetime(2100, 1, 1, tzinfo=UTC),
    **CARD,
)


async def test_an_order_is_charged_once_and_its_cancellation_voids_the_charge(transaction):
    await deliver(transaction, consumer, PLACED, PLACED, OrderCancelled(subject=PLACED.subject))

    charge, void = [each.effect for each in requests(transaction)]
    assert (charge, void) == (ChargeCard(amount_cents=900, **CARD), VoidCharge())
    assert charge.body() == {"amount_cents": 900, **CARD}  # all that a gateway without saved cards knows


@pytest.mark.parametrize("wrong", [{"amount_cents": 0}, {"amount_cents": 19.99}, {"currency": "isk"}])
def test_a_wrong_amount_is_dead_lettered_and_not_declined(wrong):
    with pytest.raises(ParkError, match="cannot be charged"):
        replace(to_request(PLACED), **wrong)


def test_payments_are_written_in_batches():
    """A `server_default` in the model, for one, would give each event a transaction of its own."""
    assert is_plain(Payment)
