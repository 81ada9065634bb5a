"""Refunds that fail, and what people do about them: the payment service on the model of a Stripe account."""

from contextlib import nullcontext
from functools import partial
from importlib import import_module
from unittest.mock import patch
from uuid import uuid5

import pytest
import stripe

from chassis.testing import uuid7
from gateways.subject import PRICE, AtStripe
from quicksand_payment.commands.resolve import NotResolvedError
from quicksand_payment.core import controller
from quicksand_payment.core.balance import compare
from quicksand_payment.gateways.interface import Charge, Gateway
from quicksand_payment.models import Payment, Records, Refund
from quicksand_payment_ops.stripe_account import API_VERSION


@pytest.fixture
async def paid(subject, system):
    subject.charge()
    await system.settle()
    return subject


@pytest.fixture(params=["at once", "later"])
async def owing(request, paid, system):
    """A part of 900 has failed three times."""
    paid.stripe.statuses = ["failed"] * 3 if request.param == "at once" else []
    paid.credit("note-1", 900)
    await system.settle()
    for _ in range(3 * (request.param == "later")):
        await paid.fail(paid.stripe.refunds[-1])
    assert await paid.asked_cents() == (await paid.payment())["owed_cents"] == 900
    return paid


def amounts(events):
    return [each["amount_cents"] for each in events]


async def test_a_paid_subject_takes_three_requests_despite_its_webhook(paid, system):
    await paid.webhook("payment_intent.succeeded")
    await system.advance(hours=1)

    assert paid.stripe.requests == {f"payment_intents.{name}": 1 for name in ("create", "retrieve", "confirm")}


async def test_a_replay_does_not_try_a_failed_part_again(owing):
    owing.stripe.refund(900)
    await owing.replay()

    assert (owing.stripe.total("succeeded"), await owing.asked_cents()) == (900, 900)
    assert amounts(owing.published("refund_owed")) == [900]


@pytest.mark.parametrize(("how", "at_stripe"), [("retry", PRICE), ("refunded", PRICE), ("repaid", PRICE - 900)])
async def test_a_resolved_part_is_paid_once_and_a_cancellation_refunds_the_rest(owing, system, how, at_stripe):
    if how == "refunded":
        owing.stripe.refund(900)
    await owing.resolve(how)
    assert owing.stripe.total("succeeded") + owing.stripe.repaid == (await owing.payment())["refunded_cents"] == 900
    assert (amounts(owing.published("refund_settled")), await owing.findings()) == ([900], [])

    owing.cancel()
    await system.settle()
    assert (owing.stripe.total("succeeded"), (await owing.payment())["status"]) == (at_stripe, "refunded")
    assert (await owing.letters(), await owing.findings()) == ([], [])


async def test_a_part_whose_dead_letter_was_dropped_is_withheld_from_a_cancellation(owing, system):
    await owing.drop()
    owing.cancel()
    await system.settle()

    assert (owing.stripe.total("succeeded"), await owing.asked_cents()) == (PRICE - 900, 900)


async def test_a_refund_by_hand_that_does_not_exist_leaves_the_money_owed(owing):
    await owing.resolve("refunded")

    assert (owing.stripe.total("succeeded"), await owing.asked_cents()) == (0, 900)


async def test_a_wrong_amount_is_rejected_and_a_repeat_changes_nothing(owing):
    [name] = await owing.asked()
    with pytest.raises(NotResolvedError, match=r"that debt is 9\.00 EUR, not 9"):
        await owing.resolve("repaid", 9, name)
    with pytest.raises(NotResolvedError, match=r"has no debt of 0\.09 EUR"):
        await owing.resolve("repaid", 9)
    with pytest.raises(NotResolvedError, match="is not the name of a debt"):
        await owing.resolve("repaid", 900, name[1:])
    for given in (None, name, None):
        await owing.resolve("repaid", 900, given)

    assert ((await owing.payment())["repaid_cents"], await owing.letters()) == (900, [])


def reject(*_):
    raise stripe.InvalidRequestError("the charge is too old", None, http_status=400)


def vanish(account, *_):
    """Parks the call of a partial refund itself."""
    account.is_readable = False
    reject()


@pytest.fixture
async def rejected(paid, system):
    """The provider has rejected a part of 900, and would now accept it."""
    with patch.object(paid.stripe, "refund", reject):
        paid.credit("note-1", 900)
        await system.settle()
    [letter] = await paid.letters()
    assert "the charge is too old" in letter
    return paid


@pytest.mark.parametrize(("how", "at_stripe"), [("retry", PRICE), ("repaid", PRICE - 900)])
async def test_a_rejected_part_is_resolved_like_a_failed_one(rejected, system, how, at_stripe):
    await rejected.resolve(how)
    assert rejected.stripe.total("succeeded") + rejected.stripe.repaid == 900
    rejected.cancel()
    await system.settle()

    assert (rejected.stripe.total("succeeded"), await rejected.letters()) == (at_stripe, [])


async def test_a_rejected_part_is_withheld_from_a_cancellation(rejected, system):
    await rejected.drop()
    rejected.cancel()
    await system.settle()

    assert (rejected.stripe.total("succeeded"), await rejected.asked_cents()) == (PRICE - 900, 900)


async def test_a_rejected_part_is_not_tried_again_after_its_dead_letter_is_dropped(rejected, system):
    await rejected.drop()
    await rejected.webhook()
    await system.settle()

    assert (rejected.stripe.total("succeeded"), await rejected.asked_cents()) == (0, 900)


async def test_the_migration_withholds_a_part_that_was_parked_before_it(paid, system):
    with patch.object(paid.stripe, "refund", partial(vanish, paid.stripe)):  # as a rejection did in 1.4.0
        paid.credit("note-1", 900)
        await system.settle()
    await paid.drop()
    paid.stripe.is_readable = True

    await system.fetch("payment", import_module("quicksand_payment.migrations.0004_owed_refunds").WITHHOLD_PARKED)
    await paid.webhook()
    await system.settle()
    assert (paid.stripe.total("succeeded"), await paid.asked_cents()) == (0, 900)


async def test_a_part_of_an_unreadable_charge_is_only_to_be_replayed(paid, system):
    """An earlier attempt may have succeeded, so nobody should pay it in another way."""
    paid.stripe.is_readable = False
    paid.credit("note-1", 900)
    await system.settle()
    [letter] = await paid.letters()
    assert letter.endswith("then replay")

    paid.stripe.is_readable = True
    await paid.replay()
    assert paid.stripe.total("succeeded") == 900


def test_a_part_that_was_refunded_by_hand_counts_without_the_gateway_reporting_it():
    payment = Payment(id=uuid7(), status="refunding", amount_cents=PRICE, repaid_cents=900)
    payment.external_cents = payment.unresolved_cents = 0
    refunds = [
        Refund(id=uuid7(), key="a", amount_cents=500, resolution="refunded"),
        Refund(id=uuid7(), key="b", amount_cents=900, resolution="repaid"),
    ]

    rest = compare(payment, Records(refunds), Charge(status="captured", amount_cents=PRICE)).rest
    assert (rest.standing, rest.amount_cents) == ("due", PRICE - 1400)


@pytest.mark.parametrize("is_whole", [True, False])
async def test_a_refund_that_fails_while_its_charge_is_unreadable_is_not_forgotten(paid, system, is_whole):
    paid.cancel() if is_whole else paid.credit("note-1", 900)
    await system.settle()
    paid.stripe.is_readable = False
    await paid.fail(paid.stripe.refunds[0])
    paid.stripe.is_readable = True
    assert "then replay" in str(await paid.letters())

    await paid.replay()
    assert paid.stripe.total("succeeded") == (PRICE if is_whole else 900)


@pytest.mark.parametrize(("cents", "status"), [(300, "captured"), (PRICE, "refunded")])
async def test_a_pending_refund_by_hand_is_polled_until_it_ends(paid, system, cents, status):
    paid.stripe.statuses = ["pending"]
    by_hand = paid.stripe.refund(cents)
    await paid.webhook()
    await system.advance(seconds=20)

    by_hand["status"] = "succeeded"  # without a webhook
    await system.advance(minutes=2)
    payment = await paid.payment()
    assert (payment["status"], payment["external_cents"], await paid.rows("timers")) == (status, cents, [])


async def test_a_part_that_was_included_in_a_refund_that_fails_is_made(paid, system):
    by_hand = paid.stripe.refund()
    paid.credit("note-1", 900)
    await system.settle()
    assert amounts(paid.published("partially_refunded")) == [900]

    await paid.fail(by_hand)
    assert paid.stripe.total("succeeded") >= 900


async def test_a_copys_checks_find_a_part_that_nothing_will_refund(paid, system, monkeypatch):
    monkeypatch.setattr(controller, "request", lambda *_, **__: None)
    paid.credit("note-1", 900)
    await system.settle()

    assert [tuple(row) for row in await paid.findings()] == [(paid.id, "captured")]


@pytest.mark.parametrize("how", ["retry", "refunded", "repaid", "marked"])
async def test_a_full_refund_that_fails_three_times_is_owed_until_it_is_paid(paid, system, how):
    paid.cancel()
    await system.settle()
    for _ in range(3):
        await paid.fail(paid.stripe.refunds[-1])
    [shown] = (await system.user("ann").get(f"/payments?order_id={paid.id}"))["payments"]
    assert (shown["status"], shown["owed_cents"]) == ("refunding", PRICE)
    assert system.events[-1].type == "payment.refund_owed.v1"

    if how == "refunded":
        paid.stripe.refund()
    if how == "marked":
        paid.stripe.intent["metadata"]["quicksand_paid_back"] = "yes"
    await (paid.replay() if how == "marked" else paid.resolve(how))
    payment = await paid.payment()
    assert (payment["status"], payment["owed_cents"], await paid.letters()) == ("refunded", 0, [])
    assert (amounts(paid.published("refund_settled")), await paid.findings()) == ([PRICE], [])
    assert paid.published("refunded")[-1]["settles_debt"]
    [shown] = (await system.user("ann").get(f"/payments?order_id={paid.id}"))["payments"]
    assert (shown["repaid_cents"] == PRICE) == (how == "repaid")


@pytest.mark.parametrize(("cents", "event"), [(900, "partially_refunded"), (800, "refund_rejected")])
@pytest.mark.parametrize("is_seen_first", [True, False])
async def test_a_part_whose_row_a_restore_has_lost_is_adopted(paid, system, is_seen_first, cents, event):
    backup = await paid.backup()
    paid.credit("note-1", 900)
    await system.settle()
    await paid.restore(backup)
    if is_seen_first:
        paid.credit("note-2", 100)
        await system.settle()
    paid.credit("note-1", cents)
    await system.settle()

    assert (system.events[-1].type, system.events[-1].data["key"]) == (f"payment.{event}.v1", "note-1")
    assert paid.stripe.total("succeeded") == (await paid.payment())["refunded_cents"] == 900 + 100 * is_seen_first


@pytest.mark.parametrize("how", ["repaid", "refunded"])
@pytest.mark.parametrize("lost", ["the payment", "the request", "the statement"])
@pytest.mark.parametrize("what", ["a part", "a rejected part", "all"])
async def test_a_restore_pays_nothing_again_that_an_operator_has_paid(subject, system, what, lost, how):
    subject.id = uuid5(subject.id, "of unknown age")
    backups = {"the payment": await subject.backup()}
    subject.charge()
    await system.settle()
    backups["the request"] = await subject.backup()
    ask, cents = (subject.cancel, PRICE) if what == "all" else (partial(subject.credit, "note-1", 900), 900)
    subject.stripe.statuses = [] if what == "a rejected part" else ["failed"] * 3
    with patch.object(subject.stripe, "refund", reject) if what == "a rejected part" else nullcontext():
        ask()
        await system.settle()
    backups["the statement"] = await subject.backup()
    if how == "refunded":
        subject.stripe.refund(cents)
    await subject.resolve(how)

    await subject.restore(backups[lost])
    subject.charge()
    if (lost, what) != ("the payment", "all"):  # or the cancellation meets a pending payment
        await system.settle()
    ask()
    await subject.replay()
    assert (subject.stripe.total("succeeded") + subject.stripe.repaid, await subject.letters()) == (cents, [])

    subject.cancel()
    await system.settle()
    assert (subject.stripe.total("succeeded") + subject.stripe.repaid, await subject.findings()) == (PRICE, [])


@pytest.mark.parametrize("is_payment_lost", [True, False])
async def test_a_cancellation_withholds_a_repaid_part_whose_request_is_lost(subject, system, is_payment_lost):
    subject.id = uuid5(subject.id, "of unknown age")
    empty = await subject.backup()
    subject.charge()
    await system.settle()
    backup, subject.stripe.statuses = await subject.backup(), ["failed"] * 3
    subject.credit("note-1", 900)
    await system.settle()
    await subject.resolve("repaid")

    await subject.restore(empty if is_payment_lost else backup)
    subject.charge()
    subject.cancel()
    await system.advance(seconds=10)

    assert (subject.stripe.total("succeeded"), (await subject.payment())["status"]) == (PRICE - 900, "refunded")


@pytest.mark.parametrize("how", ["retry", "repaid"])
async def test_a_restored_dead_letter_that_is_resolved_again_changes_no_repayment(owing, how):
    backup = await owing.backup()
    await owing.resolve("repaid")
    await owing.restore(backup)
    await owing.resolve(how)

    assert (owing.stripe.total("succeeded"), (await owing.payment())["repaid_cents"]) == (0, 900)


async def test_a_retry_replaces_the_claim_of_a_refund_by_hand(owing):
    await owing.resolve("refunded")
    await owing.resolve("retry")

    assert (owing.stripe.total("succeeded"), await owing.letters()) == (900, [])


async def test_a_statement_that_the_provider_rejects_is_parked(owing):
    owing.stripe.intent["metadata"] |= {f"key_{n}": "x" for n in range(49)}
    await owing.resolve("repaid")

    assert "too much metadata" in str(await owing.letters())


async def test_a_retry_needs_no_room_for_a_note(owing):
    owing.stripe.intent["metadata"] |= {f"key_{n}": "x" for n in range(49)}
    await owing.resolve("retry")

    assert "metadata" not in str(await owing.letters())


async def test_a_damaged_note_stops_refunds_with_a_dead_letter_that_names_it(paid, system):
    paid.stripe.intent["metadata"][f"qs_note_{paid.id.hex}"] = "{"
    paid.cancel()
    await system.settle()

    assert f"qs_note_{paid.id.hex}" in str(await paid.letters())
    assert paid.stripe.total("succeeded") == 0


async def test_a_gateway_without_notes_still_resolves(owing, system):
    gateway = AtStripe(owing.stripe)
    gateway.add_notes = partial(Gateway.add_notes, gateway)
    system.use(gateway)
    await owing.resolve("repaid")

    assert (amounts(owing.published("refund_settled")), await owing.letters()) == ([900], [])


async def test_the_settlement_resumes_a_poll_that_an_older_instance_has_ended(paid, system):
    paid.stripe.dispute("needs_response")
    paid.cancel()
    await system.settle()
    await system.fetch("payment", "DELETE FROM timers")  # 1.4.0 polls no payment that is `refunding`
    paid.stripe.dispute("won")

    await paid.settle_today()

    assert (paid.stripe.total("succeeded"), (await paid.payment())["status"]) == (PRICE, "refunded")


async def test_the_settlement_leaves_a_refund_alone_whose_dead_letter_was_dropped(paid, system):
    with patch.object(paid.stripe, "refund", reject):
        paid.cancel()
        await system.settle()
    await paid.drop()

    await paid.settle_today()

    assert paid.stripe.refunds == []


def test_verify_reads_the_version_of_the_api_that_the_gateway_uses():
    assert stripe.api_version == API_VERSION
