"""Emails about one order that go to several recipients."""

from email import message_from_bytes

import pytest

from order.events import OrderConfirmed
from quicksand.system import ViolationError
from quicksand_email.mail import DeferredError
from shop.actions import EMAIL, cancel, erase, place, prepare
from shop.fakes import FakeMailer

FULL = "full@seller.example"


@pytest.fixture
def full(monkeypatch):
    """The addresses whose mailbox is full."""
    addresses, send = {FULL}, FakeMailer.send

    async def send_unless_full(self, mail):
        if mail.recipient in addresses:
            raise DeferredError("452 4.2.2 mailbox full", alive=True)
        return await send(self, mail)

    monkeypatch.setattr(FakeMailer, "send", send_unless_full)
    return addresses


async def confirmed(system, email):
    await prepare(system)
    order = await place(system, "tok_ok", email=email)
    await system.advance(seconds=5)
    return order


async def cancel_for(system, order, email):
    """Cancel the order, whose further emails then go to this address."""
    await system.fetch("order", "UPDATE orders SET email = $1", email)
    await cancel(system, order)
    await system.advance(seconds=5)


def received(system):
    return [(mail.recipient, message_from_bytes(mail.message)["Subject"]) for mail in system.fake(FakeMailer).sent]


async def test_a_request_for_a_further_recipient_with_the_same_key_fails_verify(system):
    await confirmed(system, EMAIL)
    first = next(event for event in system.events if event.type == OrderConfirmed.type)

    system.publish(OrderConfirmed(subject=first.subject, **first.data | {"email": "bob@seller.example"}))

    with pytest.raises(ViolationError, match=r"notification rejects a repeat that differs\n.*another recipient"):
        await system.verify()


async def test_a_full_mailbox_holds_up_only_its_own_later_emails(system, full):
    order = await confirmed(system, FULL)
    await cancel_for(system, order, EMAIL)
    assert [recipient for recipient, _ in received(system)] == [EMAIL]

    full.clear()
    await system.advance(seconds=60)
    to_full = [subject for recipient, subject in received(system) if recipient == FULL]
    assert ["confirmed" in subject for subject in to_full] == [True, False]  # and then the refund


async def test_an_erasure_waits_for_a_deferred_email_and_then_removes_its_address(system, full):
    order = await confirmed(system, FULL)
    await cancel_for(system, order, EMAIL)
    erasure = await erase(system, order)
    await system.advance(seconds=40)
    assert (await system.user("admin").get(f"/erasures/{erasure}"))["status"] != "complete"

    full.clear()
    await system.advance(seconds=300)
    assert (await system.user("admin").get(f"/erasures/{erasure}"))["status"] == "complete"
    assert await system.fetch("notification", "SELECT id FROM effects WHERE effects::text LIKE '%@%'") == []
