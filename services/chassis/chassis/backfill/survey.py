"""Compares past events with the subscriber's inbox, to find those that a backfill must deliver."""

from collections import Counter, defaultdict
from collections.abc import Sequence
from datetime import datetime
from typing import Any, Literal, NamedTuple
from uuid import UUID

from sqlalchemy import Row, text

from chassis.data import Database

# `OFFSET 0` stops the planner from turning the subqueries into joins, so that each lookup uses its index.
RECEIVED = text("""
    SELECT received.handled_at, received.source ~ '/dropped$' AS dropped,
           EXISTS (SELECT FROM parked WHERE parked.id = event.id OFFSET 0) AS parked,
           EXISTS (SELECT FROM quarantine WHERE quarantine.subject = event.subject OFFSET 0) AS quarantined
    FROM unnest(CAST(:ids AS uuid[]), CAST(:subjects AS uuid[])) WITH ORDINALITY AS event (id, subject, n)
    LEFT JOIN LATERAL (SELECT handled_at, source FROM inbox WHERE inbox.id = event.id OFFSET 0) AS received ON true
    ORDER BY n
""")
# The latest handled sequence of each subject (aggregate id). Parked events do not count: they have not taken effect.
LATEST = text("""
    SELECT source, subject, (
        SELECT coalesce(max(sequence), 0) FROM inbox WHERE (subject, source) = (stream.subject, stream.source)
          AND NOT EXISTS (SELECT FROM parked WHERE parked.id = inbox.id OFFSET 0)) AS sequence
    FROM unnest(CAST(:sources AS text[]), CAST(:subjects AS uuid[])) AS stream (source, subject)
""")
# Gives the events that `--late` accepted a separate source. `verify` checks event sequences per source, and would
# otherwise report these events as a violation.
MARK_LATE = text("""
    UPDATE inbox SET source = 'late:' || source
    WHERE id = ANY(CAST(:ids AS uuid[])) AND EXISTS (
        SELECT FROM inbox AS later WHERE later.subject = inbox.subject AND later.source = inbox.source
          AND later.sequence > inbox.sequence AND later.position < inbox.position OFFSET 0)
""")


class Found(NamedTuple):
    """A past event's state in the subscriber. `overtaken` means missing, although a later event has been handled."""

    state: Literal["missing", "handled", "parked", "overtaken"]
    handled_at: datetime | None  # `None` also for an event that an operator dropped, which counts as handled
    quarantined: bool  # whether the subject's events are held back behind a parked event


Compared = list[tuple[Row[Any], Found]]


class Comparison:
    """Compares batches of events with the inbox, during one pass over the history.

    Each subject's latest handled sequence is cached, because the lookup reads all of the subject's events. Events come
    in sequence, so the cache stays valid. Pass `in_sequence` if no event can be overtaken, to skip the lookup.
    """

    cached_subjects = 2000

    def __init__(self, database: Database, *, in_sequence: bool) -> None:
        self._in_sequence = in_sequence
        self._database = database
        self._latest: dict[tuple[str, UUID], int] = {}

    async def compare(self, events: Sequence[Row[Any]]) -> Compared:
        keys = {"ids": [event.id for event in events], "subjects": [event.subject for event in events]}
        pairs = list(zip(events, await self._database.fetch(RECEIVED, keys), strict=True))
        if len(self._latest) > self.cached_subjects:
            self._latest.clear()
        streams = {(event.source, event.subject) for event, row in pairs if not row.handled_at}
        if not self._in_sequence and (unknown := streams.difference(self._latest)):
            sources, subjects = zip(*unknown, strict=True)
            rows = await self._database.fetch(LATEST, {"sources": sources, "subjects": subjects})
            self._latest |= {(row.source, row.subject): row.sequence for row in rows}
        return [(event, self._found(event, row)) for event, row in pairs]

    def _found(self, event: Row[Any], row: Row[Any]) -> Found:
        if row.parked:
            return Found("parked", None, row.quarantined)
        if row.handled_at:
            return Found("handled", None if row.dropped else row.handled_at, row.quarantined)
        overtaken = not self._in_sequence and event.sequence < self._latest[event.source, event.subject]
        return Found("overtaken" if overtaken else "missing", None, row.quarantined)


class Survey:
    """Counts the past events by state. `blocked` holds the quarantined subjects that have a missing event."""

    def __init__(self) -> None:
        self.counts: Counter[str] = Counter()
        self.first_overtaken: Row[Any] | None = None
        self.parked: defaultdict[UUID, list[UUID]] = defaultdict(list)  # event ids, by subject
        self.blocked: set[UUID] = set()

    def add(self, compared: Compared) -> None:
        for event, found in compared:
            self.counts[found.state] += 1
            if found.state == "overtaken" and self.first_overtaken is None:
                self.first_overtaken = event
            if found.state == "parked":
                self.parked[event.subject].append(event.id)
            elif found.state != "handled" and found.quarantined:
                self.blocked.add(event.subject)

    @property
    def is_in_sequence(self) -> bool:
        """Whether later passes will find no overtaken event. A retried parked event could overtake a missing event."""
        return not (self.counts["overtaken"] or self.counts["parked"])

    def __str__(self) -> str:
        states = ", ".join(f"{self.counts[state]} {state}" for state in ("missing", "handled", "parked", "overtaken"))
        return f"{self.counts.total()} past events: {states}"
