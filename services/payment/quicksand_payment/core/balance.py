"""Where a charge's money stands: the refunds that a payment wants, set against what its customer has received.

Every amount is derived from one observation of the whole charge, and from what operators have stated. So it does not
matter which call or webhook has led to that observation, or what was missed before it. `compare` divides the charge's
amount, so that no cent is in two places:

    the amount = received + lacking                                    `_money`
                            lacking = free + pending, disputed or doubtful
                                      free = taken by each part        `_judged`
                                             + the rest                `_rest`

A refund is started, or an operator asked, only for what is free. `tests/test_payment_balance.py` has worked examples.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Literal, NamedTuple
from uuid import UUID

from quicksand_payment.core.debts import Debts, bind_refunds, known_debts, next_debt, refunded_by_hand, sum_cents
from quicksand_payment.gateways.interface import GIVEN_BACK, Charge, ChargeStatus, Dispute
from quicksand_payment.models import CANCELLED, MAX_FAILED_REFUNDS, Debt, Payment, Records

Standing = Literal[
    "succeeded",  # the provider has refunded it
    "included",  # its money has gone back in another way
    "waiting",  # for a pending refund, a dispute's end, or the refund of the rest; the rest waits for a cancellation
    "due",  # its refund must be started
    "owed",  # an operator must settle it
    "doubtful",  # only the rest: an operator must say whether a chargeback has included it
]


@dataclass(frozen=True)
class Money:
    """The charge as a whole, if chargebacks and repayments outside the provider count as refunds."""

    status: ChargeStatus
    charged_back_cents: int
    repaid_cents: int
    received_cents: int  # by the customer, in all ways
    lacking_cents: int  # until the customer has all of the charge
    free_cents: int
    doubtful_cents: int  # what a chargeback has left, if an exchange rate may explain that
    is_barred: bool  # the provider makes no refund after a chargeback


@dataclass(frozen=True)
class Claim:
    """A partial refund, or the rest of the charge. The fields that it shares with `Refund` have the same meaning."""

    id: UUID
    key: str
    amount_cents: int
    max_failures: int | None = None
    failures: int = 0
    paid_cents: int = 0  # by its own refund, and by operators
    pending_cents: int = 0  # likewise
    standing: Standing = "due"
    lacking_cents: int = 0  # what the customer has not received in any way
    taken_cents: int = 0  # what is due, owed or doubtful

    @property
    def is_returned(self) -> bool:
        return self.standing in ("succeeded", "included")


class Columns(NamedTuple):
    """The values that the payment stores. `Payment` explains them."""

    refunded_cents: int
    refunding_cents: int
    charged_back_cents: int
    repaid_cents: int
    owed_cents: int
    unresolved_cents: int
    excess_cents: int
    external_cents: int
    external_pending_cents: int
    max_failures: int | None


@dataclass(frozen=True)
class Balance:
    """The result of `compare`."""

    charge: Charge
    status: ChargeStatus  # as in `Money`
    columns: Columns
    parts: Sequence[Claim]
    rest: Claim
    disputes: Sequence[Dispute]
    debts: Debts  # all that there ever were
    open_debts: Sequence[Debt]
    bound_debts: Sequence[Debt]  # whose refund has just been found

    @property
    def may_refund_all(self) -> bool:
        """Whether the customer should get all that the provider has left, so that a refund needs no amount."""
        return not (self.columns.repaid_cents or self.columns.charged_back_cents or self.open_debts)

    @property
    def next_due(self) -> Claim | None:
        return next((claim for claim in (*self.parts, self.rest) if claim.standing == "due"), None)


def compare(payment: Payment, records: Records, charge: Charge) -> Balance:
    """Set the payment and its records against the charge. Nothing is changed."""
    disputes = payment.known_disputes if charge.disputes is None else charge.disputes
    debts = known_debts(payment, records, charge.notes)
    bound_debts = bind_refunds(debts, charge)
    parts = _parts(records, charge, debts)

    money = _money(payment, charge, disputes, debts, parts)
    parts = [*_judged(parts, payment, charge, money)]
    rest = _rest(parts, payment, charge, money)

    asked = (claim for claim in (*parts, rest) if claim.standing in ("owed", "doubtful"))
    open_debts = [next_debt(debts, payment, claim.id, claim.taken_cents) for claim in asked]
    debts |= {debt.id: debt for debt in open_debts}
    columns = Columns(
        refunded_cents=sum(part.amount_cents for part in parts if part.is_returned),
        refunding_cents=sum(part.amount_cents for part in parts if not part.is_returned),
        charged_back_cents=money.charged_back_cents,
        repaid_cents=money.repaid_cents,
        owed_cents=_owed_cents(money, parts, rest),
        unresolved_cents=sum(debt.amount_cents for debt in open_debts),
        excess_cents=_excess_cents(payment, money, parts),
        external_cents=_external_cents(payment, charge),
        external_pending_cents=_pending_cents(charge, money),
        max_failures=rest.max_failures,
    )
    return Balance(charge, money.status, columns, parts, rest, disputes, debts, open_debts, bound_debts)


def _parts(records: Records, charge: Charge, debts: Debts) -> list[Claim]:
    """Return the parts with what has been paid of each, first those that an operator may be paying."""
    stated = {debt.claim for debt in debts.values() if debt.how}
    parts = {row.id: Claim(row.id, row.key, row.amount_cents, row.max_failures) for row in records.refunds}
    for id_, own in charge.parts.items():
        # A part has no key if a restore has lost its request, or if that request has asked for another amount.
        if id_ not in parts or parts[id_].amount_cents != own.amount_cents:
            parts[id_] = Claim(id_, "", own.amount_cents)
        parts[id_] = replace(parts[id_], failures=own.failures)
    for id_ in stated & parts.keys():  # a restore may have lost that it was left to an operator
        parts[id_] = replace(parts[id_], max_failures=parts[id_].max_failures or 0)

    repaid = {id_: sum_cents((debt for debt in debts.values() if debt.claim == id_), "repaid") for id_ in parts}
    paid = refunded_by_hand(debts, {id_: part.amount_cents - repaid[id_] for id_, part in parts.items()}, charge)
    paid.update({(id_, own.status): own.amount_cents for id_, own in charge.parts.items()})
    return [
        replace(part, paid_cents=paid[part.id, "succeeded"] + repaid[part.id], pending_cents=paid[part.id, "pending"])
        for part in sorted(parts.values(), key=lambda part: (part.max_failures is None, part.key, part.id))
    ]


def _money(
    payment: Payment, charge: Charge, disputes: Sequence[Dispute], debts: Debts, parts: Sequence[Claim]
) -> Money:
    lost = [dispute for dispute in disputes if dispute.status == "lost"]
    # An exchange rate can make a dispute larger than its charge.
    charged_back = min(payment.amount_cents, sum(dispute.amount_cents for dispute in lost))
    repaid = sum_cents(debts.values(), "repaid") + (sum_cents(debts.values(), "whole") if lost else 0)
    received = _refunded_cents(charge, debts, parts) + charged_back + repaid

    status, lacking, free = charge.status, 0, 0
    if charge.is_kept or status == "refund_pending":
        lacking = max(0, payment.amount_cents - received)
        free = max(0, lacking - charge.returning_cents) if charge.is_kept else 0
        status = "refunded" if not lacking else "refund_pending" if not free else status
    if any(dispute.blocks_refunds for dispute in disputes):
        free = 0
    # No field tells a dispute of most of the charge from one of all of it, at another exchange rate.
    doubtful = free if free < charged_back and not sum_cents(debts.values(), "whole", "partial") else 0
    is_barred = not all(dispute.allows_refund for dispute in lost)
    return Money(status, charged_back, repaid, received, lacking, free - doubtful, doubtful, is_barred)


def _refunded_cents(charge: Charge, debts: Debts, parts: Sequence[Claim]) -> int:
    """The refunds that have succeeded. If the gateway does not report those of others, the status or operators do."""
    if charge.other_refunds is not None:
        return charge.returned_cents
    if charge.status == "refunded":
        return charge.amount_cents
    stated = (debt for debt in debts.values() if any(debt.claim == part.id for part in parts))
    return charge.returned_cents + sum_cents(stated, "refunded")


def _judged(parts: Sequence[Claim], payment: Payment, charge: Charge, money: Money) -> Iterator[Claim]:
    """Yield each part with its standing. The first row that matches applies."""
    # A chargeback, and what was paid twice, count towards the parts that are not paid.
    spare = money.charged_back_cents + sum(max(0, part.paid_cents - part.amount_cents) for part in parts)
    free = money.free_cents
    for part in parts:
        unpaid = max(0, part.amount_cents - part.paid_cents)
        unstarted = max(0, unpaid - part.pending_cents)
        covered = min(spare, unstarted)
        lacking = min(money.lacking_cents, unpaid - covered)
        available = min(free, unstarted - covered)
        has_attempt = part.failures < _limit(part.max_failures)
        is_in_rest = part.max_failures is None and _has_rest_failed(payment, charge, money)

        if part.id in charge.parts and charge.parts[part.id].status == "succeeded":
            judged = replace(part, standing="succeeded")
        elif not lacking:
            judged = replace(part, standing="included")
        elif has_attempt and available == part.amount_cents and not (money.is_barred or is_in_rest):
            judged = replace(part, standing="due", taken_cents=available)
        elif not available or (payment.status in CANCELLED and has_attempt):
            judged = replace(part, standing="waiting")
        else:  # lower the limit, so that no refund starts while an operator pays
            judged = replace(part, standing="owed", taken_cents=available, max_failures=part.failures)
        spare -= covered
        free -= judged.taken_cents
        yield replace(judged, lacking_cents=lacking)


def _rest(parts: Sequence[Claim], payment: Payment, charge: Charge, money: Money) -> Claim:
    """Return what the parts leave of the free money, with its standing. Only a cancellation refunds it."""
    cents = money.doubtful_cents or money.free_cents - sum(part.taken_cents for part in parts)
    rest = Claim(payment.id, "", cents, payment.max_failures, taken_cents=cents)
    if money.doubtful_cents:
        return replace(rest, standing="doubtful")
    if not cents or payment.status not in CANCELLED:
        return replace(rest, standing="waiting", taken_cents=0)
    if _has_rest_failed(payment, charge, money):
        return replace(rest, standing="owed", max_failures=charge.failed_refunds)
    return rest


def _has_rest_failed(payment: Payment, charge: Charge, money: Money) -> bool:
    return payment.status in CANCELLED and (money.is_barred or charge.failed_refunds >= _limit(payment.max_failures))


def _owed_cents(money: Money, parts: Sequence[Claim], rest: Claim) -> int:
    """Money stays owed until the customer has it, also while an operator's retry is pending."""
    if rest.max_failures is not None:
        return money.lacking_cents
    return min(money.lacking_cents, sum(part.lacking_cents for part in parts if part.max_failures is not None))


def _pending_cents(charge: Charge, money: Money) -> int:
    """The refunds that are pending. A gateway may tell of a full one only by the status."""
    return charge.returning_cents or (money.lacking_cents if charge.status == "refund_pending" else 0)


def _excess_cents(payment: Payment, money: Money, parts: Sequence[Claim]) -> int:
    """What the customer has received beyond the charge or, while money is to be kept, beyond the partial refunds."""
    if payment.status in CANCELLED or not money.lacking_cents:
        # A payment without an amount only records a cancellation.
        return max(0, money.received_cents - payment.amount_cents) if payment.amount_cents else 0
    due_cents = max(money.charged_back_cents, sum(part.amount_cents for part in parts))
    return max(0, sum(part.paid_cents for part in parts) + money.charged_back_cents - due_cents)


def _external_cents(payment: Payment, charge: Charge) -> int:
    """What others have refunded. It rises only while the money is to be kept: later, the provider's sum has ours."""
    if charge.other_refunds:
        cents = charge.other_refunds.succeeded_cents
    elif charge.status in GIVEN_BACK:
        cents = payment.amount_cents - charge.returned_cents
    else:
        return payment.external_cents
    is_kept = payment.status not in CANCELLED and "captured" in (payment.status, charge.status)
    return cents if is_kept else min(cents, payment.external_cents)


def _limit(max_failures: int | None) -> int:
    """The number of failed attempts at which a refund is left to an operator."""
    return MAX_FAILED_REFUNDS if max_failures is None else max_failures
