"""The payment provider and the mail server of the in-process system."""

import time
from collections.abc import AsyncIterator
from datetime import UTC, date, datetime
from functools import partial
from typing import Any
from uuid import UUID

from notification.mail import Mailer
from notification.message import Mail
from payment.gateway import Charge, LedgerEntry, RejectedError
from payment.provider import Provider
from provider import charges
from provider.cards import SlowRefund, decline_reason
from provider.problems import Problem

UNKNOWN_RECIPIENT = "nobody@shop.example"


class FakeProvider(Provider):
    """Moves by the simulator's own transition table. `slow_refunds` applies to the charges with these keys."""

    def __init__(self) -> None:
        self.charges: dict[str, charges.Charge] = {}
        self.ledger: list[LedgerEntry] = []
        self.slow_refunds: dict[str, SlowRefund] = {}

    async def charge(self, key: UUID, body: dict[str, Any], id_: str | None = None) -> Charge:
        card, amount = body["payment_token"], {name: body[name] for name in ("amount_cents", "currency")}
        request = charges.Charge(str(key), decline_reason=decline_reason(card), card=card, id="ch_fake", **amount)
        return self.apply(str(key), charges.charge(request))

    async def void(self, key: UUID, id_: str | None = None) -> Charge:
        return self.apply(str(key), partial(charges.void, slow=self.slow_refunds.get(str(key))))

    async def refund(self, key: UUID, id_: str | None = None) -> Charge:
        return self.apply(str(key), partial(charges.refund, slow=self.slow_refunds.get(str(key))))

    async def look_up(self, key: UUID, id_: str | None = None) -> Charge | None:
        return Charge.model_validate(self.current(str(key)), from_attributes=True) if str(key) in self.charges else None

    async def pages(self, day: date) -> AsyncIterator[list[LedgerEntry]]:
        yield [entry for entry in self.ledger if entry.at.date() == day]

    def current(self, key: str) -> charges.Charge:
        """The charge, after the end of a pending refund whose time has come."""
        charge = self.charges.get(key, charges.Charge(key))
        is_due = charge.refund_due is not None and charge.refund_due <= time.time()
        return self._book(charges.end_refund(charge)) if is_due else charge

    def apply(self, key: str, step: charges.Step) -> Charge:
        """Raises `RejectedError` where the simulator responds with a 4xx."""
        try:
            return Charge.model_validate(self._book(step(self.current(key))), from_attributes=True)
        except Problem as error:
            raise RejectedError(str(error)) from None

    def kept_cents(self, key: str) -> int:
        self.current(key)
        signs = {"capture": 1, "refund": -1}
        return sum(signs.get(entry.kind, 0) * entry.amount_cents for entry in self.ledger if entry.key == key)

    def _book(self, outcome: charges.Outcome) -> charges.Charge:
        charge = self.charges[outcome.charge.key] = outcome.charge
        entry = partial(LedgerEntry, key=charge.key, amount_cents=charge.amount_cents, currency=charge.currency)
        self.ledger += [entry(kind=kind, at=datetime.now(UTC)) for kind in outcome.entries]
        return charge


class FakeMailer(Mailer):
    def __init__(self) -> None:
        self.sent: list[Mail] = []

    async def send(self, mail: Mail) -> str | None:
        if mail.recipient == UNKNOWN_RECIPIENT:
            return "550 no such mailbox"
        self.sent.append(mail)
        return None
