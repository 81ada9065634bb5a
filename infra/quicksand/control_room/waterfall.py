"""Builds a saga's waterfall chart from the timestamps in the chassis' tables. It needs no tracing.

A row's timestamp is the start of its transaction, and the row's UUIDv7 id has the millisecond in which the service
created the row. The end of a commit is not stored, so a commit's duration is included in the bar that follows.
"""

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Literal
from uuid import UUID

from quicksand.ops.story.steps import Row, Rows

SKEW_SECONDS = 30.0  # if an id's time is further than this from its row's timestamp, the id's time is not trusted


@dataclass(frozen=True)
class Bar:
    """An interval in a `Step`, in Unix times. `end` is `None` while the interval has not ended."""

    kind: Literal["commit", "outbox", "queue", "handler", "call"]
    start: float
    end: float | None


@dataclass(frozen=True)
class Step:
    """A row in the waterfall chart of a saga's history. `lane` is the name of a service or a simulator."""

    lane: str
    name: str
    bars: list[Bar]
    note: str = ""
    failed: bool = False
    compensates: bool = False


def steps(
    subject: UUID,
    outbox: Rows,
    inbox: Rows,
    effects: Rows,
    *,
    subscribers: Mapping[str, Mapping[str, Collection[str]]],
    compensations: Collection[str],
) -> list[Step]:
    """Return the chart's rows for the saga of the aggregate `subject`, sorted by start.

    `subscribers` is keyed by publisher, and then by event type.
    """
    undoing = {*map(unversioned, compensations)}
    deliveries = {(service, row["id"]): row for service, row in inbox}
    # When each handler ended. The loop below advances this from the transaction's start to the handler's last write.
    handled = {key: row["at"] for key, row in deliveries.items()}
    by_handlers = set()
    for service, row in (*outbox, *effects):
        cause = service, row["causation_id"]
        if cause in deliveries and deliveries[cause]["at"] == row["at"]:  # the handler's own transaction wrote this row
            handled[cause] = max(handled[cause], _uuid_time(row["id"], row["at"]))
            by_handlers.add(row["id"])

    found: list[Step] = []
    began = min(row["at"] for _, row in outbox)
    for service, row in outbox:
        name, created = unversioned(row["type"]), _uuid_time(row["id"], row["at"])
        times = [created, row["at"], _uuid_time(subject, row["at"]) if row["at"] == began else created]
        commit = Bar("commit", max(times) if row["id"] in by_handlers else min(times), max(times))
        sent = None if row["published"] is None else max(row["published"], *times)
        bars = [commit] if sent == commit.end else [commit, Bar("outbox", max(times), sent)]
        found.append(Step(service, name, bars, row["detail"].replace("_", " "), compensates=name in undoing))
        for subscriber in sorted(subscribers[service].get(row["type"], ())):
            if delivery := deliveries.pop((subscriber, row["id"]), None):
                queue = Bar("queue", min(sent or max(times), delivery["at"]), delivery["at"])
                found.append(_handler_step(subscriber, delivery, [queue], handled[subscriber, row["id"]], undoing))
            elif sent is not None:
                found.append(Step(subscriber, f"on {name}", [Bar("queue", sent, None)], compensates=name in undoing))
    # The remaining inbox rows have no outbox row: they are webhooks, or events of external services.
    found += [_handler_step(key[0], row, [], handled[key], undoing) for key, row in deliveries.items()]
    found += [_effect_step(service, row, undoing) for service, row in effects]
    return sorted(found, key=lambda step: step.bars[0].start)


def _handler_step(service: str, row: Row, before: list[Bar], end: float, undoing: Collection[str]) -> Step:
    name = unversioned(row["type"])
    note = "parked" if row["parked"] else f"delivered {row['seen']} times" if row["seen"] > 1 else ""
    return Step(service, f"on {name}", [*before, Bar("handler", row["at"], end)], note, row["parked"], name in undoing)


def _effect_step(service: str, row: Row, undoing: Collection[str]) -> Step:
    """Return the row of an effect, whose bar covers all attempts and the backoff between them."""
    failed = row["done"] is not None and row["outcome"] in {"given up", "parked"}
    notes = [f"{row['tries']} attempts"] if row["tries"] > 1 else []
    if row["done"] is not None and row["outcome"] not in {None, "done"}:
        notes.append(row["outcome"])
    start = max(row["at"], _uuid_time(row["id"], row["at"]))
    bar = Bar("call", start, None if row["done"] is None else max(start, row["done"]))
    return Step(service, row["kind"], [bar], ", ".join(notes), failed, row["kind"] in undoing)


def _uuid_time(id_: UUID, fallback: float) -> float:
    """Return the UNIX time in a UUIDv7, or `fallback` if the two are implausibly far apart."""
    at = (id_.int >> 80) / 1000
    return at if abs(at - fallback) < SKEW_SECONDS else fallback


def unversioned(type_: str) -> str:
    return re.sub(r"\.v\d+$", "", type_)
