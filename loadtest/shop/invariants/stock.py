"""Invariants 4 and 13: the stock agrees with the orders, and each order has the prices in effect when it was placed."""

import json
from collections import Counter
from collections.abc import Callable, Collection, Iterator
from functools import partial

from quicksand.verify.report import Result
from shop.history.client_record import Price
from shop.history.lines import Placed
from shop.invariants.amounts import format_amount
from shop.invariants.rows import Facts, GlobalFacts, Order, Stock

VIOLATIONS: dict[str, Callable[[Stock], bool]] = {
    "more units are confirmed than were stocked": lambda row: row.confirmed > row.stocked,
    "stocked is not available + reserved + sold": lambda row: row.stocked != row.available + row.reserved + row.sold,
    "a count is negative": lambda row: min(row.available, row.reserved, row.sold) < 0,
    "reserved is not what the pending orders hold (0 when quiescent)": lambda row: row.reserved != row.pending,
    "sold is not what the confirmed orders hold": lambda row: row.sold != row.confirmed,
}


def paid_for(facts: Facts) -> Counter[str]:
    """Count the units by SKU that are paid for: the order is in the client history, and the provider has its money."""
    paid: Counter[str] = Counter()
    for id_, placed in facts.record.accepted.items():
        if facts.kept(id_):
            paid.update(placed.items)
    return paid


def check_stock(whole: GlobalFacts, paid: Counter[str]) -> Result:
    """Invariant 4: stocked = available + reserved + sold, none is negative, and reserved and sold match the orders.

    For a product in the client history, `stocked` must also be the value that was set, and at least the units paid for.
    """
    result = Result(4, "stock", {"products": len(whole.stock), "sold": sum(row.sold for row in whole.stock)})
    result.counts["oversold"] = sum(row.confirmed > row.stocked for row in whole.stock)
    for message, is_wrong in VIOLATIONS.items():
        result.blame(message, [_describe(row) for row in whole.stock if is_wrong(row)])
    if whole.recorded:
        _against_record(whole, paid, result)
    selling = {row.sku for row in whole.stock if row.sold or row.reserved}
    if unknown := len(selling.difference(whole.record.shelf.skus)):
        result.unchecked.add(
            f"whether the stock is what staff have set, for {unknown:,} of {len(selling):,} products sold"
        )
    return result


def _against_record(whole: GlobalFacts, paid: Counter[str], result: Result) -> None:
    """Compare the stock with the client history's updates, and with the units paid for in the provider's ledger."""
    rows = {row.sku: row for row in whole.stock}
    put = {sku: whole.record.shelf.pieces(sku) for sku in whole.record.shelf.skus}
    result.counts["put by the record"] = len(put)
    result.blame("stocked in the client history, but the product has no stock row", set(put) - set(rows))
    other = [_describe(rows[sku], put[sku]) for sku in put.keys() & rows.keys() if rows[sku].stocked not in put[sku]]
    result.blame("stocked differs from the last value in the client history", other)
    over = [
        f"{sku}: {paid[sku]} paid for, {max(units)} stocked" for sku, units in put.items() if paid[sku] > max(units)
    ]
    result.blame("more units were paid for than were stocked", over)


def _describe(row: Stock, put: Collection[int] = ()) -> str:
    note = f" (client history: {' or '.join(map(str, sorted(put)))})" if put else ""
    return (
        f"{row.sku}: stocked {row.stocked}{note}, available {row.available}, reserved {row.reserved}, sold {row.sold};"
        f" confirmed orders hold {row.confirmed}"
    )


def check_prices(facts: Facts) -> Result:
    """Invariant 13: each total is the sum of its lines at the prices that were set, as acknowledged and charged."""
    orders = facts.orders.values()
    recomputed = sum(is_priced(facts, order) for order in orders)
    listed = sum(all(item["sku"] in facts.first_prices for item in json.loads(order.items)) for order in orders)
    result = Result(13, "prices", {"orders": len(orders), "recomputed": recomputed, "listed": listed})
    result.blame_each(found for order in orders for found in _price_violations(facts, order))
    return result


def is_priced(facts: Facts, order: Order) -> bool:
    """Whether the client history has the order's prices. The catalogue alone may have lost an acknowledged update."""
    placed = facts.record.accepted.get(order.id)
    return placed is not None and all(facts.record.shelf.prices(sku, placed.sent, placed.at) for sku in placed.items)


def _price_violations(facts: Facts, order: Order) -> Iterator[tuple[str, str]]:
    items = json.loads(order.items)
    lines = sum(int(item["quantity"]) * int(item["unit_price_cents"]) for item in items)
    if lines != order.total_cents:
        yield (
            "the order's total is not the sum of its lines",
            f"{order.id}: total {order.total}, its lines {format_amount(lines, order.currency)}",
        )
    for item in items:
        price = (item["unit_price_cents"], order.currency)
        if price != (listed := facts.first_prices.get(item["sku"], price)):
            yield (
                "a line's price differs from the only price that its product has ever had",
                f"{order.id}: {item['sku']} for {format_amount(*price)}, not {format_amount(*listed)}",
            )
    if (placed := facts.record.accepted.get(order.id)) is None:
        return
    prices = {sku: facts.record.shelf.prices(sku, placed.sent, placed.at) for sku in placed.items}
    totals = _totals(prices, placed)
    acknowledged = (placed.total_cents, placed.currency)
    describe = partial(_describe_price, facts, order, placed, totals)
    for item in items:
        valid = prices.get(item["sku"])
        if valid and (item["unit_price_cents"], order.currency) not in valid:
            yield "a line's price differs from the price that was set", describe()
    if any((entry.amount_cents, entry.currency) != acknowledged for entry in facts.entries(order.id) if entry.moves):
        yield "the amount that the provider moved differs from the acknowledged total", describe()
    if totals and acknowledged not in totals:
        yield "the acknowledged total differs from the prices when the order was placed", describe()


def _totals(prices: dict[str, set[Price]], placed: Placed) -> set[Price]:
    """Return every total that the possible prices allow; empty if a product's price is unknown."""
    found = set()
    for currency in {currency for some in prices.values() for _, currency in some}:
        sums = {0}
        for sku, quantity in placed.items.items():
            sums = {total + quantity * cents for total in sums for cents, of in prices[sku] if of == currency}
        found |= {(cents, currency) for cents in sums}
    return found


def _describe_price(facts: Facts, order: Order, placed: Placed, totals: set[Price]) -> str:
    moved = ", ".join(f"{e.kind} {e.amount}" for e in facts.entries(order.id)) or "nothing"
    valid = " or ".join(format_amount(*total) for total in sorted(totals)) or "unknown"
    acknowledged, stored = format_amount(placed.total_cents or 0, placed.currency), order.total
    return f"{order.id}: acknowledged {acknowledged}, expected {valid}, stored {stored}, ledger: {moved}"
