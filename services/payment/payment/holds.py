"""The rows that a hold, or a card that is saved without a charge, adds to the three tables of `decision.py`.

They come before the other rows. Once a hold is captured, it is a charge of that amount, and no row here applies.
"""

from collections.abc import Iterator
from datetime import timedelta

from sqlalchemy import text

from chassis.messaging import Event
from chassis.timers import Timer
from payment.balance import Balance
from payment.calls import CaptureHold, CheckCharge
from payment.gateway import Charge
from payment.inputs import (
    CaptureFailed,
    CardSaved,
    ChargeCaptured,
    ChargeDeclined,
    ChargeVoided,
    HoldAuthorized,
    HoldExpired,
)
from payment.models import HOLD_EXPIRED, REJECTED, UNCAPTURED, Payment
from payment.published import PaymentAuthorized, PaymentCaptureRejected, PaymentCardSaved, PaymentHoldExpired

Move = CardSaved | HoldAuthorized | HoldExpired | CaptureFailed | ChargeCaptured | ChargeDeclined | ChargeVoided

CAPTURE_RETRY = timedelta(seconds=5)
QUEUED_CAPTURES = text("SELECT payload -> 'amounts' FROM timers WHERE aggregate_id = :id AND kind = 'next_captures'")


class NextCaptures(Timer, kind="next_captures"):
    """The further captures that wait for the outcome of the one that is wanted, oldest first."""

    amounts: list[int]


def move(payment: Payment, charge: Charge) -> Move | None:  # noqa: PLR0911  a table
    was_captured = charge.is_kept or charge.status in ("refund_pending", "refunded")
    match payment.status, charge.status:
        case "pending" | "requires_action", "saved":
            return CardSaved(charge.id, charge.saved_card)
        # After a restore, the provider may be a step ahead. Subscribers then get the events in their usual sequence.
        case "pending" | "requires_action", theirs if theirs == "authorized" or was_captured:
            return HoldAuthorized(charge.id, charge.saved_card)
        case "pending" | "requires_action", "expired":
            return ChargeDeclined(HOLD_EXPIRED, charge.id)
        case "authorized", _ if was_captured:  # by us, or by a person
            return ChargeCaptured()
        case "authorized", "expired":
            return HoldExpired()
        case ("authorized", "voided" | "declined") | ("voiding", "expired" | "saved"):
            return ChargeVoided()
    return None


def events(payment: Payment, status: str, move: object) -> Iterator[Event]:
    if isinstance(move, CardSaved | HoldAuthorized) and move.saved_card:
        yield PaymentCardSaved.of(payment, payment_token=move.saved_card)
    match move:
        case HoldAuthorized():
            yield PaymentAuthorized.of(payment, amount_cents=payment.held_cents)
        case HoldExpired():
            yield PaymentHoldExpired.of(payment)
        case CaptureFailed():
            yield PaymentCaptureRejected.of(payment, amount_cents=payment.capture_cents, reason=REJECTED)
    has_ended = payment.status in UNCAPTURED and status not in UNCAPTURED
    taken_cents = payment.amount_cents if status == "captured" else 0
    if has_ended and payment.capture_cents not in (0, taken_cents):
        yield PaymentCaptureRejected.of(payment, amount_cents=payment.capture_cents, reason="not_held")


def next_call(payment: Payment, status: str, move: object, balance: Balance | None) -> CaptureHold | CheckCharge | None:
    if balance is None or status not in ("authorized", "captured"):
        return None
    id_ = getattr(move, "provider_id", None) or payment.provider_id
    if move and status != balance.status:  # the provider is further ahead
        return CheckCharge(provider_id=id_)
    if status == "authorized" and payment.capture_cents:
        return CaptureHold(provider_id=id_, amount_cents=payment.capture_cents)
    return None
