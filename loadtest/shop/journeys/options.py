"""The shop's options in a load profile: the mix of user behaviour, and the products."""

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
    """The behaviour of the virtual users.

    `cards` gives the weight of each payment token. The last four fields are shares of the orders, from 0 to 1: those
    that are polled until they end, those that are cancelled, those whose timeline is read, and those that use a 3-D
    Secure card instead of one of `cards`.
    """

    browses_per_order: NonNegativeFloat = 1.0
    cards: Annotated[dict[str, NonNegativeInt], Field(min_length=1)] = field(default_factory=lambda: dict(TOKENS))
    watched: Share = 0.2
    cancelled: Share = 0.05
    timelines: Share = 0.05
    confirmations: Share = 0.0

    @property
    def looks_per_order(self) -> float:
        """The approximate number of other requests per order, with three per browse and three polls per watch."""
        return 3 * self.browses_per_order + 3 * self.watched + self.cancelled + self.timelines + 2 * self.confirmations


@dataclass(frozen=True, config=STRICT)
class Shelf:
    """The products on offer. `hot` of them get `hot_share` of the orders.

    With `on_sale` there is only one new product, with stock for half of the expected orders.
    """

    products: PositiveInt = 20
    hot: NonNegativeInt = 2
    hot_share: Share = 0.2
    on_sale: bool = False

    def __post_init__(self) -> None:
        if self.hot > self.products:
            raise ValueError(f"hot is {self.hot}, and there are only {self.products} products")

    def stock(self, run: str, expected_orders: float) -> dict[str, int]:
        """Return the units by SKU, the hot products first. The product of `on_sale` is new in each run."""
        if self.on_sale:
            return {tool_sku(f"onsale-{run}"): max(1, int(expected_orders / 2))}
        return {tool_sku(f"load-{number}"): PLENTY for number in range(self.products)}


@dataclass(frozen=True, config=STRICT)
class Options:
    mix: Mix = Mix()
    shelf: Shelf = Shelf()


def product(sku: str, units: int) -> dict[str, Any]:
    """Build the body of PUT /products/{sku}. It is deterministic, so a retry sends the same."""
    return {"name": f"Load test {sku}"[:200], "price_cents": 1000, "stocked": units}
