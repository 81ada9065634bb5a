"""The payment's controller: one pure function compares what is wanted with what the provider has.

`decide` reads as three tables: `MOVES` for the state machine of `models.py`, the events, and `_calls`, which is the
only place that chooses a call to the provider. `balance.py` has the sums that they use.

A successful charge takes one row of each of the first two: its move is `ChargeCaptured`, and `_status_events` yields
`PaymentCaptured`. It needs no further call.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import count
from typing import Any, Literal
from uuid import UUID, uuid5

from chassis.data import Verdict
from chassis.effects import Effect
from chassis.messaging import Event
from quicksand_payment.core import inputs, published
from quicksand_payment.core.balance import Balance, compare
from quicksand_payment.core.calls import (
    FIRST_CALLS,
    AddNotes,
    CaptureHold,
    CheckCharge,
    RefundCharge,
    RefundPart,
    VoidCharge,
)
from quicksand_payment.core.inputs import Move, Request
from quicksand_payment.core.letters import about_debts
from quicksand_payment.core.polling import Waiting
from quicksand_payment.gateways.interface import GIVEN_BACK, PAID, Action, Charge
from quicksand_payment.models import HOLD_EXPIRED, REJECTED, UNCAPTURED, Debt, Payment, Records


@dataclass(frozen=True)
class Recheck:
    """The charge may have changed. `polls` is the number of polls since it last has."""

    trigger: Literal["webhook", "poll"] = "poll"
    polls: int = 0


class PartRejected(Charge):
    """The charge, after the provider has rejected a partial refund that it seemed to allow."""

    refund_id: UUID
    reason: str


@dataclass(frozen=True)
class Stated:
    """An operator has made a statement about these debts."""

    debts: Sequence[Debt]


# The whole charge; or a move, for a call that has ended without one; or `None` if the charge is unreadable.
Outcome = Charge | Move | None
Cause = Outcome | Request | Recheck | Stated

OPEN = ("created", "processing", "requires_action")
KEPT = ("captured", "refund_failed")
REFUNDING = ("refund_pending", "refund_failed", "refunded")
ENDED_UNPAID = ("declined", "voided", "expired", "saved")
STAY = None
Row = dict[tuple[str, ...], type[Any] | None]
UNCONFIRMED: Row = {
    ("created", "processing"): STAY,
    ("captured",): inputs.ChargeCaptured,  # the usual case
    ("authorized",): inputs.HoldAuthorized,
    ("saved",): inputs.CardSaved,
    ("declined", "expired"): inputs.ChargeDeclined,
}
ALL_BACK: Row = {KEPT: inputs.RefundFailed, ("refund_pending",): inputs.RefundPending}
# The payment's status -> the statuses of its charge -> the move. Any other pair is impossible, and is dead-lettered.
# A charge counts as `refunded` once all of its money has gone back, in whatever way.
MOVES: dict[str, Row] = {
    "pending": {**UNCONFIRMED, ("requires_action",): inputs.ActionRequired},
    "requires_action": {
        **UNCONFIRMED,
        ("requires_action",): STAY,
        ("voided",): inputs.ChargeDeclined,
        REFUNDING: inputs.ChargeGivenUp,  # a person has refunded it
    },
    "authorized": {
        ("authorized", "processing"): STAY,
        ("captured", *REFUNDING): inputs.ChargeCaptured,  # by us, or by a person
        ("expired",): inputs.HoldExpired,
        ("voided", "declined"): inputs.ChargeVoided,
    },
    "captured": {(*KEPT, "refund_pending"): STAY, GIVEN_BACK: inputs.RefundedInParts},
    "voiding": {**ALL_BACK, (*OPEN, "authorized"): STAY, (*ENDED_UNPAID, "refunded"): inputs.ChargeVoided},
    "refunding": {**ALL_BACK, KEPT: STAY, GIVEN_BACK: inputs.ChargeRefunded},
    "refund_pending": {**ALL_BACK, ("refund_pending",): STAY, GIVEN_BACK: inputs.ChargeRefunded},
    "refunded": {**ALL_BACK, GIVEN_BACK: STAY},
    # After a restore, a cancellation may have found no payment. Its charge is left to `reconcile`.
    "voided": {**ALL_BACK, (*OPEN, *ENDED_UNPAID, "authorized", "refunded"): STAY},
    "declined": {(*OPEN, *ENDED_UNPAID): STAY},
    "expired": {("expired", "voided"): STAY},
    "saved": {("saved",): STAY},
}


@dataclass(frozen=True)
class Call:
    """An effect to request, with the options of `chassis.effects.request`."""

    effect: Effect
    supersedes: type[Effect] | None = CheckCharge  # a queued check would be out of date, and a parked one ends so
    tenant: str | None = None
    background: bool = False


@dataclass(frozen=True)
class Decision:
    """What to store, what to publish, and what to do next. There is no `balance` without an observed charge."""

    move: Move | None = None
    balance: Balance | None = None
    events: Sequence[Event] = ()
    calls: Sequence[Call] = ()
    polls: int | None = None  # if set, and the payment then waits: poll, as after this many polls without a change
    letter: str | None = None  # if set: only dead-letter the check, with this text


def decide(
    payment: Payment, records: Records, cause: Cause, waiting: Waiting, check: CheckCharge | None = None
) -> Decision:
    """Decide what follows from a request, or from a call's outcome. `check` is that call, if it is a check."""
    balance = compare(payment, records, cause) if isinstance(cause, Charge) else None
    move = cause if isinstance(cause, Move) and not (check and isinstance(cause, inputs.CallRejected)) else None
    if balance:
        move = _move(payment, balance.charge, balance.status)
    if move is None and check and waiting.has_expired(payment, check.polls):
        move = inputs.ChargeGivenUp(unconfirmed=True)
    status = payment.transitions[payment.status, type(move)] if move else payment.status
    if isinstance(status, Verdict):  # the state machine ignores or dead-letters this move
        return Decision(move)

    events = [*_status_events(payment, status, move, balance, waiting)] if move else []
    if balance:
        events = [*_money_events(payment, status, records, balance), *events, *_debt_events(payment, balance)]
    notes = _notes(payment, cause.debts if isinstance(cause, Stated) else balance.bound_debts if balance else ())
    calls = _calls(payment, records, cause, status, move, balance)
    decision = Decision(move, balance, events, [*notes, *calls])
    if calls or isinstance(cause, Request | Recheck | Stated):
        return decision
    return _at_rest(payment, decision, cause, waiting, check or CheckCharge())


def _move(payment: Payment, charge: Charge, theirs: str) -> Move | None:
    """Look the pair of statuses up in `MOVES`, and give the move what the charge says."""
    is_unconfirmed = payment.status in ("pending", "requires_action")
    if payment.kind == "hold" and is_unconfirmed and theirs in ("captured", *REFUNDING):
        theirs = "authorized"  # the provider is further ahead, and subscribers get the events in their usual sequence
    kind = next((kind for statuses, kind in MOVES[payment.status].items() if theirs in statuses), inputs.CallRejected)
    arguments: tuple[Any, ...] = ()
    match kind:
        case inputs.CallRejected if payment.status == "pending":  # a restore has lost its cancellation
            arguments = (f"the charge is {theirs} already: cancel the subject, and charge a new one",)
        case inputs.CallRejected:
            arguments = (f"the provider shows the charge as {theirs}: check QS_PROVIDER and its account, then replay",)
        case inputs.ActionRequired:
            action = charge.action or Action()
            arguments = charge.id, action.url, action.client_secret
        case inputs.ChargeDeclined:
            arguments = HOLD_EXPIRED if theirs == "expired" else charge.decline_reason or "no reason given", charge.id
        case inputs.ChargeCaptured | inputs.HoldAuthorized | inputs.CardSaved if is_unconfirmed:
            arguments = charge.id, charge.saved_card
    return kind(*arguments) if kind else None


def _calls(  # noqa: C901, PLR0911, PLR0912, PLR0917  a table
    payment: Payment, records: Records, cause: Cause, status: str, move: Move | None, balance: Balance | None
) -> list[Call]:
    """Choose the next call for a payment that now has `status`. The first row that matches applies."""
    id_ = getattr(move, "provider_id", None) or payment.provider_id
    read, first = CheckCharge(provider_id=id_), FIRST_CALLS[payment.kind]
    may_be_paid = bool(records.debts) or (status == "refunding" and (payment.has_parts or payment.disputes is not None))
    is_ending = isinstance(move, inputs.CancelRequested | inputs.ChargeGivenUp)
    match status, cause:
        case _, inputs.ChargeRequested():
            return [Call(first.of(payment, cause.payment_token, save_card=cause.save_card), None, payment.customer)]
        # Failures are tracked per tenant. This second call has a separate one, because the first call succeeds with
        # any card, and would hide that the customer's confirmations keep failing.
        case _, inputs.ChargeCreated():
            card = first.of(payment, cause.payment_token, save_card=cause.save_card)
            return [Call(card.model_copy(update={"provider_id": id_}), None, f"{payment.customer}/confirmation")]

        # Read the charge, before anything else is decided.
        case _, Recheck(trigger="poll"):  # it replaces a dead letter, whose amount may be out of date
            check = CheckCharge.of(payment, "poll", cause.polls)
            return [Call(check, CheckCharge if payment.has_claims else None, background=True)]
        case _, Recheck():
            return [Call(CheckCharge.of(payment, "webhook"))]
        case _, inputs.RefundRequested():
            return [Call(read)]
        case _, Stated():  # no earlier call may pay that money again
            return _superseding(read, VoidCharge, RefundCharge, RefundPart)
        case "voiding" | "refunding", _ if is_ending and may_be_paid:
            return _superseding(read, _unfinished_call(payment), RefundPart)
        case "authorized" | "captured", _ if move and balance and status != balance.status:  # a hold is further ahead
            return [Call(read)]

        # Take money, or give it back. A cancellation supersedes the unfinished call, which might keep failing.
        case "authorized", Charge() | inputs.CaptureRequested() if payment.capture_cents:
            return [Call(CaptureHold(provider_id=id_, amount_cents=payment.capture_cents))]
        case "voiding", _ if balance or not records.debts:  # a void refunds all, so it waits for a read
            is_cancelled = isinstance(cause, inputs.CancelRequested)
            return [Call(VoidCharge(provider_id=id_), _unfinished_call(payment) if is_cancelled else CheckCharge)]
        case "refunding", _ if move and not balance:
            return [Call(RefundCharge(provider_id=id_))]
        case "captured" | "refunding", Charge() if balance and (due := balance.next_due):
            if status == "refunding" and balance.may_refund_all:
                return [Call(RefundCharge(provider_id=id_))]
            part_id = _rest_id(payment, balance) if due is balance.rest else due.id
            part = RefundPart(provider_id=id_, refund_id=part_id, amount_cents=due.amount_cents, seen=cause.digest)
            return [Call(part)]
    return []


def _unfinished_call(payment: Payment) -> type[Effect]:
    if payment.status == "pending":
        return FIRST_CALLS[payment.kind]
    return CaptureHold if payment.status == "authorized" and payment.capture_cents else CheckCharge


def _superseding(check: CheckCharge, *kinds: type[Effect]) -> list[Call]:
    """One check in place of these calls: a request supersedes one kind, and the last one the other checks."""
    return [*(Call(check, kind) for kind in kinds), Call(check)]


def _notes(payment: Payment, debts: Sequence[Debt]) -> list[Call]:
    notes = {debt.id: debt.note for debt in debts if debt.note}
    return [Call(AddNotes(provider_id=payment.provider_id, notes=notes), None)] if notes else []


def _rest_id(payment: Payment, balance: Balance) -> UUID:
    """The id of the rest as a part. It stays the same until the provider shows that refund, also after a restore."""
    used, namespace = {part.id for part in balance.parts}, uuid5(payment.id, "")  # no request has the empty key
    ids = (uuid5(namespace, str(number)) for number in count())
    return next(id_ for id_ in ids if id_ not in used)


def _at_rest(payment: Payment, decision: Decision, outcome: Outcome, waiting: Waiting, check: CheckCharge) -> Decision:
    """There is no call to make: poll while the payment waits, and ask an operator if only a person can go on."""
    balance = decision.balance
    has_changed = bool(decision.move or decision.events or decision.calls)
    if balance:
        stored = tuple(getattr(payment, name) for name in balance.columns._fields)
        has_changed |= payment.has_news or stored != balance.columns
    polls = 0 if has_changed else check.polls
    overdue = waiting.why_overdue(payment, polls)
    if balance:
        letter = about_debts(payment, balance) or overdue
    else:
        letter = None if decision.move else _about_unreadable(payment, outcome, check) or overdue
    rejection = outcome.reason if isinstance(outcome, PartRejected) else check.rejection
    if letter and check.is_final and not has_changed:
        return Decision(letter=f"{rejection}; so {letter}" if rejection else letter)
    # A dead letter rolls its transaction back. So commit this one, and let a final check become the dead letter. Its
    # replay reads the charge again, and moves no money by itself.
    final = {"provider_id": payment.provider_id, "polls": polls, "rejection": rejection, "is_final": True}
    calls = [*decision.calls, Call(check.model_copy(update=final))] if letter else decision.calls
    return replace(decision, calls=calls, polls=None if overdue else polls)


def _about_unreadable(payment: Payment, outcome: Outcome, check: CheckCharge) -> str | None:
    # A webhook may be the only notice of a failed refund.
    is_news = check.trigger == "webhook" and check.provider_id and payment.status in PAID and not payment.is_polled
    reason = outcome.reason if isinstance(outcome, inputs.CallRejected) else inputs.UNREADABLE
    is_needed = payment.has_claims or payment.status == "voiding" or is_news
    return f"the charge {payment.provider_id} cannot be read: {reason}" if is_needed else None


def _status_events(  # noqa: C901, PLR0912  a table
    payment: Payment, status: str, move: Move, balance: Balance | None, waiting: Waiting
) -> Iterator[Event]:
    if isinstance(move, inputs.Approved) and move.saved_card:
        yield published.PaymentCardSaved.of(payment, payment_token=move.saved_card)
    match status, move:
        case _, inputs.CancelRequested():  # its void or refund is published
            return
        # The decline of a given-up charge is published only once it is voided, even if a refund is still pending.
        case _ if payment.status == "voiding" and payment.given_up:
            yield published.PaymentDeclined.of(payment)
        case _, inputs.ActionRequired(url=url, client_secret=secret):
            ttl_seconds = waiting.ttl_seconds(payment)
            yield published.PaymentActionRequired.of(payment, url=url, client_secret=secret, ttl_seconds=ttl_seconds)
        case _, inputs.HoldAuthorized():
            yield published.PaymentAuthorized.of(payment, amount_cents=payment.held_cents)
        case _, inputs.CaptureFailed():
            yield published.PaymentCaptureRejected.of(payment, amount_cents=payment.capture_cents, reason=REJECTED)
        case _, inputs.ChargeDeclined(reason=reason) | inputs.DeadlinePassed(reason=reason):
            yield published.PaymentDeclined.of(payment, reason=reason)
        case "captured", _:
            yield published.PaymentCaptured.of(payment)
        case "expired", _:
            yield published.PaymentHoldExpired.of(payment)
        case "voided", _:
            yield published.PaymentVoided.of(payment)
        # Refunds alone would not have made up the amount.
        case "refunded", _ if balance and balance.columns.charged_back_cents > balance.columns.excess_cents:
            yield published.PaymentChargedBack.of(payment)
        case "refunded", _:
            yield published.PaymentRefunded.of(payment, settles_debt=bool(payment.owed_cents))
    has_hold_ended = payment.status in UNCAPTURED and status not in UNCAPTURED
    if (
        has_hold_ended
        and payment.capture_cents
        and (status, payment.amount_cents) != ("captured", payment.capture_cents)
    ):
        yield published.PaymentCaptureRejected.of(payment, amount_cents=payment.capture_cents, reason="not_held")


def _money_events(payment: Payment, status: str, records: Records, balance: Balance) -> Iterator[Event]:
    known = {dispute.id: dispute.status for dispute in payment.known_disputes}
    for dispute in (each for each in balance.disputes if each.status != known.get(each.id)):
        fields = {"dispute_id": dispute.id, "amount_cents": dispute.amount_cents}
        if dispute.status == "open" or dispute.id not in known:
            yield published.PaymentDisputeOpened.of(payment, **fields)
        if dispute.status != "open":
            yield published.PaymentDisputeClosed.of(payment, result=dispute.status, **fields)
    if (cents := balance.columns.external_cents) != payment.external_cents:
        is_new_part = status == "captured" and cents > payment.external_cents and not payment.owed_cents
        yield published.PaymentExternallyRefunded.of(payment, amount_cents=cents, is_new_part=is_new_part)
    parts = {part.id: part for part in balance.parts}
    for row in (row for row in records.refunds if row.key):
        fields = {"key": row.key, "amount_cents": row.amount_cents}
        if not parts[row.id].key:  # before a restore, the key was refunded with another amount
            yield published.PaymentRefundRejected.of(payment, reason="key_reused", **fields)
        elif row.status == "pending" and parts[row.id].is_returned:
            yield published.PaymentPartiallyRefunded.of(payment, **fields)


def _debt_events(payment: Payment, balance: Balance) -> Iterator[Event]:
    owed_cents, failures = balance.columns.owed_cents, balance.charge.failures
    if owed_cents not in (0, payment.owed_cents):
        yield published.PaymentRefundOwed.of(payment, amount_cents=owed_cents, failed_attempts=failures)
    elif payment.owed_cents and not owed_cents:
        yield published.PaymentRefundSettled.of(payment, amount_cents=payment.owed_cents, failed_attempts=failures)
