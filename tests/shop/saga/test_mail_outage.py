"""The mail server is away, or refuses: orders go on, and each mail arrives once or is failed for good."""

import asyncio
import os
import subprocess
import sys

from outside.mailbox import Mailbox, message_id
from outside.outages import away
from outside.shop import Shop, fresh
from outside.waiting import eventually
from quicksand.runtimes.native import NativeStack

CONFIRMED = "order_confirmed"


async def test_mail_server_outage_delays_emails_but_not_orders(
    shop: Shop, mailbox: Mailbox, stack: NativeStack, sku: str
) -> None:
    customers = [fresh("customer") for _ in range(3)]
    async with away(stack, "mailsink"):
        placed = {customer: await shop.placed(customer, {sku: 1}) for customer in customers}
        for customer, order_id in placed.items():
            assert (await shop.ended(customer, order_id))["status"] == "confirmed"
            waiting = await eventually(lambda: shop.notifications(customer, order_id), bool)  # noqa: B023
            assert waiting[CONFIRMED]["status"] == "waiting"

    for customer, order_id in placed.items():
        await mailbox.got(customer, message_id(order_id, CONFIRMED))


async def test_permanently_rejected_email_fails_until_it_is_resent(
    shop: Shop, mailbox: Mailbox, stack: NativeStack, customer: str, sku: str
) -> None:
    async with mailbox.refusing(550):
        order_id = await shop.placed(customer, {sku: 1})
        found = await eventually(
            lambda: shop.notifications(customer, order_id), lambda rows: rows and rows[CONFIRMED]["status"] != "waiting"
        )

    assert found[CONFIRMED]["status"] == "failed"
    assert found[CONFIRMED]["reason"].startswith("550 ")
    assert (await shop.order(customer, order_id))["status"] == "confirmed"
    assert await mailbox.mails(customer) == []

    command = [sys.executable, "-m", "quicksand_email_ops.resend", str(order_id)]
    environment = {**os.environ, "STACK": stack.name, "RUNTIME": "native"}
    done = await asyncio.to_thread(subprocess.run, command, env=environment, capture_output=True, text=True)
    assert (done.stderr, done.stdout.splitlines()[-1:]) == ("", ["1 queued again"])
    await mailbox.got(customer, message_id(order_id, CONFIRMED))


async def test_temporarily_rejected_email_is_retried(shop: Shop, mailbox: Mailbox, customer: str, sku: str) -> None:
    async with mailbox.refusing(451):
        order_id = await shop.placed(customer, {sku: 1})
        await shop.ended(customer, order_id)
        found = await eventually(lambda: shop.notifications(customer, order_id), bool)
        assert found[CONFIRMED]["status"] == "waiting"
        assert await mailbox.mails(customer) == []

    await mailbox.got(customer, message_id(order_id, CONFIRMED))
