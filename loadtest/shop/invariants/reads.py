"""Invariant 14: reads returned true values, and a read with a consistency token showed the client's own writes."""

from collections import defaultdict
from collections.abc import Iterator
from functools import partial
from itertools import combinations
from math import inf
from uuid import UUID

from quicksand.verify.report import Result
from shop.history.lines import OK, OrderSeen, ProductSeen, StockSeen
from shop.invariants.acknowledgements import NO_RECORD
from shop.invariants.amounts import format_amount
from shop.invariants.responses import had_status
from shop.invariants.rows import Facts

# The rank of each status; an order never returns to a lower rank.
STAGES = {"pending": 0, "confirmed": 1, "cancelled": 2}
CACHED_SECONDS = 600  # the longest time for which a cache may serve an old price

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
    for read in orders:
        reads[read.order_id].append(read)
    cancelled: dict[UUID, float] = {}
    for line in record.cancelled:
        if line.status == OK:
            cancelled[line.order_id] = min(line.at, cancelled.get(line.order_id, line.at))
    result.judge(reads.values(), partial(_order_violations, facts, cancelled), _describe_order_reads)
    result.judge(products, partial(_product_violations, facts), _describe_product_read)
    result.blame(
        "shown with a stock that does not add up",
        {f"{row.sku}: {row.stocked}, {row.available}, {row.reserved}, {row.sold}" for row in stock if _unbalanced(row)},
    )
    return result


def _order_violations(facts: Facts, cancelled: dict[UUID, float], reads: list[OrderSeen]) -> Iterator[str]:
    """Check all reads of one order. `cancelled` has the time at which each cancellation was first acknowledged."""
    id_ = reads[0].order_id
    placed, order = facts.record.accepted.get(id_), facts.orders.get(id_)
    for read in reads:
        own = placed is not None and placed.customer == read.customer
        if placed and own and read.token and read.status == 404 and placed.at <= read.sent:
            yield "a customer's own order was not found, although the read sent its consistency token"
        if read.status != OK:
            continue
        if placed and not own:
            yield "shown to another customer"
        if placed and (read.total_cents, read.currency) != (placed.total_cents, placed.currency):
            yield "shown with a total that differs from the acknowledged one"
        if read.token and read.shown != "cancelled" and cancelled.get(id_, inf) <= read.sent:
            yield "shown as not cancelled after a cancel request got 200, although the read sent its consistency token"
        if order and not had_status(facts, order, read.shown) and not facts.excused(id_):
            yield "shown with a status that the order never had"
    if _is_non_monotonic(facts, [read for read in reads if read.status == OK and read.token]):
        yield "non-monotonic reads: an order went back to an earlier status"


def _is_non_monotonic(facts: Facts, reads: list[OrderSeen]) -> bool:
    """Whether a read showed an earlier status than a previous, already completed read had shown.

    A replica read after a primary read is exempt, because a token covers only the client's writes, not its reads.
    """
    return any(
        earlier.at <= later.sent
        and STAGES.get(str(later.shown), 0) < STAGES.get(str(earlier.shown), 0)
        and (earlier.served_by, later.served_by) != ("primary", "replica")
        and not facts.record.disturbed(later.at)
        for earlier, later in combinations(sorted(reads, key=lambda read: read.sent), 2)
    )


def _product_violations(facts: Facts, read: ProductSeen) -> Iterator[str]:
    if read.status != OK or read.price_cents is None or read.currency is None:
        return
    price, shelf = (read.price_cents, read.currency), facts.record.shelf
    valid = shelf.prices(read.sku, read.sent, read.at)
    if read.token and valid and price not in valid:
        yield STALE if price in shelf.ever(read.sku, read.at) else PRICE
    elif shelf.covers(read.sku, read.sent - CACHED_SECONDS) and price not in shelf.ever(read.sku, read.at):
        yield PRICE


def _unbalanced(read: StockSeen) -> bool:
    if read.status != OK or None in (read.stocked, read.available, read.reserved, read.sold):
        return read.status == OK
    parts = [count or 0 for count in (read.available, read.reserved, read.sold)]
    return min(parts) < 0 or sum(parts) != read.stocked


def _describe_product_read(read: ProductSeen) -> str:
    return f"{read.sku}: {format_amount(read.price_cents or 0, read.currency)}"


def _describe_order_reads(reads: list[OrderSeen]) -> str:
    details = (
        f"{read.shown or read.status} {'with' if read.token else 'without'} token from {read.served_by or '?'}"
        for read in reads
    )
    return f"{reads[0].order_id}: {', '.join(details)}"
