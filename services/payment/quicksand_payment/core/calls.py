"""The calls that a payment can request from the provider. Each is an effect (a durable job): see `effects.py`."""

from typing import Any, Literal, Self
from uuid import UUID

from chassis.effects import Effect
from quicksand_payment.core.inputs import Kind
from quicksand_payment.gateways.interface import Note
from quicksand_payment.models import Payment


class ChargeCard(Effect, kind="charge"):
    """Charge a card."""

    amount_cents: int
    currency: str
    payment_token: str
    provider_id: str | None = None
    save_card: bool = False
    off_session: bool = False

    @classmethod
    def of(cls, payment: Payment, payment_token: str, *, save_card: bool) -> Self:
        return cls(
            amount_cents=payment.amount_cents,
            currency=payment.currency,
            payment_token=payment_token,
            provider_id=payment.provider_id,
            save_card=save_card,
            off_session=payment.off_session,
        )

    def body(self) -> dict[str, Any]:
        """Return the `body` argument for `Gateway.charge`."""
        return self.model_dump(exclude={"provider_id"}, exclude_defaults=True)


class VoidCharge(Effect, kind="void"):
    """Cancel the charge, or refund it if it was captured."""

    provider_id: str | None = None


class RefundCharge(Effect, kind="refund"):
    """Refund what is left of the charge."""

    provider_id: str | None = None
    read_only: bool = False  # 1.5.0 has requested it only to read the charge


class RefundPart(Effect, kind="refund_part"):
    """Make a partial refund, if the charge still has the digest `seen`. Otherwise return it, for a new decision."""

    provider_id: str | None
    refund_id: UUID
    amount_cents: int
    seen: str = ""
    # Only 1.5.0 reads these. Without them, a project's contract check would take `seen` for their new name.
    limit_cents: int | None = None
    max_failures: int = 3


class AddNotes(Effect, kind="note"):
    """Have the provider keep what an operator has said."""

    provider_id: str | None
    notes: dict[UUID, Note]


class CheckCharge(Effect, kind="check"):
    """Read the charge. `polls` is the number of polls since the last change."""

    provider_id: str | None = None
    trigger: Literal["webhook", "poll"] = "poll"
    polls: int = 0
    is_unpaid: bool = False  # the payment waits for its customer, so asking for disputes would waste a request
    rejection: str = ""  # why the provider has just rejected a partial refund, for the dead letter
    is_final: bool = False  # if it finds no change, it becomes the dead letter

    @classmethod
    def of(cls, payment: Payment, trigger: Literal["webhook", "poll"] = "poll", polls: int = 0) -> Self:
        is_unpaid = payment.waiting_for == "customer" and not payment.has_news
        return cls(provider_id=payment.provider_id, trigger=trigger, polls=polls, is_unpaid=is_unpaid)


# These have their own kinds, so that an instance of an earlier release never takes one for a charge.
class HoldAmount(ChargeCard, kind="hold"):
    """Reserve an amount on a card."""


class SaveCard(ChargeCard, kind="save_card"):
    """Save a card without a charge."""


class CaptureHold(Effect, kind="capture"):
    """Capture a hold, and release its rest."""

    provider_id: str | None
    amount_cents: int


FIRST_CALLS: dict[Kind, type[ChargeCard]] = {"charge": ChargeCard, "hold": HoldAmount, "save_card": SaveCard}
LATER_CALLS = (CheckCharge, CaptureHold, VoidCharge, RefundCharge, RefundPart, AddNotes)
