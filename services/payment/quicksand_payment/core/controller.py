"""Carries out what `decide` makes of a request or an outcome, in the caller's transaction."""

from sqlalchemy import select

from chassis.data import ParkError, Transaction
from chassis.effects import request
from chassis.messaging import emit
from chassis.timers import cancel
from quicksand_payment import metrics
from quicksand_payment.core.balance import Balance
from quicksand_payment.core.calls import CheckCharge
from quicksand_payment.core.cards import record_owner
from quicksand_payment.core.decision import Cause, decide
from quicksand_payment.core.holds import answer_captures
from quicksand_payment.core.inputs import CaptureRequested
from quicksand_payment.core.polling import Poll, Waiting
from quicksand_payment.core.published import PaymentCardSaved
from quicksand_payment.models import NO_RECORDS, Debt, Payment, Records, Refund


async def load_records(payment: Payment, transaction: Transaction) -> Records:
    refunds = await transaction.scalars(select(Refund).filter_by(payment_id=payment.id).order_by(Refund.key))
    debts = await transaction.scalars(select(Debt).filter_by(payment_id=payment.id).order_by(Debt.name))
    return Records([*refunds], [*debts])


def follow(
    payment: Payment,
    cause: Cause,
    changes: Transaction,
    records: Records = NO_RECORDS,
    *,
    waiting: Waiting | None = None,
    check: CheckCharge | None = None,
) -> None:
    """Decide, and carry that out. Raises `ParkError` if an operator must act, or if the move is impossible."""
    waiting = waiting or Waiting()
    decision = decide(payment, records, cause, waiting, check)
    if decision.letter:
        raise ParkError(decision.letter)
    if decision.move and not payment.apply(decision.move, changes):
        return
    if decision.balance:
        _store(decision.balance, payment, records, changes, check)
    for event in decision.events:
        emit(changes, payment, event)
        if isinstance(event, PaymentCardSaved):
            record_owner(event, changes)
    for call in decision.calls:
        request(
            changes, payment, call.effect, supersedes=call.supersedes, tenant=call.tenant, background=call.background
        )
    if decision.move and payment.kind == "hold":  # the poll for its expiry would delay an erasure for days
        cancel(changes, payment, Poll)
    if decision.polls is not None and payment.is_polled:
        waiting.poll_later(changes, payment, decision.polls)
    if check and decision.move and decision.balance:
        metrics.count_later(changes, metrics.UPDATES_TOTAL.labels(check.trigger))


def capture_next(payment: Payment, changes: Transaction) -> None:
    """Answer a hold's requests for a capture, as far as they need not wait."""
    if payment.captures and answer_captures(payment, changes):
        follow(payment, CaptureRequested(subject=payment.id, amount_cents=payment.capture_cents), changes)


def store_debt(debt: Debt, records: Records, changes: Transaction) -> None:
    if row := next((row for row in records.debts if row.id == debt.id), None):
        _update(row, how=debt.how, refund=debt.refund)
    else:
        changes.session.add(debt)


def _store(
    balance: Balance, payment: Payment, records: Records, changes: Transaction, check: CheckCharge | None
) -> None:
    if (cents := balance.columns.excess_cents) > payment.excess_cents:
        message = "more has gone back than was due"
        metrics.count_later(changes, metrics.EXCESSES_TOTAL, message, subject=payment.id, excess_cents=cents)
    if check and check.trigger == "poll" and payment.disputes is None and balance.disputes:
        metrics.count_later(changes, metrics.DISPUTES_UNKNOWN_TOTAL.labels("webhook"))
    disputes = [dispute.model_dump() for dispute in balance.disputes] or payment.disputes
    _update(payment, disputes=(disputes or None) if check else disputes, **balance.columns._asdict())

    for debt in balance.debts.values():
        store_debt(debt, records, changes)
    rows = {row.id: row for row in records.refunds}
    stated = {debt.claim: debt.how for debt in balance.debts.values() if debt.how in ("refunded", "repaid")}
    for part in balance.parts:
        if (row := rows.get(part.id)) is None:
            changes.session.add(row := Refund(id=part.id, payment_id=payment.id))
        _update(
            row,
            key=part.key,
            amount_cents=part.amount_cents,
            status=part.standing if part.is_returned else "pending",
            refunded_at=(row.refunded_at or changes.now) if part.standing == "succeeded" else None,
            max_failures=part.max_failures,
            resolution="needed" if part.standing == "owed" else stated.get(part.id),
        )


def _update(row: object, **values: object) -> None:
    for name, value in values.items():
        if getattr(row, name) != value:
            setattr(row, name, value)
