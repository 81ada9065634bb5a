"""Passes committed events to this process's outbox relay in memory, so that the relay need not read them again.

The outbox row remains the source of truth. For `Handover.seconds` after its transaction began, an event is reserved for
the process that wrote the event. After that time the event is *overdue*, and any relay publishes it from the outbox, so
a crash loses nothing.

An event is sent from memory only in the first half of that time. So two instances do not publish the same event unless
an instance stalls or the broker's confirm is slow. An event with a timestamp in the future is overdue too, because
after a failover, the database's clock may be behind.

To keep the events of a subject (an aggregate) in order, an event is sent from memory only after its predecessor: either
the predecessor was already published when the event was written, or this process has received its confirm.
"""

import time
from collections.abc import Iterable, Sequence
from itertools import takewhile
from typing import Any
from uuid import UUID

from sqlalchemy import Row

from chassis.messaging.publishing.message import Stored


class Handover:
    """The events that are reserved for this process, in the order of their commits."""

    seconds = 1.0

    def __init__(self) -> None:
        self._events: dict[UUID, Stored] = {}
        self._added_at: dict[UUID, float] = {}  # keeps the ids of removed events too, until they are overdue
        self._confirmed: set[UUID] = set()
        self._expired = False

    def add(self, events: Iterable[Stored]) -> None:
        """Keep events that were just committed."""
        self._expire()
        for event in events:
            self._events[event.id], self._added_at[event.id] = event, time.monotonic()

    def remove(self, ids: Iterable[UUID], *, confirmed: bool) -> None:
        """Drop events that were sent, or are left to the outbox. If `confirmed`, their successors become ready."""
        for id_ in ids:
            if self._events.pop(id_, None) and confirmed:
                self._confirmed.add(id_)

    def has_received(self, ids: Iterable[UUID]) -> bool:
        """Whether all these events were handed over recently. If so, their commits are known to be replicated."""
        return all(id_ in self._added_at for id_ in ids)

    def has_expired(self) -> bool:
        """Drop the overdue events. Returns whether any became overdue since the last call."""
        self._expire()
        expired, self._expired = self._expired, False
        return expired

    @property
    def ready(self) -> list[Stored]:
        """The events that may be published from memory now, in any order."""
        oldest = time.monotonic() - self.seconds / 2
        return [event for event in self._events.values() if event.begun_at > oldest and self._is_next(event)]

    @property
    def waiting(self) -> set[int]:
        """The partitions to read from the outbox, because an event is too old or its predecessor is not in memory."""
        oldest = time.monotonic() - self.seconds / 2
        return {
            event.partition
            for event in self._events.values()
            if event.begun_at <= oldest or not (self._is_next(event) or event.after in self._events)
        }

    def _is_next(self, event: Stored) -> bool:
        return event.after is None or event.after in self._confirmed

    def claimable(self, rows: Sequence[Row[Any]]) -> list[Row[Any]]:
        """Return the rows, without those reserved for another process and without later rows of the same subjects."""
        skipped: set[UUID] = set()
        kept = []
        for row in rows:
            if row.subject in skipped or (abs(row.age_seconds) < self.seconds and row.id not in self._added_at):
                skipped.add(row.subject)
            else:
                kept.append(row)
        return kept

    def _expire(self) -> None:
        oldest = time.monotonic() - self.seconds
        for id_ in [*takewhile(lambda each: self._added_at[each] <= oldest, self._added_at)]:
            del self._added_at[id_]
            self._confirmed.discard(id_)
            self._expired |= self._events.pop(id_, None) is not None
