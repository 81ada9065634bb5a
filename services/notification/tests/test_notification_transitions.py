"""Every (state, input) pair of the notification's table, on a real database, with what it asks for and emits."""

from copy import copy
from dataclasses import replace
from email import message_from_bytes
from itertools import product
from typing import get_args
from uuid import UUID

import pytest
from prometheus_client import REGISTRY
from pydantic import ConfigDict, computed_field

from chassis.data import ParkError, Transaction
from chassis.data.orm.plain import is_plain
from chassis.effects import Effect, EffectSettings, effect_guard
from chassis.messaging import Event
from chassis.testing import apply_outcome, attempt_at, deliver, emitted, requests, uuid7
from notification.events import OrderCancelled, OrderConfirmed, PaymentRefunded
from notification.handlers import consumer, emails
from quicksand_email import metrics
from quicksand_email.effects import MailSender
from quicksand_email.inputs import MailRequested, ResendRequested
from quicksand_email.mail import Mailer
from quicksand_email.models import TRANSITIONS, Notification, Status, notification_id
from quicksand_email.outcomes import MailAccepted, MailRefused
from quicksand_email.templates import Templates, compose

SendMail, TEMPLATES = emails.effect, Templates(emails.catalog)
SENT, FAILED = "notification.sent.v1", "notification.failed.v1"
PARK = "park"
PAIRS = [*product((None, *get_args(Status)), (MailRequested, MailAccepted, MailRefused, ResendRequested))]
REFUSAL = "550 no such user"
GUARD = effect_guard("smtp", EffectSettings(timeout_seconds=1))
SENDER = MailSender(Mailer("127.0.0.1", 9, timeout_seconds=1), GUARD, TEMPLATES)  # it never sends
OUTCOMES: dict[type, MailAccepted | MailRefused] = {MailAccepted: MailAccepted(), MailRefused: MailRefused(REFUSAL)}
MONEY = {"customer": "c", "currency": "EUR", "email": "c@shop.example", "total_cents": 1250, "amount_cents": 1250}

# state, event -> next state (or PARK), effects asked for, events emitted. Written again by hand.
EXPECTED: dict[tuple[str | None, type], tuple[str, list[type[Effect]], list[str]]] = {
    (None, MailRequested): ("waiting", [SendMail], []),
    (None, MailAccepted): (PARK, [], []),
    (None, MailRefused): (PARK, [], []),
    ("waiting", MailAccepted): ("sent", [], [SENT]),
    ("waiting", MailRefused): ("failed", [], [FAILED]),
    (None, ResendRequested): (PARK, [], []),
    ("waiting", ResendRequested): ("waiting", [], []),
    ("sent", ResendRequested): ("sent", [], []),
    ("failed", ResendRequested): ("waiting", [], []),  # the command requests the effect
    **{(state, MailRequested): (state, [], []) for state in ("waiting", "sent", "failed")},
    **{(state, event): (state, [], []) for state in ("sent", "failed") for event in (MailAccepted, MailRefused)},
}


async def given(transaction: Transaction, order_id: UUID, kind: str, status: str | None) -> None:
    """A notification about this order in this state."""
    if status is not None:
        row = Notification(
            id=notification_id(order_id, kind),
            order_id=order_id,
            kind=kind,
            customer="c",
            email="c@shop.example",
            partition=3,
            status=status,
        )
        transaction.create(row)
        await transaction.session.flush()


def told(event: type[Event], order_id: UUID) -> Event:
    """One of the events that lead to a mail."""
    return event.model_validate({"subject": order_id, "reason": "expired", **MONEY})


async def when(transaction: Transaction, order_id: UUID, event: type) -> None:
    """Let it happen."""
    if event is MailRequested:
        await deliver(transaction, consumer, told(OrderConfirmed, order_id))
        return
    id_ = notification_id(order_id, "order_confirmed")
    if event is ResendRequested:
        (await transaction.locked_or_draft(Notification, id_)).apply(ResendRequested(), transaction)
        return
    await apply_outcome(transaction, SENDER, attempt_at(id_), OUTCOMES[event])


@pytest.mark.parametrize(("state", "event"), PAIRS, ids=str)
async def test_each_pair_does_what_the_table_says(transaction: Transaction, state: str | None, event: type) -> None:
    order_id, kind = uuid7(), "order_confirmed"
    status, effects, types = EXPECTED[state, event]
    await given(transaction, order_id, kind, state)
    if status == PARK:
        with pytest.raises(ParkError):
            await when(transaction, order_id, event)
        return
    await when(transaction, order_id, event)
    row = await transaction.locked(Notification, notification_id(order_id, kind))
    assert row is not None
    assert row.status == status
    assert [type(request.effect) for request in requests(transaction)] == effects
    assert [emission.type for emission in emitted(transaction)] == types
    assert (row.reason == REFUSAL) == ((state, event) == ("waiting", MailRefused))


@pytest.mark.parametrize(("outcome", "result"), [(MailAccepted, "sent"), (MailRefused, "failed")])
async def test_an_outcome_is_counted(transaction: Transaction, outcome: type, result: str) -> None:
    order_id, before = uuid7(), REGISTRY.get_sample_value("emails_total", {"result": result})
    await given(transaction, order_id, "order_confirmed", "waiting")
    await when(transaction, order_id, outcome)
    metrics.count(transaction)
    assert REGISTRY.get_sample_value("emails_total", {"result": result}) == before + 1


def test_the_table_is_total() -> None:
    assert set(TRANSITIONS) == set(PAIRS)


async def test_each_event_type_gets_a_separate_email(transaction: Transaction) -> None:
    order_id = uuid7()
    events = [told(event, order_id) for event in (PaymentRefunded, OrderConfirmed, OrderCancelled)]
    assert await deliver(transaction, consumer, *events) == ["ok", "ok", "ok"]
    assert len({request.attempt.aggregate_id for request in requests(transaction)}) == 3
    assert {request.attempt.subject for request in requests(transaction)} == {order_id}


async def test_the_refund_that_settles_a_debt_gets_no_second_email(transaction: Transaction) -> None:
    await deliver(
        transaction, consumer, PaymentRefunded.model_validate({"subject": uuid7(), "settles_debt": True, **MONEY})
    )
    assert requests(transaction) == []


@pytest.mark.parametrize("reason", ["customer_request", "expired", "provider_unavailable", "payment_declined"])
def test_email_describes_its_event_and_is_the_same_on_a_retry(reason: str) -> None:
    order_id = uuid7()
    effect = SendMail(
        template="order_cancelled",
        order_id=order_id,
        email="c@shop.example",
        amount_cents=1205,
        currency="EUR",
        reason=reason,
    )
    mail, again = (compose(order_id, templates=TEMPLATES, **effect.model_dump()) for _ in range(2))
    assert mail == again
    message = message_from_bytes(mail.message)
    assert message["Subject"] == f"Your order {order_id} was cancelled"
    assert message["Message-ID"].startswith(f"<{order_id}@")
    assert [b"12.05 EUR" in part.get_payload(decode=True) for part in message.get_payload()] == [True, True]


def test_retried_email_keeps_the_amount_format_of_an_earlier_release() -> None:
    order_id = uuid7()
    asked = SendMail(
        template="order_confirmed", order_id=order_id, email="c@shop.example", amount_cents=5000, currency="JPY"
    )
    stored = asked.model_dump_json()
    of_an_earlier_release = asked.model_dump_json(exclude={"decimals"})

    for payload, amount in ((stored, b" 5000 JPY "), (of_an_earlier_release, b" 50.00 JPY ")):
        effect = SENDER.read(replace(attempt_at(order_id), payload=payload))
        message = message_from_bytes(compose(order_id, templates=TEMPLATES, **effect.model_dump()).message)
        text, html = (part.get_payload(decode=True) for part in message.get_payload())
        assert amount in text
        assert b">%s<" % amount.strip() in html


def test_a_stored_email_may_have_a_computed_variable() -> None:
    class WithTax(SendMail, kind="mail-with-tax"):
        model_config = ConfigDict(extra="forbid")

        @computed_field
        def tax_cents(self) -> int:
            return self.amount_cents // 5

    sender, order_id = copy(SENDER), uuid7()
    sender.effect = WithTax
    asked = WithTax(template="order_confirmed", order_id=order_id, email="c@a.example", amount_cents=50, currency="EUR")
    assert sender.read(replace(attempt_at(order_id), payload=asked.model_dump_json())) == asked


def test_notifications_are_written_in_batches() -> None:
    """A `server_default` in the model, for one, would give each event a transaction of its own."""
    assert is_plain(Notification)
