"""Reads the stock and the units in confirmed orders for `verify --live`, at a cost that does not grow with the orders.

The newest `PAGE` orders are summed in every run. For a larger shop, a checksum of the units by product is carried from
run to run at the Pushgateway. Each run applies the events since the last one to it, and extends it over older orders
until it covers all. A checksum that differs from the stock's proves nothing, because a restore may have outdated it.
So all orders are then summed once more.
"""

import hashlib
import time
from collections import Counter
from collections.abc import Mapping
from datetime import UTC, datetime
from typing import NamedTuple, Self
from uuid import UUID

from prometheus_client import CollectorRegistry, Gauge

from quicksand.clients.database import CREATED_EVENTS, Connection, created_in, snapshot
from quicksand.metrics import gateway
from quicksand.verify.sagas import periods
from shop.invariants.mails import EVENTS_UNLESS_CONFIRMED
from shop.invariants.rows import Stock

PAGE = 25_000  # orders per query
PAGES_PER_RUN = 4  # by which a run extends the checksum
MODULUS = 2**52 - 47  # a prime that a metric's float holds exactly
SETTLED_SECONDS = (
    60  # an event is normally committed this long after its transaction began; a later one costs a recount
)
MAX_AGE_SECONDS = 25 * 3600  # an older checkpoint is dropped, which limits the events that a run reads
END = 2**48 - 1  # the last millisecond of a UUIDv7
JOB, METRIC = "verify-stock", "verify_stock_checkpoint"

STOCK = """
    SELECT sku, coalesce(stocked, 0), coalesce(available, 0), coalesce(reserved, 0), coalesce(sold, 0), 0,
           coalesce(pending, 0)
    FROM stock FULL JOIN (
        SELECT item ->> 'sku' AS sku, sum(CAST(item ->> 'quantity' AS integer)) AS pending
        FROM orders, jsonb_array_elements(items) AS item WHERE status = 'pending' GROUP BY 1) AS ordered USING (sku)
"""
NTH_OLDER = "SELECT id FROM orders WHERE id < $1 ORDER BY id DESC OFFSET $2 - 1 LIMIT 1"
CONFIRMED = """
    SELECT item ->> 'sku', sum(CAST(item ->> 'quantity' AS integer)) FROM orders, jsonb_array_elements(items) AS item
    WHERE id >= $1 AND id < $2 AND status = 'confirmed' GROUP BY 1
"""
# The lateral join makes Postgres use the primary key, whatever the statistics say.
CHANGED = f"""
    SELECT item ->> 'sku',
           sum(CAST(item ->> 'quantity' AS integer) * CASE type WHEN 'order.confirmed.v1' THEN 1 ELSE -1 END)
    FROM {CREATED_EVENTS}, LATERAL (SELECT items FROM orders WHERE id = subject LIMIT 1) AS ordered,
         jsonb_array_elements(items) AS item
    WHERE (subject >= $5) IS TRUE
      AND (type = 'order.confirmed.v1' OR type = 'order.cancelled.v1' AND sequence > {EVENTS_UNLESS_CONFIRMED})
    GROUP BY 1
"""  # noqa: S608  a constant


class Checkpoint(NamedTuple):
    """The checksum of the units that were confirmed at the Unix time `at`, in the orders placed from `oldest_ms` on."""

    checksum: int
    at: int
    oldest_ms: int  # 0 once all orders are covered

    @classmethod
    def load(cls, url: str) -> Self | None:
        """Read it from the Pushgateway; `None` if there is none, or it is too old."""
        groups = gateway.read_groups(url, JOB) or []
        samples = [sample for group in groups for sample in group.get(METRIC, {}).get("metrics", ())]
        fields = {sample["labels"].get("field"): int(float(sample["value"])) for sample in samples}
        is_usable = fields.keys() == {*cls._fields} and 0 <= time.time() - fields["at"] < MAX_AGE_SECONDS
        return cls(**fields) if is_usable else None

    def save(self, url: str) -> bool:
        """Store it at the Pushgateway, and return whether that succeeded."""
        registry = CollectorRegistry()
        gauge = Gauge(METRIC, "What verify --live carries to its next run.", ("field",), registry=registry)
        for name, value in self._asdict().items():
            gauge.labels(name).set(value)
        return gateway.push(url, registry, job=JOB)


async def read_stock(orders: Connection, pushgateway: str) -> tuple[list[Stock], set[str]]:
    """Return the stock, and what cannot be compared yet. In that case `confirmed` is `sold`, unless it must be more."""
    async with snapshot(orders):
        stock = {row[0]: Stock(*row) for row in await orders.fetch(STOCK)}
        sold = Counter({sku: row.sold for sku, row in stock.items()})
        units, oldest_ms = await _confirmed(orders, END, pages=1)
        if not oldest_ms:
            return _with_confirmed(stock, units), set()
        now = datetime.now(UTC)
        checksum = _checksum(units)
        if earlier := pushgateway and Checkpoint.load(pushgateway):
            oldest_ms = earlier.oldest_ms
            checksum = earlier.checksum + _checksum(await _changes(orders, earlier.at, now, oldest_ms))
        older, oldest_ms = await _confirmed(orders, oldest_ms, PAGES_PER_RUN)
        checksum += _checksum(older)
        if oldest_ms:
            units |= sold  # the greater of each
        elif checksum % MODULUS == _checksum(sold):
            units = sold
        else:
            units, _ = await _confirmed(orders, END, pages=None)
            checksum = _checksum(units)
        at = int(now.timestamp()) - SETTLED_SECONDS
        checksum -= _checksum(await _changes(orders, at, now, oldest_ms))
    is_saved = pushgateway and Checkpoint(checksum % MODULUS, at, oldest_ms).save(pushgateway)
    if not oldest_ms:
        return _with_confirmed(stock, units), set()
    remedy = "later runs continue" if is_saved else "that needs a Pushgateway, or verify without --live"
    placed = f"{datetime.fromtimestamp(oldest_ms / 1000, UTC):%Y-%m-%d %H:%M} UTC"
    return _with_confirmed(stock, units), {f"the units sold, until the orders before {placed} are summed: {remedy}"}


async def _confirmed(orders: Connection, before_ms: int, pages: int | None) -> tuple[Counter[str], int]:
    """Sum the confirmed orders before a time, newest first. Also return the time reached, which is 0 after the last."""
    units, read = Counter[str](), 0
    while before_ms and read != pages:
        nth = await orders.fetchval(NTH_OLDER, _id(before_ms), PAGE)
        oldest_ms = nth.int >> 80 if nth else 0
        units.update(dict(map(tuple, await orders.fetch(CONFIRMED, _id(oldest_ms), _id(before_ms)))))
        before_ms, read = oldest_ms, read + 1
    return units, before_ms


async def _changes(orders: Connection, at: int, now: datetime, oldest_ms: int) -> Counter[str]:
    """Sum what was confirmed, less what was given back, since the Unix time `at` in the orders from `oldest_ms` on."""
    units = Counter[str]()
    for period in periods(datetime.fromtimestamp(at, UTC), now):
        units.update(dict(map(tuple, await orders.fetch(CHANGED, *created_in(*period), _id(oldest_ms)))))
    return units


def _checksum(units: Mapping[str, int]) -> int:
    """Weigh each product's units by a hash of its SKU. The checksum of a sum is then the sum of the checksums."""
    return sum(int.from_bytes(hashlib.sha256(sku.encode()).digest()) * n for sku, n in units.items()) % MODULUS


def _with_confirmed(stock: Mapping[str, Stock], units: Counter[str]) -> list[Stock]:
    rows = (stock.get(sku, Stock(sku, 0, 0, 0, 0, 0, 0)) for sku in {*stock, *units})
    return [row._replace(confirmed=units[row.sku]) for row in rows]


def _id(milliseconds: int) -> UUID:
    return UUID(int=milliseconds << 80)
