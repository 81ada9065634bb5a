"""Another service's name, noun and gateway are parameters of the engine."""

import json
from uuid import uuid4

import pytest

from chassis.messaging import Contract, Event
from quicksand_payment import PUBLISHED, Payments, PaymentSettings
from quicksand_payment.fakes import FakeProvider
from quicksand_payment.settings import StripeSettings


class RideStarted(Event, type="ride.started.v1"): ...


CONTRACT = Contract("billing", "billing", PUBLISHED, {"rides": (RideStarted,)}, owners={"rides": "rental"})


def billing(noun="ride", **options):
    return Payments(CONTRACT, lambda _: None, events=[RideStarted], charged_on=[RideStarted], noun=noun, **options)


def settings(provider):
    return PaymentSettings.model_construct(provider=provider, stripe=StripeSettings())


def test_events_and_routes_have_the_services_name_and_noun():
    payments = billing()
    routes = [route for router in payments.routers for route in router.routes]

    assert {event.type.partition(".")[0] for event in CONTRACT.publishes} == {"billing"}
    assert [route.path for route in routes] == ["/billing", "/billing/mode", "/billing/settlements/{day}"]
    assert [each.alias for each in routes[0].dependant.query_params] == ["ride_id"]
    assert payments.webhook_paths == ("/billing/webhooks",)


@pytest.mark.parametrize(("key", "is_ours"), [("quicksand_ride_id", True), ("quicksand_order_id", False)])
def test_stripes_metadata_has_the_noun(key, is_ours):
    intent = {"metadata": {key: str(uuid4())}}
    body = json.dumps({"id": "evt_1", "created": 0, "type": "payment_intent.succeeded", "data": {"object": intent}})

    assert bool(billing().gateway(settings("stripe")).sender.read({}, body.encode())) is is_ours


def test_a_further_gateway_is_chosen_by_its_name():
    own = FakeProvider()

    assert billing(gateways={"own": lambda _: own}).gateway(settings("own")) is own


@pytest.mark.parametrize("noun", ["", "Ride", "ride id", "refund", "r" * 28])
def test_a_noun_that_makes_no_metadata_key_is_rejected(noun):
    with pytest.raises(ValueError, match="use a lower-case word"):
        billing(noun)
