"""Invariant 11: unexpected cancellations, and the longest time without an accepted or a confirmed order.

The check covers the orders in the client history. Without a history it covers all orders, but no requests.
A wait is the time that a client waited for one request or order: its start, its end, and whether it succeeded.
"""

from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from uuid import UUID

from quicksand.verify.bounds import STALL_SECONDS, Bounds
from quicksand.verify.gaps import RETRY_SECONDS, Waits, served, waiting
from quicksand.verify.report import Result
from shop.history.lines import Placed
from shop.invariants.endings import MARGIN, REQUESTED, STAGED_EXPIRY
from shop.invariants.money import DECLINED_TOKENS
from shop.invariants.rows import Ends, Facts, Order

# A wait that begins within this many seconds after a failed wait continues the same gap.
GAP_TOLERANCE_SECONDS = {"accepted": RETRY_SECONDS, "confirmed": 0.0}
EXPECTED = (*REQUESTED, "refunded", "charged_back")  # a person has caused the cancellation


class Liveness:
    """Accumulates liveness data from slices (batches of orders). Their waits overlap, so they are sorted on disk."""

    def __init__(self, waits: Waits, bounds: Bounds, *, recorded: bool) -> None:
        self._waits = waits
        self._bounds = bounds
        self._recorded = recorded
        self._reasons: Counter[str] = Counter()
        self._names: list[str] = []
        self._staged = 0

    def add(self, facts: Facts) -> None:
        orders = [order for id_, order in facts.orders.items() if not self._recorded or id_ in facts.record.accepted]
        unexpected = {order.id: why for order in orders if (why := _unexpected_reason(order, facts))}
        self._reasons.update(unexpected.values())
        self._staged += sum(map(_is_staged_expiry, orders))
        if self._bounds.max_unasked is not None:
            self._names += (f"{id_}: {why}" for id_, why in unexpected.items())
        self.add_requests(facts.attempts)
        judged = [order for order in orders if order.id in unexpected or facts.ended(order.id).confirmed_at]
        self.add_orders((order for order in judged if not order.action_required_at), facts.ends)
        self._waits.add("confirmed", (wait for order in judged for wait in _waits_around_bank(order, facts)))

    def add_requests(self, placed: Iterable[Placed]) -> None:
        """Record each request's wait. The wait succeeds if the request is accepted, or rejected as invalid."""
        self._waits.add("accepted", ((line.sent, line.at, served(line.status)) for line in placed))

    def add_orders(self, orders: Iterable[Order], ends: dict[UUID, Ends]) -> None:
        """Record each order's wait. The wait succeeds if the order is confirmed."""
        waits = []
        for order in orders:
            confirmed, cancelled = ends.get(order.id, Ends())
            if ended := confirmed or cancelled:
                waits.append((order.created_at.timestamp(), ended.timestamp(), confirmed is not None))
        self._waits.add("confirmed", waits)

    def gap(self, what: str) -> float:
        """Return the longest time in seconds in which a client waited, and no order was "accepted" or "confirmed"."""
        return self._waits.gap(what, GAP_TOLERANCE_SECONDS[what])

    def result(self) -> Result:
        bounds, unexpected = self._bounds, self._reasons.total()
        counts = {"ended badly unasked": unexpected, **dict(sorted(self._reasons.items()))}
        if self._staged:
            counts["expired on purpose in the demo"] = self._staged
        result = Result(11, "liveness", counts, loud=bool(unexpected))
        if bounds.max_unasked is not None and unexpected > bounds.max_unasked:
            result.blame(f"unexpected cancellations exceed the limit of {bounds.max_unasked}", self._names)
        for what in GAP_TOLERANCE_SECONDS if self._recorded else ("confirmed",):
            seconds = self.gap(what)
            counts[f"s longest without an order {what}"] = round(seconds)
            result.loud |= bounds.max_gap_seconds is None and seconds > STALL_SECONDS
            if bounds.max_gap_seconds is not None and seconds > bounds.max_gap_seconds:
                result.blame(f"no order was {what} for longer than {bounds.max_gap_seconds:g} s", [f"{seconds:.1f} s"])
        return result


@contextmanager
def liveness(bounds: Bounds, *, recorded: bool) -> Iterator[Liveness]:
    with waiting() as waits:
        yield Liveness(waits, bounds, recorded=recorded)


def _waits_around_bank(order: Order, facts: Facts) -> Iterator[tuple[float, float, bool]]:
    """For an order that needed confirmation, yield the waits before and after the customer's time at the bank."""
    confirmed, cancelled = facts.ended(order.id)
    if order.action_required_at and (ended := confirmed or cancelled):
        yield order.created_at.timestamp(), order.action_required_at.timestamp(), False
        yield min(facts.decided_at(order.id) or ended, ended).timestamp(), ended.timestamp(), confirmed is not None


def _unexpected_reason(order: Order, facts: Facts) -> str:
    """Return the reason of an unexpected cancellation, or "" if a request, the card or the customer caused it."""
    placed, decided = facts.record.accepted.get(order.id), facts.decided_at(order.id)
    abandoned = order.reason == "expired" and (decided is None or decided > order.expires_at - MARGIN)
    if order.action_required_at and (abandoned or order.reason == "payment_declined"):
        return ""
    card = order.reason == "payment_declined" and (placed is None or placed.payment_token in DECLINED_TOKENS)
    if order.status != "cancelled" or order.reason in EXPECTED or card or _is_staged_expiry(order):
        return ""
    return order.reason or "no reason"


def _is_staged_expiry(order: Order) -> bool:
    """Whether the demo let this order expire on purpose."""
    return (order.customer, order.reason) == (STAGED_EXPIRY, "expired")
