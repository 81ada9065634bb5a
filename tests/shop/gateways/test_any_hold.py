"""The property test of a hold: whatever happens until it ends, the payment and its events agree with the account.

Each seed is one history. `HISTORIES=500` runs more of them.
"""

import os
import random
from contextlib import suppress
from datetime import datetime
from functools import partial
from uuid import uuid5

import pytest
import stripe

from gateways.account import HOLD_SECONDS, MINIMUM
from gateways.subject import DEPOSIT, PRICE, Subject
from quicksand.system.system import started
from quicksand_payment.core import decision
from quicksand_payment.core.calls import CaptureHold
from quicksand_payment.gateways import stripe as stripe_gateway
from quicksand_payment.gateways.interface import Charge
from quicksand_payment.models import Payment

STEPS = 9


class History:
    def __init__(self, subject, seed):
        self.subject, self.system, self.stripe = subject, subject.system, subject.stripe
        self.chance = random.Random(seed)  # noqa: S311  repeatable, and no secret
        # The gateway voids a subject of the last minutes without a search. After a restore, `reconcile` finds those.
        subject.id = uuid5(subject.id, "of unknown age")
        self.requests, self.done = [], []
        self.stripe.expiry_reason = ("expired", "automatic")[seed % 2]
        self.cents = self.chance.choice([PRICE, PRICE, DEPOSIT])
        self.captures, self.by_hand, self.backup = set(), None, None

    def __repr__(self):
        return f"{self.done}, {self.stripe.intents}"

    async def play(self):
        self.stripe.responses_to_lose = self.chance.choice([0, 1, 2])
        card = await self.subject.save_card() if self.chance.random() < 0.5 else "pm_card"
        self.stripe.wants_confirmation = self.chance.random() < 0.3
        await self.save()
        self.request(partial(self.subject.hold, card))
        self.stripe.responses_to_lose = self.chance.choice([0, 0, 1, 2])
        await self.system.settle()
        weights = {
            self.capture: self.chance.choice([0, 3, 3]),
            self.capture_wrongly: 1,
            self.cancel: self.chance.choice([0, 1]),
            self.confirm: 3,
            self.capture_by_hand: 0.4,
            self.release_by_hand: 0.4,
            self.deliver_webhook: 2,
            self.lose_responses: 2,
            self.wait: 2,
            self.save: 1,
            self.restore: 1,
        }
        for step in self.chance.choices([*weights], [*weights.values()], k=STEPS):
            self.done.append(step.__name__)
            await step()
            if self.chance.random() < 0.7:
                await self.system.settle()
        self.stripe.responses_to_lose = 0
        await self.system.advance(seconds=11)
        await self.confirm()
        await self.system.advance(seconds=HOLD_SECONDS + 60)  # no webhook comes

    def request(self, send):
        self.requests.append(send)
        send()

    async def capture(self, cents=None):
        self.captures.add(cents or self.cents)
        self.request(partial(self.subject.capture, cents or self.cents))

    async def capture_wrongly(self):
        await self.capture(self.chance.choice([DEPOSIT + 1, MINIMUM - 1, 700]))

    async def cancel(self):
        self.request(self.subject.cancel)

    async def confirm(self):
        if self.stripe.intents and self.stripe.intent["status"] == "requires_action":
            self.stripe.approve()

    async def capture_by_hand(self):
        with suppress(stripe.InvalidRequestError):
            self.by_hand = self.stripe.capture(1500)["amount_received"]

    async def release_by_hand(self):
        if self.stripe.intent["status"] == "requires_capture":
            self.stripe.cancel()

    async def deliver_webhook(self):
        await self.subject.webhook("payment_intent.updated")

    async def lose_responses(self):
        self.stripe.responses_to_lose = self.chance.randint(1, 2)

    async def wait(self):
        if (seconds := self.chance.choice([1, 6, 6, HOLD_SECONDS])) == HOLD_SECONDS:
            self.done.append("expiry")
        await self.system.advance(seconds=seconds)

    async def save(self):
        self.backup = await self.subject.backup()

    async def restore(self):
        await self.system.settle()
        await self.subject.restore(self.backup)
        for send in self.requests:
            send()
        await self.system.settle()


async def check_history(subject, seed):
    history, account = History(subject, seed), subject.stripe
    await history.play()

    payment, intent = await subject.payment(), account.intent
    taken, is_cancelled = intent["amount_received"], "cancel" in history.done
    is_cancelled |= "restore" in history.done and payment["reason"] == "provider_unavailable"  # past its deadline
    assert (await subject.rows("parked"), await subject.findings()) == ([], []), history
    assert intent["status"] in ("succeeded", "canceled"), history
    assert taken in (0, history.by_hand, *history.captures), history
    if "capture" in history.done and not {"cancel", "release_by_hand", "expiry", "restore"} & {*history.done}:
        assert taken, history
    assert account.total("succeeded") == (taken if is_cancelled else 0), history
    if taken and not is_cancelled:
        assert (payment["status"], payment["amount_cents"]) == ("captured", taken), history
        assert {each["amount_cents"] for each in subject.published("captured")} == {taken}, history
    else:
        assert payment["status"] in ("declined", "voided", "expired", "refunded"), history
    if "restore" not in history.done:  # a restored payment does not know what it has published since
        check_events(history, payment)


def check_events(history, payment):
    """The last word is true, and every capture has its answer."""
    subject, account = history.subject, history.stripe
    last_word = {"expired": "hold_expired"}.get(payment["status"], payment["status"])
    assert len(subject.published(last_word)) == 1, history
    has_expired = "cancellation_reason" in account.intent
    if not has_expired or (subject.published("authorized") and "cancel" not in history.done):
        assert bool(subject.published("hold_expired")) == has_expired, history
    assert len(subject.published("authorized")) in ((1,) if subject.published("captured") else (0, 1)), history
    for each in subject.published("authorized") if account.intent["status"] == "canceled" else ():
        assert datetime.fromisoformat(each["held_until"]).timestamp() == account.held_until, history
    answered = {each["amount_cents"] for name in ("captured", "capture_rejected") for each in subject.published(name)}
    repeats = " ".join(each["reason"] for each in subject.published("repeat_rejected"))
    assert all(f"of {cents / 100:.2f} EUR was" in repeats for cents in history.captures - answered), history


@pytest.mark.parametrize("seed", range(int(os.environ.get("HISTORIES") or 12)))
async def test_at_rest_the_hold_has_ended_as_the_account_says(subject, seed):
    await check_history(subject, seed)


def without_early_captures(payment, records, cause, *rest, calls=decision._calls):
    found = calls(payment, records, cause, *rest)
    return [call for call in found if not (isinstance(cause, Charge) and isinstance(call.effect, CaptureHold))]


FAULTS = {
    "an early capture is forgotten": (decision, "_calls", without_early_captures),
    "a capture in part counts in full": (stripe_gateway, "_taken", lambda move: move.amount),
    "an expiry needs its webhook": (Payment, "is_polled", property(lambda payment: bool(payment.waiting_for))),
    "a capture after the hold's end gets no event": (decision, "UNCAPTURED", ()),
}


@pytest.mark.long
@pytest.mark.timeout(600)
@pytest.mark.parametrize("fault", FAULTS)
async def test_some_history_finds_a_planted_fault(system_host, monkeypatch, fault):
    async def check_histories():
        for seed in range(200):
            async with started(system_host) as system:
                with system.paused("order"), system.paused("notification"), monkeypatch.context() as patch:
                    await check_history(Subject(system, patch), seed)

    monkeypatch.setattr(*FAULTS[fault])
    with pytest.raises(AssertionError):
        await check_histories()


@pytest.mark.parametrize("end", ["capture", "cancel"])
async def test_a_hold_that_has_ended_leaves_no_timer(subject, end):
    subject.hold()
    await subject.system.settle()
    assert await subject.rows("timers")

    getattr(subject, end)()
    await subject.system.settle()
    assert await subject.rows("timers") == []


@pytest.mark.parametrize("was_captured", [True, False])
@pytest.mark.parametrize("is_hold_lost", [True, False])
async def test_rejected_captures_and_their_successor_may_be_repeated_together(subject, is_hold_lost, was_captured):
    subject.id = uuid5(subject.id, "of unknown age")
    empty, amounts = await subject.backup(), (MINIMUM - 1, MINIMUM - 2, PRICE)
    subject.hold()
    await subject.system.settle()
    backup = await subject.backup()
    for cents in amounts if was_captured else amounts[:-1]:
        subject.capture(cents)
        await subject.system.settle()

    await subject.restore(empty if is_hold_lost else backup)
    subject.hold()
    for cents in amounts:
        subject.capture(cents)
    await subject.system.advance(seconds=30)

    assert (subject.stripe.intent["amount_received"], subject.published("repeat_rejected")) == (PRICE, [])
    assert ((await subject.payment())["status"], await subject.rows("timers")) == ("captured", [])


async def test_captures_that_wait_behind_a_successful_one_are_each_rejected(subject):
    subject.hold()
    for cents in (PRICE, 700, 800):
        subject.capture(cents)
    await subject.system.advance(seconds=30)

    assert (subject.stripe.intent["amount_received"], len(subject.published("repeat_rejected"))) == (PRICE, 2)


async def test_a_new_capture_does_not_overtake_a_waiting_one(subject):
    subject.hold()
    for cents in (MINIMUM - 1, 700):
        subject.capture(cents)
    await subject.system.advance(seconds=1)
    assert subject.published("capture_rejected")
    subject.capture(800)
    await subject.system.advance(seconds=30)

    assert (subject.stripe.intent["amount_received"], len(subject.published("repeat_rejected"))) == (700, 1)


async def test_a_capture_that_waits_for_a_hold_that_ends_unpaid_is_no_repeat(subject):
    subject.hold()
    for cents in (DEPOSIT, 700):
        subject.capture(cents)
    subject.cancel()
    await subject.system.advance(seconds=30)

    assert (len(subject.published("capture_rejected")), subject.published("repeat_rejected")) == (2, [])


@pytest.mark.parametrize("reason", ["expired", "automatic"])
async def test_both_of_stripes_reasons_are_an_expiry(subject, reason):
    subject.stripe.expiry_reason = reason
    subject.hold()
    await subject.system.advance(seconds=HOLD_SECONDS + 10)

    assert len(subject.published("hold_expired")) == 1
