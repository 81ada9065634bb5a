"""Stock: a step is left out or done twice, or more is sold than there is.

Not every step can be left out or doubled: what would make a count negative is refused by the schema.
"""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from typing import Any

from sqlalchemy import text

from faults.mutants.mutant import Mutant, Scenario, Singles
from faults.mutants.patching import around
from faults.mutants.victims import Hits
from order import products, stock
from order.errors import OutOfStockError
from order.stock import Bucket, Item

# How the stock comes to each step, where the step can be left out and where it can be done twice.
STEPS: Mapping[str, tuple[Scenario | None, Scenario | None]] = {
    "reserve": (None, "paid"),
    "sell": ("paid", None),
    "release": ("declined", "declined beside another"),
    "take_back": ("returned", "returned beside another"),
}
NAMES: Mapping[tuple[Bucket, Bucket], str] = {
    ("available", "reserved"): "reserve",
    ("reserved", "sold"): "sell",
    ("reserved", "available"): "release",
    ("sold", "available"): "take_back",
}
SINGLES = Singles()
Move = Callable[[Any, Sequence[Item], Bucket, Bucket], None]


def mutants() -> list[Mutant]:
    """All of them."""
    family = [
        Mutant(f"{how}.{step}", "order", scenario, "tickets are sold twice, or never again", (4,))
        for step, scenarios in STEPS.items()
        for how, scenario in zip(("no-step", "twice"), scenarios, strict=True)
        if scenario is not None
    ]
    return family + SINGLES.mutants()


def install(service: str) -> None:
    """Let the victims' stock move otherwise."""
    if service != "order":
        return
    around(stock, "move", _moving)
    SINGLES.install(service)


def _moving(move: Move) -> Move:
    def moved(session: Any, items: Sequence[Item], source: Bucket, target: Bucket) -> None:
        step = NAMES[source, target]
        move(session, [item for item in items if item["sku"] != f"no-step.{step}"], source, target)
        if again := [item for item in items if item["sku"] == f"twice.{step}"]:
            # Stock that is not reserved cannot be released again, but what is sold can.
            move(session, again, "sold" if step == "release" else source, target)

    return moved


@SINGLES.add("order", "short", "more tickets are sold than there are", 4)
def stocked_raised(_: Hits) -> None:
    """Where there is not enough, `stocked` is raised instead of refusing."""
    short = "stock.sku = 'stocked-raised' AND stock.available + change.available < 0"
    lacking = f"CASE WHEN {short} THEN -(stock.available + change.available) ELSE 0 END"
    stock.LOCK_AND_CHANGE = stock.LOCK_AND_CHANGE.replace(
        "SET available = stock.available + change.available",
        f"SET stocked = stock.stocked + {lacking}, available = stock.available + change.available + {lacking}",
    )
    around(stock, "_allot", _generous)


def _generous(allot: Callable[..., Awaitable[dict[Any, OutOfStockError]]]) -> Any:
    async def allotted(*rest: Any) -> dict[Any, OutOfStockError]:
        refused = await allot(*rest)
        return {order: error for order, error in refused.items() if error.members["products"] != ["stocked-raised"]}

    return allotted


@SINGLES.add("order", "paid", "tickets are sold without being taken from the shelf", 4)
def stock_untouched(_: Hits) -> None:
    """No order of it moves any stock."""
    around(stock, "move", lambda move: _without("stock-untouched", move))


def _without(sku: str, move: Move) -> Move:
    def moved(session: Any, items: Sequence[Item], source: Bucket, target: Bucket) -> None:
        if others := [item for item in items if item["sku"] != sku]:
            move(session, others, source, target)

    return moved


@SINGLES.add("order", "changed", "the shop sells more than it has put on the shelf", 4)
def stock_added(_: Hits) -> None:
    """PUT adds to what was stocked, instead of replacing it."""
    added = "CASE WHEN stock.sku = 'stock-added' THEN stock.stocked ELSE 0 END"
    products.PUT_STOCK = text(
        products.PUT_STOCK.text.replace(
            "DO UPDATE SET stocked = excluded.stocked,", f"DO UPDATE SET stocked = excluded.stocked + {added},"
        ).replace(
            "available = stock.available + excluded.stocked",
            f"available = stock.available + excluded.stocked + {added}",
        )
    )
