"""What was lost with the primary is made good as far as others remember it, and nobody else is bothered."""

import smtplib
from collections.abc import Iterator, Mapping
from pathlib import Path
from uuid import UUID, uuid4

import aiohttp
import pytest

from mailsink.testing import RunningMailsink
from provider.testing import RunningProvider
from quicksand.clients.http import session
from shop.experiments.contrast.reconciliation import Apology, compensate
from shop.invariants.outside import read_ledger, read_mails

CONFIRMED, CANCELLED, LOST, MAILED = (uuid4() for _ in range(4))
CHARGE = {"amount_cents": 1250, "currency": "EUR", "payment_token": "tok_ok"}


@pytest.fixture
def outside(tmp_path: Path) -> Iterator[Mapping[str, str]]:
    """A provider and a mail server of the test's own, by the names of a stack's addresses."""
    with RunningProvider(tmp_path / "provider") as provider, RunningMailsink(tmp_path / "mailsink") as mailsink:
        smtp = f"127.0.0.1:{mailsink.smtp_port}"
        yield {"PROVIDER_URL": provider.url, "MAILSINK_URL": mailsink.url, "SMTP_ADDRESS": smtp}


async def test_what_was_paid_for_nothing_is_given_back_and_who_lost_an_order_gets_a_mail(
    outside: Mapping[str, str],
) -> None:
    async with session() as client:
        for id_ in (CONFIRMED, CANCELLED, LOST):
            await charge(client, outside["PROVIDER_URL"], id_)
        for id_ in (CONFIRMED, MAILED):
            confirm(outside["SMTP_ADDRESS"], id_)

        status = {CONFIRMED: "confirmed", CANCELLED: "cancelled"}
        apology = await compensate(outside, status, emails={LOST: "lost@customers.example"})

        ledger = await read_ledger(client, outside["PROVIDER_URL"])
        mails = [mail for copies in (await read_mails(client, outside["MAILSINK_URL"])).values() for mail in copies]
    assert apology == Apology(refunded=frozenset({CANCELLED, LOST}), written=frozenset({LOST, MAILED}))
    refunded = {UUID(key) for key, entries in ledger.items() if "refund" in {entry.kind for entry in entries}}
    assert refunded == apology.refunded
    sorry = {(*mail.recipients, mail.subject) for mail in mails if "lost" in mail.subject}
    assert sorry == {
        ("lost@customers.example", f"We have lost your order {LOST}"),
        (f"{MAILED}@customers.example", f"We have lost your order {MAILED}"),
    }


async def charge(client: aiohttp.ClientSession, url: str, id_: UUID) -> None:
    """As the payment service does it."""
    async with client.post(f"{url}/v1/charges", json=CHARGE, headers={"Idempotency-Key": str(id_)}) as answer:
        assert answer.status == 201


def confirm(address: str, id_: UUID) -> None:
    """As the notification service does it."""
    with smtplib.SMTP(address) as server:
        subject = f"Subject: Your order {id_} is confirmed\n\n"
        server.sendmail("shop@quicksand.example", f"{id_}@customers.example", subject)
