"""The engine as another project configures it: with its own name, noun and texts."""

import json
from dataclasses import replace
from email import message_from_bytes, policy

import pytest

from chassis.data import ParkError
from chassis.describing import stored_payloads
from chassis.effects import EffectSettings, effect_guard
from chassis.messaging import Contract, Event
from chassis.testing import attempt_at, deliver, requests, uuid7
from quicksand_email import PUBLISHED, Emails, Kind, MailRequested, SendMail
from quicksand_email.effects import MailSender
from quicksand_email.fakes import FakeMailer
from quicksand_email.templates import BrokenTemplateError, Templates


class RidePaid(Event, type="ride.paid.v1"):
    rider: str = "ann@example.com"
    owner: str = "bob@example.com"


def to_rider(event):
    return MailRequested(customer="ann", email=event.rider, variables={"cents": 1600})


def to_owner(event):
    return MailRequested(customer="bob", email=event.owner)


CONTRACT = Contract(
    service="mail", vhost="mail", publishes=PUBLISHED, consumes={"rides": (RidePaid,)}, owners={"rides": "rental"}
)
RECEIPT = Kind("receipt", RidePaid, to_rider, samples=[{"cents": 1}])


@pytest.fixture
def emails_of(tmp_path):
    (tmp_path / "receipt.txt").write_text("Ride {{ ride_id }}\n\n{{ money(cents, 'EUR') }}\n")
    (tmp_path / "payout.txt").write_text("Your bike was ridden\n\nThank you.\n")
    return lambda *kinds, **options: Emails(CONTRACT, kinds, tmp_path, noun="ride", **options)


async def send(emails, payload):
    mailer, attempt = FakeMailer(), replace(attempt_at(uuid7()), payload=payload)
    sender = MailSender(mailer, effect_guard("smtp", EffectSettings()), Templates(emails.catalog))
    await sender.perform(sender.read(attempt), attempt)
    return message_from_bytes(mailer.sent[0].message, policy=policy.default)


async def test_one_event_causes_each_of_its_kinds_once(emails_of, transaction):
    emails, event = emails_of(RECEIPT, Kind("payout", RidePaid, to_owner)), RidePaid(subject=uuid7())

    await deliver(transaction, emails.consumer, event, event)

    receipt, payout = [await send(emails, each.attempt.payload) for each in requests(transaction)]
    assert (receipt["To"], receipt["Subject"]) == (event.rider, f"Ride {event.subject}")
    assert "<p>16.00 EUR</p>" in receipt.get_body(["html"]).get_content()
    assert (payout["To"], payout["Subject"]) == (event.owner, "Your bike was ridden")


async def test_an_email_that_a_copy_of_1_5_has_stored_is_sent(emails_of):
    stored = {"template": "receipt", "ride_id": str(uuid7()), "email": "ann@example.com", "variables": {"cents": 5}}
    message = await send(emails_of(RECEIPT), json.dumps(stored | {"mail_from": "", "reply_to": ""}))
    assert message["Subject"] == f"Ride {stored['ride_id']}"


def test_the_route_has_the_services_name_and_noun(emails_of):
    [route] = emails_of(RECEIPT).router.routes
    assert (route.path, [each.alias for each in route.dependant.query_params]) == ("/mail", ["ride_id"])


def test_a_second_handler_cannot_replace_an_email(emails_of):
    with pytest.raises(ValueError, match=r"ride\.paid\.v1 already has the handler request_emails"):
        emails_of(RECEIPT).consumer.on(RidePaid)(print)


def test_the_contract_has_the_services_effect_even_if_it_imports_the_base_class(emails_of):
    effect = emails_of(RECEIPT).effect
    assert stored_payloads("mail", [effect, SendMail]) == stored_payloads("mail", [effect])


class Typed(MailRequested):
    cents: int = 1


@pytest.mark.parametrize(
    ("wanted", "request_class", "message"),
    [
        (MailRequested(customer="a", email="a@b.example", variables={"ride_id": 1}), MailRequested, "ride_id itself"),
        (Typed(customer="a", email="a@b.example", variables={"cents": 2}), Typed, "cents itself"),
        (Typed(customer="a", email="a@b.example"), MailRequested, "returns a Typed"),
        (MailRequested(customer="a", email="a@b.example"), Typed, "returns a MailRequested"),
    ],
)
async def test_a_variable_that_the_text_would_not_get_dead_letters_the_event(
    emails_of, transaction, wanted, request_class, message
):
    emails = emails_of(replace(RECEIPT, to_request=lambda _: wanted), request=request_class)
    with pytest.raises(ParkError, match=message):
        await deliver(transaction, emails.consumer, RidePaid(subject=uuid7()))


def test_a_mistake_in_a_kind_is_named(emails_of):
    with pytest.raises(ValueError, match="needs both an event and a function"):
        Kind("receipt", RidePaid)
    with pytest.raises(ValueError, match="names the email refund: choose from receipt"):
        emails_of(replace(RECEIPT, superseded_by="refund"))
    with pytest.raises(BrokenTemplateError, match=r"reminder\.txt is missing: write it"):
        Templates(emails_of(Kind("reminder", RidePaid, to_owner)).catalog)
