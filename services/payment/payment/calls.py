"""The calls that a payment can request from the provider. Each is an effect (a durable job): see `effects.py`."""

from typing import Any, Literal, Self
from uuid import UUID

from chassis.effects import Effect
from payment.gateway import Charge, Note, Part
from payment.inputs import Kind
from payment.models import MAX_FAILED_REFUNDS, Payment, Refund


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
    """Refund what is left of the charge. With `read_only`, only read it, so that `decide` can plan the refund."""

    provider_id: str | None = None
    read_only: bool = False


class RefundPart(Effect, kind="refund_part"):
    """Make a partial refund, if a fresh read of the charge still allows it.

    All refunds and chargebacks of the charge, including this refund, must stay within `limit_cents`.
    """

    provider_id: str | None
    refund_id: UUID
    amount_cents: int
    limit_cents: int | None = None  # `None`: the charge's amount
    max_failures: int = MAX_FAILED_REFUNDS

    @classmethod
    def of(cls, payment: Payment, refund: Refund) -> Self:
        limit_cents = payment.amount_cents - payment.repaid_cents - payment.owed_cents
        return cls(
            provider_id=payment.provider_id,
            refund_id=refund.id,
            amount_cents=refund.amount_cents,
            limit_cents=limit_cents,
        )

    def may_start(self, charge: Charge) -> bool:
        """Whether the part is new or has failed, has an attempt left, is not paid by hand, and fits into the charge."""
        part = charge.parts.get(self.refund_id) or Part(status="failed", amount_cents=self.amount_cents)
        if part.status != "failed" or part.failures >= self.max_failures or part.amount_cents != self.amount_cents:
            return False
        if any(each.blocks_refunds for each in charge.disputes or ()):
            return False
        if (note := charge.notes.get(self.refund_id)) and note.how != "retry":
            return False
        limit_cents = charge.amount_cents - charge.repaid_cents
        limit_cents = limit_cents if self.limit_cents is None else min(limit_cents, self.limit_cents)
        limit_cents -= sum(each.amount_cents for each in charge.disputes or () if each.status == "lost")
        return charge.is_kept and charge.returned_cents + charge.returning_cents + self.amount_cents <= limit_cents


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

    @classmethod
    def of(cls, payment: Payment, trigger: Literal["webhook", "poll"] = "poll", polls: int = 0) -> Self:
        is_unpaid = payment.waiting_for == "customer"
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
