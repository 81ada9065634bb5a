"""A broker user that was stolen: it cannot state another service's facts, and cannot stop another service's orders."""

from collections.abc import Iterator

import aio_pika
import pytest
from aiormq.exceptions import ChannelAccessRefused

from chassis.data.ids import uuid7
from chassis.messaging.events import Envelope
from outside.books import Books
from outside.bus import address
from outside.provider import Provider
from outside.shop import Shop, fresh
from outside.waiting import eventually
from quicksand.runtimes.native import NativeStack

PARKED = "SELECT reason FROM parked WHERE source = 'notifications' AND position(CAST($1 AS bytea) IN body) > 0"
FORGED = "its source is payment, but in vhost notifications only notification publishes"
DROP = "DELETE FROM parked WHERE source = 'notifications'"


@pytest.fixture(autouse=True)
def dropped(stack: NativeStack) -> Iterator[None]:
    """What was forged is dropped at the end, as a person would: the whole run is to end with nothing parked."""
    yield
    stack.sql(DROP, "orders")


async def publish(stack: NativeStack, user: str, vhost: str, key: str, envelope: Envelope) -> None:
    """Publish it as this user, who says so."""
    connection = await aio_pika.connect(address(stack, user, vhost))
    async with connection:
        channel = await connection.channel(on_return_raises=True)
        exchange = await channel.get_exchange("events", ensure=False)
        body = envelope.model_dump_json(exclude_none=True).encode()
        await exchange.publish(aio_pika.Message(body, user_id=user), key, mandatory=True)


async def test_forged_payment_event_does_not_confirm_an_order(
    shop: Shop, stack: NativeStack, provider: Provider, books: Books
) -> None:
    customer, sku = fresh("customer"), await shop.stock_up(10)
    async with provider.faults(down=True):
        order_id = await shop.placed(customer, {sku: 1})
        (placed,) = await books.events(order_id)
        forged = placed.model_copy(
            update={
                "id": uuid7(),
                "source": "payment",
                "type": "payment.captured.v1",
                "data": {"amount_cents": 1250, "currency": "EUR"},
            }
        )
        own = forged.model_copy(update={"type": "notification.sent.v1"})
        await publish(stack, "notification", "notifications", f"order.{own.routing_key}", forged)

        async def look() -> tuple[str, list[str]]:
            reasons = [row["reason"] for row in await books.fetch("orders", PARKED, str(forged.id).encode())]
            return (await shop.order(customer, order_id))["status"], reasons

        seen = await eventually(look, lambda found: found[1] or found[0] != "pending")
        assert seen == ("pending", [FORGED])
        with pytest.raises(ChannelAccessRefused):
            await publish(stack, "notification", "notifications", f"order.{forged.routing_key}", forged)
    assert (await shop.ended(customer, order_id))["status"] == "confirmed"
    await provider.ledger_says(order_id, "capture")
