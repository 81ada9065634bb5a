"""What a dead letter asks of an operator, and what becomes of their answer, on the model of a Stripe account."""

import re
from argparse import ArgumentParser
from functools import partial
from importlib import import_module
from uuid import uuid4

import pytest
from prometheus_client import REGISTRY

from chassis.restores import CarriedOver
from chassis.testing import uuid7
from gateways.subject import PRICE
from quicksand.base.errors import StackError
from quicksand_payment.commands import COMMANDS
from quicksand_payment.commands.resolve import NotResolvedError
from quicksand_payment.core.restores import StackName
from quicksand_payment.gateways.interface import Gateway
from quicksand_payment_ops.providers import Providers, repaid_subjects

# What `quicksand restore --in-place` leaves in the recovered database.
CARRY = "INSERT INTO chassis_carried (name, record) SELECT 'debts', jsonb_array_elements($1::text::jsonb)"


@pytest.fixture
async def paid(subject, system):
    subject.charge()
    await system.settle()
    return subject


@pytest.fixture
async def owing(paid, system):
    """The subject is cancelled, and its refund has failed three times."""
    paid.stripe.statuses = ["failed"] * 3
    paid.cancel()
    await system.settle()
    assert await paid.asked_cents() == PRICE
    return paid


async def fail_credit(subject, key="note-1", then=()):
    subject.stripe.statuses = ["failed"] * 3 + [*then]
    subject.credit(key, 900)
    await subject.system.settle()


async def dispute(subject, *statuses, cents=None):
    for status in statuses:
        subject.stripe.dispute(status, cents)
        await subject.webhook("charge.dispute.updated")
        await subject.system.settle()


async def columns(subject, *names):
    payment = await subject.payment()
    return tuple(payment[name] for name in names)


@pytest.mark.parametrize("how", ["chargeback", "dashboard"])
async def test_a_dead_letter_ends_once_the_customer_has_the_money(owing, system, how):
    if how == "chargeback":
        await dispute(owing, "needs_response", "lost")
    else:
        owing.stripe.refund()
        await owing.webhook()
        await system.settle()

    assert (*await columns(owing, "status", "owed_cents"), await owing.letters()) == ("refunded", 0, [])


async def test_a_dead_letter_follows_a_pending_refund_without_its_webhook(owing, system):
    owing.stripe.statuses = ["pending"]
    by_hand = owing.stripe.refund(300)
    await owing.webhook()
    await system.advance(minutes=1)
    assert await owing.asked_cents() == PRICE - 300

    by_hand["status"] = "failed"
    await system.advance(minutes=2)
    assert await owing.asked_cents() == PRICE


@pytest.mark.parametrize("is_named", [True, False])
@pytest.mark.parametrize(("result", "excess"), [("won", 0), ("lost", PRICE)])
@pytest.mark.parametrize("is_late", [True, False])
async def test_a_repayment_is_recorded_whatever_a_dispute_has_done(owing, is_named, result, excess, is_late):
    [name], alerts = await owing.asked(), REGISTRY.get_sample_value("payment_excesses_total")
    await dispute(owing, "needs_response", *[result] * is_late)
    await owing.resolve("repaid", PRICE, name if is_named else None)
    await dispute(owing, result)

    assert await columns(owing, "status", "repaid_cents", "excess_cents") == ("refunded", PRICE, excess)
    assert REGISTRY.get_sample_value("payment_excesses_total") - alerts == bool(excess)
    assert (await owing.letters(), await owing.findings()) == ([], [])


async def test_a_repayment_is_recorded_although_a_restore_has_lost_its_debt(paid):
    backup = await paid.backup()
    await fail_credit(paid)
    [name] = await paid.asked()
    await paid.restore(backup)
    await paid.resolve("repaid", 900, name)
    paid.credit("note-1", 900)
    await paid.proceed()

    assert (*await columns(paid, "refunded_cents", "excess_cents"), await paid.letters()) == (900, 0, [])


@pytest.mark.parametrize("point", ["no payment", "captured", "a call", "the letter"])
@pytest.mark.parametrize("is_part", [True, False])
async def test_a_restore_carries_a_repayment_over_without_a_note(subject, system, is_part, point):
    subject.gateway.add_notes = partial(Gateway.add_notes, subject.gateway)
    subject.id, backups = uuid4(), {"no payment": await subject.backup()}
    subject.charge()
    await system.settle()
    backups["captured"] = await subject.backup()
    subject.stripe.statuses, subject.stripe.responses_to_lose = ["failed"] * 3, 1
    ask, cents = (partial(subject.credit, "note-1", 900), 900) if is_part else (subject.cancel, PRICE)
    ask()
    await system.settle()
    backups["a call"] = await subject.backup()
    await system.advance(seconds=20)
    backups["the letter"] = await subject.backup()
    await subject.resolve("repaid")

    carried = (await subject.backup())["debts"]
    await subject.restore(backups[point])
    await subject.instance.storage.connection.execute(CARRY, carried)
    [part] = subject.instance._all(CarriedOver)
    await part.open()
    await system.world.read("payment")
    subject.charge()
    if is_part:  # a cancellation may meet the pending payment
        await system.settle()
    ask()
    await system.advance(seconds=20)

    assert (subject.stripe.total("succeeded"), await subject.letters()) == (0, [])
    assert await columns(subject, "repaid_cents", "excess_cents") == (cents, 0)


@pytest.mark.parametrize("is_readable", [True, False])
async def test_a_repayment_is_carried_over_to_a_payment_that_waits_for_its_customer(subject, system, is_readable):
    subject.gateway.add_notes = partial(Gateway.add_notes, subject.gateway)
    subject.stripe.wants_confirmation = True
    subject.charge()
    await system.settle()
    backup = await subject.backup()
    subject.stripe.approve()
    await system.advance(seconds=20)
    subject.stripe.statuses = ["failed"] * 3
    subject.cancel()
    await system.settle()
    await subject.resolve("repaid")

    await subject.restore(backup | {"debts": (await subject.backup())["debts"]})
    await system.world.read("payment")
    if not is_readable:
        subject.stripe.is_readable = False
        subject.cancel()
        await system.settle()
        subject.stripe.is_readable = True
        await subject.replay()
    await system.advance(seconds=20)

    assert (subject.stripe.total("succeeded"), await subject.letters()) == (0, [])
    assert await columns(subject, "status", "repaid_cents", "excess_cents") == ("voided", PRICE, 0)


async def test_reconcile_does_not_refund_a_lost_payment_that_was_repaid(owing, system):
    await owing.resolve("repaid")
    await system.fetch("payment", "DELETE FROM payments")
    repaid = await repaid_subjects((await system.world.databases())["payment"])

    with pytest.raises(StackError, match="an operator has repaid"):
        await Providers(None, "the simulator", None, repaid).refund(owing.id)


async def test_a_part_that_was_repaid_beside_a_retry_is_an_excess(paid):
    await fail_credit(paid)
    [name] = await paid.asked()
    await paid.resolve("retry")
    with pytest.raises(NotResolvedError, match="does not wait for a retry"):
        await paid.resolve("retry", 900, name)
    await paid.resolve("repaid", 900, name)

    assert await columns(paid, "status", "excess_cents") == ("captured", 900)


async def test_an_earlier_refund_does_not_stand_for_one_that_has_failed(paid):
    paid.stripe.refund(1000)
    await fail_credit(paid, then=["pending"])
    by_hand = paid.stripe.refund(900)
    await paid.resolve("refunded", 900)
    await paid.fail(by_hand)

    assert (*await columns(paid, "owed_cents"), await paid.asked_cents()) == (900, 900)
    assert paid.published("refund_settled") == []


async def test_the_operator_names_the_refund_if_several_have_the_amount(paid):
    paid.stripe.refund(900)
    await fail_credit(paid)
    by_hand, backup = paid.stripe.refund(900), await paid.backup()
    await paid.resolve("refunded")
    [letter] = await paid.letters()
    assert "the refunds re_4 (9.00 EUR), re_0 (9.00 EUR) has paid it, say `refunded --refund ID`" in letter

    await paid.resolve("refunded", refund=by_hand["id"])
    await paid.restore(backup)
    await paid.replay()
    assert await paid.letters() == []
    await paid.fail(by_hand)
    assert await paid.asked_cents() == 900


async def test_a_part_that_was_repaid_in_part_is_owed_again_if_the_rest_fails(paid, system):
    paid.stripe.statuses = ["pending"]
    by_hand = paid.stripe.refund(2500)
    paid.credit("note-1", 900)
    await system.settle()
    assert await paid.asked_cents() == 400
    await paid.resolve("repaid")
    await paid.fail(by_hand)

    assert (await paid.asked_cents(), paid.published("partially_refunded")) == (500, [])


async def test_a_repeated_command_does_not_end_another_debt_of_its_amount(paid):
    await fail_credit(paid, "january")
    [january] = await paid.asked()
    await paid.resolve("repaid", 900)
    await fail_credit(paid, "february")

    await paid.resolve("repaid", 900, january)
    with pytest.raises(NotResolvedError, match=f"(?s)several debts have this amount.*{january}  repaid"):
        await paid.resolve("repaid", 900)
    assert (*await columns(paid, "repaid_cents", "owed_cents"), await paid.asked_cents()) == (900, 900, 900)


@pytest.mark.parametrize("news", ["charge.dispute.created", "charge.refunded"])
@pytest.mark.parametrize("status", ["pending", "requires_action"])
async def test_a_webhook_that_comes_before_the_capture_is_known_is_not_lost(subject, system, status, news):
    subject.stripe.wants_confirmation = status == "requires_action"
    subject.stripe.responses_to_lose = 0 if subject.stripe.wants_confirmation else 1
    subject.charge()
    await system.settle()
    assert await columns(subject, "status") == (status,)
    subject.stripe.approve()
    subject.stripe.dispute("needs_response") if "dispute" in news else subject.stripe.refund(300)
    await subject.webhook(news)
    await system.advance(seconds=30)

    assert subject.published("dispute_opened" if "dispute" in news else "externally_refunded")


@pytest.mark.parametrize(("cents", "asked"), [(900, None), (500, 400)])
async def test_a_chargeback_counts_towards_a_credit(paid, system, cents, asked):
    await dispute(paid, "needs_response", cents=cents)
    paid.credit("note-1", 900)
    await system.settle()
    await dispute(paid, "lost")

    assert (await paid.asked_cents(), paid.stripe.requests["refunds.create"]) == (asked, 0)
    assert await paid.findings() == []


@pytest.mark.parametrize("is_cancelled", [True, False])
@pytest.mark.parametrize("how", ["whole", "partial"])
async def test_an_operator_says_whether_an_exchange_rate_explains_a_smaller_chargeback(paid, how, is_cancelled):
    await dispute(paid, "needs_response", cents=PRICE - 38)
    if is_cancelled:
        paid.cancel()
    await dispute(paid, "lost")
    assert "a chargeback of 28.62 EUR leaves 0.38 EUR" in str(await paid.letters())
    assert paid.published("refund_owed") == []
    await paid.resolve(how)

    assert len(paid.published("charged_back")) == (how == "whole")
    assert await paid.asked_cents() == (38 if (how, is_cancelled) == ("partial", True) else None)
    assert (paid.stripe.requests["refunds.create"], await paid.findings()) == (0, [])


async def test_an_operator_who_corrects_whole_to_partial_has_repaid_nothing(paid):
    await dispute(paid, "needs_response", cents=2000)
    paid.cancel()
    await dispute(paid, "lost")
    [name] = await paid.asked()
    await paid.resolve("whole")
    await paid.resolve("partial", 900, name)

    assert (*await columns(paid, "repaid_cents"), await paid.asked_cents()) == (0, 900)


async def test_all_of_a_reversed_chargeback_is_refunded_despite_its_exchange_rate(paid):
    await dispute(paid, "lost", cents=PRICE - 38)
    await paid.resolve("whole")
    await dispute(paid, "won")

    assert paid.stripe.total("succeeded") == PRICE


async def test_a_chargeback_above_the_charge_is_no_excess(paid):
    await dispute(paid, "lost", cents=PRICE + 41)

    assert await columns(paid, "status", "charged_back_cents", "excess_cents") == ("refunded", PRICE, 0)
    assert await paid.findings() == []


@pytest.mark.parametrize("what", ["all", "a part", "by hand"])
async def test_the_settlement_finds_a_refund_that_has_failed_weeks_later_without_a_webhook(paid, system, what):
    if what == "by hand":
        paid.stripe.refund(900)
        await paid.webhook()
    else:
        paid.cancel() if what == "all" else paid.credit("note-1", 900)
    await system.advance(days=30)
    paid.stripe.refunds[0]["status"] = "failed"
    await paid.settle_today()

    assert paid.stripe.total("succeeded") == {"all": PRICE, "a part": 900, "by hand": 0}[what]
    assert await paid.findings() == []


@pytest.fixture
async def ownerless(subject, system):
    """The token of a card that 1.4.0 has saved for `ann`."""
    token = await subject.save_card()
    await system.fetch("payment", "DELETE FROM saved_cards")
    return token


async def test_the_migration_fills_in_the_owner_of_an_older_card(subject, system, ownerless):
    await system.fetch("payment", import_module("quicksand_payment.migrations.0008_debts").FILL_IN_OWNERS)
    subject.hold(ownerless)
    await system.settle()

    assert [row["card_owner"] for row in await subject.rows("saved_cards")] == ["ann"]
    assert subject.published("authorized")


@pytest.mark.parametrize(("owner", "event"), [("ann", "authorized"), ("bob", "declined")])
async def test_a_card_without_an_owner_pays_once_an_operator_has_named_it(subject, system, ownerless, owner, event):
    subject.hold(ownerless)
    await system.settle()
    [letter] = await subject.rows("parked")
    assert (subject.stripe.intents, ownerless in letter["reason"]) == ({}, False)

    name, *arguments = re.search("`quicksand (.*)`", letter["reason"])[1].split()
    COMMANDS[name].add_arguments(parser := ArgumentParser())
    with pytest.raises(SystemExit, match="the id of the card's owner"):
        await COMMANDS[name].run(parser.parse_args(arguments), subject.instance.database)
    for _ in range(2):
        await COMMANDS[name].run(parser.parse_args([*arguments[:-1], owner]), subject.instance.database)
    await subject.replay()
    assert subject.published(event)


async def test_a_method_that_needs_a_mandate_pays_and_is_not_saved(subject):
    gateway, key = subject.gateway, uuid7()
    body = {"amount_cents": PRICE, "currency": "EUR", "payment_token": "pm_link", "save_card": True}
    charge = await gateway.charge(key, body, (await gateway.charge(key, body)).id)

    assert (charge.status, charge.saved_card) == ("captured", None)


async def test_the_released_rest_of_a_hold_is_no_refund(subject, system):
    subject.hold()
    await system.settle()
    subject.stripe.capture(1600)
    subject.stripe.refunds.append(
        {"id": "re_0", "amount": 2400, "currency": "eur", "status": "succeeded", "metadata": {}}
    )
    await subject.webhook("charge.refunded")
    await system.settle()

    assert (*await columns(subject, "status", "external_cents"), await subject.findings()) == ("captured", 0, [])


async def test_the_stack_keeps_its_name(subject):
    names = []
    for _ in range(2):
        part = StackName(subject.gateway)
        part.join(subject.instance.shared)
        await part.open()
        names.append(subject.gateway.stack)

    assert names == [str(row["name"]) for row in await subject.rows("stack")] * 2
