"""The shop's client history (the clients' log of requests and responses) in memory, grouped by kind of line."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import cached_property
from pathlib import Path
from uuid import UUID

from quicksand.clients.history import Fault, Line, stream, unknown
from shop.history import lines
from shop.history.lines import OK, Placed, ProductPut

__all__ = ["Price", "Record", "Shelf", "read", "stream"]

Price = tuple[int, str]  # cents and currency


class Record:
    """The history's lines, all together and by kind, in the order in which they were written."""

    def __init__(self, given: Iterable[Line] = ()) -> None:
        self.lines = list(given)
        self.placed = self._of(Placed)
        self.cancelled = self._of(lines.Cancelled)
        self.orders_seen = self._of(lines.OrderSeen)
        self.overviews = self._of(lines.Overview)
        self.products_put = self._of(ProductPut)
        self.products_seen = self._of(lines.ProductSeen)
        self.stock_seen = self._of(lines.StockSeen)
        self.faults = self._of(Fault)

    def __iter__(self) -> Iterator[Line]:
        return iter(self.lines)

    def _of[LineT](self, kind: type[LineT]) -> list[LineT]:
        return [line for line in self.lines if isinstance(line, kind)]

    @cached_property
    def accepted(self) -> dict[UUID, Placed]:
        """The first 202 response for each order. Its `sent` is the time of the first attempt with the same key."""
        found: dict[UUID, Placed] = {}
        first: dict[tuple[str, str], float] = {}
        for placed in self.placed:
            first[placed.identity] = min(placed.sent, first.get(placed.identity, placed.sent))
            if placed.accepted and placed.order_id is not None:
                found.setdefault(placed.order_id, placed)
        retried = [(id_, p, first[p.identity]) for id_, p in found.items() if first[p.identity] < p.sent]
        return found | {id_: replace(placed, sent=sent) for id_, placed, sent in retried}

    @cached_property
    def shelf(self) -> Shelf:
        return Shelf(self.products_put)

    def disturbed(self, at: float) -> bool:
        """Whether a fault had been injected by this time."""
        return any(fault.at <= at for fault in self.faults)


class Shelf:
    """The prices and stock that administrators have set, over time.

    Requests can overlap or time out, so the value at a given time may be uncertain. Methods return all possible values.
    """

    def __init__(self, products_put: Iterable[ProductPut]) -> None:
        self._puts: defaultdict[str, list[ProductPut]] = defaultdict(list)
        for put in products_put:
            if put.status == OK or unknown(put.status):
                self._puts[put.sku].append(put)

    @property
    def skus(self) -> list[str]:
        """The SKUs with at least one acknowledged update."""
        return [sku for sku, puts in self._puts.items() if any(put.status == OK for put in puts)]

    def prices(self, sku: str, sent: float, at: float) -> set[Price]:
        """Return the prices that the product may have had from `sent` until `at`; empty if they are unknown."""
        return {(put.price_cents, put.currency) for put in self._between(sku, sent, at)}

    def pieces(self, sku: str) -> set[int]:
        """Return the values that the product's `stocked` (its total units) may have at the end of the history."""
        return {put.stocked for put in self._between(sku, float("inf"), float("inf"))}

    def ever(self, sku: str, at: float) -> set[Price]:
        """Return every price that had been submitted by the time `at`."""
        return {(put.price_cents, put.currency) for put in self._puts.get(sku, ()) if put.sent <= at}

    def covers(self, sku: str, since: float) -> bool:
        """Whether an update was acknowledged by `since`. If so, the history has all the prices from then on."""
        return any(put.status == OK and put.at <= since for put in self._puts.get(sku, ()))

    def _between(self, sku: str, sent: float, at: float) -> list[ProductPut]:
        """Return the updates that may have been in effect at some time from `sent` until `at`."""
        puts = self._puts.get(sku, [])
        done = [put for put in puts if put.status == OK and put.at <= sent]
        if not done:
            return []  # the product may be older than the history
        newest = max(put.sent for put in done)  # this update overwrote all that ended before it was sent
        return [put for put in puts if put.sent <= at and (put.at >= newest or unknown(put.status))]


def read(file: Path) -> Record:
    """Load a history file. Raises `StackError` naming an invalid line."""
    return Record(stream(file))
