"""Builds a saga's waterfall chart from the timestamps in the chassis' tables. It needs no tracing.

A row's timestamp is the start of its transaction. The end of a transaction is not stored, so its duration is included
in the bar that follows. Only in a saga's first transaction do the UUIDv7 ids tell when the request began.
"""

import re
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Literal
from uuid import UUID

from quicksand.clients.sagas import Row, Rows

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
    found: list[Step] = []
    began = min(row["at"] for _, row in outbox)
    for service, row in outbox:
        name, ids = unversioned(row["type"]), (row["id"], subject) if row["at"] == began else ()
        times = [row["at"], *(_uuid_time(id_, row["at"]) for id_ in ids)]
        commit = Bar("commit", min(times), max(times))
        sent = None if row["published"] is None else max(row["published"], *times)
        bars = [commit] if sent == commit.end else [commit, Bar("outbox", max(times), sent)]
        found.append(Step(service, name, bars, row["detail"].replace("_", " "), compensates=name in undoing))
        for subscriber in sorted(subscribers[service].get(row["type"], ())):
            if delivery := deliveries.pop((subscriber, row["id"]), None):
                queue = Bar("queue", min(sent or max(times), delivery["at"]), delivery["at"])
                found.append(_handler_step(subscriber, delivery, [queue], undoing))
            elif sent is not None:
                found.append(Step(subscriber, f"on {name}", [Bar("queue", sent, None)], compensates=name in undoing))
    # The remaining inbox rows have no outbox row: they are webhooks, or events of external services.
    found += [_handler_step(key[0], row, [], undoing) for key, row in deliveries.items()]
    found += [_effect_step(service, row, undoing) for service, row in effects]
    return sorted(found, key=lambda step: step.bars[0].start)


def _handler_step(service: str, row: Row, before: list[Bar], undoing: Collection[str]) -> Step:
    name = unversioned(row["type"])
    note = "parked" if row["parked"] else f"delivered {row['seen']} times" if row["seen"] > 1 else ""
    bars = [*before, Bar("handler", row["at"], row["at"])]
    return Step(service, f"on {name}", bars, note, row["parked"], name in undoing)


def _effect_step(service: str, row: Row, undoing: Collection[str]) -> Step:
    """Return the row of an effect, whose bar covers all attempts and the backoff between them."""
    failed = row["done"] is not None and row["outcome"] in {"given up", "parked"}
    notes = [f"{row['tries']} attempts"] if row["tries"] > 1 else []
    if row["done"] is not None and row["outcome"] not in {None, "done"}:
        notes.append(row["outcome"])
    bar = Bar("call", row["at"], None if row["done"] is None else max(row["at"], row["done"]))
    return Step(service, row["kind"], [bar], ", ".join(notes), failed, row["kind"] in undoing)


def _uuid_time(id_: UUID, fallback: float) -> float:
    """Return the UNIX time in a UUIDv7, or `fallback` if the two are implausibly far apart."""
    at = (id_.int >> 80) / 1000
    return at if abs(at - fallback) < SKEW_SECONDS else fallback


def unversioned(type_: str) -> str:
    return re.sub(r"\.v\d+$", "", type_)
