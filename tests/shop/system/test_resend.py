"""A customer has mistyped the address. Staff see the failed email, and resend it to the right one."""

import pytest

from chassis.personal import ERASED
from notification.handlers import emails
from quicksand.ops.doctor import project
from quicksand_email.resend import QUEUED, NewAddress, resend
from shop.actions import erase, place, prepare
from shop.fakes import UNKNOWN_RECIPIENT, FakeMailer

STILL_WRONG, RIGHT = "nobody@second.example", "ann@right.example"
QUOTE_THE_ADDRESS = """
    UPDATE outbox SET data = data || jsonb_build_object('reason', '550 <' || $1 || '> unknown')
    WHERE type = 'notification.failed.v1' AND data ->> 'reason' NOT LIKE '%@%'
"""
STORED = """
    SELECT outbox::text FROM outbox UNION ALL SELECT effects::text FROM effects
    UNION ALL SELECT notifications::text FROM notifications UNION ALL SELECT each::text FROM address_corrections AS each
"""


@pytest.fixture
async def order(system):
    await prepare(system)
    order = await place(system, "tok_ok", email=UNKNOWN_RECIPIENT)
    await system.settle()
    return order


async def resend_to(system, order, address, by="sam"):
    async with system.world.step("notification", "an operator resends"):
        database = system.world.instances["notification"].database
        counts = await resend(emails.catalog, database, subject=order, to=NewAddress(address, by))
    await system.settle()
    return counts


async def doctor(system):
    return [finding async for finding in project.symptoms(await system.world.databases())]


async def test_staff_see_each_correction_and_the_customer_sees_none(system, order):
    await resend_to(system, order, STILL_WRONG)
    await resend_to(system, order, RIGHT, by="sue")

    [email] = (await system.user("admin").get(f"/orders/staff/{order}/timeline"))["notifications"]
    assert [[*each.values()][:3] for each in email.pop("corrections")] == [
        [UNKNOWN_RECIPIENT, STILL_WRONG, "sam"],
        [STILL_WRONG, RIGHT, "sue"],
    ]
    assert (await system.user("ann").get(f"/orders/{order}/timeline"))["notifications"] == [email]
    assert [mail.recipient for mail in system.fake(FakeMailer).sent] == [RIGHT]


async def test_a_sent_email_is_not_resent_to_another_address(system, order):
    assert await resend_to(system, order, RIGHT) == {QUEUED: 1}
    assert await resend_to(system, order, "eve@other.example") == {}
    assert await system.fetch("notification", "SELECT corrected_recipient FROM address_corrections") == [(RIGHT,)]


async def test_an_erasure_removes_every_address_even_where_a_reply_quotes_it(system, order):
    await system.fetch("notification", QUOTE_THE_ADDRESS, UNKNOWN_RECIPIENT)
    await resend_to(system, order, STILL_WRONG)
    await system.fetch("notification", QUOTE_THE_ADDRESS, STILL_WRONG)
    await resend_to(system, order, RIGHT)

    erasure = await erase(system, order)
    await system.advance(seconds=40)

    assert (await system.user("admin").get(f"/erasures/{erasure}"))["status"] == "complete"
    assert [row for [row] in await system.fetch("notification", STORED) if "@" in row] == []
    corrections = "SELECT DISTINCT rejected_recipient, corrected_recipient, corrected_by FROM address_corrections"
    assert await system.fetch("notification", corrections) == [(ERASED, ERASED, "sam")]


async def test_doctor_warns_of_a_failed_email_until_it_is_resent(system, order):
    [finding] = await doctor(system)
    assert (finding.severity, finding.runbook) == ("warning", "EmailsFailing")
    assert f"1, the last for order {order}" in finding.what

    await resend_to(system, order, RIGHT)
    assert await doctor(system) == []
