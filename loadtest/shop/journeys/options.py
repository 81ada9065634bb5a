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

    `cards` gives the weight of each payment token. The fields of type `Share` are fractions of all orders: `watched`
    orders are polled until they end, `cancelled` ones are cancelled, `timelines` have their timeline read, and
    `confirmations` use a 3-D Secure card instead of one of `cards`.
    """

    browses_per_order: NonNegativeFloat = 1.0
    cards: Annotated[dict[str, NonNegativeInt], Field(min_length=1)] = field(default_factory=lambda: dict(TOKENS))
    watched: Share = 0.2
    cancelled: Share = 0.05
    timelines: Share = 0.05
    confirmations: Share = 0.0

    @property
    def looks_per_order(self) -> float:
        """The approximate number of other requests per order. A browse and a watched order each take about three."""
        return 3 * self.browses_per_order + 3 * self.watched + self.cancelled + self.timelines + 2 * self.confirmations


@dataclass(frozen=True, config=STRICT)
class Shelf:
    """The products on offer. The first `hot` products together get `hot_share` of the orders.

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
        """Return the units by SKU, the hot products first. With `on_sale`, each run gets a new SKU."""
        if self.on_sale:
            return {tool_sku(f"onsale-{run}"): max(1, int(expected_orders / 2))}
        return {tool_sku(f"load-{number}"): PLENTY for number in range(self.products)}


@dataclass(frozen=True, config=STRICT)
class Options:
    mix: Mix = Mix()
    shelf: Shelf = Shelf()


def product(sku: str, units: int) -> dict[str, Any]:
    """Build the body of PUT /products/{sku}. The body is deterministic, so a retry sends the same request."""
    return {"name": f"Load test {sku}"[:200], "price_cents": 1000, "stocked": units}
