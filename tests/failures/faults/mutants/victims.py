"""Whom a mutant harms: customers and products that carry its name. Everybody else is served as promised."""

from dataclasses import dataclass
from uuid import UUID, uuid4, uuid5

SEPARATOR = "--"
REFUSED = "refused-"  # the mail server refuses whatever recipient begins like this

_names: dict[UUID, str] = {}


def customer_of(mutant: str, *, refused: bool = False) -> str:
    """A new customer whom this mutant harms; the mail server refuses a `refused` one's mails for good."""
    return f"{REFUSED if refused else ''}{mutant}{SEPARATOR}{uuid4().hex[:12]}"


def name_of(customer: str | None) -> str:
    """The mutant that harms this customer; an empty string if none does, or nobody knows whose it is."""
    name, separator, _ = (customer or "").removeprefix(REFUSED).partition(SEPARATOR)
    return name if separator else ""


def remember(order_id: UUID, customer: object) -> None:
    """This process has learnt whose order it is."""
    if isinstance(customer, str) and (name := name_of(customer)):
        _names.setdefault(order_id, name)


def of_order(order_id: UUID) -> str:
    """The mutant that harms this order, as far as this process knows whose it is."""
    return _names.get(order_id, "")


def alias(order_id: UUID, number: int) -> UUID:
    """Another number that stands for the order where it should not, and by which it can be known again."""
    return uuid5(order_id, str(number))


@dataclass(frozen=True)
class Hits:
    """Whether somebody is a victim of this mutant."""

    mutant: str

    def customer(self, customer: str | None) -> bool:
        """By their name."""
        return name_of(customer) == self.mutant

    def order(self, order_id: UUID) -> bool:
        """By an order of theirs."""
        return of_order(order_id) == self.mutant
