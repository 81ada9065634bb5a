"""Invariant 14: reads returned true values, and a read with a consistency token showed the client's own writes."""

from collections import defaultdict
from collections.abc import Iterator
from functools import partial
from itertools import combinations
from math import inf
from uuid import UUID

from quicksand.verify.report import Result
from shop.history.lines import OK, OrderSeen, ProductSeen, StockSeen
from shop.invariants.amounts import written
from shop.invariants.promises import NO_RECORD
from shop.invariants.responses import had_status
from shop.invariants.rows import Facts

STAGES = {"pending": 0, "confirmed": 1, "cancelled": 2}  # an order's status only moves forward
CACHED_SECONDS = 600  # the longest that a price from before the history may stay in a cache

PRICE = "shown at a price that was never set"
STALE = "shown at an older price than the reader's token covers"


def check_reads(facts: Facts) -> Result:
    """Invariant 14: orders, prices and stock were shown correctly, and reads with a token saw earlier writes."""
    if not facts.whole.recorded:
        return Result(14, "reads", asked=False, remark=NO_RECORD)
    record = facts.record
    orders, products, stock = record.orders_seen, record.products_seen, record.stock_seen
    result = Result(14, "reads", {"orders": len(orders), "products": len(products), "stock": len(stock)})
    reads: defaultdict[UUID, list[OrderSeen]] = defaultdict(list)
    for seen in orders:
        reads[seen.order_id].append(seen)
    cancelled: dict[UUID, float] = {}
    for line in record.cancelled:
        if line.status == OK:
            cancelled[line.order_id] = min(line.at, cancelled.get(line.order_id, line.at))
    result.judge(reads.values(), partial(_order_faults, facts, cancelled), _order_shown)
    result.judge(products, partial(_product_faults, facts), _product_shown)
    result.blame(
        "shown with a stock that does not add up",
        {f"{row.sku}: {row.stocked}, {row.available}, {row.reserved}, {row.sold}" for row in stock if _unbalanced(row)},
    )
    return result


def _order_faults(facts: Facts, cancelled: dict[UUID, float], reads: list[OrderSeen]) -> Iterator[str]:
    """Check all reads of one order. `cancelled` has the time at which each cancellation was first acknowledged."""
    id_ = reads[0].order_id
    placed, order = facts.record.accepted.get(id_), facts.orders.get(id_)
    for seen in reads:
        own = placed is not None and placed.customer == seen.customer
        if placed and own and seen.token and seen.status == 404 and placed.at <= seen.sent:
            yield "a customer's own order was not found, although the read sent its consistency token"
        if seen.status != OK:
            continue
        if placed and not own:
            yield "shown to another customer"
        if placed and (seen.total_cents, seen.currency) != (placed.total_cents, placed.currency):
            yield "shown with a total that differs from the acknowledged one"
        if seen.token and seen.shown != "cancelled" and cancelled.get(id_, inf) <= seen.sent:
            yield "shown as not cancelled after a cancel request got 200, although the read sent its consistency token"
        if order and not had_status(facts, order, seen.shown) and not facts.excused(id_):
            yield "shown with a status that the order never had"
    if _went_back(facts, [seen for seen in reads if seen.status == OK and seen.token]):
        yield "non-monotonic reads: an order went back to an earlier status"


def _went_back(facts: Facts, reads: list[OrderSeen]) -> bool:
    """Whether a read showed an earlier status than another read that had completed before it was sent.

    A token covers writes, not reads, so the replica may still show a status that the primary has already left.
    """
    return any(
        earlier.at <= later.sent
        and STAGES.get(str(later.shown), 0) < STAGES.get(str(earlier.shown), 0)
        and (earlier.served_by, later.served_by) != ("primary", "replica")
        and not facts.record.disturbed(later.at)
        for earlier, later in combinations(sorted(reads, key=lambda seen: seen.sent), 2)
    )


def _product_faults(facts: Facts, seen: ProductSeen) -> Iterator[str]:
    if seen.status != OK or seen.price_cents is None or seen.currency is None:
        return
    price, shelf = (seen.price_cents, seen.currency), facts.record.shelf
    right = shelf.prices(seen.sku, seen.sent, seen.at)
    if seen.token and right and price not in right:
        yield STALE if price in shelf.ever(seen.sku, seen.at) else PRICE
    elif shelf.covers(seen.sku, seen.sent - CACHED_SECONDS) and price not in shelf.ever(seen.sku, seen.at):
        yield PRICE


def _unbalanced(seen: StockSeen) -> bool:
    if seen.status != OK or None in (seen.stocked, seen.available, seen.reserved, seen.sold):
        return seen.status == OK
    parts = [count or 0 for count in (seen.available, seen.reserved, seen.sold)]
    return min(parts) < 0 or sum(parts) != seen.stocked


def _product_shown(seen: ProductSeen) -> str:
    return f"{seen.sku}: {written(seen.price_cents or 0, seen.currency)}"


def _order_shown(reads: list[OrderSeen]) -> str:
    said = (
        f"{seen.shown or seen.status} {'with' if seen.token else 'without'} token from {seen.served_by or '?'}"
        for seen in reads
    )
    return f"{reads[0].order_id}: {', '.join(said)}"
