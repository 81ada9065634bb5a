"""Stock reservation: reserved when an order is placed, sold when it is paid, available again when it is cancelled.

Many orders need the same stock row, so that row is locked only for the commit. A reservation has three steps:

1. In the route, `reserve` only notes what the order needs. It reads and locks nothing.
2. Just before the commit, the chassis calls `_allot`, once for all orders that share the transaction. `_allot` locks
   the stock rows, and rejects the orders for which there is not enough. This prevents overselling.
3. One UPDATE, `LOCK_AND_CHANGE`, moves the units of the remaining orders.

To prevent deadlocks, stock rows are locked after the order's row, and sorted by SKU.
"""

from collections import Counter
from collections.abc import Sequence
from typing import Literal, TypedDict, get_args

from sqlalchemy.orm import Mapped, mapped_column

from chassis.data import Base, Changes, HotRows, Transaction, Write
from order.errors import OutOfStockError
from order.quota import Quotas

Bucket = Literal["available", "reserved", "sold"]


class Item(TypedDict):
    """A line of an order, as it was when the order was placed."""

    sku: str
    quantity: int
    unit_price_cents: int


class Stock(Base):
    """A product's units: stocked = available + reserved + sold, and none of them is negative."""

    __tablename__ = "stock"

    sku: Mapped[str] = mapped_column(primary_key=True)
    stocked: Mapped[int]
    available: Mapped[int]
    reserved: Mapped[int] = mapped_column(default=0)
    sold: Mapped[int] = mapped_column(default=0)


ROWS = HotRows(Stock)  # locks stock rows, and remembers which are stuck (held for long by another transaction)


class Demand(Counter[str]):
    """The units that an order takes from `available`, by SKU, until `_allot` grants them. Negative if given back."""


def reserve(changes: Changes, items: Sequence[Item]) -> None:
    """Have the commit reserve the stock of a new order. The commit raises `OutOfStockError` if there is not enough."""
    move(changes, items, "available", "reserved")
    changes.check(_allot)  # registers `_allot` to run before the commit


def move(changes: Changes, items: Sequence[Item], source: Bucket, target: Bucket) -> None:
    """Move the items' units from one column of `Stock` to another, when the transaction commits."""
    skus = [item["sku"] for item in items]
    deltas = {bucket: [0] * len(items) for bucket in get_args(Bucket)}
    deltas[source] = [-item["quantity"] for item in items]
    deltas[target] = [item["quantity"] for item in items]
    changes.defer_write(Write("stock", LOCK_AND_CHANGE, {"sku": skus, **deltas}))

    demand = changes.state(Demand)  # an object that lives as long as these changes, where `_allot` finds it
    for sku, delta in zip(skus, deltas["available"], strict=True):
        demand[sku] -= delta
    # A sale or a cancellation cannot run out of stock, but `_allot` also keeps a stuck row from failing the orders of
    # other products. That costs a round trip. Event handlers save it unless one of their rows was stuck recently,
    # because the consumer splits and retries a batch that hits a lock.
    is_event_handler = changes.cause.event_id is not None
    if not is_event_handler or ROWS.suspects_any(demand):
        changes.check(_allot)


async def _allot(transaction: Transaction, orders: Sequence[Changes]) -> dict[Changes, Exception]:
    """Lock the stock, and grant it to the orders that share the transaction, first come, first served.

    Returns the error of each rejected order. Quotas are granted in the same pass, so that an order that is rejected
    for stock or quota uses up neither.
    """
    quotas = await Quotas.lock(transaction, orders)
    rows, stuck = await ROWS.lock(transaction, {sku for order in orders for sku in order.state(Demand)})
    available = Counter({sku: row.available for sku, row in rows.items()})
    rejected: dict[Changes, Exception] = {}
    for order in orders:
        demand = order.state(Demand)
        if lock_errors := [stuck[sku] for sku in demand if sku in stuck]:
            rejected[order] = lock_errors[0]
        elif short := sorted(sku for sku, units in demand.items() if units > available[sku]):
            rejected[order] = OutOfStockError(short)
        elif quota_error := quotas.grant(order):
            rejected[order] = quota_error
        else:
            available.subtract(demand)
            demand.clear()  # `_allot` may run again in this transaction, and must not grant the units twice
    return rejected


# Adds up the moves of all orders in a transaction, and writes each product's row once.
LOCK_AND_CHANGE = """
    WITH change AS (
        SELECT sku, sum(available) AS available, sum(reserved) AS reserved, sum(sold) AS sold
        FROM unnest(CAST(:stock_sku AS text[]), CAST(:stock_available AS int[]),
                    CAST(:stock_reserved AS int[]), CAST(:stock_sold AS int[]))
            AS change (sku, available, reserved, sold)
        GROUP BY sku
    ), locked AS MATERIALIZED (
        SELECT sku FROM stock WHERE sku = ANY(CAST(:stock_sku AS text[])) ORDER BY sku FOR UPDATE
    )
    UPDATE stock SET available = stock.available + change.available, reserved = stock.reserved + change.reserved,
        sold = stock.sold + change.sold
    FROM change JOIN locked USING (sku) WHERE stock.sku = change.sku
"""
