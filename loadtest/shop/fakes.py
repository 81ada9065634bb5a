"""Fakes of the payment provider and the mail server, for the in-process system (`quicksand.system`)."""

import time
from collections.abc import AsyncIterator
from dataclasses import replace
from datetime import UTC, date, datetime
from functools import partial
from typing import Any
from uuid import UUID

from payment.gateway import Charge, LedgerEntry, RejectedError, same_charge
from payment.provider import Provider
from provider import charges
from provider.cards import TOK_REJECTED, SlowRefund
from provider.problems import Problem
from provider.requests import ChargeRequest
from quicksand_email.fakes import FakeMailer

__all__ = ["UNKNOWN_RECIPIENT", "FakeMailer", "FakeProvider"]

UNKNOWN_RECIPIENT = "nobody@shop.example"  # `FakeMailer` rejects this address


class FakeProvider(Provider):
    """An in-memory provider that uses the simulator's state machine. `slow_refunds` maps charge keys to delays."""

    def __init__(self) -> None:
        self.charges: dict[str, charges.Charge] = {}
        self.ledger: list[LedgerEntry] = []
        self.slow_refunds: dict[str, SlowRefund] = {}

    async def charge(self, key: UUID, body: dict[str, Any], id_: str | None = None) -> Charge:
        if body["payment_token"] == TOK_REJECTED:
            raise RejectedError("the request is invalid")
        request = replace(ChargeRequest(**body).of(str(key)), id="ch_fake")
        try:
            return self.apply(str(key), charges.charge(request))
        except RejectedError:  # the key was used with another request
            return same_charge(Charge.model_validate(self.current(str(key)).document()), body)

    async def void(self, key: UUID, id_: str | None = None) -> Charge:
        return self.apply(str(key), partial(charges.void, slow=self.slow_refunds.get(str(key))))

    async def refund(self, key: UUID, id_: str | None = None) -> Charge:
        return self.apply(str(key), partial(charges.refund, slow=self.slow_refunds.get(str(key))))

    async def refund_part(self, key: UUID, id_: str | None, refund_id: UUID, amount_cents: int) -> Charge:
        return self.apply(str(key), partial(charges.refund_part, key=str(refund_id), amount_cents=amount_cents))

    async def look_up(self, key: UUID, id_: str | None = None) -> Charge | None:
        return Charge.model_validate(self.current(str(key)).document()) if str(key) in self.charges else None

    async def pages(self, day: date) -> AsyncIterator[list[LedgerEntry]]:
        yield [entry for entry in self.ledger if entry.at.date() == day]

    def current(self, key: str) -> charges.Charge:
        """Return the charge, after ending any pending refunds that are due."""
        charge = self.charges.get(key, charges.Charge(key))
        is_due = charge.refund_due is not None and charge.refund_due <= time.time()
        charge = self._record(charges.end_refund(charge)) if is_due else charge
        for part in charge.parts:
            if part.due is not None and part.due <= time.time():
                charge = self._record(charges.end_part(charge, part.key))
        return charge

    def apply(self, key: str, step: charges.Step) -> Charge:
        """Apply a step to a charge. Raises `RejectedError` where the simulator would respond with a 4xx."""
        try:
            return Charge.model_validate(self._record(step(self.current(key))).document())
        except Problem as error:
            raise RejectedError(str(error)) from None

    def kept_cents(self, key: str) -> int:
        """Return the amount captured minus all that has gone back, after completing any refunds that are due."""
        self.current(key)
        signs = {"capture": 1, "refund": -1, "chargeback": -1}
        return sum(signs.get(entry.kind, 0) * entry.amount_cents for entry in self.ledger if entry.key == key)

    def _record(self, outcome: charges.Outcome) -> charges.Charge:
        """Store the charge's new state, and append its entries to the ledger."""
        charge = self.charges[outcome.charge.key] = outcome.charge
        entry = partial(LedgerEntry, key=charge.key, currency=charge.currency, at=datetime.now(UTC))
        self.ledger += [entry(kind=kind, amount_cents=cents, part=part) for kind, cents, part in outcome.lines()]
        return charge
