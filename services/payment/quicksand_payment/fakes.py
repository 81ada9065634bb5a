"""An in-memory payment provider, for `quicksand explore` and for the pytest fixture `system`."""

import time
from collections.abc import AsyncIterator
from dataclasses import replace
from datetime import UTC, date, datetime
from functools import partial
from typing import Any, Literal
from uuid import UUID

from pydantic import ValidationError

from provider import charges
from provider.cards import TOK_REJECTED, SlowRefund
from provider.problems import Problem
from provider.requests import CardRequest, ChargeRequest
from quicksand_payment.gateways.interface import Action, Charge, LedgerEntry, RejectedError, same_charge
from quicksand_payment.gateways.simulator import Provider

SIGNS = {"capture": 1, "refund": -1, "chargeback": -1}


class FakeProvider(Provider):
    """The simulator's state machine without its server, so it accepts the same test tokens.

    `ledger` lists what has happened to money, oldest first. A charge's `key` is its subject. The methods that play a
    customer, a bank or staff send no webhook, and raise `RejectedError` where the simulator responds with a 4xx.

    A hold writes the kind `hold` to the ledger, and then `capture`, `expiry`, or `void` with the amount 0 if it is
    released. A declined card writes `decline`, with the requested amount.
    """

    def __init__(self) -> None:
        self.charges: dict[str, charges.Charge] = {}
        self.ledger: list[LedgerEntry] = []
        self.slow_refunds: dict[str, SlowRefund] = {}

    async def charge(self, key: UUID, body: dict[str, Any], id_: str | None = None) -> Charge:
        if body["payment_token"] == TOK_REJECTED:
            raise RejectedError("the request is invalid")
        try:
            request = (ChargeRequest if body["amount_cents"] else CardRequest)(**body)
            return self._apply(key, charges.charge(request.of(str(key), f"ch_{key.hex}")))
        except ValidationError as error:
            raise RejectedError(str(error)) from None
        except RejectedError:  # the key was used with another request
            return same_charge(_shown(self._current(key)), body)

    async def capture(self, key: UUID, id_: str | None, amount_cents: int) -> Charge:
        return self._apply(key, partial(charges.capture, amount_cents=amount_cents))

    async def void(self, key: UUID, id_: str | None = None) -> Charge:
        return self._apply(key, partial(charges.void, slow=self.slow_refunds.get(str(key))))

    async def refund(self, key: UUID, id_: str | None = None) -> Charge:
        return self._apply(key, partial(charges.refund, slow=self.slow_refunds.get(str(key))))

    async def refund_part(self, key: UUID, id_: str | None, refund_id: UUID, amount_cents: int) -> Charge:
        slow = self.slow_refunds.get(str(key))
        return self._apply(key, partial(charges.refund_part, key=str(refund_id), amount_cents=amount_cents, slow=slow))

    async def look_up(self, key: UUID, id_: str | None = None) -> Charge | None:
        return _shown(self._current(key)) if str(key) in self.charges else None

    async def pages(self, day: date) -> AsyncIterator[list[LedgerEntry]]:
        yield [entry for entry in self.ledger if entry.at.date() == day]

    def confirm(self, key: UUID | str) -> None:
        """The customer confirms the charge at the bank."""
        self._apply(key, charges.confirm)

    def reject(self, key: UUID | str) -> None:
        """The customer rejects the charge at the bank."""
        self._apply(key, charges.reject)

    def refund_by_hand(self, key: UUID | str, amount_cents: int | None = None) -> None:
        """Staff refund this amount, or all that is left, in the provider's dashboard."""
        self._apply(key, partial(charges.refund_by_hand, amount_cents=amount_cents))

    def dispute(self, key: UUID | str, status: Literal["inquiry", "open", "won", "lost"]) -> None:
        """The customer disputes the whole charge, or the dispute ends."""
        self._apply(key, partial(charges.dispute, status=status))

    def fail_refund(self, key: UUID | str) -> None:
        """The customer's bank returns the charge's latest refund, after it has succeeded."""
        charge = self._current(key)
        entry = [each for each in self.ledger if (each.key, each.kind) == (charge.key, "refund")][-1]
        self.ledger = [each for each in self.ledger if each is not entry]
        parts = [
            replace(part, status="failed", failures=part.failures + 1) if part.key == entry.part else part
            for part in charge.parts
        ]
        failures = charge.failed_refunds + (entry.part is None)
        status = charges.Status.REFUND_FAILED if failures else charges.Status.CAPTURED
        self.charges[charge.key] = replace(charge, status=status, parts=tuple(parts), failed_refunds=failures)

    def kept_cents(self, key: UUID | str) -> int:
        """Return the amount that was captured, minus all that has gone back."""
        self._current(key)
        return sum(SIGNS.get(entry.kind, 0) * entry.amount_cents for entry in self.ledger if entry.key == str(key))

    def _current(self, key: UUID | str) -> charges.Charge:
        """Return the charge, after ending its hold and its pending refunds if they are due."""
        charge, now = self.charges.get(str(key), charges.Charge(str(key))), time.time()
        if charge.held_until is not None and charge.held_until <= now:
            charge = self._record(charges.expire(charge))
        if charge.refund_due is not None and charge.refund_due <= now:
            charge = self._record(charges.end_refund(charge))
        for part in charge.parts:
            if part.due is not None and part.due <= now:
                charge = self._record(charges.end_part(charge, part.key))
        return charge

    def _apply(self, key: UUID | str, step: charges.Step) -> Charge:
        try:
            return _shown(self._record(step(self._current(key))))
        except Problem as error:
            raise RejectedError(str(error)) from None

    def _record(self, outcome: charges.Outcome) -> charges.Charge:
        charge = self.charges[outcome.charge.key] = outcome.charge
        entry = partial(LedgerEntry, key=charge.key, currency=charge.currency, at=datetime.now(UTC))
        self.ledger += [entry(kind=kind.value, amount_cents=cents, part=part) for kind, cents, part in outcome.lines()]
        return charge


def _shown(charge: charges.Charge) -> Charge:
    action = Action(url=f"https://bank.example/{charge.key}") if charge.status == "requires_action" else None
    return Charge.model_validate(charge.document() | {"action": action})
