"""Holds, and cards that are saved without a charge: from a request to the fake provider, and back to the events."""

import time
from dataclasses import replace
from datetime import timedelta

import pytest

from chassis.data import ParkError
from chassis.effects import EffectSettings, effect_guard
from chassis.testing import apply_outcome, emitted, fire, requests, uuid7
from chassis.webhooks import Delivery
from quicksand_payment.core.effects import ProviderCall
from quicksand_payment.core.handlers import check_charge, handle_request, timers
from quicksand_payment.core.inputs import (
    CancelRequested,
    CaptureRequested,
    ChargeRequested,
    HoldRequested,
    RefundRequested,
    SaveCardRequested,
)
from quicksand_payment.fakes import FakeProvider
from quicksand_payment.gateways.interface import Gateway, RejectedError
from quicksand_payment.models import Payment

GUARD = effect_guard("provider", EffectSettings())
BODY = {"amount_cents": 5000, "currency": "EUR", "payment_token": "tok_ok"}


class Rental:
    """Handles requests about one subject. Each method performs the effects, and returns the new events by name."""

    def __init__(self, transaction):
        self.transaction, self.provider, self.subject = transaction, FakeProvider(), uuid7()
        self._performed = self._published = 0

    async def hold(self, kind=HoldRequested, **options):
        return await self.handle(kind(subject=self.subject, customer="ann", **BODY | options))

    async def save(self, card):
        return await self.handle(SaveCardRequested(subject=self.subject, customer="ann", payment_token=card))

    async def capture(self, cents):
        return await self.handle(CaptureRequested(subject=self.subject, amount_cents=cents))

    async def cancel(self):
        return await self.handle(CancelRequested(subject=self.subject))

    async def webhook(self):
        await check_charge(Delivery("1", self.transaction.now, "charge.updated", self.subject, {}), self.transaction)
        return await self.handle()

    async def wait(self, **time):
        await fire(self.transaction, timers, after=timedelta(**time))
        return await self.handle()

    async def handle(self, *wanted):
        for each in wanted:
            await handle_request(each, self.transaction)
        while waiting := requests(self.transaction)[self._performed :]:
            self._performed, each = self._performed + 1, waiting[0]
            performer = ProviderCall(type(each.effect), self.provider, GUARD)
            outcome = await performer.perform(each.effect, each.attempt)
            if each.effect.kind not in [later.supersedes for later in waiting[1:]]:
                await apply_outcome(self.transaction, performer, each.attempt, outcome)
        new, self._published = emitted(self.transaction)[self._published :], len(emitted(self.transaction))
        return {each.type.split(".")[1]: each.event for each in new}

    def ledger(self):
        return [(entry.kind, entry.amount_cents) for entry in self.provider.ledger]

    def end_time(self):
        key = str(self.subject)
        self.provider.charges[key] = replace(self.provider.charges[key], held_until=time.time())


@pytest.fixture
def rental(transaction):
    return Rental(transaction)


@pytest.fixture
async def held(rental):
    [(name, event)] = (await rental.hold(reference="deposit")).items()
    assert (name, event.amount_cents, event.reference) == ("authorized", 5000, "deposit")
    assert event.held_until == (await rental.provider.look_up(rental.subject)).held_until
    return rental


async def test_a_smaller_capture_is_a_charge_of_that_amount(held):
    assert (await held.capture(1600))["captured"].amount_cents == 1600
    too_much = RefundRequested(subject=held.subject, key="a", amount_cents=1601)
    assert (await held.handle(too_much))["refund_rejected"].reason == "exceeds_charge"

    assert (await held.cancel())["refunded"].amount_cents == 1600
    assert held.ledger() == [("hold", 5000), ("capture", 1600), ("refund", 1600)]


async def test_more_than_the_hold_is_rejected_and_the_hold_lasts(held):
    assert (await held.capture(5001))["capture_rejected"].reason == "exceeds_hold"
    assert [*await held.capture(5000)] == ["captured"]
    assert [*await held.capture(5001)] == ["capture_rejected"], "its repeat raises no alarm"


async def test_repeats_are_duplicates_only_if_they_ask_for_the_same(held):
    await held.capture(1600)

    assert await held.hold() == await held.capture(1600) == {}
    assert "captured once" in (await held.capture(1700))["repeat_rejected"].reason
    assert "a charge was requested after a hold" in (await held.hold(ChargeRequested))["repeat_rejected"].reason


async def test_a_cancellation_releases_the_hold(held):
    assert [*await held.cancel()] == ["voided"]
    assert (await held.capture(1600))["capture_rejected"].reason == "not_held"
    assert held.ledger() == [("hold", 5000), ("void", 0)]


async def test_a_cancellation_that_races_the_capture_keeps_nothing(held):
    capture = CaptureRequested(subject=held.subject, amount_cents=1600)

    assert [*await held.handle(capture, CancelRequested(subject=held.subject))] == ["voided", "capture_rejected"]
    assert held.ledger() == [("hold", 5000), ("capture", 1600), ("refund", 1600), ("void", 0)]


async def test_a_hold_is_polled_only_once_its_time_is_over(held):
    assert await held.wait(days=6) == {}
    assert len(requests(held.transaction)) == 1

    held.end_time()
    assert [*await held.wait(days=8)] == ["hold_expired"]


async def test_a_capture_that_comes_too_late_is_rejected_as_is_a_renewal_with_another_card(held):
    held.end_time()

    assert [*await held.capture(1600)] == ["hold_expired", "capture_rejected"]
    assert [*await held.hold(payment_token="tok_3ds")] == ["repeat_rejected"]


async def test_a_subject_saves_one_card(rental):
    await rental.save("tok_ok")

    assert [*await rental.save("tok_3ds")] == ["repeat_rejected"]


@pytest.mark.parametrize(
    ("answer", "events"), [("confirm", ["authorized", "captured"]), ("reject", ["declined", "capture_rejected"])]
)
async def test_an_early_capture_waits_for_the_customer(rental, answer, events):
    assert [*await rental.hold(payment_token="tok_3ds")] == ["action_required"]
    assert await rental.capture(1600) == {}
    getattr(rental.provider, answer)(rental.subject)

    assert [*await rental.webhook()] == events


async def test_after_the_provider_has_rejected_a_capture_another_can_follow(held, monkeypatch):
    async def reject(*_):
        raise RejectedError("the amount is too small")

    with monkeypatch.context() as patch:
        patch.setattr(held.provider, "capture", reject)
        assert (await held.capture(1))["capture_rejected"].reason == "rejected"
    assert [*await held.capture(1600)] == ["captured"]


@pytest.mark.parametrize(("cents", "events"), [(1500, []), (1600, ["capture_rejected"])])
async def test_a_persons_capture_is_followed(held, cents, events):
    await held.provider.capture(held.subject, None, 1500)

    assert (await held.webhook())["captured"].amount_cents == 1500
    assert [*await held.capture(cents)] == events


async def test_after_a_restore_the_events_come_in_their_usual_sequence(rental):
    await rental.provider.hold(rental.subject, BODY)
    await rental.provider.capture(rental.subject, None, 1600)
    await rental.provider.refund(rental.subject)

    events = await rental.hold()

    assert [*events] == ["authorized", "captured", "externally_refunded", "refunded"]
    assert [each.amount_cents for each in events.values()] == [5000, 1600, 1600, 1600]


async def test_a_saved_card_moves_no_money_and_takes_a_hold(rental):
    assert [*await rental.save("tok_3ds")] == ["action_required"]
    rental.provider.confirm(rental.subject)
    [saved] = (await rental.webhook()).values()
    assert (await rental.save("tok_3ds"), await rental.cancel(), rental.ledger()) == ({}, {}, [])
    assert (await rental.transaction.locked(Payment, rental.subject)).status == "saved"

    rental.subject = uuid7()
    assert [*await rental.hold(payment_token=saved.payment_token, off_session=True)] == ["authorized"]


async def test_a_hold_publishes_its_saved_card_once(rental):
    assert [*await rental.hold(save_card=True), *await rental.capture(1)] == ["card_saved", "authorized", "captured"]


@pytest.mark.parametrize("call", ["hold", "save_card"])
async def test_a_gateway_without_the_call_charges_nothing(rental, call):
    setattr(rental.provider, call, getattr(Gateway, call).__get__(rental.provider))

    with pytest.raises(ParkError, match=f"implement {call}"):
        await (rental.hold() if call == "hold" else rental.save("tok_ok"))
    assert rental.provider.charges == {}


async def test_a_mistake_in_a_captures_mapping_is_parked(rental):
    with pytest.raises(ParkError, match="or a CancelRequested to take nothing"):
        await rental.capture(0)
    with pytest.raises(ParkError, match="has no hold to capture"):
        await rental.capture(1600)


@pytest.mark.parametrize(
    ("batch", "events"),
    [
        ("hold capture", ["authorized", "captured"]),
        ("hold cancel", ["voided"]),
        ("cancel hold capture", ["capture_rejected"]),
        ("cancel charge", []),
        ("charge cancel", ["voided"]),
    ],
)
async def test_requests_of_one_batch_see_each_other(rental, batch, events):
    wanted = {
        "charge": ChargeRequested(subject=rental.subject, customer="ann", **BODY),
        "hold": HoldRequested(subject=rental.subject, customer="ann", **BODY),
        "capture": CaptureRequested(subject=rental.subject, amount_cents=1600),
        "cancel": CancelRequested(subject=rental.subject),
    }

    assert [*await rental.handle(*(wanted[name] for name in batch.split()))] == events
