"""Which of Stripe's webhooks are accepted, and which order each names."""

import asyncio
import hmac
import json
import time
from datetime import UTC, datetime
from uuid import uuid4

import pytest
from aiohttp import web

from chassis.webhooks import SignatureError
from quicksand_payment.gateways.stripe import StripeSender

SECRET = "whsec_test"
ORDER = uuid4()
OURS = {"quicksand_order_id": str(ORDER)}
SENDER = StripeSender("order")


def event(type_, **fields):
    return json.dumps({"id": "evt_1", "created": 1_800_000_000, "type": type_, "data": {"object": fields}}).encode()


def signed(body, secret=SECRET, age_seconds=0):
    at = int(time.time()) - age_seconds
    return {"stripe-signature": f"t={at},v1={hmac.digest(secret.encode(), b'%d.%s' % (at, body), 'sha256').hex()}"}


BODY = event("payment_intent.succeeded", metadata=OURS)


@pytest.mark.needs("webhooks")
async def test_a_stand_ins_webhook_is_verified_and_names_its_order(order_with, party):
    order, received = await order_with("pays"), asyncio.Queue()

    async def receive(request):
        received.put_nowait(({name.lower(): value for name, value in request.headers.items()}, await request.read()))
        return web.Response()

    runner = web.ServerRunner(web.Server(receive))
    await runner.setup()
    try:
        await web.TCPSite(runner, "127.0.0.1", 0).start()
        await party.send_webhooks(f"http://127.0.0.1:{runner.addresses[0][1]}", SECRET)
        await order.charge()
        delivery = None
        while delivery is None or delivery.subject != order.key:  # earlier tests' webhooks come, too
            headers, body = await received.get()
            SENDER.verify(headers, body, SECRET, 300)
            delivery = SENDER.read(headers, body)
    finally:
        await runner.cleanup()
    assert delivery.type == "payment_intent.succeeded"


def test_one_valid_signature_among_several_is_enough():
    header = signed(BODY)["stripe-signature"].replace(",", ",v1=00,v0=00,")
    SENDER.verify({"stripe-signature": header}, BODY, SECRET, 300)


@pytest.mark.parametrize(
    ("headers", "body"),
    [
        (dict, BODY),
        (lambda: {"stripe-signature": "t=,v1"}, BODY),
        (lambda: {"stripe-signature": f"t={int(time.time())},v1=ü,secret=whsec_****"}, BODY),
        (lambda: signed(BODY, "whsec_other"), BODY),
        (lambda: signed(BODY), BODY + b" "),
        (lambda: signed(BODY), b"\xff"),
        (lambda: signed(BODY, age_seconds=3600), BODY),
        (lambda: signed(BODY, age_seconds=-3600), BODY),
    ],
    ids=["unsigned", "malformed", "not ASCII", "other secret", "changed", "not UTF-8", "old", "future"],
)
def test_a_wrong_signature_is_rejected_without_a_hint_of_the_secret(headers, body):
    with pytest.raises(SignatureError) as raised:
        SENDER.verify(headers(), body, SECRET, 300)
    assert SECRET[-4:] not in str(raised.value)


@pytest.mark.parametrize("type_", ["payment_intent.payment_failed", "charge.refunded", "refund.failed"])
def test_an_event_of_an_intent_a_charge_or_a_refund_names_the_order(type_):
    delivery = SENDER.read({}, event(type_, metadata=OURS, client_secret="pi_1_secret_1"))

    assert (delivery.id, delivery.type, delivery.subject) == ("evt_1", type_, ORDER)
    assert delivery.created == datetime(2027, 1, 15, 8, tzinfo=UTC)
    assert "secret" not in repr(delivery)


@pytest.mark.parametrize(
    "body",
    [
        event("payment_intent.succeeded", metadata={}),
        event("payment_intent.succeeded", metadata={"quicksand_order_id": "17"}),
        event("refund.updated", metadata=None),
        event("balance.available"),
        event("customer.created", metadata=OURS),
        b'{"id": "evt_1", "type": "v2.core.event_destination.ping", "created": "2027-01-15T08:00:00Z"}',
    ],
)
def test_other_events_are_ignored(body):
    assert SENDER.read({}, body) is None


@pytest.mark.parametrize("body", [b"", b"[]", b'{"type": "refund.failed"}'])
def test_what_is_no_event_is_malformed(body):
    with pytest.raises(ValueError, match="StripeEvent"):
        SENDER.read({}, body)
