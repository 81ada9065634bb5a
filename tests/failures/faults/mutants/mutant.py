"""A mutant: one promise broken, what its customers do and suffer, and what `verify` is to say about it."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Literal

from faults.mutants.victims import Hits

Scenario = Literal[
    "paid",  # it is paid and kept
    "declined",  # the card is declined
    "followed",  # like paid, and its timeline and the list of orders are read at its end
    "declined and followed",  # like declined, likewise
    "withdrawn",  # cancelled before it is paid
    "returned",  # cancelled after it was confirmed
    "given up",  # the provider cannot be reached for it
    "unanswered",  # the provider takes the money, and its answers are lost
    "expired",  # payment hears of it too late
    "overtaken",  # payment hears of its cancellation first
    "refused",  # the mail server refuses the customer's mails for good
    "two lines",  # two products are ordered
    "repeated",  # placed twice under one key
    "rewritten",  # another order is asked for under a used key
    "short",  # more is asked for than there is
    "changed",  # the shop changes the product's price and stock, looks at it, and then it is ordered
    "returned beside another",  # like returned, while another order of the product is kept
    "declined beside another",  # like declined, likewise
    "confirmed",  # the bank asks for a confirmation, and gets it
    "webhook lost",  # likewise, and only a poll reveals it
    "rejected",  # the bank asks, and the customer rejects the payment
    "abandoned",  # the bank asks, and the customer never responds
    "refunded slowly",  # like returned, and the refund is pending for a while
    "refund fails",  # likewise, and the first refund fails
    "refunded by hand",  # it is paid, and staff refund it in the provider's dashboard
    "charged back",  # it is paid, and a dispute is lost
    "voided slowly",  # the charge's responses are lost, and the refund that its void starts is pending for a while
    "ordered around a change",  # it is ordered, then like changed
    "lowered",  # the shop lowers the stock below what is then ordered
    "ordered again",  # the same is ordered twice, on purpose
    "two cards",  # likewise, the second time with a card that is declined
    "cancelled at the bank",  # the bank asks, the customer cancels the order, and then confirms
    "dispute won",  # it is paid, and a dispute is won
    "in yen",  # like paid, in a currency without decimals
    "deferred",  # like paid, and the first attempt to send its mail is put off
]


@dataclass(frozen=True)
class Mutant:
    """`named`: the invariants of which one must name every victim. `endless`: something stays on its way for ever."""

    name: str
    service: str
    scenario: Scenario
    harm: str
    named: tuple[int, ...]
    endless: bool = False


@dataclass(frozen=True)
class Single:
    """A mutant that is one function: called in its service's process, and told whom it harms."""

    mutant: Mutant
    install: Callable[[Hits], None]


class Singles:
    """The mutants of one module that are a function each, in the order of their declaration."""

    def __init__(self) -> None:
        self._all: list[Single] = []

    def add(
        self, service: str, scenario: Scenario, harm: str, *named: int, endless: bool = False
    ) -> Callable[[Callable[[Hits], None]], Callable[[Hits], None]]:
        """Declare the decorated function as a mutant, called like it."""

        def declare(install: Callable[[Hits], None]) -> Callable[[Hits], None]:
            name = install.__name__.replace("_", "-")
            self._all.append(Single(Mutant(name, service, scenario, harm, named, endless), install))
            return install

        return declare

    def mutants(self) -> list[Mutant]:
        """All of them."""
        return [single.mutant for single in self._all]

    def install(self, service: str) -> None:
        """Put those of a service over it."""
        for single in self._all:
            if single.mutant.service == service:
                single.install(Hits(single.mutant.name))
