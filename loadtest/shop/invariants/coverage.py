"""Names what the shop's invariants cannot check without a client history, or with Stripe as the provider."""

from collections.abc import Iterator, Mapping

from quicksand.verify.report import Result

Gaps = Mapping[tuple[int, str], str]  # by an invariant's number and name

WITHOUT_HISTORY: Gaps = {
    (1, "told"): "what was ordered and acknowledged",
    (4, "stock"): "whether the stock is what staff have set",
    (9, "indeterminate"): "requests without a response",
    (11, "liveness"): "stalls",
    (12, "endings"): "cancel requests, and whether a fault explains an expiry or an unavailable provider",
    (13, "prices"): "whether the prices are those that staff have set",
    (14, "reads"): "what clients were shown",
    (15, "charges"): "whether the card is the customer's",
}
# These need the simulator's request log or its list of charges.
AT_STRIPE: Gaps = {
    (3, "money"): "at Stripe, stored ids and what a payment waits for",
    (12, "endings"): "whether Stripe had failed, or responded in time",
    (15, "charges"): "the requests to Stripe, which has no log to read",
    (16, "statements"): "at Stripe, whether the bank had asked for 3-D Secure",
}


def gaps(*, has_history: bool, at_stripe: bool) -> Iterator[Result]:
    """Yield partial results that only name what was not checked."""
    for table in [WITHOUT_HISTORY] * (not has_history) + [AT_STRIPE] * at_stripe:
        yield from (Result(*invariant, unchecked={what}) for invariant, what in table.items())
