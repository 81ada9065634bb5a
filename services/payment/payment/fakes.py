"""An in-memory payment provider, for `quicksand explore` and for the pytest fixture `system`."""

from collections.abc import AsyncIterator
from datetime import UTC, date, datetime, timedelta
from typing import Any, Literal
from uuid import UUID

from payment.gateway import Action, Charge, Dispute, LedgerEntry, OtherRefunds, Part, RejectedError, same_charge
from payment.provider import Provider

PAYING = ("tok_ok", "tok_declined_later", "tok_3ds_later", "tok_hold_expires")
ONCE_SAVED = {
    "tok_declined_later": "tok_insufficient_funds",
    "tok_3ds_later": "tok_3ds",
    "tok_hold_expires": "tok_hold_expires",
}
HOLD, SHORT_HOLD = timedelta(days=7), timedelta(seconds=2)
REJECTED_TOKEN = "tok_rejected"  # noqa: S105  a test token
DECLINES = {"tok_insufficient_funds": "insufficient_funds", "tok_expired_card": "expired_card"}


class FakeProvider(Provider):
    """Accepts test tokens: those in `PAYING` pay, `tok_3ds` waits for `confirm()`, and any other is declined.

    A hold expires after seven days, or with `tok_hold_expires` after two seconds.
    """

    def __init__(self) -> None:
        self.charges: dict[UUID, Charge] = {}
        self.ledger: list[LedgerEntry] = []
        self._cards_to_save: dict[UUID, str] = {}
        self._short_holds: set[UUID] = set()

    async def charge(self, key: UUID, body: dict[str, Any], id_: str | None = None) -> Charge:
        if body["payment_token"] == REJECTED_TOKEN:
            raise RejectedError("the request is invalid")
        if key not in self.charges:
            card = body["payment_token"].partition(".")[2] if body.get("off_session") else body["payment_token"]
            charge = Charge(status="requires_action", amount_cents=body["amount_cents"], currency=body["currency"])
            charge.held_cents = charge.amount_cents if body.get("hold") else 0
            self.charges[key] = charge
            if card == "tok_hold_expires":
                self._short_holds.add(key)
            if body.get("save_card"):
                self._cards_to_save[key] = f"card_{key.hex}.{ONCE_SAVED.get(card, 'tok_ok')}"
            if card in PAYING:
                self.confirm(key)
            elif card == "tok_3ds":
                charge.action = Action(url=f"https://bank.example/{key}")
            else:
                charge.status, charge.decline_reason = "declined", DECLINES.get(card, "card_declined")
        return self._snapshot(key) if self.charges[key].status == "voided" else same_charge(self._snapshot(key), body)

    def confirm(self, key: UUID) -> None:
        """Simulate that the customer confirms the charge at the bank. A voided charge does not change."""
        charge = self.charges[key]
        if charge.status != "requires_action":
            return
        charge.action, charge.saved_card = None, self._cards_to_save.get(key)
        if charge.held_cents:
            charge.status = "authorized"
            charge.held_until = datetime.now(UTC) + (SHORT_HOLD if key in self._short_holds else HOLD)
            self._book(key, "hold", charge.held_cents)
        elif charge.amount_cents:
            charge.status = "captured"
            self._book(key, "capture", charge.amount_cents)
        else:
            charge.status = "saved"

    async def capture(self, key: UUID, id_: str | None, amount_cents: int) -> Charge:
        if key not in self.charges:
            raise RejectedError("no charge has this key")
        if self._snapshot(key).status == "authorized":
            if amount_cents > self.charges[key].held_cents:
                raise RejectedError("less than that is held")
            self.charges[key].status, self.charges[key].amount_cents = "captured", amount_cents
            self._book(key, "capture", amount_cents)
        return self._snapshot(key)

    def reject(self, key: UUID) -> None:
        """Simulate that the customer rejects the charge at the bank."""
        charge = self.charges[key]
        if charge.status == "requires_action":
            charge.status, charge.action, charge.decline_reason = "declined", None, "authentication_failed"

    async def void(self, key: UUID, id_: str | None = None) -> Charge:
        charge = self.charges.setdefault(key, Charge(status="voided"))
        if charge.is_kept:
            self._book(key, "refund", self._left_cents(key))
        if self._snapshot(key).status == "authorized":
            self._book(key, "void", 0)
        if charge.is_kept or charge.status in ("requires_action", "authorized"):
            charge.status = "voided"
        return self._snapshot(key)

    async def refund(self, key: UUID, id_: str | None = None) -> Charge:
        charge = self._refundable(key)
        if charge.is_kept:
            self._book(key, "refund", self._left_cents(key))
            charge.status = "refunded"
        return self._snapshot(key)

    async def refund_part(self, key: UUID, id_: str | None, refund_id: UUID, amount_cents: int) -> Charge:
        charge = self._refundable(key)
        part = charge.parts.get(refund_id) or Part(status="failed", amount_cents=amount_cents)
        if part.amount_cents != amount_cents:
            raise RejectedError(f"the refund {refund_id} was made with another amount")
        if part.status == "failed":
            self._refund_some(key, amount_cents, str(refund_id))
            charge.parts[refund_id] = part.model_copy(update={"status": "succeeded"})
        return self._snapshot(key)

    def refund_by_hand(self, key: UUID, amount_cents: int) -> None:
        """Simulate a refund in the provider's dashboard. Raises `RejectedError` if less is left of the charge."""
        self._refundable(key)
        self._refund_some(key, amount_cents)

    def dispute(self, key: UUID, status: Literal["open", "won", "lost"]) -> None:
        """Simulate that the customer disputes the whole charge, or that the dispute ends."""
        charge = self.charges[key]
        charge.disputes = [Dispute(id=f"dp_{key.hex}", status=status, amount_cents=charge.amount_cents)]
        if status == "lost":
            self._book(key, "chargeback", charge.amount_cents)

    def fail_refund(self, key: UUID) -> None:
        """Simulate that the customer's bank returns the charge's latest refund."""
        charge, entry = self.charges[key], self._refunds(key)[-1]
        self.ledger = [each for each in self.ledger if each is not entry]
        self._book(key, "refund_failed", entry.amount_cents, entry.part)
        if entry.part:
            part = charge.parts[UUID(entry.part)]
            part.status, part.failures = "failed", part.failures + 1
        else:
            charge.failed_refunds += 1
        charge.status = "refund_failed" if charge.failed_refunds else "captured"

    async def look_up(self, key: UUID, id_: str | None = None) -> Charge | None:
        return self._snapshot(key) if key in self.charges else None

    async def pages(self, day: date) -> AsyncIterator[list[LedgerEntry]]:
        yield [entry for entry in self.ledger if entry.at.date() == day]

    def _snapshot(self, key: UUID) -> Charge:
        """Return a copy of the charge, after letting it expire if that is due."""
        charge = self.charges[key]
        if charge.status == "authorized" and charge.held_until and charge.held_until <= datetime.now(UTC):
            charge.status = "expired"
            self._book(key, "expiry", charge.held_cents)
        others = OtherRefunds(succeeded_cents=sum(each.amount_cents for each in self._refunds(key) if not each.part))
        return charge.model_copy(update={"other_refunds": others}, deep=True)

    def _refunds(self, key: UUID) -> list[LedgerEntry]:
        return [entry for entry in self.ledger if (entry.key, entry.kind) == (str(key), "refund")]

    def _refund_some(self, key: UUID, cents: int, part: str | None = None) -> None:
        if cents > (left_cents := self._left_cents(key)):
            raise RejectedError(f"only {left_cents} of the charge are left to refund")
        self._book(key, "refund", cents, part)
        if cents == left_cents:
            self.charges[key].status = "refunded"

    def _refundable(self, key: UUID) -> Charge:
        if key not in self.charges or self.charges[key].status not in ("captured", "refund_failed", "refunded"):
            raise RejectedError("only a captured charge can be refunded")
        return self.charges[key]

    def _left_cents(self, key: UUID) -> int:
        charge = self.charges[key]
        if any(dispute.status != "won" for dispute in charge.disputes or ()):
            raise RejectedError("a disputed charge cannot be refunded")
        return charge.amount_cents - sum(each.amount_cents for each in self._refunds(key)) if charge.is_kept else 0

    def _book(self, key: UUID, kind: str, cents: int, part: str | None = None) -> None:
        currency, now = self.charges[key].currency, datetime.now(UTC)
        self.ledger.append(
            LedgerEntry(key=str(key), kind=kind, amount_cents=cents, currency=currency, at=now, part=part)
        )
