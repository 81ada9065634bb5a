"""Where the databases and the outside world disagree about an order, and what can be done about it."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Literal
from uuid import UUID

from quicksand.errors import StackError
from quicksand.reconcile.witnesses import Heard, Stored
from quicksand.verify.amounts import written

Remedy = Literal["refund", "cancel", ""]


@dataclass(frozen=True)
class Case:
    """`remedy` is empty where only a person can do something: tell the customer."""

    order_id: UUID
    words: str
    remedy: Remedy
    customer: str = ""


def compare(heard: Mapping[UUID, Heard], stored: Mapping[UUID, Stored]) -> list[Case]:
    """The cases, the oldest order first. Raises `StackError` where orders were deleted, and not lost by a restore."""
    if deleted := sorted(id_ for id_, order in stored.items() if not order.status):
        raise StackError(
            f"payment knows {len(deleted)} orders that order has not, such as {deleted[0]}: they were deleted, so"
            " nothing is paid back; restore them first: quicksand restore"
        )
    return [
        case
        for id_, one in sorted(heard.items())
        for case in (_kept(id_, one, stored[id_]) if id_ in stored else _lost(id_, one))
    ]


def _lost(id_: UUID, heard: Heard) -> Iterator[Case]:
    whose = f"lost, of {heard.email or 'an unknown customer'}"
    mailed = ", who has got mail about it" if heard.mails else ""
    if heard.kept_cents:
        yield Case(id_, f"{whose}{mailed}: {written(heard.kept_cents, heard.currency)} were taken", "refund")
    else:
        yield Case(id_, f"{whose}{mailed}: {'paid back' if heard.refunded else 'nothing was taken'}", "")


def _kept(id_: UUID, heard: Heard, order: Stored) -> Iterator[Case]:
    """A pending order whose charge was called off is about to be cancelled anyway."""
    if order.status != "cancelled" and (heard.cancelled or (heard.called_off and order.status == "confirmed")):
        yield Case(id_, f"{order.status} again, although it was cancelled", "cancel", order.customer)
    elif heard.mails.keys() - order.mails:
        yield Case(id_, f"{order.status}, but {heard.email} has got mail that says otherwise", "")
    elif any(len(copies) > 1 for copies in heard.mails.values()):
        yield Case(id_, f"{order.status}, and {heard.email} has got a mail twice", "")
