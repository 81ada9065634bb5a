"""Every (state, input) pair of the payment's table, on a real database, with what it asks for and emits."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from itertools import product
from typing import Any, get_args
from uuid import UUID

import pytest
from prometheus_client import REGISTRY

from chassis.data import ParkError, Transaction
from chassis.effects import Effect, EffectSettings, Performer, effect_guard
from chassis.testing import apply_outcome, attempt_at, emitted, requests, uuid7
from quicksand_payment import metrics
from quicksand_payment.core import inputs
from quicksand_payment.core.calls import ChargeCard, RefundCharge, VoidCharge
from quicksand_payment.core.effects import ProviderCall
from quicksand_payment.core.handlers import handle_request
from quicksand_payment.core.inputs import (
    ActionRequired,
    CallRejected,
    CancelRequested,
    ChargeCaptured,
    ChargeCreated,
    ChargeDeclined,
    ChargeGivenUp,
    ChargeRefunded,
    ChargeRequested,
    ChargeVoided,
    DeadlinePassed,
    RefundedInParts,
    RefundFailed,
    RefundPending,
)
from quicksand_payment.gateways.interface import Charge, RejectedError
from quicksand_payment.gateways.simulator import Provider
from quicksand_payment.models import PROVIDER_UNAVAILABLE, TRANSITIONS, Payment, Status

DECLARED = [each for each in vars(inputs).values() if isinstance(each, type) and each.__module__ == inputs.__name__]
# test_payment_requests.py and test_payment_holds.py have the others, and the first two are base classes.
OTHERS = ("Move", "Approved", "RefundRequested", "Hold", "Capture", "SaveCard", "CardSaved")
PAIRS = [*product((None, *get_args(Status)), [each for each in DECLARED if not each.__name__.startswith(OTHERS)])]
STAY, PARK = "stay", "park"
GIVING_BACK = ("voiding", "voided", "refunding", "refund_pending", "refunded")
NOBODY = Provider("http://127.0.0.1:9", connections=1)  # never called: settling talks to nobody
GUARD = effect_guard("provider", EffectSettings(timeout_seconds=1))
CHARGER = ProviderCall(ChargeCard, NOBODY, GUARD)
VOIDER, REFUNDER = ProviderCall(VoidCharge, NOBODY, GUARD), ProviderCall(RefundCharge, NOBODY, GUARD)
OUTCOMES: dict[type, tuple[Performer[Any, Any], object]] = {
    ChargeCreated: (CHARGER, ChargeCreated("ch_1", "tok_ok")),
    ActionRequired: (CHARGER, ActionRequired("ch_1", "https://bank.example/1")),
    RefundPending: (REFUNDER, RefundPending()),
    RefundFailed: (REFUNDER, RefundFailed()),
    ChargeCaptured: (CHARGER, ChargeCaptured()),
    ChargeDeclined: (CHARGER, ChargeDeclined("card_declined")),
    ChargeVoided: (VOIDER, ChargeVoided()),
    ChargeRefunded: (REFUNDER, ChargeRefunded()),
    RefundedInParts: (REFUNDER, RefundedInParts()),
    CallRejected: (REFUNDER, CallRejected("no")),
}

# state, event -> next state, effect asked for, event emitted. It is written independently of the model's table.
MOVES: dict[tuple[str | None, type], tuple[str, Effect | None, str | None]] = {
    (None, ChargeRequested): ("pending", ChargeCard(amount_cents=1200, currency="EUR", payment_token="tok_ok"), None),
    (None, CancelRequested): ("voided", None, None),
    ("pending", DeadlinePassed): ("declined", None, None),
    ("pending", ChargeCaptured): ("captured", None, "payment.captured.v1"),
    ("pending", ChargeDeclined): ("declined", None, "payment.declined.v1"),
    ("pending", ChargeGivenUp): ("voiding", VoidCharge(), None),
    ("pending", CancelRequested): ("voiding", VoidCharge(), None),
    ("voiding", ChargeVoided): ("voided", None, "payment.voided.v1"),
    ("captured", CancelRequested): ("refunding", RefundCharge(), None),
    ("captured", RefundedInParts): ("refunded", None, "payment.refunded.v1"),
    ("refunding", ChargeRefunded): ("refunded", None, "payment.refunded.v1"),
    ("pending", ChargeCreated): (
        "pending",
        ChargeCard(amount_cents=9, currency="EUR", payment_token="tok_ok", provider_id="ch_1"),
        None,
    ),
    ("pending", ActionRequired): ("requires_action", None, "payment.action_required.v1"),
    ("requires_action", ChargeCaptured): ("captured", None, "payment.captured.v1"),
    ("requires_action", ChargeDeclined): ("declined", None, "payment.declined.v1"),
    ("requires_action", ChargeGivenUp): ("voiding", VoidCharge(), None),
    ("requires_action", CancelRequested): ("voiding", VoidCharge(), None),
    ("authorized", CancelRequested): ("voiding", VoidCharge(), None),
    ("authorized", ChargeCaptured): ("captured", None, "payment.captured.v1"),
    ("authorized", ChargeVoided): ("voided", None, "payment.voided.v1"),
    ("voiding", RefundPending): ("refund_pending", None, None),
    **{(state, RefundPending): ("refund_pending", None, None) for state in ("refunding", "refunded", "voided")},
    ("refund_pending", ChargeRefunded): ("refunded", None, "payment.refunded.v1"),
    **{(state, RefundFailed): ("refunding", RefundCharge(), None) for state in GIVING_BACK},
}
RECORDED = set(
    product(("voiding", "voided"), (ChargeCreated, ActionRequired, ChargeCaptured, ChargeDeclined, ChargeGivenUp))
)
IGNORED = {(state, CancelRequested) for state in ("declined", "expired", "saved", *GIVING_BACK)} | {
    (state, ChargeRequested) for state in get_args(Status)
}


async def given(transaction: Transaction, status: str | None, reason: str | None = None) -> Payment | None:
    """A payment in this state."""
    if status is None:
        return None
    payment = Payment(
        id=uuid7(),
        partition=1,
        status=status,
        reason=reason,
        customer="c",
        amount_cents=9,
        currency="EUR",
        email="e@x.example",
    )
    transaction.create(payment)
    await transaction.session.flush()
    return payment


async def when(transaction: Transaction, payment: Payment | None, event: type) -> Payment | None:
    """Let it happen. Returns the payment as it is then."""
    id_ = payment.id if payment else uuid7()
    if event is CancelRequested:
        await handle_request(CancelRequested(subject=id_), transaction)
    elif event is ChargeRequested:
        wanted = requested(id_, expires_in_seconds=60)
        await handle_request(replace(wanted, amount_cents=payment.amount_cents) if payment else wanted, transaction)
    elif event is DeadlinePassed:
        (await transaction.locked_or_draft(Payment, id_)).apply(DeadlinePassed(), transaction)
    elif event is ChargeGivenUp:
        await CHARGER.give_up(attempt_at(id_), transaction)
    else:
        performer, outcome = OUTCOMES[event]
        await apply_outcome(transaction, performer, attempt_at(id_), outcome)
    await transaction.prepare()
    return await transaction.locked(Payment, id_)


def requested(subject: UUID, *, expires_in_seconds: float) -> ChargeRequested:
    return ChargeRequested(
        subject=subject,
        customer="c",
        amount_cents=1200,
        currency="EUR",
        payment_token="tok_ok",
        email="c@example.com",
        expires_at=datetime.now(UTC) + timedelta(seconds=expires_in_seconds),
    )


def expected(state: str | None, event: type) -> tuple[str | None, Effect | None, str | None]:
    """What must come of it: a move, nothing, or a person's attention."""
    if (state, event) in MOVES:
        return MOVES[state, event]
    return (STAY if (state, event) in RECORDED | IGNORED else PARK), None, None


@pytest.mark.parametrize(("state", "event"), PAIRS, ids=str)
async def test_each_pair_does_what_the_table_says(transaction: Transaction, state: str | None, event: type) -> None:
    status, effect, emission = expected(state, event)
    before = await given(transaction, state)
    if status == PARK:
        with pytest.raises(ParkError):
            await when(transaction, before, event)
        return
    after = await when(transaction, before, event)
    assert after is not None
    assert after.status == (state if status == STAY else status)
    assert [request.effect for request in requests(transaction)] == ([effect] if effect else [])
    assert [one.type for one in emitted(transaction)] == ([emission] if emission else [])


async def test_an_expired_request_is_declined_and_not_charged(
    transaction: Transaction,
) -> None:
    subject = uuid7()
    await handle_request(requested(subject, expires_in_seconds=-1), transaction)
    payment = await transaction.locked(Payment, subject)
    assert payment is not None
    assert (payment.status, payment.reason) == ("declined", "expired")
    assert requests(transaction) == []
    assert [one.type for one in emitted(transaction)] == ["payment.declined.v1"]


@pytest.mark.parametrize("event", [ChargeVoided, RefundPending, RefundFailed])
async def test_giving_up_is_told_as_a_decline_because_its_subscribers_wait(
    transaction: Transaction, event: type
) -> None:
    payment = await given(transaction, "voiding", PROVIDER_UNAVAILABLE)
    await when(transaction, payment, event)
    assert [one.type for one in emitted(transaction)] == ["payment.declined.v1"]


def voids() -> float:
    return REGISTRY.get_sample_value("saga_compensations_total", {"step": "void_charge"}) or 0


@pytest.mark.parametrize("reason", [None, PROVIDER_UNAVAILABLE])
async def test_a_void_is_counted_as_a_compensation_however_it_is_told(
    transaction: Transaction, reason: str | None
) -> None:
    before = voids()
    await when(transaction, await given(transaction, "voiding", reason), ChargeVoided)
    metrics.count(transaction)
    assert voids() == before + 1


class Rejecting(Provider):
    """A provider that answers every charge with a 4xx: a rotated credential, a wrong route."""

    async def charge(self, key: UUID, body: dict[str, Any], id_: str | None = None) -> Charge:
        raise RejectedError(f"the provider responded 401 for {key}")


async def rejected_charge(transaction: Transaction, number: int) -> Payment:
    """A pending payment after this attempt at its charge was rejected."""
    payment = await given(transaction, "pending")
    assert payment is not None
    attempt = attempt_at(payment.id, number=number)
    charger = ProviderCall(ChargeCard, Rejecting("http://127.0.0.1:9", connections=1), GUARD)
    charge = ChargeCard(amount_cents=9, currency="EUR", payment_token="tok_ok")
    await apply_outcome(transaction, charger, attempt, await charger.perform(charge, attempt))
    return payment


async def test_a_charge_rejected_at_its_first_attempt_is_declined_and_the_customer_is_not_told_the_answer(
    transaction: Transaction,
) -> None:
    payment = await rejected_charge(transaction, number=1)
    assert (payment.status, payment.reason) == ("declined", "rejected")
    assert requests(transaction) == []
    assert [one.type for one in emitted(transaction)] == ["payment.declined.v1"]


async def test_a_charge_rejected_later_is_voided_because_an_earlier_attempt_may_have_taken_the_money(
    transaction: Transaction,
) -> None:
    payment = await rejected_charge(transaction, number=2)
    assert (payment.status, payment.reason) == ("voiding", PROVIDER_UNAVAILABLE)
    assert [request.effect for request in requests(transaction)] == [VoidCharge()]
    assert emitted(transaction) == []
    await when(transaction, payment, ChargeVoided)
    assert payment.status == "voided"
    assert [one.type for one in emitted(transaction)] == ["payment.declined.v1"]


async def test_a_decline_is_one_at_any_attempt(transaction: Transaction) -> None:
    payment = await given(transaction, "pending")
    assert payment is not None
    await apply_outcome(transaction, CHARGER, attempt_at(payment.id, number=2), ChargeDeclined("card_declined"))
    assert (payment.status, payment.reason) == ("declined", "card_declined")


class Wordless(Provider):
    """A provider that declines every charge, and does not say why."""

    async def charge(self, key: UUID, body: dict[str, Any], id_: str | None = None) -> Charge:
        return Charge(status="declined")


async def test_a_decline_without_a_reason_is_published(transaction: Transaction) -> None:
    payment = await given(transaction, "pending")
    assert payment is not None
    charger = ProviderCall(ChargeCard, Wordless("http://127.0.0.1:9", connections=1), GUARD)
    attempt, charge = attempt_at(payment.id), ChargeCard(amount_cents=9, currency="EUR", payment_token="tok_ok")
    await apply_outcome(transaction, charger, attempt, await charger.perform(charge, attempt))
    assert payment.status == "declined"
    assert [one.type for one in emitted(transaction)] == ["payment.declined.v1"]


async def test_cancelling_ends_the_charge_under_way(transaction: Transaction) -> None:
    payment = await given(transaction, "pending")
    await when(transaction, payment, CancelRequested)
    assert [request.supersedes for request in requests(transaction)] == ["charge"]


def test_the_table_is_total() -> None:
    assert {pair for pair in TRANSITIONS if not pair[1].__name__.startswith(OTHERS)} == set(PAIRS)


async def test_the_trigger_that_stamps_a_payment_costs_its_batch_no_round_trips(transaction: Transaction) -> None:
    await transaction.access.connect()
    assert "payments" not in transaction.access.catalog.opaque
