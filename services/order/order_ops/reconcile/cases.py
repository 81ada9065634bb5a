"""Classifies the disagreements between the databases and the external records of an order, and picks a remedy.

Money is judged only by the provider's ledger and the order's status: a charge without a confirmed order is refunded.
The payment service's status is ignored, because a restore rewinds it.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from uuid import UUID

from order_ops.reconcile.witnesses import Observed, Stored
from quicksand.base.errors import StackError
from quicksand_payment_ops.reconcile import Case
from shop.invariants.amounts import format_amount


@dataclass(frozen=True)
class OrderCase(Case):
    """If `remedy` is "wait", compare again later. If it is "", an operator must tell the customer."""

    customer: str = ""  # who has asked for the cancellation, if that is known


def compare(observed: Mapping[UUID, Observed], stored: Mapping[UUID, Stored]) -> list[OrderCase]:
    """Return the cases, oldest order first.

    Raises `StackError` if a payment has no order. A restore cannot cause that, so the order must have been deleted.
    """
    if deleted := sorted(id_ for id_, order in stored.items() if not order.status):
        raise StackError(
            f"payment knows orders that order has not, such as {deleted[0]}: they were deleted, so"
            " nothing is paid back; restore them first: quicksand restore"
        )
    return [case for id_, one in sorted(observed.items()) if (case := _case(str(id_), one, stored.get(id_)))]


def _case(id_: str, observed: Observed, order: Stored | None) -> OrderCase | None:  # noqa: PLR0911  a table
    status = order.status if order else "lost"
    mailed = ", who has received an email about it" if observed.mails else ""
    whose = f"{status}, of {observed.email or 'an unknown customer'}{mailed}"
    if status == "pending" and (observed.kept_cents or observed.voided):
        return OrderCase(id_, f"{whose}: the provider has had its charge", "wait")
    if order and order.with_operator and status == "cancelled":  # a refund could pay the customer twice
        return _mailed(id_, observed, order)
    if status != "confirmed" and observed.kept_cents:
        return OrderCase(id_, f"{whose}: {format_amount(observed.kept_cents, observed.currency)} were taken", "refund")
    if order is None or (status == "cancelled" and observed.refunded and not order.may_be_charged):
        return OrderCase(id_, f"{whose}: {'paid back' if observed.refunded else 'nothing was taken'}", "")
    if status != "cancelled" and observed.cancelled:
        return OrderCase(id_, f"{status} again, although it was cancelled", "cancel", order.customer)
    if status != "cancelled" and observed.voided:  # by a lost cancellation, or by a person whose webhook was lost
        return OrderCase(id_, f"{status}, although its charge was voided or has gone back", "cancel")
    if status == "confirmed" and observed.external_cents > order.external_cents:
        part = format_amount(observed.external_cents - order.external_cents, observed.currency)
        return OrderCase(id_, f"{whose}: its payment lacks a refund by hand of {part}, until the daily settlement", "")
    return _mailed(id_, observed, order)


def _mailed(id_: str, observed: Observed, order: Stored) -> OrderCase | None:
    """Return a case if the customer got an email that the databases do not know, or got an email twice."""
    if observed.mails.keys() - order.mails:
        return OrderCase(id_, f"{order.status}, but {observed.email} has received an email that says otherwise", "")
    if any(len(copies) > 1 for copies in observed.mails.values()):
        return OrderCase(id_, f"{order.status}, and {observed.email} has received an email twice", "")
    return None
