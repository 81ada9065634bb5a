"""Compensates customers after a data loss, using the records of the provider, the mail server and the payments."""

import smtplib
from collections.abc import Mapping
from dataclasses import dataclass
from email.message import EmailMessage
from uuid import UUID

from quicksand.clients.http import ask, session
from shop.experiments.contrast.books import ID
from shop.invariants.outside import read_ledger, read_mails

SENDER = "shop@quicksand.example"
APOLOGY = """We are sorry: we have lost your order {id}, although we had accepted it. Nothing will be delivered.
What you paid for it is on its way back to you. Please order again.
"""


@dataclass(frozen=True)
class Apology:
    """The orders that were `refunded`, and the lost orders whose customers were `written` to by email."""

    refunded: frozenset[UUID]
    written: frozenset[UUID]


async def compensate(addresses: Mapping[str, str], orders: Mapping[UUID, str], emails: Mapping[UUID, str]) -> Apology:
    """Refund the paid orders that are not confirmed, and email the customers of lost orders.

    `orders` maps each surviving order to its status. `emails` maps orders to the addresses that the payment service
    holds. The provider's ledger and the sent emails reveal further orders. An order without any trace is not handled.
    """
    async with session() as client:
        ledger = await read_ledger(client, addresses["PROVIDER_URL"])
        mails = await read_mails(client, addresses["MAILSINK_URL"])
        kinds = {UUID(key): {entry.kind for entry in entries} for key, entries in ledger.items()}
        paid = {id_ for id_, found in kinds.items() if "capture" in found and "refund" not in found}
        refunded = {id_ for id_ in paid if orders.get(id_) != "confirmed"}
        for id_ in refunded:
            await ask(client, "POST", f"{addresses['PROVIDER_URL']}/v1/charges/{id_}/void")
    named = [(ID.search(mail.subject), mail.recipients) for copies in mails.values() for mail in copies]
    known = {UUID(found[0]): ", ".join(recipients) for found, recipients in named if found} | dict(emails)
    lost = {id_: email for id_, email in known.items() if id_ not in orders}
    _send_apologies(addresses["SMTP_ADDRESS"], lost)
    return Apology(frozenset(refunded), frozenset(lost))


def _send_apologies(address: str, emails: Mapping[UUID, str]) -> None:
    host, _, port = address.partition(":")
    with smtplib.SMTP(host, int(port)) as server:
        for id_, email in emails.items():
            mail = EmailMessage()
            mail["Subject"], mail["From"], mail["To"] = f"We have lost your order {id_}", SENDER, email
            mail.set_content(APOLOGY.format(id=id_))
            server.send_message(mail)
