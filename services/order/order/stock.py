"""Stock reservation: reserved when an order is placed, sold when it is paid, available again when it is cancelled.

Changes are collected in the transaction and applied in one statement just before the commit: hot rows are locked for
the shortest time, always after the order and always by product code, so that no two transactions wait for each other.
Orders that share a transaction are allotted their stock in the order of arrival. If a product's row stays locked, only
the orders of that product fail.
"""

from collections import Counter, defaultdict
from collections.abc import Sequence
from typing import Literal, get_args

from sqlalchemy.orm import Mapped, mapped_column
from typing_extensions import TypedDict  # pydantic needs this one before Python 3.12

from chassis.data import Base, Changes, HotRows, Transaction, Write
from order.errors import OutOfStockError
from order.quota import Quotas

Bucket = Literal["available", "reserved", "sold"]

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


class Item(TypedDict):
    """A line of an order, as it was when the order was placed."""

    sku: str
    quantity: int
    unit_price_cents: int


class Stock(Base):
    """How many of a product there are: stocked = available + reserved + sold, none of them negative."""

    __tablename__ = "stock"

    sku: Mapped[str] = mapped_column(primary_key=True)
    stocked: Mapped[int]
    available: Mapped[int]
    reserved: Mapped[int] = mapped_column(default=0)
    sold: Mapped[int] = mapped_column(default=0)


ROWS = HotRows(Stock)


class Moves(defaultdict[str, dict[Bucket, int]]):
    """What one transaction does to stock, by product code, until it is allotted.

    `unwritten` has the moves that are in no statement yet: a transaction can write more than once, as in tests.
    """

    def __init__(self) -> None:
        super().__init__(lambda: {"available": 0, "reserved": 0, "sold": 0})
        self.unwritten: list[tuple[str, dict[Bucket, int]]] = []


def reserve(changes: Changes, items: Sequence[Item]) -> None:
    """Take stock for a new order. The commit raises `OutOfStockError` if there is not enough."""
    move(changes, items, "available", "reserved")
    changes.check(_allot)


def move(changes: Changes, items: Sequence[Item], source: Bucket, target: Bucket) -> None:
    """Count the stock of an order elsewhere, from the commit on."""
    moves = changes.state(Moves)
    for item in items:
        change, quantity = moves[item["sku"]], item["quantity"]
        change[source] -= quantity
        change[target] += quantity
        moves.unwritten.append((item["sku"], {source: -quantity, target: quantity}))
    changes.defer(_apply)
    # A batch of events saves this round trip while no row is suspect. It is bisected if it meets a lock.
    if changes.cause.event_id is None or ROWS.suspects_any(moves):
        changes.check(_allot)


async def _allot(transaction: Transaction, orders: Sequence[Changes]) -> dict[Changes, Exception]:
    """Allot the stock to these orders as they arrived. One whose product is short or locked gets nothing.

    Quotas are granted in the same pass, so that an order that is rejected for either uses up neither.
    """
    quotas = await Quotas.lock(transaction, orders)
    skus = {sku for order in orders for sku in order.state(Moves)}
    rows, locked = await ROWS.lock(transaction, skus)
    left = Counter({sku: row.available for sku, row in rows.items()})
    refused: dict[Changes, Exception] = {}
    for order in orders:
        moves = order.state(Moves)
        if errors := [locked[sku] for sku in moves if sku in locked]:
            refused[order] = errors[0]
            continue
        if short := sorted(sku for sku, change in moves.items() if left[sku] + change["available"] < 0):
            refused[order] = OutOfStockError(short)
            continue
        if error := quotas.grant(order):
            refused[order] = error
            continue
        for sku, change in moves.items():
            left[sku] += change["available"]
        moves.clear()
    return refused


async def _apply(changes: Changes) -> Write:
    moves = changes.state(Moves)
    new, moves.unwritten = moves.unwritten, []
    columns = {place: [change.get(place, 0) for _, change in new] for place in get_args(Bucket)}
    return Write("stock", LOCK_AND_CHANGE, {"sku": [sku for sku, _ in new], **columns})
