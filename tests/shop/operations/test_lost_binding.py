"""A subscriber that has lost a binding gets its events after `up`, although the broker has confirmed them."""

import asyncio

import pytest

from outside.books import Books
from outside.mailbox import Mailbox, message_id
from outside.shop import Shop
from quicksand.runtimes.native import NativeStack, lifecycle
from quicksand.topology.management import Management


@pytest.mark.long  # the order service republishes its whole outbox
@pytest.mark.parametrize("everywhere", [False, True], ids=["in one partition", "in all partitions"])
async def test_up_restores_the_binding_and_the_events_that_only_another_subscriber_got(
    *, stack: NativeStack, shop: Shop, books: Books, mailbox: Mailbox, customer: str, sku: str, everywhere: bool
) -> None:
    order_id = await shop.placed(customer, {sku: 1})
    await shop.ended(customer, order_id)
    partition = f"p{(await books.settled(order_id))[0].partition:02d}"
    broker = Management(stack.url("rabbitmq"), "topology", stack.secret("topology"))
    for row in broker.get("bindings", "orders"):
        where, _, type_ = (key := row["routing_key"]).partition(".")
        is_lost = type_ == "order.cancelled.v1" and (everywhere or where == partition)
        if is_lost and row["destination"].startswith("notification."):
            broker.delete("bindings", "orders", "e", "events", "q", row["destination"], key)
    await shop.cancelled(customer, order_id)
    await shop.payment_is(customer, order_id, "refunded")
    assert message_id(order_id, "order_cancelled") not in await mailbox.mail_ids(customer)

    assert await asyncio.to_thread(lifecycle.up, stack.layout, stack.plan, print)

    await books.settled(order_id)
    assert message_id(order_id, "order_cancelled") in await mailbox.mail_ids(customer)
    assert not await asyncio.to_thread(lifecycle.up, stack.layout, stack.plan, print)
