"""Where a charge's money stands: the refunds that a payment wants, set against those that the provider has.

Every figure is derived from one observation of the whole charge. So it does not matter which call or webhook has led to
that observation, or what was missed before it.

A charge without refunds or disputes needs none of this: its balance has the charge's status, and no debt.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Literal
from uuid import UUID

from payment.gateway import GIVEN_BACK, Charge, ChargeStatus, Dispute
from payment.models import CANCELLED, MAX_FAILED_REFUNDS, Payment, Refund, Resolution

Standing = Literal[
    "succeeded",  # the provider has refunded the part
    "included",  # its money has gone back with another refund, or outside the provider
    "waiting",  # its refund is pending, or one that includes it, or a dispute forbids it
    "due",  # its refund must be started
    "failed",  # for good: only an operator knows whether somebody has paid it in another way
]


@dataclass(frozen=True)
class PartState:
    """A partial refund. The fields that it shares with `Refund` have the same meaning."""

    id: UUID
    key: str
    amount_cents: int
    max_failures: int | None = None
    resolution: Resolution | None = None
    failures: int = 0
    standing: Standing = "due"

    @property
    def is_returned(self) -> bool:
        return self.standing in ("succeeded", "included")


@dataclass(frozen=True)
class Balance:
    """The result of `compare`. The fields that it shares with `Payment` have the same meaning."""

    status: ChargeStatus  # the charge's status, if chargebacks and repayments outside the provider count as refunds
    parts: Sequence[PartState]
    disputes: Sequence[Dispute]
    is_blocked: bool  # an open dispute forbids refunds
    repaid_cents: int
    withheld_cents: int  # not to be refunded: it was repaid outside the provider, or may have been
    rest_cents: int  # what a cancellation must still refund
    unresolved_cents: int
    owed_cents: int
    external_cents: int
    external_pending_cents: int
    charged_back_cents: int
    excess_cents: int
    max_failures: int | None

    @property
    def may_refund_all(self) -> bool:
        """Whether the customer should get all that the provider has left, so that a refund needs no amount."""
        return not (self.withheld_cents or self.charged_back_cents or self.unresolved_cents)

    @property
    def is_awaited(self) -> bool:
        """Whether a partial refund, a person's refund or a dispute has yet to end."""
        is_disputed = any(dispute.status == "open" for dispute in self.disputes)
        return bool(self.refunding_cents or self.external_pending_cents) or is_disputed

    @property
    def next_part(self) -> PartState | None:
        return next((part for part in self.parts if part.standing == "due"), None)

    @property
    def refunded_cents(self) -> int:
        return sum(part.amount_cents for part in self.parts if part.is_returned)

    @property
    def refunding_cents(self) -> int:
        return sum(part.amount_cents for part in self.parts if not part.is_returned)


def compare(payment: Payment, refunds: Sequence[Refund], charge: Charge) -> Balance:
    """Set the payment and its partial refunds against the charge. Nothing is changed."""
    disputes = known_disputes(payment) if charge.disputes is None else charge.disputes
    is_blocked = any(dispute.blocks_refunds for dispute in disputes)
    charged_back_cents = sum(dispute.amount_cents for dispute in disputes if dispute.status == "lost")
    repaid_cents = max(payment.repaid_cents, charge.repaid_cents)  # after a restore, the provider knows more
    otherwise_cents = repaid_cents + charged_back_cents  # what has gone back without a refund
    returned_cents = charge.returned_cents + _unreported_cents(refunds, charge)
    unpaid_cents = payment.amount_cents - otherwise_cents - returned_cents  # the customer lacks this
    left_cents = unpaid_cents - charge.returning_cents  # and no refund of this is pending
    status = charge.status
    if charge.is_kept or status == "refund_pending":
        status = "refunded" if unpaid_cents <= 0 else "refund_pending" if left_cents <= 0 else status
    if is_blocked or status not in ("captured", "refund_failed"):
        left_cents = 0

    parts = [*_judged(_known(refunds, charge), charge, status, is_blocked=is_blocked)]
    is_cancelled = payment.status in CANCELLED
    # Unless something is withheld, a cancellation's refund includes the parts that are due.
    if not is_cancelled or otherwise_cents or _failed_cents(parts):
        parts = [*_fitted(parts, left_cents)]
    free_cents = max(0, left_cents - _failed_cents(parts))
    has_rest_failed = is_cancelled and free_cents > 0 and charge.failed_refunds >= limit(payment.max_failures)
    rest_cents = free_cents if is_cancelled and not has_rest_failed else 0

    max_failures = charge.failed_refunds if has_rest_failed else payment.max_failures
    # A debt lasts until the customer has the money, also while an operator's retry is pending.
    overdue = (part for part in parts if part.max_failures is not None and not part.is_returned)
    debt_cents = sum(part.amount_cents for part in overdue) if max_failures is None else unpaid_cents
    return Balance(
        status=status,
        parts=parts,
        disputes=disputes,
        is_blocked=is_blocked,
        repaid_cents=repaid_cents,
        withheld_cents=repaid_cents + _failed_cents(parts),
        rest_cents=rest_cents,
        unresolved_cents=left_cents if has_rest_failed else left_cents - free_cents,
        owed_cents=0 if status in GIVEN_BACK else min(debt_cents, unpaid_cents),
        external_cents=_external_cents(payment, charge),
        external_pending_cents=0 if is_cancelled else _external_pending_cents(payment, charge),
        charged_back_cents=charged_back_cents,
        excess_cents=_excess_cents(payment, charge, otherwise_cents),
        max_failures=max_failures,
    )


def known_disputes(payment: Payment) -> list[Dispute]:
    return [Dispute.model_validate(each) for each in payment.disputes or ()]


def limit(max_failures: int | None) -> int:
    """The number of failed attempts at which a refund is left to an operator."""
    return MAX_FAILED_REFUNDS if max_failures is None else max_failures


def _unreported_cents(refunds: Sequence[Refund], charge: Charge) -> int:
    """The parts that an operator has refunded by hand, if the gateway does not report such refunds."""
    if charge.other_refunds is not None:
        return 0
    ours = {id_ for id_, part in charge.parts.items() if part.status == "succeeded"}
    return sum(row.amount_cents for row in refunds if row.resolution == "refunded" and row.id not in ours)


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


def _external_pending_cents(payment: Payment, charge: Charge) -> int:
    if charge.other_refunds:
        return charge.other_refunds.pending_cents
    if charge.status == "refund_pending":
        return payment.amount_cents - charge.returned_cents - charge.returning_cents
    return 0


def _excess_cents(payment: Payment, charge: Charge, otherwise_cents: int) -> int:
    is_whole = charge.other_refunds is None and charge.status == "refunded"
    returned_cents = charge.amount_cents if is_whole else charge.returned_cents
    # A payment without an amount only records a cancellation.
    return max(0, returned_cents + otherwise_cents - payment.amount_cents) if payment.amount_cents else 0


def _known(refunds: Sequence[Refund], charge: Charge) -> Iterator[PartState]:
    """Yield the payment's parts, with the provider's amounts and notes. A part whose row is missing has no key."""
    ours = {row.id: PartState(row.id, row.key, row.amount_cents, row.max_failures, row.resolution) for row in refunds}
    for id_, theirs in charge.parts.items():
        ours[id_] = replace(_of_amount(ours.get(id_), id_, theirs.amount_cents), failures=theirs.failures)
    for id_, note in charge.notes.items():
        if note.part_cents and note.how != "retry":
            part = _of_amount(ours.get(id_), id_, note.part_cents)
            ours[id_] = part if part.resolution == "repaid" else replace(part, resolution=note.how, max_failures=0)
    yield from sorted(ours.values(), key=lambda part: (part.key, part.id))


def _of_amount(part: PartState | None, id_: UUID, cents: int) -> PartState:
    """The part with the provider's amount. It loses its key if its request has asked for another amount."""
    part = part or PartState(id_, "", cents)
    return part if part.amount_cents == cents else replace(part, key="", amount_cents=cents)


def _judged(
    parts: Iterator[PartState], charge: Charge, whole: ChargeStatus, *, is_blocked: bool
) -> Iterator[PartState]:
    """Yield each part with its standing. The first row that matches applies."""
    others, claimed_cents = charge.other_refunds, 0
    for part in parts:
        own = charge.parts[part.id].status if part.id in charge.parts else None
        # An operator has named a person's refund as this part. If the gateway reports no such refunds, that is trusted.
        by_hand = None
        if part.resolution == "refunded" and own != "succeeded":
            needed_cents = claimed_cents + part.amount_cents
            if others is None or needed_cents <= others.succeeded_cents:
                by_hand, claimed_cents = "succeeded", needed_cents
            elif needed_cents <= others.succeeded_cents + others.pending_cents:
                by_hand, claimed_cents = "pending", needed_cents

        if own == "succeeded":
            yield _with(part, "succeeded")
        elif whole in GIVEN_BACK or by_hand == "succeeded" or part.resolution == "repaid":
            yield _with(part, "included")
        elif is_blocked or whole == "refund_pending" or "pending" in (own, by_hand):
            yield _with(part, "waiting")
        elif part.failures >= limit(part.max_failures):
            yield _with(part, "failed")
        else:
            yield _with(part, "due")


def _fitted(parts: Sequence[PartState], left_cents: int) -> Iterator[PartState]:
    """Fail each due part that exceeds what is left. A person's refund has taken its money, and may stand for it."""
    left_cents -= _failed_cents(parts)
    for part in parts:
        left_cents -= part.amount_cents if part.standing == "due" else 0
        yield _with(part, "failed") if part.standing == "due" and left_cents < 0 else part


def _with(part: PartState, standing: Standing) -> PartState:
    if standing == "failed":  # lower the limit, so that the part stays failed whatever else changes
        return replace(part, standing=standing, resolution="needed", max_failures=part.failures)
    return replace(part, standing=standing, resolution=None if part.resolution == "needed" else part.resolution)


def _failed_cents(parts: Sequence[PartState]) -> int:
    return sum(part.amount_cents for part in parts if part.standing == "failed")
