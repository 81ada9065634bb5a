"""Invariant 11: unexpected cancellations, and the longest time without an accepted or a confirmed order.

Of the orders in the record; without one, of all orders, and the times are not known.
"""

import sqlite3
from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from uuid import UUID

from quicksand.verify.client_record import Record
from quicksand.verify.endings import STAGED_EXPIRY, Bounds
from quicksand.verify.lines import Placed
from quicksand.verify.money import NEVER_PAY
from quicksand.verify.report import Result
from quicksand.verify.rows import Ends, Facts, Order
from quicksand.verify.spool import scratch

REFUSED_FOR_NOW = (429, 503)
# After a bad end a wait goes on if somebody waits again so soon: a client that is refused retries by then.
PAUSE_SECONDS = {"accepted": 5.0, "confirmed": 0.0}
BEGINS, ENDS = 0, 1  # in this order, where both are at the same time

WAITS = "CREATE TABLE waits (what TEXT, begins REAL, ends REAL, good INTEGER)"
MOMENTS = f"""
    SELECT begins, {BEGINS}, 0 FROM waits WHERE what = :what
    UNION ALL SELECT ends, {ENDS}, good FROM waits WHERE what = :what ORDER BY 1, 2, 3
"""  # noqa: S608  constants of this module


class Liveness:
    """Collects the slices. The waits are sorted on disk, because those of different slices overlap."""

    def __init__(self, waits: sqlite3.Connection, bounds: Bounds, *, recorded: bool) -> None:
        self._waits = waits
        self._bounds = bounds
        self._recorded = recorded
        self._reasons: Counter[str] = Counter()
        self._names: list[str] = []
        self._staged = 0

    def add(self, facts: Facts) -> None:
        orders = [order for id_, order in facts.orders.items() if not self._recorded or id_ in facts.record.accepted]
        unasked = {order.id: why for order in orders if (why := _unasked(order, facts.record))}
        self._reasons.update(unasked.values())
        self._staged += sum(map(_staged, orders))
        if self._bounds.max_unasked is not None:
            self._names += (f"{id_}: {why}" for id_, why in unasked.items())
        if self._recorded:
            self.add_requests(facts.attempts)
            self.add_orders((o for o in orders if o.id in unasked or facts.ended(o.id).confirmed_at), facts.ends)

    def add_requests(self, placed: Iterable[Placed]) -> None:
        """A request ends well if it is accepted, or rejected for a fault of its own."""
        waits = ((p.sent, p.at, not p.indeterminate and p.status not in REFUSED_FOR_NOW) for p in placed)
        self._waits.executemany("INSERT INTO waits VALUES ('accepted', ?, ?, ?)", waits)

    def add_orders(self, orders: Iterable[Order], ends: dict[UUID, Ends]) -> None:
        """An order ends well if it is confirmed."""
        waits = []
        for order in orders:
            confirmed, cancelled = ends.get(order.id, Ends())
            if ended := confirmed or cancelled:
                waits.append((order.created_at.timestamp(), ended.timestamp(), confirmed is not None))
        self._waits.executemany("INSERT INTO waits VALUES ('confirmed', ?, ?, ?)", waits)

    def gap(self, what: str) -> float:
        """The longest time in seconds in which somebody waited and no order was "accepted", or "confirmed"."""
        longest, waiting, since, last, stuck = 0.0, 0, 0.0, 0.0, False
        for at, moment, good in self._waits.execute(MOMENTS, {"what": what}):
            if moment == BEGINS:
                if not waiting and not (stuck and at - last <= PAUSE_SECONDS[what]):
                    since = at
                waiting += 1
                continue
            longest = max(longest, at - since)
            last, stuck, waiting = at, not good, waiting - 1
            if good:
                since = at
        return longest

    def result(self) -> Result:
        bounds, unasked = self._bounds, self._reasons.total()
        counts = {"ended badly unasked": unasked, **dict(sorted(self._reasons.items()))}
        if self._staged:
            counts["expired on purpose in the demo"] = self._staged
        result = Result(11, "liveness", counts, loud=bool(unasked))
        if bounds.max_unasked is not None and unasked > bounds.max_unasked:
            result.blame(f"ended badly although nobody asked, and more than {bounds.max_unasked}", self._names)
        for what in PAUSE_SECONDS if self._recorded else ():
            seconds = self.gap(what)
            counts[f"s longest without an order {what}"] = round(seconds)
            if bounds.max_gap_seconds is not None and seconds > bounds.max_gap_seconds:
                result.blame(f"no order was {what} for longer than {bounds.max_gap_seconds:g} s", [f"{seconds:.1f} s"])
        return result


@contextmanager
def liveness(bounds: Bounds, *, recorded: bool) -> Iterator[Liveness]:
    with scratch(WAITS) as waits:
        yield Liveness(waits, bounds, recorded=recorded)


def _unasked(order: Order, record: Record) -> str:
    """Why it ended badly, if that was not its customer's wish or card."""
    placed = record.accepted.get(order.id)
    card = order.reason == "payment_declined" and (placed is None or placed.payment_token in NEVER_PAY)
    if order.status != "cancelled" or order.reason == "customer_request" or card or _staged(order):
        return ""
    return order.reason or "no reason"


def _staged(order: Order) -> bool:
    return (order.customer, order.reason) == (STAGED_EXPIRY, "expired")
