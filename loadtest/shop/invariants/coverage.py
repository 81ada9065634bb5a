"""Names what the shop's invariants have not compared: orders outside the client history, and what Stripe hides."""

from collections import Counter
from collections.abc import Iterator, Mapping

from quicksand.verify.report import Result
from shop.invariants.rows import Facts
from shop.invariants.stock import is_priced

Gaps = Mapping[tuple[int, str], str]  # by an invariant's number and name

UNRECORDED: Gaps = {
    (1, "told"): "what was ordered",
    (9, "indeterminate"): "requests without a response",
    (11, "liveness"): "cancellations and waits",
    (12, "endings"): "cancel requests, and whether a fault explains an expiry or an unavailable provider",
    (14, "reads"): "what clients were shown",
    (15, "charges"): "whether order.placed.v1 has the card that the customer gave",
}
UNPRICED: Gaps = {(13, "prices"): "whether the prices are those that staff have set"}
# These need the simulator's request log or its list of charges.
AT_STRIPE: Gaps = {
    (3, "money"): "at Stripe, stored ids and what a payment waits for",
    (12, "endings"): "whether Stripe had failed, or responded in time",
    (15, "charges"): "the requests to Stripe, which has no log to read",
    (16, "statements"): "at Stripe, whether the bank had asked for 3-D Secure",
}


def count(facts: Facts) -> Counter[str]:
    """Count a slice's orders, and those that could not be compared."""
    unpriced = sum(not is_priced(facts, order) for order in facts.orders.values())
    unrecorded = len(facts.orders.keys() - facts.record.accepted)
    return Counter(orders=len(facts.orders), unrecorded=unrecorded, unpriced=unpriced)


def gaps(counts: Counter[str], *, at_stripe: bool) -> Iterator[Result]:
    """Yield partial results that only name what was not checked. `counts` is the sum of `count` over all slices."""
    found = [(AT_STRIPE, "")] * at_stripe + [(UNRECORDED, "")] * (not counts["orders"])  # all orders may have been lost
    for table, number in ((UNRECORDED, counts["unrecorded"]), (UNPRICED, counts["unpriced"])):
        found += [(table, f", for {number:,} of {counts['orders']:,} orders")] if number else []
    for table, extent in found:
        yield from (Result(*invariant, unchecked={what + extent}) for invariant, what in table.items())
