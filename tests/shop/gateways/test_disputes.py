"""Disputes: the payment service on the model of a Stripe account."""

import json

import pytest
from prometheus_client import REGISTRY

from gateways.subject import PRICE
from quicksand_payment.core.handlers import check_charge
from quicksand_payment.gateways.stripe import StripeSender
from quicksand_payment.metrics import update_disputed


@pytest.fixture
async def dispute(subject, system):
    """Changes the dispute of a paid subject, and delivers Stripe's webhook, which lacks our metadata."""
    subject.charge()
    await system.settle()

    async def change(status, cents=None):
        subject.stripe.dispute(status, cents)
        data = {"object": {"id": "dp_0", "metadata": {}, "payment_intent": subject.stripe.intent["id"]}}
        event = {"id": "evt_1", "created": 1_800_000_000, "type": "charge.dispute.updated", "data": data}
        async with subject.instance.database.transaction("webhook") as transaction:
            await check_charge(StripeSender("order").read({}, json.dumps(event).encode()), transaction)
        await system.world.read("payment")
        await system.settle()

    return change


def names(system):
    return [event.type.split(".")[1] for event in system.events if event.source == "payment"]


def counted(name, **labels):
    return REGISTRY.get_sample_value(f"payment_{name}_total", labels)


async def test_a_chargeback_ends_the_payment_and_is_no_refund(subject, dispute, system):
    await dispute("needs_response")
    subject.stripe.dispute("lost")
    assert [each.status for each in await subject.findings()] == ["captured"]

    await dispute("lost")
    assert names(system) == ["captured", "dispute_opened", "dispute_closed", "charged_back"]
    assert ((await subject.payment())["charged_back_cents"], await subject.findings()) == (PRICE, [])


@pytest.mark.parametrize(("result", "refunded"), [("won", PRICE), ("lost", 0)])
async def test_a_refund_waits_until_the_dispute_ends_even_without_webhooks(subject, dispute, system, result, refunded):
    subject.stripe.dispute("needs_response")
    subject.cancel()
    await system.advance(seconds=20)
    assert (subject.stripe.refunds, await subject.letters(), await subject.findings()) == ([], [], [])

    subject.stripe.dispute(result)
    await system.advance(minutes=1)
    assert (subject.stripe.total("succeeded"), (await subject.payment())["status"]) == (refunded, "refunded")


async def test_a_refund_does_not_wait_for_an_inquiry(subject, dispute, system):
    await dispute("warning_needs_response")
    subject.cancel()
    await system.settle()

    assert names(system) == ["captured", "dispute_opened", "refunded"]


async def test_a_dispute_is_not_missed_if_a_cancellation_overtakes_its_check(subject, system):
    subject.charge()
    await system.settle()
    subject.stripe.dispute("warning_needs_response")
    await subject.webhook("charge.dispute.created")
    subject.cancel()
    await system.advance(seconds=10)

    assert names(system) == ["captured", "dispute_opened", "refunded"]


async def test_a_full_chargeback_after_a_partial_refund_is_recorded_as_an_excess(subject, dispute, system):
    subject.credit("note-1", 900)
    await system.settle()
    before = counted("excesses")
    await dispute("lost")

    assert ((await subject.payment())["excess_cents"], counted("excesses") - before) == (900, 1)
    assert await subject.findings() == []


async def test_the_money_of_a_reversed_chargeback_is_not_kept(subject, dispute):
    await dispute("lost")
    await dispute("won")

    assert subject.stripe.total("succeeded") == PRICE


async def test_disputes_that_the_key_may_not_read_are_unknown_and_not_gone(subject, dispute):
    await dispute("needs_response")
    subject.stripe.may_read_disputes, before = False, counted("disputes_unknown", missing="access")
    await dispute("won")

    assert subject.published("dispute_closed") == []
    assert counted("disputes_unknown", missing="access") - before == 1


@pytest.mark.parametrize("has_webhook", [True, False])
async def test_a_dispute_that_only_a_poll_finds_counts_as_a_missing_webhook(subject, dispute, system, has_webhook):
    subject.stripe.statuses, before = ["pending"], counted("disputes_unknown", missing="webhook")
    subject.credit("note-1", 900)
    await system.settle()
    if has_webhook:
        await dispute("warning_needs_response")
    subject.stripe.dispute("warning_needs_response")
    await system.advance(minutes=1)

    assert len(subject.published("dispute_opened")) == 1
    assert counted("disputes_unknown", missing="webhook") - before == (not has_webhook)


async def test_the_gauge_counts_a_payment_while_its_dispute_is_open(subject, dispute):
    for status, count in (("needs_response", 1), ("won", 0)):
        await dispute(status)
        await update_disputed(subject.instance.database)
        assert REGISTRY.get_sample_value("payment_disputed") == count
