"""The bank asks the customer to confirm a payment (3-D Secure), and refunds take their time."""

import asyncio
import os
import re
import subprocess
import sys
from datetime import datetime
from functools import partial

import pytest

from outside.mailbox import message_id
from outside.outages import away
from outside.waiting import eventually


@pytest.fixture
def challenged(shop, customer, sku):
    """Places an order, and returns it once it shows what its customer must do."""

    async def place():
        order_id = await shop.placed(customer, {sku: 2}, token="tok_3ds")
        return order_id, await eventually(lambda: shop.order(customer, order_id), lambda order: order["action"])

    return place


async def updates(meters, trigger):
    return await meters.total("payment", "payment_updates_total", trigger=trigger)


async def test_an_order_waits_with_its_stock_until_the_customer_has_confirmed(
    challenged, shop, provider, meters, customer, sku
):
    before = await updates(meters, "webhook")
    order_id, order = await challenged()
    reserved_for = datetime.fromisoformat(order["expires_at"]) - datetime.fromisoformat(order["created_at"])
    payment = await shop.payment_is(customer, order_id, "pending")
    assert (order["status"], payment["waiting_for"]) == ("pending", "customer")
    assert reserved_for.total_seconds() >= 40
    assert (await shop.stock(sku))["reserved"] == 2
    assert await provider.ledger(order_id) == []

    assert await provider.confirm(order["action"]["url"]) == 200

    order = await shop.ended(customer, order_id)
    assert (order["status"], order["action"]) == ("confirmed", None)
    assert await provider.ledger(order_id) == ["capture"]
    await eventually(lambda: updates(meters, "webhook"), lambda count: count > before)


async def test_a_rejected_confirmation_cancels_the_order(challenged, shop, provider, customer, sku):
    order_id, order = await challenged()
    assert await provider.confirm(order["action"]["url"], confirmed=False) == 200

    order = await shop.ended(customer, order_id)
    assert (order["status"], order["reason"], order["action"]) == ("cancelled", "payment_declined", None)
    assert (await shop.stock(sku))["reserved"] == 0


async def test_a_cancelled_order_cannot_be_paid_any_more(challenged, shop, provider, customer):
    order_id, order = await challenged()
    await shop.cancelled(customer, order_id)
    await shop.payment_is(customer, order_id, "voided")

    assert await provider.confirm(order["action"]["url"]) == 409
    assert await provider.ledger(order_id) == ["void"]


@pytest.mark.slow
async def test_polling_finds_the_outcome_of_a_lost_webhook(challenged, shop, provider, meters, customer):
    before = await updates(meters, "poll")
    async with provider.faults(webhook_loss_rate=1):
        order_id, order = await challenged()
        await provider.confirm(order["action"]["url"])
        assert (await shop.ended(customer, order_id))["status"] == "confirmed"
    await eventually(lambda: updates(meters, "poll"), lambda count: count > before)


@pytest.mark.slow
async def test_refund_email_waits_until_a_failed_refund_has_been_retried(shop, provider, mailbox, customer, sku):
    order_id = await shop.placed(customer, {sku: 1}, token="tok_refund_fails_once")
    await shop.ended(customer, order_id)
    await shop.cancelled(customer, order_id)

    kinds = ("order_confirmed", "order_cancelled", "payment_refunded")
    await mailbox.got(customer, *(message_id(order_id, kind) for kind in kinds))

    assert await provider.ledger(order_id) == ["capture", "refund"]
    outcomes = [row["outcome"] for row in await provider.asked(order_id) if row["command"] == "refund"]
    assert outcomes.count("refund_pending") >= 2


async def test_an_order_is_cancelled_once_staff_have_refunded_all_of_it_by_hand(shop, books, provider, customer, sku):
    kept, refunded = [await shop.placed(customer, {sku: 1}) for _ in range(2)]
    for order_id in (kept, refunded):
        await shop.ended(customer, order_id)
        await provider.refund_by_hand(order_id, 100)
        await eventually(partial(books.payment, order_id), lambda payment: payment["external_cents"] == 100)
    await provider.refund_by_hand(refunded)

    await books.notified(kept, "order_confirmed", "part_refunded")
    await books.notified(refunded, "order_confirmed", "part_refunded", "order_cancelled", "payment_refunded")
    assert [(await shop.order(customer, id_))["reason"] for id_ in (kept, refunded)] == [None, "refunded"]
    assert (await shop.stock(sku))["sold"] == 1


async def test_a_refund_waits_for_a_dispute_and_a_chargeback_cancels_the_order(shop, books, provider, customer, sku):
    won, lost, undecided = ids = [await shop.placed(customer, {sku: 1}) for _ in range(3)]
    for order_id in ids:
        await shop.ended(customer, order_id)
        await provider.dispute(order_id, "open")
        await eventually(partial(books.payment, order_id), lambda payment: payment["disputes"])
    for order_id in (won, undecided):  # the teardown's `verify` accepts the one that still waits
        await shop.cancelled(customer, order_id)
        await shop.payment_is(customer, order_id, "refunding")
    await provider.dispute(won, "won")
    await provider.dispute(lost, "lost")

    await books.notified(won, "order_confirmed", "order_cancelled", "payment_refunded")
    await books.notified(lost, "order_confirmed", "order_cancelled")
    assert (await shop.order(customer, lost))["reason"] == "charged_back"
    assert await provider.ledger(lost) == ["capture", "dispute", "chargeback"]
    assert (await shop.stock(sku))["sold"] == 0


@pytest.mark.parametrize(
    ("token", "promise"), [("tok_3ds", "nothing is charged"), ("tok_ok", "We will refund what you have paid")]
)
async def test_a_cancellation_email_promises_a_refund_only_for_a_paid_order(
    shop, mailbox, customer, sku, token, promise
):
    order_id = await shop.placed(customer, {sku: 1}, token=token)
    await eventually(
        lambda: shop.order(customer, order_id), lambda order: order["action"] or order["status"] != "pending"
    )
    await shop.cancelled(customer, order_id)

    async def cancellations():
        mails = await mailbox.mails(customer)
        return [mail.text for mail in mails if mail.message_id == message_id(order_id, "order_cancelled")]

    [text] = await eventually(cancellations, bool)
    assert promise in text


async def test_invalid_charge_cancels_the_order_as_rejected_not_declined(shop, books, customer, sku):
    order_id = await shop.placed(customer, {sku: 1}, token="tok_rejected")

    assert (await shop.ended(customer, order_id))["reason"] == "payment_rejected"
    await books.notified(order_id, "order_cancelled")  # the teardown's `verify` reads its text


@pytest.mark.slow
async def test_a_refund_that_fails_for_good_is_owed_until_an_operator_has_repaid_it(
    stack, shop, books, provider, mailbox, customer, sku
):
    order_id = await shop.placed(customer, {sku: 1}, token="tok_refund_fails_thrice")
    cents = (await shop.ended(customer, order_id))["total_cents"]
    await shop.cancelled(customer, order_id)
    letters = "SELECT reason FROM parked WHERE subject = $1"
    reason = await eventually(lambda: books.value("payments", letters, order_id), bool)
    kinds = ["order_confirmed", "order_cancelled", f"refund_owed/3/{cents}"]
    await mailbox.got(customer, *(message_id(order_id, kind) for kind in kinds))

    printed = re.search("`quicksand (.*?)`", reason)[1].replace("HOW", "repaid").split()
    command, environment = [sys.executable, "-m", "quicksand", *printed], {"STACK": stack.name, "RUNTIME": "native"}
    done = await asyncio.to_thread(
        subprocess.run, command, env=os.environ | environment, capture_output=True, text=True
    )

    assert (done.returncode, done.stderr) == (0, "")
    kinds += [f"refund_settled/3/{cents}"]  # the last, so an email about a refund to the card would have come before it
    await mailbox.got(customer, *(message_id(order_id, kind) for kind in kinds))
    assert (await shop.payment(customer, order_id))["repaid_cents"] == cents
    assert (await provider.ledger(order_id), await books.value("payments", letters, order_id)) == (["capture"], None)


@pytest.mark.long
async def test_a_confirmation_after_the_expiry_is_refunded(challenged, stack, shop, provider, customer, sku):
    (abandoned, _), (late, order) = await challenged(), await challenged()
    async with away(stack, "payment", "payment-2"):
        for order_id in (abandoned, late):
            assert (await shop.ended(customer, order_id))["reason"] == "expired"
        assert await provider.confirm(order["action"]["url"]) == 200
        assert await provider.kept_cents(late) == order["total_cents"]

    await provider.ledger_says(abandoned, "void")
    await eventually(lambda: provider.kept_cents(late), lambda cents: cents == 0)
    assert (await shop.order(customer, late))["status"] == "cancelled"
    assert (await shop.stock(sku))["reserved"] == 0
