"""A stateful property test: whatever customers, banks, staff and operators do, the payment ends equal to the account.

Each seed is one history. `HISTORIES=500` runs more of them. test_any_hold.py has what can happen before a capture.
"""

import os
import random
from functools import partial
from operator import attrgetter
from uuid import uuid5

import pytest

from chassis.effects import request
from gateways.account import MINIMUM, PART
from gateways.subject import PRICE, Subject
from payment import balance, decision, effects, handlers
from payment.calls import RefundPart
from payment.gateway import Gateway
from payment.inputs import RefundedInParts, RefundFailed
from payment.stripe_gateway import StripeGateway
from quicksand.system.system import started

PARTS = {"a": 900, "b": 500, "c": 1500, "d": 2000}  # together they exceed the charge
STEPS = 16
DISPUTE = {  # the statuses that can follow each
    None: ("warning_needs_response", "needs_response"),
    "warning_needs_response": ("warning_closed", "needs_response"),
    "needs_response": ("won", "lost"),
}


class History:
    def __init__(self, subject, seed):
        self.subject, self.system, self.stripe = subject, subject.system, subject.stripe
        self.chance = random.Random(seed)  # noqa: S311  repeatable, and no secret
        self.failure_rate = self.chance.choice([0, 0.3, 0.8])
        self.requests = []  # every request so far, for a repeat after a restore
        self.has_webhook = False  # one is on its way
        self.is_about_dispute = False
        self.backup = None
        self.retries = 0
        self.is_hold = seed % 3 == 2
        self.done = []

    def __repr__(self):
        return f"{self.done}, refunds: {self.stripe.refunds}"

    async def play(self):
        if self.is_hold:  # of a saved card. Its capture in part must then behave as a charge
            self.request(partial(self.subject.hold, await self.subject.save_card()))
            self.request(self.subject.capture)
        else:
            self.request(self.subject.charge)
        self.stripe.responses_to_lose = self.chance.choice([0, 0, 1, 2])
        await self.system.advance(seconds=6 if self.is_hold else 3)
        await self.save()
        weights = {
            self.credit: 4,
            self.cancel: 1,
            self.end_pending: 3,
            self.fail_late: 3,
            self.refund_by_hand: 1,
            self.dispute: self.chance.choice([0, 2]),
            self.deliver_webhook: 3,
            self.lose_responses: 1,
            self.unreadable: 1,
            self.wait: 2,
            self.operate: 4,
            self.save: 1,
            self.restore: 1,
        }
        for step in self.chance.choices([*weights], [*weights.values()], k=STEPS):
            self.stripe.statuses = [self.status() for _ in range(8)]
            self.done.append(step.__name__)
            await step()
            if self.chance.random() < 0.7:
                await self.system.settle()

    def status(self):
        return "failed" if self.chance.random() < self.failure_rate else self.chance.choice(["pending", "succeeded"])

    def request(self, send, *arguments):
        self.requests.append((send, arguments))
        send(*arguments)

    def refunds(self, status):
        return [each for each in self.stripe.refunds if each["status"] == status]

    async def credit(self):
        self.request(self.subject.credit, *self.chance.choice([*PARTS.items()]))

    async def cancel(self):
        self.request(self.subject.cancel)

    async def end_pending(self):
        for refund in self.refunds("pending")[:1]:
            refund["status"] = "failed" if self.chance.random() < self.failure_rate else "succeeded"
            self.has_webhook |= self.chance.random() < 0.5  # polls make up for a lost one

    async def fail_late(self):
        if succeeded := self.refunds("succeeded"):
            self.chance.choice(succeeded)["status"], self.has_webhook = "failed", True

    async def refund_by_hand(self):
        if self.stripe.left and self.stripe.is_refundable:
            self.stripe.refund(min(self.stripe.left, self.chance.choice([300, 900, PRICE])))
            self.has_webhook = True

    async def dispute(self):
        if following := DISPUTE.get(self.stripe.disputes[0]["status"] if self.stripe.disputes else None):
            self.stripe.dispute(self.chance.choice(following), self.chance.choice([PRICE, PRICE, 1000]))
            self.has_webhook = self.is_about_dispute = True

    async def deliver_webhook(self):
        type_ = "charge.dispute.updated" if self.is_about_dispute else "refund.updated"
        self.has_webhook = self.is_about_dispute = False
        await self.subject.webhook(type_)

    async def lose_responses(self):
        self.stripe.responses_to_lose = self.chance.randint(1, 2)

    async def unreadable(self):
        self.stripe.is_readable = False
        await self.deliver_webhook()
        await self.system.settle()
        self.stripe.is_readable = True

    async def wait(self):
        await self.system.advance(seconds=self.chance.choice([1, 6, 20]))

    async def operate(self):
        """Do what the latest dead letter says."""
        await self.subject.replay()  # the amount may be out of date
        if not (cents := await self.subject.asked_cents()):
            return
        how = self.chance.choice(["retry", "refunded", "repaid"]) if self.stripe.is_refundable else "repaid"
        self.done.append(f"{how} {cents}")
        self.retries += how == "retry"
        if how == "refunded":
            self.stripe.refund(cents)
            self.has_webhook = True
        await self.subject.resolve(how)
        for step in (self.restore, self.cancel):  # either could pay the money again, and would seldom follow by chance
            if self.chance.random() < 0.4:
                self.done.append(step.__name__)
                await step()

    async def save(self):
        self.backup = await self.subject.backup()

    async def restore(self):
        await self.system.settle()
        while any(each["open"] and each["kind"] == "note" for each in await self.subject.rows("effects")):
            await self.system.advance(seconds=5)  # the manual says that a statement is safe once this call is made
        await self.subject.restore(self.backup)
        for send, arguments in self.requests:
            send(*arguments)
        self.has_webhook, self.is_about_dispute = True, bool(self.stripe.disputes)

    async def come_to_rest(self):
        """The bank and the network recover, and every webhook that was not lost arrives."""
        self.failure_rate, self.stripe.statuses, self.stripe.responses_to_lose = 0, [], 0
        await self.system.advance(seconds=11)
        while self.refunds("pending"):
            await self.end_pending()
        while self.stripe.disputes and self.stripe.disputes[0]["status"] in DISPUTE:  # end it, but open none
            await self.dispute()
        if self.has_webhook:
            await self.deliver_webhook()
        await self.system.advance(minutes=5)


@pytest.mark.parametrize("seed", range(int(os.environ.get("HISTORIES") or 12)))
async def test_at_rest_the_payment_equals_the_account(subject, seed):
    await check_history(subject, seed)


def without(move, *, when=lambda _: True):
    """Replaces the table of moves by one that lacks this move."""
    table = decision._move

    def lacking(payment, *rest):
        found = table(payment, *rest)
        return None if isinstance(found, move) and when(payment) else found

    return decision, "_move", lacking


async def no_disputes(*_):
    return []


FAULTS = {
    "a cancellation refunds what was repaid": (
        balance.Balance,
        "may_refund_all",
        property(lambda sums: not sums.unresolved_cents),
    ),
    "a failed part is tried again by itself": (balance, "MAX_FAILED_REFUNDS", 9),
    "an unreadable charge is forgotten": (decision, "_after_unreadable", lambda *_: None),
    "a part gets no call": (
        handlers,
        "request",
        lambda *call, **more: isinstance(call[2], RefundPart) or request(*call, **more),
    ),
    "a refund that fails late stays done": without(RefundFailed, when=lambda payment: payment.status == "refunded"),
    "a part is forgotten if the refund that included it fails": without(RefundFailed, when=attrgetter("has_parts")),
    "a rejected request is a declined card": (effects, "REJECTED", "card_declined"),
    "a full refund by hand leaves it captured": without(RefundedInParts),
    "a partial refund by hand is not recorded": (balance, "_external_cents", lambda *_: 0),
    "a restore forgets what an operator has said": (StripeGateway, "add_notes", Gateway.add_notes),
    "a chargeback shows nowhere": (StripeGateway, "disputes", no_disputes),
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


async def check_history(subject, seed):
    history, stripe = History(subject, seed), subject.stripe
    if seed % 12 == 11:
        await check_rejection(subject, history.chance.randrange(1, MINIMUM))
        return
    await history.play()
    await history.come_to_rest()
    assert await subject.letters() or not await subject.findings(), history
    assert await subject.letters() or not (await subject.payment())["owed_cents"], history
    for _ in range(len(PARTS) + 2):
        if await subject.letters():
            await history.operate()
            await history.come_to_rest()
    assert await subject.rows("parked") == [], history

    payment, parts = await subject.payment(), await subject.rows("partial_refunds")
    assert [each["status"] for each in stripe.intents.values()] == ["succeeded"]
    assert stripe.excesses == [], history
    assert await subject.findings() == [], history
    assert (payment["refunding_cents"], payment["owed_cents"], payment["repaid_cents"]) == (0, 0, stripe.repaid), (
        history
    )
    check_parts(history, parts)
    check_customer(history, payment, parts)
    check_events(history, payment, parts)


async def check_rejection(subject, cents):
    """The provider rejects a total below its minimum, and tries no card."""
    subject.charge(cents=cents)
    await subject.system.settle()
    assert ([each["reason"] for each in subject.published("declined")], subject.stripe.intents) == (["rejected"], {})


def check_parts(history, parts):
    """Each part is refunded at most once, and is recorded as the account has it."""
    recorded = {str(part["id"]): part["amount_cents"] for part in parts if part["status"] == "succeeded"}
    made = [(each["metadata"].get(PART), each["amount"]) for each in history.refunds("succeeded")]
    assert sorted(each for each in made if each[0]) == sorted(recorded.items()), history
    for part in parts:
        assert len(history.stripe.attempts(part["id"])) <= 3 + history.retries, history


def check_customer(history, payment, parts):
    """The customer has received every accepted part, or everything after a cancellation."""
    subject, stripe = history.subject, history.stripe
    received = stripe.total("succeeded") + stripe.repaid + stripe.charged_back
    assert (payment["charged_back_cents"], payment["excess_cents"]) == (
        stripe.charged_back,
        max(0, received - PRICE),
    ), history
    assert payment["refunded_cents"] == sum(part["amount_cents"] for part in parts), history
    if received >= PRICE or payment["status"] != "captured" or (subject.cancel, ()) in history.requests:
        assert (payment["status"], received >= PRICE) == ("refunded", True), history
    else:
        others = sum(each["amount"] for each in history.refunds("succeeded") if PART not in each["metadata"])
        assert (payment["external_cents"], received >= min(PRICE, payment["refunded_cents"])) == (others, True), history


def check_events(history, payment, parts):
    """Every request has its event, and the last word about a debt is that it is settled."""
    subject, stored = history.subject, {part["id"] for part in parts}
    done, rejected = (
        {each["key"] for each in subject.published(name)} for name in ("partially_refunded", "refund_rejected")
    )
    for key in {arguments[0] for _, arguments in history.requests if arguments}:
        assert key in (done if uuid5(subject.id, key) in stored else rejected), history
    assert bool(subject.published("dispute_closed")) == bool(history.stripe.disputes), history
    names = [each.type for each in history.system.events if "refund_owed" in each.type or "refund_settled" in each.type]
    if "restore" not in history.done:  # a restored payment does not know what it has published since
        sums = [0, *(each["amount_cents"] for each in subject.published("externally_refunded"))]
        assert sums[-1] == payment["external_cents"], history
        assert names[-1:] in ([], ["payment.refund_settled.v1"]), history
