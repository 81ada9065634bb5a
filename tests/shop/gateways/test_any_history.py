"""A stateful property test: whatever customers, banks, staff and operators do, the payment ends equal to the account.

Each seed is one history. `HISTORIES=500` runs more of them. test_any_hold.py has what can happen before a capture.
"""

import os
import random
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from uuid import uuid5

import pytest
import stripe

from chassis.effects import request
from chassis.testing import uuid7
from gateways.account import MINIMUM, PART
from gateways.subject import PRICE, Subject
from quicksand.system.system import started
from quicksand_payment.commands import resolve
from quicksand_payment.core import balance, controller, decision, effects, handlers
from quicksand_payment.core.calls import RefundPart
from quicksand_payment.core.inputs import RefundedInParts, RefundFailed
from quicksand_payment.gateways.interface import ANY_REFUND, Gateway
from quicksand_payment.gateways.stripe import StripeGateway
from quicksand_payment.models import Payment
from quicksand_payment.settlement import books

PARTS = {"a": 900, "b": 500, "c": 1500, "d": 2000, "e": 900}  # together they exceed the charge
STEPS = (2, 12, 24)
# Chance seldom leads to these states, so some histories begin in one. Each step is a method of `History`, and its
# arguments.
DEBT, PAID, REPORT = ["failing_credit", "a"], ["pay", "repaid"], ["operate"]
OPENINGS = {
    1: [DEBT, PAID, ["cancel"], ["dispute", "lost", PRICE], ["deliver_webhook"]],
    2: [["refund_by_hand", 1000], DEBT, ["pay", "refunded"], REPORT, ["fail_latest"]],
    3: [["refund_by_hand", 2500, "pending"], ["credit", "a"], PAID, REPORT, ["fail_latest"]],
    4: [DEBT, PAID, REPORT, ["failing_credit", "e"], ["repeat"]],
    5: [["dispute", "needs_response", 900], ["credit", "a"], ["dispute", "lost"], ["deliver_webhook"]],
    6: [["dispute", "lost", PRICE - 38], ["deliver_webhook"]],
    7: [["credit", "a"], ["fail_latest", True]],
    9: [DEBT, ["refund_by_hand", PRICE], ["deliver_webhook"]],
}
WHOLE, PARTIAL = (
    (PRICE, PRICE - 38, PRICE + 41),
    (900, 1000, 2000),
)  # a dispute's amounts; exchange rates change the first
UNNOTED = "SELECT 1 FROM effects WHERE kind = 'note' AND (open OR outcome = 'parked')"
DISPUTE = {  # the statuses that can follow each
    None: ("warning_needs_response", "needs_response"),
    "warning_needs_response": ("warning_closed", "needs_response"),
    "needs_response": ("won", "lost"),
}


@dataclass
class Task:
    """A command that the operator has read in a dead letter."""

    name: str
    cents: int
    is_question: bool  # about a chargeback
    how: str | None = None  # what the operator has done since
    refund: dict | None = None
    is_reported: bool = False


class Operator:
    """A person, who reads a dead letter, pays later, reports later still, and sometimes repeats a command.

    They replay only a letter that has no command, and remember the names of the debts that they have paid.
    """

    def __init__(self, history):
        self.history, self.subject, self.stripe = history, history.subject, history.stripe
        self.tasks, self.retries = {}, 0

    async def work(self):
        """Take the next step of the oldest task, or look for a new one."""
        if task := next((each for each in self.tasks.values() if not each.is_reported), None):
            await (self.report(task) if task.how else self.pay(task))
        else:
            await self.read()

    async def read(self):
        letters, asked = "".join(await self.subject.letters()), await self.subject.asked()
        if letters and not asked:
            await self.subject.replay()
        for name, cents in asked.items():
            if name in self.tasks and self.tasks[name].how:  # the statement is lost, or needs the refund's id
                await self.report(self.tasks[name], is_exact=True)
            else:
                self.tasks[name] = Task(name, cents, "exchange rate" in letters)

    async def pay(self, task, how=None):
        task.how = how or self.history.chance.choice(["retry", "refunded", "repaid"])
        if task.is_question:
            task.how = "whole" if self.stripe.disputes[0]["amount"] in WHOLE else "partial"
        elif task.how == "refunded":
            try:
                task.refund, self.history.has_webhook = self.stripe.refund(task.cents), True
            except stripe.InvalidRequestError:
                task.how = "repaid"
        self.history.done.append(f"{task.how} {task.name[-12:]}")

    async def report(self, task, *, is_exact=False):
        refund = task.refund["id"] if task.refund and is_exact else None
        # A retry is an order, and may come too late. A restore may have lost the chargeback that is asked about.
        with suppress(*[resolve.NotResolvedError] * (task.how == "retry" or task.is_question)):
            await self.subject.resolve(task.how, task.cents, task.name, refund)
        task.is_reported = True
        self.stripe.repaid = sum(
            each.cents for each in self.tasks.values() if each.how == "repaid" and each.is_reported
        )
        if task.how == "retry":
            self.retries += 1
            del self.tasks[task.name]

    async def repeat(self):
        if reported := [each for each in self.tasks.values() if each.is_reported]:
            await self.report(self.history.chance.choice(reported))

    async def finish(self):
        """Report all that is paid, answer what is no request for money, and begin nothing new."""
        for task in [each for each in self.tasks.values() if each.how and not each.is_reported]:
            await self.report(task)
        for _ in range(3):
            await self.history.come_to_rest()
            await self.read()
            for task in [each for each in self.tasks.values() if each.is_question and not each.how]:
                await self.pay(task)
                await self.report(task)
        await self.history.come_to_rest()


class History:
    def __init__(self, subject, seed):
        self.subject, self.system, self.stripe = subject, subject.system, subject.stripe
        self.chance = random.Random(seed)  # noqa: S311  repeatable, and no secret
        self.failure_rate = self.chance.choice([0, 0.3, 0.8, 0.8])
        self.requests = []  # every request so far, for a repeat after a restore
        self.has_webhook = False  # one is on its way
        self.is_about_dispute = False
        self.has_lost_failure = False  # the webhook of a refund that had succeeded
        self.backup = None
        self.operator = Operator(self)
        self.is_hold = self.chance.random() < 0.3
        self.opening = OPENINGS.get(seed % 12, ())
        self.is_disputed_at_once = seed % 12 == 8 and not self.is_hold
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
        if self.is_disputed_at_once:
            await self.dispute_at_once()
        await self.system.advance(seconds=6 if self.is_hold else 3)
        await self.save()
        self.stripe.responses_to_lose = 0
        for name, *arguments in self.opening:
            self.done.append(name)
            await getattr(self, name)(*arguments)
            await self.system.settle()
        weights = {
            self.credit: 4,
            self.cancel: 1,
            self.end_pending: 3,
            self.fail_late: 3,
            self.refund_by_hand: self.chance.choice([1, 3]),
            self.dispute: self.chance.choice([0, 2]),
            self.deliver_webhook: 3,
            self.lose_responses: 1,
            self.unreadable: 1,
            self.wait: 2,
            self.operate: 10,
            self.repeat: 1,
            self.save: 1,
            self.restore: self.chance.choice([0, 1]),
        }
        for step in self.chance.choices([*weights], [*weights.values()], k=self.chance.choice(STEPS)):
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

    async def credit(self, key=None):
        key = key or self.chance.choice([*PARTS])
        self.request(self.subject.credit, key, PARTS[key])

    async def failing_credit(self, key):
        self.stripe.statuses = ["failed"] * 3
        await self.credit(key)

    async def pay(self, how):
        await self.operator.read()
        for task in [each for each in self.operator.tasks.values() if not each.how]:
            await self.operator.pay(task, how)

    async def repeat(self):
        await self.operator.repeat()

    async def cancel(self):
        self.request(self.subject.cancel)

    async def end_pending(self):
        for refund in self.refunds("pending")[:1]:
            refund["status"] = "failed" if self.chance.random() < self.failure_rate else "succeeded"
            self.has_webhook |= self.chance.random() < 0.5  # polls make up for a lost one

    async def fail_late(self):
        if succeeded := self.refunds("succeeded"):
            await self.fail_latest(self.chance.random() < 0.3, self.chance.choice(succeeded))

    async def fail_latest(self, is_lost=None, refund=None):
        (refund or self.stripe.refunds[-1])["status"] = "failed"
        self.has_webhook |= not is_lost
        self.has_lost_failure |= bool(is_lost)

    async def refund_by_hand(self, cents=None, *statuses):
        if self.stripe.left and self.stripe.is_refundable:
            self.stripe.statuses[:0] = statuses
            self.stripe.refund(min(self.stripe.left, cents or self.chance.choice([300, 1000, 2500, PRICE])))
            self.has_webhook = True

    async def dispute(self, status=None, cents=None):
        is_known = bool(self.stripe.disputes)
        if following := DISPUTE.get(self.stripe.disputes[0]["status"] if self.stripe.disputes else None):
            self.stripe.dispute(status or self.chance.choice(following), cents or self.chance.choice(WHOLE + PARTIAL))
            if not (is_known and self.is_disputed_at_once):  # there, polls must make up for the further webhooks
                self.has_webhook = self.is_about_dispute = True

    async def dispute_at_once(self):
        """The webhook comes before the service has learnt of the capture."""
        approve = self.stripe.approve

        def approve_and_lose_response():
            approve()
            self.stripe.responses_to_lose = 1

        self.stripe.approve, self.stripe.responses_to_lose = approve_and_lose_response, 0
        await self.system.settle()
        assert ((await self.subject.payment())["status"], self.stripe.intent["status"]) == ("pending", "succeeded")
        await self.dispute()
        await self.deliver_webhook()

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
        reported = self.stripe.repaid
        await self.operator.work()
        for step in (self.restore, self.cancel):  # either could pay the money again, and would seldom follow by chance
            if self.stripe.repaid > reported and self.chance.random() < 0.25:
                self.done.append(step.__name__)
                await step()

    async def save(self):
        self.backup = await self.subject.backup()

    async def restore(self):
        await self.system.settle()
        while await self.system.fetch("payment", UNNOTED):
            await self.subject.replay()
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
        if self.has_lost_failure:
            self.has_lost_failure = False
            await self.subject.settle_today(plus_days=2)  # on its own day, the refund would be a difference
        await self.system.advance(minutes=2)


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


def changed(owner, name, change):
    """Replaces a function by one whose result is changed. `change` also gets the arguments."""
    function = getattr(owner, name)
    return owner, name, lambda *arguments, **named: change(function(*arguments, **named), *arguments, **named)


def only_waiting(debt, payment, *_):
    if not payment.unresolved_cents and not debt.how:
        raise resolve.NotResolvedError
    return debt


def of_same_amount(debt, _, debts, *__):
    return next((each for each in debts.values() if each.amount_cents == debt.amount_cents and not each.how), debt)


def any_refund(debts, _):
    debts |= {id_: each.stated("refunded", ANY_REFUND) for id_, each in debts.items() if each.how == "refunded"}
    return []


def paid_whole(parts, *_):
    return [replace(each, paid_cents=max(each.paid_cents, each.amount_cents * bool(each.paid_cents))) for each in parts]


def judged_without_chargebacks(parts, payment, charge, money, judged=balance._judged):
    return judged(parts, payment, charge, replace(money, charged_back_cents=0))


def undoubted(money, *_):
    return replace(money, free_cents=money.free_cents + money.doubtful_cents, doubtful_cents=0)


async def any_customer(*_):
    return True


FAULTS = {
    "a dead letter outlives its cause": changed(
        decision,
        "_calls",
        lambda calls, payment, _, cause, *__: (
            [] if isinstance(cause, decision.Recheck) and payment.unresolved_cents else calls
        ),
    ),
    "a repayment that is no longer owed is rejected": changed(resolve, "_named", only_waiting),
    "any refund stands for one that has failed": (balance, "bind_refunds", any_refund),
    "a part that was repaid in part stays settled": changed(balance, "_parts", paid_whole),
    "a statement goes to any debt of its amount": changed(resolve, "_named", of_same_amount),
    "a dispute before the capture is dropped": (Payment, "remember_news", lambda _: None),
    "a credit that was charged back is asked for": (balance, "_judged", judged_without_chargebacks),
    "an exchange rate makes a chargeback partial": changed(balance, "_money", undoubted),
    "a card without an owner pays for anyone": (handlers, "may_charge", any_customer),
    "the lost webhook of a failed refund is not made up for": (books, "CHECKED_KINDS", ()),
    "a cancellation refunds what was repaid": (
        balance.Balance,
        "may_refund_all",
        property(lambda sums: not sums.open_debts),
    ),
    "a failed part is tried again by itself": (balance, "MAX_FAILED_REFUNDS", 9),
    "an unreadable charge is forgotten": (decision, "_about_unreadable", lambda *_: None),
    "a part gets no call": (
        controller,
        "request",
        lambda *call, **more: isinstance(call[2], RefundPart) or request(*call, **more),
    ),
    "a refund that fails late stays done": without(RefundFailed, when=lambda payment: payment.status == "refunded"),
    "a part is forgotten if the refund that included it fails": without(
        RefundFailed, when=lambda payment: payment.has_parts
    ),
    "a rejected request is a declined card": (effects, "REJECTED", "card_declined"),
    "a full refund by hand leaves it captured": without(RefundedInParts),
    "a partial refund by hand is not recorded": (balance, "_external_cents", lambda *_: 0),
    "a restore forgets what an operator has said": (StripeGateway, "add_notes", Gateway.add_notes),
    "a chargeback shows nowhere": (StripeGateway, "disputes", no_disputes),
}

# To save time, the first ten faults are looked for only among the histories with a fitting opening.
FIRST_SEEDS = dict(zip(FAULTS, (9, 1, 2, 3, 4, 8, 5, 6, 11, 7), strict=False))


@pytest.mark.long
@pytest.mark.timeout(600)
@pytest.mark.parametrize("fault", FAULTS)
async def test_some_history_finds_a_planted_fault(system_host, monkeypatch, fault):
    async def check_histories():
        first = FIRST_SEEDS.get(fault, 0)
        for seed in range(first, first + 480, 12) if first else range(200):
            print("seed", seed)  # the last one has found it
            async with started(system_host) as system:
                with system.paused("order"), system.paused("notification"), monkeypatch.context() as patch:
                    await check_history(Subject(system, patch), seed)

    monkeypatch.setattr(*FAULTS[fault])
    with pytest.raises((AssertionError, resolve.NotResolvedError)):
        await check_histories()


async def check_history(subject, seed):
    history, account = History(subject, seed), subject.stripe
    if seed % 12 == 11:
        await check_rejection(subject, history.chance.randrange(1, MINIMUM))
        await check_ownerless_card(subject)
        return
    await history.play()
    await history.operator.finish()
    await check_difference(history)
    for _ in range(len(PARTS) + 4):
        if await subject.letters():
            for task in [each for each in history.operator.tasks.values() if not each.how]:
                await history.operator.pay(task)
            await history.operator.finish()
            await check_difference(history)
    assert await subject.rows("parked") == [], history

    payment, parts = await subject.payment(), await subject.rows("partial_refunds")
    assert [each["status"] for each in account.intents.values()] == ["succeeded"]
    assert account.excesses == [], history
    assert await subject.findings() == [], history
    assert (payment["refunding_cents"], payment["owed_cents"]) == (0, 0), history
    check_parts(history, parts)
    check_customer(history, payment, parts)
    check_events(history, payment, parts)


async def check_rejection(subject, cents):
    """The provider rejects a total below its minimum, and tries no card."""
    subject.charge(cents=cents)
    await subject.system.settle()
    assert ([each["reason"] for each in subject.published("declined")], subject.stripe.intents) == (["rejected"], {})


async def check_ownerless_card(subject):
    token = await subject.save_card()
    await subject.system.fetch("payment", "DELETE FROM saved_cards")
    subject.id = uuid7()
    subject.hold(token)
    await subject.system.settle()
    assert subject.stripe.intents == {}


async def check_difference(history):
    """The customer has exactly what is due, or a dead letter or the excess names the difference."""
    subject, account, tasks = history.subject, history.stripe, history.operator.tasks.values()
    payment, parts = await subject.payment(), await subject.rows("partial_refunds")
    charged_back = min(PRICE, account.charged_back)
    whole = sum(task.cents for task in tasks if task.how == "whole")
    received = account.total("succeeded") + account.repaid + charged_back + whole
    # What the operator has paid for an accepted part is that part. All else that people have paid is a gift.
    accepted = {str(part["id"]) for part in parts}
    for_parts = [task for task in tasks if task.name.partition("/")[0] in accepted]
    by_hand = [each for each in history.refunds("succeeded") if PART not in each["metadata"]]
    gifts = sum(each["amount"] for each in by_hand if not any(each is task.refund for task in for_parts))
    gifts += account.repaid - sum(task.cents for task in for_parts if task.how == "repaid")
    due = min(PRICE, gifts + max(charged_back, sum(part["amount_cents"] for part in parts)))
    due = due if payment["status"] == "captured" else PRICE
    asked = await subject.asked_cents() or 0

    assert (asked, payment["excess_cents"]) == (max(0, due - received), max(0, received - due)), history
    assert (payment["charged_back_cents"], payment["owed_cents"]) == (charged_back, asked), history
    assert (payment["status"] == "refunded") == (received >= PRICE), history
    assert account.charged_back not in WHOLE or payment["status"] == "refunded", history


def check_parts(history, parts):
    """Each part is refunded at most once, and is recorded as the account has it."""
    recorded = {str(part["id"]): part["amount_cents"] for part in parts if part["status"] == "succeeded"}
    made = [(each["metadata"].get(PART), each["amount"]) for each in history.refunds("succeeded")]
    assert sorted(each for each in made if each[0]) == sorted(recorded.items()), history
    for part in parts:
        assert len(history.stripe.attempts(part["id"])) <= 3 + history.operator.retries, history


def check_customer(history, payment, parts):
    """Every accepted part is settled, and a cancellation has ended the payment."""
    assert payment["refunded_cents"] == sum(part["amount_cents"] for part in parts), history
    if payment["status"] != "captured" or (history.subject.cancel, ()) in history.requests:
        assert payment["status"] == "refunded", history
    else:
        others = sum(each["amount"] for each in history.refunds("succeeded") if PART not in each["metadata"])
        assert payment["external_cents"] == others, history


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
