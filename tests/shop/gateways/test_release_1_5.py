"""The dead letters, calls, notes and payments that 1.5.0 has left behind come to their end.

release_1_5.json has the rows and the Stripe account of each case, as the code of 1.5.0 has written them.
"""

import json
from pathlib import Path
from uuid import UUID

import pytest

from chassis.effects import RetryableError
from gateways.subject import PRICE, RESTORED
from quicksand_payment.commands.resolve import NotResolvedError

CASES = json.loads(Path(__file__).with_name("release_1_5.json").read_text())


@pytest.fixture
def upgraded(subject, system):
    async def load(name):
        tables = CASES[name]["tables"]
        vars(subject.stripe).update(json.loads(json.dumps(CASES[name]["account"])))
        subject.id = UUID(tables["payments"][0]["id"])
        for table in RESTORED:
            for row in tables.get(table, ()):
                columns = ", ".join(name for name in row if name not in ("seq", "position"))
                values = f"SELECT {columns} FROM json_populate_record(NULL::{table}, $1::text::json)"  # noqa: S608  our own names
                await subject.instance.storage.connection.execute(
                    f"INSERT INTO {table} ({columns}) {values}", json.dumps(row)
                )
        await system.world.read("payment")
        await system.advance(seconds=30)

    return load


async def check_refunded_once(subject):
    assert await subject.letters() == []
    subject.cancel()
    await subject.system.settle()
    payment = await subject.payment()
    assert (payment["status"], payment["excess_cents"]) == ("refunded", 0)
    assert (subject.stripe.total("succeeded") + subject.stripe.repaid, await subject.findings()) == (PRICE, [])


@pytest.mark.parametrize("how", ["retry", "refunded", "repaid"])
@pytest.mark.parametrize(("about", "cents"), [("a part", 900), ("two parts", 1400), ("all", PRICE)])
async def test_the_command_of_a_dead_letter_works_as_printed(subject, upgraded, about, cents, how):
    await upgraded(f"a letter about {about}")
    assert f"resolve-refund {subject.id} {cents} HOW" in str(await subject.letters())
    if how == "refunded":
        subject.stripe.refund(cents)
    await subject.resolve(how, cents)

    assert subject.stripe.total("succeeded") + subject.stripe.repaid == cents
    await check_refunded_once(subject)


async def test_a_dead_letter_that_a_dispute_has_ended_can_still_be_answered(subject, system, upgraded):
    await upgraded("a letter about all")
    subject.stripe.dispute("lost")
    await subject.webhook("charge.dispute.closed")
    await system.settle()
    await subject.resolve("repaid", PRICE)

    assert (await subject.payment())["excess_cents"] == PRICE


@pytest.mark.parametrize(("name", "cents"), [("a debt under dispute", PRICE), ("a letter about a rejected rest", 2000)])
async def test_a_repayment_without_a_recorded_debt_is_recorded_by_its_name(subject, system, upgraded, name, cents):
    await upgraded(name)
    with pytest.raises(NotResolvedError, match="all the same, add --debt") as rejected:
        await subject.resolve("repaid", cents)
    await subject.resolve("repaid", cents, str(rejected.value).partition("--debt ")[2].split()[0])
    subject.stripe.disputes = [each | {"status": "won"} for each in subject.stripe.disputes]
    await system.advance(minutes=1)

    await check_refunded_once(subject)


@pytest.mark.parametrize(
    "name",
    [
        "a repaid part",
        "a repaid part without a note",
        "a part refunded by hand",
        "all repaid",
        "a call for a part",
        "a cancellation that reads",
    ],
)
async def test_what_was_paid_is_not_paid_again(subject, system, upgraded, name):
    await upgraded(name)
    await subject.webhook()
    await system.settle()

    assert (await subject.payment())["refunded_cents"] == (0 if name == "all repaid" else 900)
    await check_refunded_once(subject)


@pytest.mark.parametrize("name", ["a repaid part", "a part refunded by hand"])
async def test_a_note_ends_a_dead_letter_that_a_restore_brings_back(subject, upgraded, name):
    await upgraded("a letter about a part")
    vars(subject.stripe).update(json.loads(json.dumps(CASES[name]["account"])))
    await subject.replay()

    await check_refunded_once(subject)


async def test_a_part_that_was_wrongly_settled_is_owed_again(subject, upgraded):
    await upgraded("a part that is settled but short")
    await subject.webhook()
    await subject.proceed()

    assert await subject.asked_cents() == 500


async def test_a_waiting_capture_follows_the_rejected_one(subject, upgraded):
    await upgraded("a waiting capture")

    assert [each["amount_cents"] for each in subject.published("captured")] == [1600]


async def test_a_waiting_capture_follows_a_rejection_that_an_old_instance_has_applied(subject, system, monkeypatch):
    async def unanswered(*_):
        raise RetryableError("no response")

    subject.hold()
    await system.settle()
    with monkeypatch.context() as patch:
        patch.setattr(subject.gateway, "capture", unanswered)
        subject.capture(1)
        subject.capture(1600)
        await system.settle()
    assert (await subject.payment())["captures"] == "[1600]"

    await system.fetch("payment", "DELETE FROM effects")
    await system.fetch("payment", "DELETE FROM timers WHERE kind = 'poll'")
    await system.fetch("payment", "UPDATE payments SET capture_cents = 0")
    await system.world.read("payment")
    await system.advance(seconds=10)

    assert [each["amount_cents"] for each in subject.published("captured")] == [1600]
