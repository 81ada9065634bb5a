"""The payment's controller: one pure function compares what is wanted with what the provider has.

`decide` reads as three tables, in each of which the first row that matches applies: the move of the state machine in
`models.py`, the events, and the next step. `balance.py` has the sums that they use, and `holds.py` the rows that a
plain charge never needs.

A successful charge takes one row of each of the first two: `_move` returns `ChargeCaptured`, and `_status_events`
yields `PaymentCaptured`. It has no next step.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import count
from uuid import uuid5

from chassis.data import Verdict
from chassis.messaging import Event
from chassis.values import amount
from payment import holds
from payment.balance import Balance, PartState, compare, known_disputes, limit
from payment.calls import FIRST_CALLS, CaptureHold, ChargeCard, CheckCharge, RefundCharge, RefundPart, VoidCharge
from payment.gateway import GIVEN_BACK, Action, Charge
from payment.inputs import (
    ActionRequired,
    CallRejected,
    ChargeCaptured,
    ChargeCreated,
    ChargeDeclined,
    ChargeGivenUp,
    ChargeRefunded,
    ChargeVoided,
    RefundedInParts,
    RefundFailed,
    RefundPending,
)
from payment.models import Payment, Refund
from payment.polling import Waiting
from payment.published import (
    PaymentActionRequired,
    PaymentCaptured,
    PaymentCardSaved,
    PaymentChargedBack,
    PaymentDeclined,
    PaymentDisputeClosed,
    PaymentDisputeOpened,
    PaymentExternallyRefunded,
    PaymentPartiallyRefunded,
    PaymentRefunded,
    PaymentRefundOwed,
    PaymentRefundRejected,
    PaymentRefundSettled,
    PaymentVoided,
)

Move = (
    ChargeCreated
    | ActionRequired
    | ChargeCaptured
    | ChargeDeclined
    | ChargeGivenUp
    | ChargeVoided
    | ChargeRefunded
    | RefundedInParts
    | RefundPending
    | RefundFailed
    | CallRejected
    | holds.Move
)
# The whole charge; or a move, for a call that has ended without one; or `None` if the charge is unreadable.
Outcome = Charge | Move | None


@dataclass(frozen=True)
class Wait:
    """A next step: the customer or the provider must act, so poll."""


@dataclass(frozen=True)
class AskOperator:
    """A next step: a person must act. `reason` is the dead letter's text."""

    reason: str


Step = ChargeCard | VoidCharge | RefundCharge | RefundPart | CaptureHold | CheckCharge | Wait | AskOperator


@dataclass(frozen=True)
class Decision:
    """What to store, what to publish, and what to do next. There is no `balance` without an observed charge."""

    move: Move | None
    balance: Balance | None
    events: Sequence[Event]
    next: Step | None


def decide(
    payment: Payment, refunds: Sequence[Refund], outcome: Outcome, waiting: Waiting, check: CheckCharge | None = None
) -> Decision:
    """Decide what follows from a call's outcome. `check` is that call, if it is a check. Nothing is changed."""
    is_plain = payment.kind == "charge"
    if isinstance(outcome, Charge):
        charge, balance = outcome, compare(payment, refunds, outcome)
        move = (None if is_plain else holds.move(payment, charge)) or _move(payment, charge, balance)
    else:
        charge, balance, move = None, None, outcome
    if move is None and check and waiting.has_expired(payment, check.polls):
        move = ChargeGivenUp(unconfirmed=True)
    if move is None and outcome is None:
        return Decision(None, None, (), _after_unreadable(payment, check))
    status = payment.transitions[payment.status, type(move)] if move else payment.status
    if isinstance(status, Verdict):  # the state machine ignores or dead-letters this move
        return Decision(move, None, (), None)
    events = [*_status_events(payment, status, move, balance, waiting)] if move else []
    if charge and balance:
        events = [*_dispute_events(payment, balance), *_refund_events(payment, refunds, balance), *events]
        events += _debt_events(payment, charge, balance)
    step = _next(payment, status, move, balance)
    if not is_plain:
        events += holds.events(payment, status, move)
        step = holds.next_call(payment, status, move, balance) or step
    return Decision(move, balance, events, step)


def _move(payment: Payment, charge: Charge, balance: Balance) -> Move | None:  # noqa: C901, PLR0911, PLR0912  a table
    """Match our status against the provider's, which is `charge.status` unless money has gone back."""
    # Money has come back to us: a refund has failed, or a chargeback was reversed.
    has_come_back = charge.failures or balance.charged_back_cents < payment.charged_back_cents
    match payment.status, balance.status:
        # A charge is wanted.
        case "pending", "requires_action":
            action = charge.action or Action()
            return ActionRequired(charge.id, action.url, action.client_secret)
        case "pending" | "requires_action", "captured":  # the usual case
            return ChargeCaptured(charge.id, charge.saved_card)
        case ("pending", "declined") | ("requires_action", "declined" | "voided"):
            return ChargeDeclined(charge.decline_reason or "no reason given", charge.id)
        # A person has refunded it, or a restore has lost its cancellation.
        case "pending", "voided" | "refund_pending" | "refund_failed" | "refunded":
            return CallRejected(f"the charge is {charge.status} already: cancel the subject, and charge a new one")
        case "requires_action", "refund_pending" | "refund_failed" | "refunded":
            return ChargeGivenUp()

        # The money is to be kept, unless partial refunds, people or a chargeback have given all of it back.
        case "captured", theirs if theirs in GIVEN_BACK or balance.refunded_cents == payment.amount_cents:
            return RefundedInParts()

        # All money is to go back.
        case "voiding", "voided" | "declined" | "refunded":
            return ChargeVoided()
        case "refunding" | "refund_pending", "refunded" | "voided":
            return ChargeRefunded()
        case "voiding" | "refunding", "refund_pending":
            return RefundPending()
        case "voiding" | "refund_pending" | "refunded" | "voided", "refund_failed":
            return RefundFailed()
        # The void could not refund it.
        case "voiding", "captured" if balance.is_blocked or balance.charged_back_cents or balance.repaid_cents:
            return RefundFailed()
        case "refund_pending" | "refunded" | "voided", "captured" if has_come_back:
            return RefundFailed()
        case "refunded" | "voided", "refund_pending" if has_come_back:  # and a person has refunded it again
            return RefundPending()
    return None


def _status_events(
    payment: Payment, status: str, move: Move, balance: Balance | None, waiting: Waiting
) -> Iterator[Event]:
    match status, move:
        # The decline of a given-up charge is published only once it is voided, even if a refund is still pending.
        case _ if payment.status == "voiding" and payment.given_up:
            yield PaymentDeclined.of(payment)
        case "requires_action", ActionRequired(url=url, client_secret=secret):
            ttl_seconds = waiting.ttl_seconds(payment)
            yield PaymentActionRequired.of(payment, url=url, client_secret=secret, ttl_seconds=ttl_seconds)
        case "captured", ChargeCaptured(saved_card=token):
            if token:
                yield PaymentCardSaved.of(payment, payment_token=token)
            yield PaymentCaptured.of(payment)
        case "declined", ChargeDeclined(reason=reason):
            yield PaymentDeclined.of(payment, reason=reason)
        case "voided", _:
            yield PaymentVoided.of(payment)
        # Refunds alone would not have made up the amount.
        case "refunded", _ if balance and balance.charged_back_cents > balance.excess_cents:
            yield PaymentChargedBack.of(payment)
        case "refunded", _:
            yield PaymentRefunded.of(payment)


def _dispute_events(payment: Payment, balance: Balance) -> Iterator[Event]:
    known = {dispute.id: dispute.status for dispute in known_disputes(payment)}
    for dispute in (each for each in balance.disputes if each.status != known.get(each.id)):
        fields = {"dispute_id": dispute.id, "amount_cents": dispute.amount_cents}
        if dispute.status == "open" or dispute.id not in known:
            yield PaymentDisputeOpened.of(payment, **fields)
        if dispute.status != "open":
            yield PaymentDisputeClosed.of(payment, result=dispute.status, **fields)


def _refund_events(payment: Payment, refunds: Sequence[Refund], balance: Balance) -> Iterator[Event]:
    if balance.external_cents != payment.external_cents:
        yield PaymentExternallyRefunded.of(payment, amount_cents=balance.external_cents)
    parts = {part.id: part for part in balance.parts}
    for row in (row for row in refunds if row.key):
        if not parts[row.id].key:  # before a restore, the key was refunded with another amount
            yield PaymentRefundRejected.of(payment, key=row.key, amount_cents=row.amount_cents, reason="key_reused")
        elif row.status == "pending" and parts[row.id].is_returned:
            yield PaymentPartiallyRefunded.of(payment, key=row.key, amount_cents=row.amount_cents)


def _debt_events(payment: Payment, charge: Charge, balance: Balance) -> Iterator[Event]:
    if balance.owed_cents not in (0, payment.owed_cents):
        yield PaymentRefundOwed.of(payment, amount_cents=balance.owed_cents, failed_attempts=charge.failures)
    elif payment.owed_cents and not balance.owed_cents:
        yield PaymentRefundSettled.of(payment, amount_cents=payment.owed_cents, failed_attempts=charge.failures)


def _next(payment: Payment, status: str, move: Move | None, balance: Balance | None) -> Step | None:  # noqa: PLR0911  a table
    id_ = getattr(move, "provider_id", None) or payment.provider_id
    match status, balance:
        case "pending", _ if isinstance(move, ChargeCreated):
            card = FIRST_CALLS[payment.kind].of(payment, move.payment_token, save_card=move.save_card)
            return card.model_copy(update={"provider_id": id_})
        case "voiding", _:
            return VoidCharge(provider_id=id_)
        case _, Balance(is_blocked=True):
            return Wait()
        case "refunding", None | Balance(may_refund_all=True):
            return RefundCharge(provider_id=id_)
        case "captured", Balance(next_part=PartState() as part) as sums:
            return _refund_part(payment, sums, part, id_)
        case "refunding", Balance() as sums if sums.rest_cents:
            return _refund_part(payment, sums, sums.next_part or _rest(payment, sums), id_)
        case _, Balance(unresolved_cents=cents) if cents:
            return AskOperator(f"{amount(cents, payment.currency)} cannot be refunded: {resolutions(payment, cents)}")
        case ("requires_action" | "authorized" | "refund_pending", _) | (_, Balance(is_awaited=True)):
            return Wait()
    return None


def _after_unreadable(payment: Payment, check: CheckCharge | None) -> Step | None:
    is_news = check is not None and check.trigger == "webhook" and check.provider_id is not None
    advice = "check the API key and its account, then replay"
    if payment.is_polled:
        return Wait()
    if payment.status == "refunding" or payment.owed_cents:
        return AskOperator(f"the provider does not show the charge {payment.provider_id}: {advice}")
    if is_news and payment.status in ("captured", *GIVEN_BACK):  # it may be the only notice of a failed refund
        return AskOperator(f"the provider sent a webhook for {payment.provider_id}, but does not show it: {advice}")
    return None


def resolutions(payment: Payment, cents: int) -> str:
    """The advice to an operator about a refund that has failed for good."""
    return (
        f"run `quicksand resolve-refund {payment.id} {cents} HOW`, where HOW is `retry` to try once more, `refunded` if"
        " you have refunded it in the provider's dashboard, or `repaid` if you have paid it outside the provider"
    )


def _refund_part(payment: Payment, balance: Balance, part: PartState, id_: str | None) -> RefundPart:
    return RefundPart(
        provider_id=id_,
        refund_id=part.id,
        amount_cents=part.amount_cents,
        limit_cents=payment.amount_cents - balance.withheld_cents,
        max_failures=limit(part.max_failures),
    )


def _rest(payment: Payment, balance: Balance) -> PartState:
    """The rest as a part. Its id stays the same until the provider shows that refund, also after a restore."""
    used, namespace = {part.id for part in balance.parts}, uuid5(payment.id, "")  # no request has the empty key
    ids = (uuid5(namespace, str(number)) for number in count())
    return PartState(next(id_ for id_ in ids if id_ not in used), "", balance.rest_cents)
