"""Reads one saga's history for the page: its events and effects, a waterfall chart, and its log lines.

A saga is identified by its *subject*, the id of the aggregate that the events are about.
"""

import asyncio
import json
import time
from collections import Counter
from collections.abc import Awaitable, Callable, Collection
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from uuid import UUID

import aiohttp

from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT
from quicksand.base.services import SERVICES
from quicksand.clients.broker import subscriptions
from quicksand.clients.sagas import read
from quicksand.control_room.databases import Databases
from quicksand.control_room.places import Places
from quicksand.control_room.waterfall import Step, steps

LOG_BYTES = 2_000_000  # how much of the end of each service's log is searched
LOG_LINES = 20

# A project's function that returns extra fields for a saga's history, or raises `StackError`. The field `steps`, if
# present, is added to the waterfall chart.
Details = Callable[[Databases, aiohttp.ClientSession, Places, UUID], Awaitable[dict[str, Any]]]


@dataclass(frozen=True)
class Event:
    """An event in a subject's history. Times are seconds after the first event."""

    type: str
    detail: str
    after: float
    handled: dict[str, float | None]  # subscriber -> when it handled the event, or `None` if not yet


@dataclass(frozen=True)
class Story:
    id: UUID
    events: list[Event]
    calls: list[dict[str, Any]]  # the kind and the number of attempts of each effect
    steps: list[Step]
    now: float  # UNIX time
    log: list[str] | None  # `None` if the logs cannot be read
    trace: str | None  # the trace id, if the saga was traced


async def load_story(databases: Databases, logs: Path | None, subject: UUID, compensations: Collection[str]) -> Story:
    """Read a subject's history. Raises `StackError` if there is no such subject, or no node responds."""
    [saga] = (await read(databases.ask, [subject])).values()
    rows, inbox, effects, handled = saga.events, saga.deliveries, saga.effects, saga.handled
    if not rows:
        raise StackError(f"there is no {PROJECT.subject} {subject}")
    began, subscribers = min(row["at"] for _, row in rows), subscriptions()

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
    log = await asyncio.to_thread(_log_lines, logs, str(subject)) if logs else None
    calls = [{"kind": row["kind"], "tries": row["tries"]} for _, row in effects]
    trace = next(iter(saga.values("trace")), None)
    events.sort(key=lambda event: event.after)
    waterfall = steps(subject, rows, inbox, effects, subscribers=subscribers, compensations=compensations)
    return Story(subject, events, calls, waterfall, time.time(), log, trace)


def _log_lines(directory: Path, subject: str) -> list[str]:
    """Return the services' last log lines about the subject, sorted by time, with duplicates counted."""
    found = []
    for service in SERVICES:
        for file in directory.glob(f"{service}*.log"):
            with file.open("rb") as lines:
                lines.seek(max(0, file.stat().st_size - LOG_BYTES))
                found += [line.decode(errors="replace") for line in lines if subject.encode() in line]
    counts = Counter(_summary(line) for line in sorted(found, key=_time))
    return [summary if times == 1 else f"{summary} ({times} times)" for summary, times in counts.items()][-LOG_LINES:]


def _time(line: str) -> str:
    return line.partition('"time": "')[2][:26]


def _summary(line: str) -> str:
    """Shorten a JSON log line to "service: message"."""
    try:
        parsed = json.loads(line)
        return f"{parsed['service']}: {parsed['event']}"
    except ValueError, LookupError:
        return line.strip()
