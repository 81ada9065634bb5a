"""The control room's data about orders: descriptions, totals, and the details of one order."""

import json
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence
from datetime import datetime
from typing import Any
from uuid import UUID

import aiohttp

from quicksand.control_room.databases import Databases
from quicksand.control_room.outside import FAILURES
from quicksand.control_room.places import Places
from quicksand.control_room.snapshot import SLOW_SECONDS, Flow, Subject
from quicksand.control_room.subjects import Subjects
from quicksand.control_room.waterfall import Bar, Step

MAX_DESCRIPTION_LENGTH = 60
ITEMS = "SELECT id, items FROM orders WHERE id = ANY($1)"
NAMES = "SELECT sku, name FROM products WHERE sku = ANY($1)"
COUNTS = "SELECT status, count(*) AS number FROM orders GROUP BY status"
# Leave out orders with an `action`: they wait for the customer to confirm a charge, and are neither slow nor stuck.
PENDING = "SELECT count(*) FROM orders WHERE status = 'pending' AND action IS NULL"
OVERDUE = f"{PENDING} AND action_required_at IS NULL AND created_at < now() - make_interval(secs => $1)"
REQUESTS = {"after": -1000, "limit": 1000}  # query parameters for the last 1,000 entries of the provider's log
MAILS = "SELECT kind, status, coalesce(reason, '') AS reason FROM notifications WHERE order_id = $1"


class Orders(Subjects):
    def __init__(self, databases: Databases) -> None:
        super().__init__(databases)
        self._names: dict[str, str] = {}  # by SKU

    def ends(self) -> Collection[str]:
        """Return the event types that stop an order's timer. The page shows the duration of confirmed orders only."""
        return ("order.confirmed",)

    async def describe(self, subjects: Sequence[UUID]) -> dict[UUID, str]:
        """Describe each order's items, with quantities and product names."""
        items = {row["id"]: json.loads(row["items"]) for row in await self.databases.ask("order", ITEMS, subjects)}
        await self._load_names(item["sku"] for bought in items.values() for item in bought)
        return {order: self._describe_items(bought) for order, bought in items.items()}

    async def count(self) -> dict[str, int]:
        """Count all orders by status."""
        return {row["status"]: row["number"] for row in await self.databases.ask("order", COUNTS)}

    async def backlog(self, flow: Flow) -> tuple[int, int]:
        """Return the number of pending orders, and that number plus the orders whose email is still to be sent."""
        [(pending,)] = await self.databases.ask("order", PENDING)
        return pending, pending + flow.todo.get("mail", 0) + flow.queued("order>notification")

    async def overdue(self) -> int:
        """Count the late orders, even those for which no event or effect is waiting, as after a lost webhook."""
        [(orders,)] = await self.databases.ask("order", OVERDUE, SLOW_SECONDS)
        return max(int(orders), await super().overdue())

    def is_timed(self, subject: Subject) -> bool:
        """Whether the order's duration counts. It does not if the order had to wait for its customer."""
        return all(type_ != "payment.action_required" for type_, _, _ in subject.events)

    async def _load_names(self, skus: Iterable[str]) -> None:
        if unknown := {sku for sku in skus if sku not in self._names}:
            self._names |= dict.fromkeys(unknown, "") | {
                row["sku"]: row["name"] for row in await self.databases.ask("order", NAMES, list(unknown))
            }

    def _describe_items(self, items: list[dict[str, Any]]) -> str:
        text = ", ".join(
            f"{item['quantity']} \N{MULTIPLICATION SIGN} {self._names[item['sku']] or item['sku']}" for item in items
        )
        return text if len(text) <= MAX_DESCRIPTION_LENGTH else f"{text[: MAX_DESCRIPTION_LENGTH - 1]}…"


async def details(databases: Databases, http: aiohttp.ClientSession, places: Places, order: UUID) -> dict[str, Any]:
    """Return an order's emails, its charge (`None` if unknown), and a timeline step for each call to the provider."""
    mails = [dict(row) for row in await databases.ask("notification", MAILS, order)]
    url = f"{places.simulators['provider']}/v1"
    charge, log = await _read(http, f"{url}/charges/{order}"), await _read(http, f"{url}/requests", **REQUESTS)
    requests = [request for request in (log["requests"] if log else ()) if request["key"] == str(order)]
    return {"charge": charge, "mails": mails, "steps": list(_attempts(requests))}


async def _read(http: aiohttp.ClientSession, url: str, **query: int) -> Any:
    try:
        async with http.get(url, params=query) as response:
            body = await response.read()
            return json.loads(body) if response.status == 200 else None
    except FAILURES:
        return None


def _attempts(requests: Iterable[dict[str, Any]]) -> Iterator[Step]:
    """Yield a step per request, sorted by start time, because the provider logs requests as they complete."""
    ended = [(datetime.fromisoformat(request["at"]).timestamp(), request) for request in requests]
    numbers: Counter[str] = Counter()
    for end, request in sorted(ended, key=lambda pair: pair[0] - pair[1]["seconds"]):
        command, fault = request["command"], request["fault"] or ""
        numbers[command] += 1
        yield Step(
            "provider",
            command if numbers[command] == 1 else f"{command}, retry {numbers[command] - 1}",
            [Bar("call", end - request["seconds"], end)],
            note="response lost"
            if "lost" in fault
            else request["outcome"]
            if request["status"] < 400
            else f"HTTP {request['status']}",
            failed=bool(fault) or request["status"] >= 400,
            compensates=command != "charge",
        )
