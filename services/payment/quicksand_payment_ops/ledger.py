"""Compares the money that the provider keeps with the payment service's table `payments`. Both are read into memory."""

from collections import Counter
from collections.abc import Iterable
from datetime import datetime
from typing import NamedTuple, Self
from uuid import UUID

from chassis.values import amount
from quicksand.clients.database import Connection
from quicksand_payment_ops.providers import Providers
from quicksand_payment_ops.stripe_account import Document

# What is left of each payment, and how much of that the provider may or may not keep: refunds that are pending or, once
# the payment has ended, what an operator has repaid outside the provider. A part that is `included` has no refund of
# its own there. An open hold is due only the capture that is wanted, and may have ended if its time is over.
PAYMENTS = """
    SELECT id::text, upper(currency),
        CASE WHEN status = 'authorized' AND held_until <= now() THEN 'expiring' ELSE status END, CASE
        WHEN kind = 'hold' AND status IN ('pending', 'requires_action', 'authorized') THEN capture_cents
        ELSE greatest(left_cents, 0) END, CASE
        WHEN status = 'captured' THEN refunding_cents
        WHEN status IN ('refunding', 'refund_pending') OR (kind, status) = ('hold', 'voiding') THEN left_cents
        ELSE repaid_cents END
    FROM payments, LATERAL (
        SELECT amount_cents - external_cents - charged_back_cents - refunded_cents + coalesce(
            CASE WHEN refunded_cents > 0 THEN (SELECT sum(amount_cents)::bigint FROM partial_refunds
            WHERE payment_id = payments.id AND status = 'included') END, 0) AS left_cents) AS sums
    WHERE $1::uuid[] IS NULL OR id = ANY($1)
"""
SIGNS = {"capture": 1, "refund": -1, "other_refund": -1, "chargeback": -1}
MISSING = "missing"
UNPAID = (MISSING, "declined", "voided", "refunded", "expired", "saved")
MAY_HOLD = ("pending", "requires_action", "authorized", "expiring", "voiding")


class Difference(NamedTuple):
    key: str
    currency: str
    status: str  # the payment's status in our database
    due_cents: int
    kept_cents: int
    held_cents: int = 0

    def __str__(self) -> str:
        return f"{self.key}: {self.description}"

    @property
    def description(self) -> str:
        if self.held_cents or (self.status == "authorized" and not self.kept_cents):
            held = amount(self.held_cents, self.currency)
            return f"the payment is {self.status}, and the provider holds {held}"
        due, kept = amount(self.due_cents, self.currency), amount(self.kept_cents, self.currency)
        return f"the payment is {self.status}, and the provider keeps {kept} instead of {due}"


class Ledger:
    """The amounts that the provider has captured and not refunded, and those that it holds, by key and currency."""

    def __init__(self, entries: Iterable[Document] = ()) -> None:
        self.kept = Counter[tuple[str, str]]()
        self.held: dict[tuple[str, str], int] = {}
        self._charged_back: set[str] = set()
        self._add(entries)

    @classmethod
    async def read(cls, providers: Providers, since: datetime | None = None) -> Self:
        ledger = cls()
        async for page in providers.ledger_pages(since):
            ledger._add(page)
        return ledger

    def _add(self, entries: Iterable[Document]) -> None:
        for entry in entries:
            if sign := SIGNS.get(entry["kind"]):
                self.kept[entry["key"], entry["currency"].upper()] += sign * entry["amount_cents"]
            if entry["kind"] == "hold":
                self.held[entry["key"], entry["currency"].upper()] = entry["amount_cents"]
            elif self.held and entry["kind"] in ("capture", "void", "expiry"):
                self.held.pop((entry["key"], (entry["currency"] or "").upper()), None)
            if entry["kind"] == "chargeback":
                self._charged_back.add(entry["key"])

    async def differences(self, database: Connection, subjects: list[UUID] | None = None) -> list[Difference]:
        """Return the mismatches. While a charge or refund is in flight, both the old and the new amount are valid."""
        payments = {(key, currency): rest for key, currency, *rest in await database.fetch(PAYMENTS, subjects)}
        found = []
        for key, currency in payments.keys() | self.kept.keys() | self.held.keys():
            status, cents, leeway_cents = payments.get((key, currency), (MISSING, 0, 0))
            due, kept = min(cents, leeway_cents) if status in UNPAID else cents, self.kept[key, currency]
            if key in self._charged_back:  # it can exceed what refunds have left, and the service alerts on that
                kept = max(0, kept)
            held = self.held.get((key, currency), 0)
            if (held and status not in MAY_HOLD) or (status == "authorized" and not (held or kept)):
                found.append(Difference(key, currency, status, due, kept, held))
            elif not (max(0, due - leeway_cents) <= kept <= due or (not kept and status != "captured")):
                found.append(Difference(key, currency, status, due, kept))
        return sorted(found)
