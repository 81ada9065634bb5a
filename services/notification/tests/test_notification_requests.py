"""What a request can have besides its recipient: a key, a sender, a reply address and attachments."""

import asyncio
from dataclasses import replace
from email import message_from_bytes, policy
from uuid import uuid5

import pytest
from prometheus_client import REGISTRY

from chassis.data import ParkError
from chassis.effects import EffectSettings, RetryableError, effect_guard
from chassis.testing import apply_outcome, deliver, emitted, requests, uuid7
from notification.events import OrderConfirmed
from notification.handlers import consumer, emails
from notification.mapping import KINDS, MoneyMailRequested
from quicksand_email import metrics
from quicksand_email.effects import MailSender
from quicksand_email.fakes import FakeMailer
from quicksand_email.message import DEFAULT_SENDER, MAX_ATTACHED_BYTES, Attachment
from quicksand_email.models import Notification
from quicksand_email.outcomes import MailAccepted, MailRefused
from quicksand_email.templates import BrokenTemplateError, Templates

CATALOG = emails.catalog
KIND = "order_confirmed"
[CONFIRMATION] = (kind for kind in KINDS if kind.name == KIND)
[SAMPLE] = CONFIRMATION.samples
OTHER = {"amount_cents": 1}


@pytest.fixture
def subject():
    return uuid7()


@pytest.fixture
def ask(transaction, monkeypatch, subject):
    """Handles an event that the mapping turns into a request with these fields. Returns the latest effect's request."""

    async def handle(**fields):
        wanted = MoneyMailRequested(**{"customer": "ann", "email": "ann@example.com", **SAMPLE, **fields})
        monkeypatch.setattr(CONFIRMATION, "to_request", lambda _: wanted)
        event = OrderConfirmed(subject=subject, customer="ann", email="", total_cents=1, currency="EUR")
        await deliver(transaction, consumer, event)
        return requests(transaction)[-1]

    return handle


@pytest.fixture
def mailer():
    return FakeMailer()


@pytest.fixture
def sender(mailer):
    return MailSender(mailer, effect_guard("smtp", EffectSettings(timeout_seconds=0.5)), Templates(CATALOG))


def received(mailer):
    message = message_from_bytes(mailer.sent[-1].message, policy=policy.default)
    assert [defect for part in message.walk() for defect in part.defects] == []
    return message


async def test_each_key_gets_one_email_and_a_duplicate_is_counted(ask, transaction, sender, subject):
    before = REGISTRY.get_sample_value("email_duplicates_total")

    for key in ("", "1", "2", "1", ""):
        last = await ask(key=key)
    await apply_outcome(transaction, sender, last.attempt, MailAccepted())
    metrics.count(transaction)

    ids = [each.attempt.aggregate_id for each in requests(transaction)]
    assert len(ids) == len({*ids}) == 3
    assert ids[0] == uuid5(subject, KIND)  # as in releases without keys
    assert [each.event.key for each in emitted(transaction)] == ["2"]
    assert REGISTRY.get_sample_value("email_duplicates_total") == before + 2


async def test_a_repeat_with_other_variables_is_rejected_and_the_first_email_goes_out(ask, transaction, sender):
    first = await ask(key="1")
    await ask(key="1", **OTHER)
    await ask(key="1", email="Ann@Example.com")
    await apply_outcome(transaction, sender, first.attempt, MailAccepted())

    assert len(requests(transaction)) == 1
    rejected, sent = emitted(transaction)
    assert (rejected.type, rejected.event.kind, rejected.event.key) == ("notification.repeat_rejected.v1", KIND, "1")
    assert (rejected.sequence, sent.sequence) == (1, 1)  # the subject's next email has 1, too


@pytest.mark.parametrize("has_digest", [True, False])
async def test_a_repeat_for_another_recipient_is_rejected_without_naming_an_address(ask, transaction, has_digest):
    request = await ask()
    if not has_digest:
        (await transaction.locked(Notification, request.attempt.aggregate_id)).variables_digest = None

    await ask(email="bob@example.com")

    [rejected] = emitted(transaction)
    assert "another recipient" in rejected.event.reason
    assert "@" not in rejected.event.model_dump_json()


async def test_a_key_with_the_address_dead_letters_the_event(ask):
    with pytest.raises(ParkError, match="key contains its address"):
        await ask(key="reminder/Ann@example.com")


async def test_an_email_without_a_digest_matches_any_variables(ask, transaction):
    request = await ask()
    (await transaction.locked(Notification, request.attempt.aggregate_id)).variables_digest = None

    await ask(**OTHER)

    assert (len(requests(transaction)), emitted(transaction)) == (1, [])


@pytest.mark.parametrize("name", ["order_id", "email", "money", "subject", "self"])
async def test_reserved_variable_name_dead_letters_the_event(ask, name):
    with pytest.raises(ParkError, match=f"sets the variable {name} itself"):
        await ask(variables={name: "mine"})


async def test_custom_sender_is_in_the_header_but_not_in_the_envelope(ask, sender, mailer):
    request = await ask(sender="Gym Köln <gym@tenant.example>", reply_to="desk@tenant.example")

    await sender.perform(sender.read(request.attempt), request.attempt)

    message, own = received(mailer), DEFAULT_SENDER.author.address
    assert (message["From"], message["Reply-To"]) == ("Gym Köln <gym@tenant.example>", "desk@tenant.example")
    assert mailer.sent[0].sender == own
    assert message["Message-ID"].endswith(f"@{own.partition('@')[2]}>")


@pytest.mark.parametrize("address", ["ann", "ann@example.com,bob@example.com", "ann@example.com\nBcc: bob"])
async def test_a_wrong_recipient_fails_the_email_and_a_wrong_sender_is_dead_lettered(ask, sender, address):
    for field in ("sender", "reply_to"):
        with pytest.raises(ParkError, match=f"{field} is no address"):
            await ask(**{field: address})
    request = await ask(email=address)
    assert isinstance(await sender.perform(request.effect, request.attempt), MailRefused)


def test_reserved_variable_name_in_a_sample_stops_the_startup(monkeypatch):
    monkeypatch.setitem(CATALOG.samples, KIND, [{**SAMPLE, "subject": "French"}])
    with pytest.raises(BrokenTemplateError, match="sets the variable subject itself"):
        Templates(CATALOG)


async def test_attachments_are_produced_when_the_email_is_sent(ask, sender, mailer, monkeypatch, subject):
    files = [
        Attachment(f'Gebühr "März" {"x" * 90}.pdf', bytes(range(256)) * 9, "application/pdf"),
        Attachment("lines.csv", "é\r\n--=_mixed--\r\n.\r\n".encode(), "text/csv"),
        Attachment("empty", b""),
        Attachment("=?utf-8?b?aW52b2ljZS5leGU=?=", b"x"),
        Attachment("=?utf-8?q?a=0D=0ABcc:_x?=", b"x"),
    ]

    async def attach(variables):
        assert variables.items() >= {"order_id": subject, **SAMPLE}.items()
        return files

    request = await ask()
    monkeypatch.setitem(CATALOG.attachments, KIND, attach)
    await sender.perform(request.effect, request.attempt)

    message = received(mailer)
    parts = message.iter_attachments()
    assert [
        Attachment(one.get_filename(), one.get_payload(decode=True), one.get_content_type()) for one in parts
    ] == files
    assert message.get_body(["plain"]).get_content()
    _, _, body = mailer.sent[0].message.partition(b"\r\n\r\n")
    assert max(map(len, body.split(b"\r\n"))) <= 78


async def stall(_):
    await asyncio.Event().wait()


async def misname(_):
    return [Attachment("a\r\nContent-Type: text/html", b"")]


async def mistype(_):
    return [Attachment("a.pdf", b"", "pdf")]


async def forget_to_encode(_):
    return [Attachment("a.txt", "text")]


@pytest.mark.parametrize(
    ("attach", "reason"),
    [(stall, "raise QS_EFFECT_TIMEOUT"), (misname, "file name"), (mistype, "media type"), (forget_to_encode, "bytes")],
)
async def test_failing_attachments_are_retried_for_days(ask, sender, mailer, monkeypatch, attach, reason):
    request = await ask()
    monkeypatch.setitem(CATALOG.attachments, KIND, attach)

    with pytest.raises(RetryableError, match=reason) as raised:
        await sender.perform(request.effect, request.attempt)

    assert raised.value.alive
    old = replace(request.attempt, age_seconds=6 * 86_400, number=300)
    assert isinstance(await sender.perform(request.effect, old), MailRefused)
    assert mailer.sent == []


@pytest.mark.parametrize("size", [8_000_000, MAX_ATTACHED_BYTES])
async def test_an_email_that_is_too_large_in_base64_fails(ask, sender, monkeypatch, size):
    async def attach(_):
        return [Attachment("a", bytes(size - 1)), Attachment("b", b"1")]

    request = await ask()
    monkeypatch.setitem(CATALOG.attachments, KIND, attach)

    assert "send a link instead" in (await sender.perform(request.effect, request.attempt)).reason
