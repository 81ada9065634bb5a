"""One order from all sides: its events and who has handled each, its charge, its mails, and what was logged of it."""

import asyncio
import json
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from uuid import UUID

import aiohttp

from quicksand.errors import StackError
from quicksand.room.databases import Databases
from quicksand.room.outside import FAILURES
from quicksand.services import SERVICES
from quicksand.verify.broker import declared

EVENTS = """
    SELECT id, type, coalesce(data ->> 'reason', data ->> 'kind', '') AS detail, traceparent,
           extract(epoch FROM created_at)::float8 AS at
    FROM outbox WHERE subject = $1
"""
HANDLED = "SELECT id, extract(epoch FROM handled_at)::float8 AS at FROM inbox WHERE subject = $1"
MAILS = "SELECT kind, status, coalesce(reason, '') AS reason FROM notifications WHERE order_id = $1"
CALLS = "SELECT kind, attempt - untried AS tries FROM effects WHERE subject = $1 ORDER BY seq"
LOG_BYTES = 2_000_000  # of each service's log, from its end
LOG_LINES = 20


@dataclass(frozen=True)
class Event:
    """`after` counts from the first one, in seconds. `handled`: when each subscriber had, `None` if it has not."""

    type: str
    detail: str
    after: float
    handled: dict[str, float | None]


@dataclass(frozen=True)
class Story:
    id: UUID
    events: list[Event]
    charge: dict[str, Any] | None  # as the provider knows it
    mails: list[dict[str, str]]
    calls: list[dict[str, Any]]  # to the outside world: their kinds, and how often each was tried
    log: list[str] | None  # `None` where the logs cannot be read
    trace: str | None  # its id, where it was traced


async def tell(
    databases: Databases, http: aiohttp.ClientSession, provider: str, logs: Path | None, order: UUID
) -> Story:
    """Raises `StackError` where there is no such order, or nobody answers."""
    rows = [(name, row) for name in SERVICES for row in await databases.ask(name, EVENTS, order)]
    if not rows:
        raise StackError(f"there is no order {order}")
    handled = {(name, row["id"]): row["at"] for name in SERVICES for row in await databases.ask(name, HANDLED, order)}
    began, subscribers = min(row["at"] for _, row in rows), declared()

    def after(moment: float | None) -> float | None:
        return None if moment is None else round(moment - began, 3)

    events = [
        Event(
            row["type"].removesuffix(".v1"),
            row["detail"],
            round(row["at"] - began, 3),
            {who: after(handled.get((who, row["id"]))) for who in sorted(subscribers[name].get(row["type"], ()))},
        )
        for name, row in rows
    ]
    mails = [dict(row) for row in await databases.ask("notification", MAILS, order)]
    log = await asyncio.to_thread(_logged, logs, str(order)) if logs else None
    calls = [dict(row) for name in SERVICES for row in await databases.ask(name, CALLS, order)]
    trace = next((row["traceparent"].split("-")[1] for _, row in rows if row["traceparent"]), None)
    events.sort(key=lambda event: event.after)
    return Story(order, events, await _charge(http, provider, order), mails, calls, log, trace)


async def _charge(http: aiohttp.ClientSession, provider: str, order: UUID) -> dict[str, Any] | None:
    try:
        async with http.get(f"{provider}/v1/charges/{order}") as answer:
            found: dict[str, Any] = await answer.json()
            return found if answer.status == 200 else None
    except FAILURES:
        return None


def _logged(directory: Path, order: str) -> list[str]:
    """The last lines about it of all services, in the order of their times."""
    found = []
    for service in SERVICES:
        for file in directory.glob(f"{service}*.log"):
            with file.open("rb") as lines:
                lines.seek(max(0, file.stat().st_size - LOG_BYTES))
                found += [line.decode(errors="replace") for line in lines if order.encode() in line]
    return [_words(line) for line in sorted(found, key=_time)[-LOG_LINES:]]


def _time(line: str) -> str:
    return line.partition('"time": "')[2][:26]


def _words(line: str) -> str:
    """Who says what."""
    try:
        said = json.loads(line)
        return f"{said['service']}: {said['event']}"
    except (ValueError, LookupError):
        return line.strip()
