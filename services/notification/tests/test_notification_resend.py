"""Resending failed emails, on a real database."""

import argparse
import asyncio
import json
import sys
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import text

from chassis.testing import deliver, emitted, requests, uuid7
from notification.events import OrderCancelled, OrderConfirmed, PaymentRefunded
from notification.handlers import consumer, emails
from quicksand_email.resend import (
    BATCH,
    EXPIRED,
    OUTDATED,
    QUEUED,
    SELECTED,
    NewAddress,
    SeveralRecipientsError,
    parse_arguments,
    resend,
)

CATALOG = emails.catalog
FIELDS = {"customer": "c", "currency": "EUR", "email": "c@shop.example", "total_cents": 1250}
ID = "01a1fce4-d4af-74a6-8b82-5b43771941ae"
FIRST_FORMAT = """
    UPDATE effects SET payload = payload - 'template' - 'amount_cents' - 'decimals' - 'reason'
        - 'ordering_key' - 'variables'
        || '{"kind": "order_confirmed", "customer": "c", "total_cents": 1250}'
"""


@pytest.fixture(autouse=True)
async def empty(database):
    await execute(database, "DELETE FROM effects", "DELETE FROM notifications")


async def execute(database, *statements):
    async with database.transaction("test") as transaction:
        for statement in statements:
            await transaction.execute(text(statement))


def confirmed():
    return OrderConfirmed(subject=uuid7(), **FIELDS)


async def pending(database):
    rows = await database.fetch(text("SELECT CAST(payload AS text) FROM effects WHERE done_at IS NULL ORDER BY seq"))
    return [json.loads(payload) for [payload] in rows]


async def fail(database, *events):
    """Request these emails, and fail all. Returns their effects."""
    async with database.transaction("test") as transaction:
        await deliver(transaction, consumer, *events)
    requested = await pending(database)
    await execute(
        database,
        "UPDATE effects SET done_at = now(), outcome = 'done'",
        "UPDATE notifications SET status = 'failed', reason = '550 5.4.5 quota'",
    )
    return requested


async def test_concurrent_resends_request_each_email_once(database):
    requested = await fail(database, *(confirmed() for _ in range(BATCH + 1)))
    one, other = await asyncio.gather(resend(CATALOG, database), resend(CATALOG, database))
    assert one[QUEUED] + other[QUEUED] == len(requested)
    assert await pending(database) == requested
    assert await database.fetch(text("SELECT DISTINCT status, reason FROM notifications")) == [("waiting", None)]
    assert await resend(CATALOG, database) == {}


async def test_an_email_of_the_first_format_is_resent_as_often_as_it_fails(database):
    requested = await fail(database, confirmed())
    await execute(database, FIRST_FORMAT)
    for _ in range(2):
        assert await resend(CATALOG, database) == {QUEUED: 1}
        assert await fail(database) == requested


async def test_resend_filters_by_order_time_and_reason(database):
    first, now, day = confirmed(), datetime.now(UTC), timedelta(days=1)
    requested = await fail(database, first, confirmed())
    assert await resend(CATALOG, database, dry_run=True) == {SELECTED: 2}
    assert await resend(CATALOG, database, reason="5.1.1") == await resend(CATALOG, database, since=now + day) == {}
    assert await resend(CATALOG, database, subject=first.subject, reason="5.4.5", since=now - day) == {QUEUED: 1}
    assert await pending(database) == requested[:1]


async def test_a_repeat_of_the_request_is_a_duplicate_after_its_address_was_corrected(database):
    event = confirmed()
    await fail(database, event)
    await resend(CATALOG, database, subject=event.subject, to=NewAddress("Right@shop.example", "sam"))
    assert [each["ordering_key"] for each in await pending(database)] == ["right@shop.example"]

    async with database.transaction("test") as transaction:
        await deliver(transaction, consumer, event, event.model_copy(update={"email": "right@shop.example"}))
        assert (requests(transaction), emitted(transaction)) == ([], [])


async def test_another_address_gets_the_emails_of_only_one_recipient(database):
    event, to = confirmed(), NewAddress("right@shop.example", "sam")
    other = PaymentRefunded(subject=event.subject, amount_cents=1, **FIELDS | {"email": "seller@shop.example"})
    await fail(database, event, other)

    with pytest.raises(SeveralRecipientsError, match=r"c@shop\.example, seller@shop\.example: .* --recipient"):
        await resend(CATALOG, database, subject=event.subject, to=to)
    assert await resend(CATALOG, database, subject=event.subject, recipient="Seller@shop.example", to=to) == {QUEUED: 1}
    assert [each["template"] for each in await pending(database)] == ["payment_refunded"]


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["--to", "a@b.example", "--by", "sam"], "--to needs an ID"),
        ([ID, "--to", "a@b.example"], "--to and --by go together"),
        ([ID, "--by", "sam"], "--to and --by go together"),
        ([ID, "--to", "a@b.example", "--by", " "], "is no name"),
        ([ID, "--to", "a@b.example, c@d.example", "--by", "sam"], "is no address"),
        ([ID, "--to", "", "--by", "sam"], "is no address"),
    ],
)
def test_another_address_needs_a_subject_and_a_name(arguments, message, monkeypatch, capsys):
    monkeypatch.setattr(sys, "argv", ["resend", *arguments])
    with pytest.raises(SystemExit):
        parse_arguments(argparse.ArgumentParser())
    assert message in capsys.readouterr().err


async def test_an_outdated_confirmation_and_an_email_without_content_are_skipped(database):
    await fail(database, confirmed())
    await execute(database, "DELETE FROM effects")
    first = confirmed()
    requested = await fail(database, first, OrderCancelled(subject=first.subject, reason="customer_request", **FIELDS))
    assert await resend(CATALOG, database) == {EXPIRED: 1, OUTDATED: 1, QUEUED: 1}
    assert await pending(database) == requested[1:]
