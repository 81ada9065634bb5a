"""The shop's fields of a load profile: what its customers do, and what there is to buy."""

from dataclasses import field
from typing import Annotated, Any

from pydantic import Field, NonNegativeFloat, NonNegativeInt, PositiveInt
from pydantic.dataclasses import dataclass

from quicksand.load.profiles import STRICT, Share
from shop.skus import tool_sku

PLENTY = 1_000_000_000
TOKENS = {"tok_ok": 86, "tok_declined": 6, "tok_down_once": 6, "tok_slow": 2}


@dataclass(frozen=True, config=STRICT)
class Mix:
    """What visitors do; shares from 0 to 1.

    `cards`: payment tokens and how often each is used. `watched`: of the orders, those polled to their end.
    `confirmations`: of the orders, those with a card that needs the customer's confirmation, in place of `cards`.
    """

    browses_per_order: NonNegativeFloat = 1.0
    cards: Annotated[dict[str, NonNegativeInt], Field(min_length=1)] = field(default_factory=lambda: dict(TOKENS))
    watched: Share = 0.2
    cancelled: Share = 0.05
    timelines: Share = 0.05
    confirmations: Share = 0.0

    @property
    def looks_per_order(self) -> float:
        """Requests beside placing the order, about: a visit of three, three polls, and the rest."""
        return 3 * self.browses_per_order + 3 * self.watched + self.cancelled + self.timelines + 2 * self.confirmations


@dataclass(frozen=True, config=STRICT)
class Shelf:
    """What there is to buy: `hot` of the products get `hot_share` of the orders.

    `on_sale`: the hot one is new and has pieces for half of the visitors who want one.
    """

    products: PositiveInt = 20
    hot: NonNegativeInt = 2
    hot_share: Share = 0.2
    on_sale: bool = False

    def __post_init__(self) -> None:
        if self.hot > self.products:
            raise ValueError(f"hot is {self.hot}, and there are only {self.products} products")

    def stock(self, run: str, expected_orders: float) -> dict[str, int]:
        """Pieces by product, the hot ones first. What is on sale is new in each run."""
        if self.on_sale:
            return {tool_sku(f"onsale-{run}"): max(1, int(expected_orders / 2))}
        return {tool_sku(f"load-{number}"): PLENTY for number in range(self.products)}


@dataclass(frozen=True, config=STRICT)
class Options:
    mix: Mix = Mix()
    shelf: Shelf = Shelf()


def product(sku: str, pieces: int) -> dict[str, Any]:
    """The body of PUT /products/{sku}; the same however often it is sent."""
    return {"name": f"Load test {sku}"[:200], "price_cents": 1000, "stocked": pieces}
