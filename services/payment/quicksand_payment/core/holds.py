"""Answers the requests to capture a hold. One capture is wanted at a time, and further ones wait for its outcome."""

from datetime import timedelta

from chassis.data import Transaction
from chassis.messaging import emit
from chassis.timers import Timer, schedule
from quicksand_payment import metrics
from quicksand_payment.core.published import PaymentCaptureRejected
from quicksand_payment.core.repeats import handle_repeated_capture
from quicksand_payment.models import UNCAPTURED, Payment


class NextCaptures(Timer, kind="next_captures"):
    """The captures that 1.5.0 has left waiting."""

    amounts: list[int]


class RecheckCaptures(Timer, kind="recheck_captures"):
    """Captures wait. An instance of 1.5.0 would apply the outcome that they wait for, and not answer them."""


def answer_captures(payment: Payment, changes: Transaction) -> bool:
    """Answer each of `payment.captures`, oldest first, or keep it waiting. Returns whether one has become wanted."""
    before = payment.capture_cents
    payment.captures = [cents for cents in payment.captures or () if not _answer(cents, payment, changes)] or None
    if payment.captures:
        schedule(changes, payment, RecheckCaptures(), after=timedelta(seconds=5))
    return payment.capture_cents != before


def _answer(cents: int, payment: Payment, changes: Transaction) -> bool:
    """Store the capture as wanted, or reject it with an event. Returns `False` if it has to wait."""
    is_further = payment.capture_cents > 0 and cents <= payment.held_cents
    has_ended_unpaid = payment.status in ("declined", "expired", "voided")
    is_first_done = payment.capture_cents == payment.amount_cents and not has_ended_unpaid
    if payment.kind == "hold" and payment.status == "captured" and payment.amount_cents == cents:
        # It is published already, also if it was captured before a restore, or by a person.
        metrics.count_duplicate(changes, "capture", payment.id)
    elif is_further and payment.capture_cents != cents and payment.status in UNCAPTURED:
        return False
    elif is_further and (payment.capture_cents == cents or is_first_done):
        handle_repeated_capture(cents, payment, changes)
    elif reason := payment.why_not_capturable(cents):
        emit(changes, payment, PaymentCaptureRejected.of(payment, amount_cents=cents, reason=reason))
    else:
        payment.capture_cents = cents
    return True
