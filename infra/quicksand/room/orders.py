"""The last orders with their events, as they happen; and what became of all orders.

Where more are placed than a person can follow, some of them are shown, each until others need its place.
"""

import json
import time
from collections.abc import Iterable
from statistics import median
from typing import Any
from uuid import UUID

from quicksand.room.databases import Databases
from quicksand.room.lanes import least_id
from quicksand.room.seen import Order
from quicksand.services import SERVICES

SHOWN = 8
NEW_AT_A_TIME = 2  # of strangers' orders
NEWEST_TAKEN = 3  # orders that say how long one takes now
KEPT_SECONDS = 86400.0
CHOSEN_SECONDS = 20.0  # so long strangers do not push away an order that somebody has placed with a click
LONGEST_WORDS = 60
FEW = 2000  # orders are counted at every look
COUNTING_SHARE = 0.01  # of the time may go into counting more
ORDER = "SELECT id, items, extract(epoch FROM created_at)::float8 AS at FROM orders"
NEWEST = f"{ORDER} WHERE id > $1 AND id <> ALL($2) ORDER BY id DESC LIMIT $3"
NAMED = f"{ORDER} WHERE id = ANY($1)"
EVENTS = """
    SELECT subject, type, coalesce(data ->> 'reason', data ->> 'kind', '') AS detail,
           extract(epoch FROM created_at)::float8 AS at
    FROM outbox WHERE subject = ANY($1) AND id >= $2
"""
TRIES = (
    "SELECT subject, kind, attempt - untried AS tries FROM effects WHERE subject = ANY($1) AND attempt > untried + 1"
)
CALLING = ("payment", "notification")
NAMES = "SELECT sku, name FROM products WHERE sku = ANY($1)"
COUNTS = "SELECT status, count(*) AS number FROM orders GROUP BY status"
PENDING = "SELECT count(*) AS number FROM orders WHERE status = 'pending'"
TODO = "SELECT kind, count(*) AS number FROM effects WHERE open GROUP BY kind"


class Orders:
    def __init__(self, databases: Databases) -> None:
        self._databases = databases
        self._shown: list[Order] = []  # newest first
        self._newest = least_id(time.time() - KEPT_SECONDS)
        self._wanted: list[UUID] = []
        self._names: dict[str, str] = {}
        self._count_again = 0.0
        self._counts: dict[str, int] = {}

    def show(self, order: UUID) -> None:
        """Somebody who looks at the page has placed it."""
        self._wanted.append(order)

    async def look(self) -> list[Order]:
        """Those that are shown, with their events so far. Raises `AwayError`."""
        new = await self._new()
        kept = sorted([*new, *self._shown], key=_worth, reverse=True)[:SHOWN]
        self._shown = sorted(kept, key=lambda order: order.id, reverse=True)
        if self._shown:
            await self._read_events()
        return self._shown

    @property
    def typical_seconds(self) -> float | None:
        """What an order takes now."""
        taken = [order.seconds for order in self._shown if order.seconds is not None]
        return median(taken[:NEWEST_TAKEN]) if taken else None

    async def pending(self) -> int:
        """How many are neither confirmed nor cancelled. Raises `AwayError`."""
        [row] = await self._databases.ask("order", PENDING)
        return int(row["number"])

    async def todo(self) -> dict[str, int]:
        """Calls to the outside world that are not done, by kind. Raises `AwayError`."""
        found: dict[str, int] = {}
        for service in SERVICES:
            found |= {row["kind"]: row["number"] for row in await self._databases.ask(service, TODO)}
        return found

    async def count(self) -> dict[str, int]:
        """All orders by status, counted as often as that costs next to nothing. Raises `AwayError`."""
        began = time.monotonic()
        if began >= self._count_again or sum(self._counts.values()) < FEW:
            self._counts = {row["status"]: row["number"] for row in await self._databases.ask("order", COUNTS)}
            ended = time.monotonic()
            self._count_again = ended + (ended - began) / COUNTING_SHARE
        return self._counts

    async def _new(self) -> list[Order]:
        wanted, self._wanted = self._wanted, []
        known = {order.id for order in self._shown}
        number = NEW_AT_A_TIME if self._shown else SHOWN
        rows = await self._databases.ask("order", NEWEST, self._newest, [*known, *wanted], number)
        if rows:
            self._newest = rows[0]["id"]
        if wanted:
            rows += await self._databases.ask("order", NAMED, wanted)
            found = {row["id"] for row in rows}
            self._wanted += [id_ for id_ in wanted if id_ not in found and _age(id_) < KEPT_SECONDS]
        items = {row["id"]: json.loads(row["items"]) for row in rows if row["id"] not in known}
        await self._learn(item["sku"] for bought in items.values() for item in bought)
        for order in self._shown:
            order.chosen |= order.id in wanted
        return [
            Order(row["id"], row["at"], self._words(items[row["id"]]), chosen=row["id"] in wanted)
            for row in rows
            if row["id"] in items
        ]

    async def _learn(self, skus: Iterable[str]) -> None:
        if unknown := {sku for sku in skus if sku not in self._names}:
            self._names |= dict.fromkeys(unknown, "") | {
                row["sku"]: row["name"] for row in await self._databases.ask("order", NAMES, list(unknown))
            }

    def _words(self, items: list[dict[str, Any]]) -> str:
        """What was bought, as its customer reads it."""
        words = ", ".join(
            f"{item['quantity']} \N{MULTIPLICATION SIGN} {self._names[item['sku']] or item['sku']}" for item in items
        )
        return words if len(words) <= LONGEST_WORDS else f"{words[: LONGEST_WORDS - 1]}…"

    async def _read_events(self) -> None:
        ids = [order.id for order in self._shown]
        rows = [row for service in SERVICES for row in await self._databases.ask(service, EVENTS, ids, min(ids))]
        rows.sort(key=lambda row: row["at"])
        tried = [row for service in CALLING for row in await self._databases.ask(service, TRIES, ids)]
        for order in self._shown:
            order.tries = {row["kind"]: row["tries"] for row in tried if row["subject"] == order.id}
            order.events = [
                (row["type"].removesuffix(".v1"), row["detail"], round(max(0.0, row["at"] - order.at), 2))
                for row in rows
                if row["subject"] == order.id
            ]


def _worth(order: Order) -> tuple[bool, UUID]:
    """Those with the most stay in the list."""
    return order.chosen and _age(order.id) < CHOSEN_SECONDS, order.id


def _age(order: UUID) -> float:
    return time.time() - (order.int >> 80) / 1000
