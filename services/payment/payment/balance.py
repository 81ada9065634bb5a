"""Where a charge's money stands: the refunds that a payment wants, set against what its customer has received.

Every amount is derived from one observation of the whole charge, and from what operators have stated. So it does not
matter which call or webhook has led to that observation, or what was missed before it. `compare` has three steps:

1. `_totals`: what the customer has received, and what is left of the charge.
2. `_judged`: each partial refund takes what it lacks out of that.
3. What then remains is the rest, which a cancellation refunds.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any, Literal
from uuid import UUID

from payment.debts import Debts, bind_refunds, free_refunds, known_debts, next_debt, refunded_by_hand, sum_cents
from payment.gateway import GIVEN_BACK, Charge, ChargeStatus, Dispute, Part
from payment.models import CANCELLED, MAX_FAILED_REFUNDS, Debt, Payment, Records

Standing = Literal[
    "succeeded",  # the provider has refunded the part
    "included",  # its money has gone back in another way
    "waiting",  # for a pending refund, a dispute's end, or the refund of the rest
    "due",  # its refund must be started
    "owed",  # an operator must settle it
]


@dataclass(frozen=True)
class PartState:
    """A partial refund. The fields that it shares with `Refund` have the same meaning."""

    id: UUID
    key: str
    amount_cents: int
    max_failures: int | None = None
    failures: int = 0
    paid_cents: int = 0  # by its own refund, and by operators
    pending_cents: int = 0  # likewise
    standing: Standing = "due"
    lacking_cents: int = 0  # what the customer has not received in any way
    taken_cents: int = 0  # its share of what is left of the charge: it is due, or owed

    @property
    def is_returned(self) -> bool:
        return self.standing in ("succeeded", "included")


@dataclass(frozen=True)
class Totals:
    """The charge as a whole, if chargebacks and repayments outside the provider count as refunds."""

    status: ChargeStatus
    charged_back_cents: int
    repaid_cents: int
    received_cents: int  # by the customer, in all ways
    lacking_cents: int  # until the customer has all of the charge
    left_cents: int  # of that, what no refund is pending for, and what no open dispute or doubt holds up
    doubtful_cents: int  # what a chargeback has left, if an exchange rate may explain that
    is_barred: bool  # the provider makes no refund after a chargeback


@dataclass(frozen=True)
class Balance:
    """The result of `compare`. The fields that it shares with `Payment` have the same meaning."""

    status: ChargeStatus
    parts: Sequence[PartState]
    disputes: Sequence[Dispute]
    debts: Debts  # all that there ever were
    open_debts: Sequence[Debt]
    is_doubtful: bool  # the one open debt may be only an exchange rate's difference
    bound_debts: Sequence[Debt]  # whose refund has just been found
    free_refunds: dict[str, Part]
    rest_cents: int  # what a cancellation must refund besides the parts that are due
    charged_back_cents: int
    repaid_cents: int
    owed_cents: int
    excess_cents: int
    external_cents: int
    external_pending_cents: int
    max_failures: int | None

    @property
    def may_refund_all(self) -> bool:
        """Whether the customer should get all that the provider has left, so that a refund needs no amount."""
        return not (self.repaid_cents or self.charged_back_cents or self.open_debts)

    @property
    def next_part(self) -> PartState | None:
        return next((part for part in self.parts if part.standing == "due"), None)

    @property
    def columns(self) -> dict[str, Any]:
        """The values that the payment stores."""
        same = ("charged_back", "repaid", "owed", "excess", "external", "external_pending")
        return {f"{name}_cents": getattr(self, f"{name}_cents") for name in same} | {
            "refunded_cents": sum(part.amount_cents for part in self.parts if part.is_returned),
            "refunding_cents": sum(part.amount_cents for part in self.parts if not part.is_returned),
            "unresolved_cents": sum(debt.amount_cents for debt in self.open_debts),
            "max_failures": self.max_failures,
        }


def compare(payment: Payment, records: Records, charge: Charge) -> Balance:
    """Set the payment and its records against the charge. Nothing is changed."""
    disputes = payment.known_disputes if charge.disputes is None else charge.disputes
    debts = known_debts(payment, records, charge.notes)
    bound_debts = bind_refunds(debts, charge)
    parts = _parts(records, charge, debts)
    totals = _totals(payment, charge, disputes, debts, parts)
    is_cancelled = payment.status in CANCELLED
    has_rest_failed = is_cancelled and (totals.is_barred or charge.failed_refunds >= _limit(payment.max_failures))

    parts = [*_judged(parts, charge, totals, is_cancelled=is_cancelled, has_rest_failed=has_rest_failed)]
    open_debts = [next_debt(debts, payment, part.id, part.taken_cents) for part in parts if part.standing == "owed"]

    rest_cents = totals.left_cents - sum(part.taken_cents for part in parts)
    is_rest_owed = rest_cents > 0 and has_rest_failed
    if is_rest_owed or totals.doubtful_cents:
        open_debts.append(next_debt(debts, payment, payment.id, totals.doubtful_cents or rest_cents))
    max_failures = charge.failed_refunds if is_rest_owed else payment.max_failures

    # Money stays owed until the customer has it, also while an operator's retry is pending.
    overdue_cents = sum(part.lacking_cents for part in parts if part.max_failures is not None)
    return Balance(
        status=totals.status,
        parts=parts,
        disputes=disputes,
        debts=debts | {debt.id: debt for debt in open_debts},
        open_debts=open_debts,
        is_doubtful=totals.doubtful_cents > 0,
        bound_debts=bound_debts,
        free_refunds={id_: each for id_, each in free_refunds(debts, charge).items() if each.status != "failed"},
        rest_cents=rest_cents if is_cancelled and not is_rest_owed else 0,
        charged_back_cents=totals.charged_back_cents,
        repaid_cents=totals.repaid_cents,
        owed_cents=min(overdue_cents, totals.lacking_cents) if max_failures is None else totals.lacking_cents,
        excess_cents=_excess_cents(payment, totals, parts),
        external_cents=_external_cents(payment, charge),
        external_pending_cents=charge.returning_cents or totals.lacking_cents * (charge.status == "refund_pending"),
        max_failures=max_failures,
    )


def _parts(records: Records, charge: Charge, debts: Debts) -> list[PartState]:
    """Return the parts with what has been paid of each, first those that an operator may be paying."""
    stated = {debt.claim for debt in debts.values() if debt.how}
    parts = {row.id: PartState(row.id, row.key, row.amount_cents, row.max_failures) for row in records.refunds}
    for id_, own in charge.parts.items():
        # A part has no key if a restore has lost its request, or if that request has asked for another amount.
        if id_ not in parts or parts[id_].amount_cents != own.amount_cents:
            parts[id_] = PartState(id_, "", own.amount_cents)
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


def _totals(
    payment: Payment, charge: Charge, disputes: Sequence[Dispute], debts: Debts, parts: Sequence[PartState]
) -> Totals:
    lost = [dispute for dispute in disputes if dispute.status == "lost"]
    # An exchange rate can make a dispute larger than its charge.
    charged_back_cents = min(payment.amount_cents, sum(dispute.amount_cents for dispute in lost))
    repaid_cents = sum_cents(debts.values(), "repaid") + (sum_cents(debts.values(), "whole") if lost else 0)
    returned_cents = charge.returned_cents
    if charge.other_refunds is None:  # only the status and the operators tell of other refunds
        stated = (debt for debt in debts.values() if any(debt.claim == part.id for part in parts))
        returned_cents += sum_cents(stated, "refunded")
        returned_cents = charge.amount_cents if charge.status == "refunded" else returned_cents
    received_cents = returned_cents + charged_back_cents + repaid_cents

    status, lacking_cents, left_cents = charge.status, 0, 0
    if charge.is_kept or status == "refund_pending":
        lacking_cents = max(0, payment.amount_cents - received_cents)
        left_cents = max(0, lacking_cents - charge.returning_cents) if charge.is_kept else 0
        status = "refunded" if not lacking_cents else "refund_pending" if not left_cents else status
    if any(dispute.blocks_refunds for dispute in disputes):
        left_cents = 0
    # No field tells a dispute of most of the charge from one of all of it, at another exchange rate.
    doubtful_cents = (
        left_cents if left_cents < charged_back_cents and not sum_cents(debts.values(), "whole", "partial") else 0
    )
    return Totals(
        status=status,
        charged_back_cents=charged_back_cents,
        repaid_cents=repaid_cents,
        received_cents=received_cents,
        lacking_cents=lacking_cents,
        left_cents=left_cents - doubtful_cents,
        doubtful_cents=doubtful_cents,
        is_barred=not all(dispute.allows_refund for dispute in lost),
    )


def _judged(
    parts: Sequence[PartState], charge: Charge, totals: Totals, *, is_cancelled: bool, has_rest_failed: bool
) -> Iterator[PartState]:
    """Yield each part with its standing. The first row that matches applies."""
    # A chargeback, and what was paid twice, count towards the parts that are not paid.
    spare_cents = totals.charged_back_cents + sum(max(0, part.paid_cents - part.amount_cents) for part in parts)
    left_cents = totals.left_cents
    for part in parts:
        covered_cents = min(spare_cents, max(0, part.amount_cents - part.paid_cents - part.pending_cents))
        lacking_cents = min(totals.lacking_cents, max(0, part.amount_cents - part.paid_cents - covered_cents))
        cents = min(left_cents, max(0, part.amount_cents - part.paid_cents - part.pending_cents - covered_cents))
        has_attempt = part.failures < _limit(part.max_failures)
        is_in_rest = has_rest_failed and part.max_failures is None

        if part.id in charge.parts and charge.parts[part.id].status == "succeeded":
            judged = replace(part, standing="succeeded")
        elif not lacking_cents:
            judged = replace(part, standing="included")
        elif has_attempt and cents == part.amount_cents and not (totals.is_barred or is_in_rest):
            judged = replace(part, standing="due", taken_cents=cents)
        elif not cents or (is_cancelled and has_attempt):
            judged = replace(part, standing="waiting")
        else:  # lower the limit, so that no refund starts while an operator pays
            judged = replace(part, standing="owed", taken_cents=cents, max_failures=part.failures)
        spare_cents -= covered_cents
        left_cents -= judged.taken_cents
        yield replace(judged, lacking_cents=lacking_cents)


def _excess_cents(payment: Payment, totals: Totals, parts: Sequence[PartState]) -> int:
    """What the customer has received beyond the charge or, while money is to be kept, beyond the partial refunds."""
    if payment.status in CANCELLED or not totals.lacking_cents:
        # A payment without an amount only records a cancellation.
        return max(0, totals.received_cents - payment.amount_cents) if payment.amount_cents else 0
    due_cents = max(totals.charged_back_cents, sum(part.amount_cents for part in parts))
    return max(0, sum(part.paid_cents for part in parts) + totals.charged_back_cents - due_cents)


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
