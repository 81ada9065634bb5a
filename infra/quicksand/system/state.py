"""The state of a service's database between two simulation steps, and the single SQL statement that reads the state."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any
from uuid import UUID

from pydantic import BaseModel

from chassis.effects.leases import IS_NEXT
from chassis.messaging.parked.schedule import IS_FIRST, IS_UNSCHEDULED
from chassis.messaging.publishing.message import Stored

Rows = dict[str, dict[str, Any]]  # a table's rows, keyed by primary key

# This statement also stands in for the outbox relay: it marks the events that it returns as published. The conditions
# that say which effect or event is next are those of the chassis' own statements.
READ = """
    WITH published AS (
        UPDATE outbox SET published_at = now() WHERE published_at IS NULL
        RETURNING seq, json_build_array(id, shard, type, subject, sequence, CAST(data AS text), correlation_id,
                                        causation_id, traceparent, created_at, NULL, 0) AS stored)
    SELECT json_build_object(
        'published', ARRAY(SELECT stored FROM published ORDER BY seq),
        'effects', ARRAY(SELECT to_json(found) FROM (
            SELECT seq, kind, subject, greatest(due_at, leased_until) AS due_at, give_up_at, outcome AS error,
                   {is_next} AS is_next
            FROM effects AS due WHERE open ORDER BY seq) AS found),
        'parked', ARRAY(SELECT to_json(found) FROM (
            SELECT source, type, subject, state, reason,
                   CASE WHEN {is_first} THEN CASE WHEN {is_unscheduled} THEN parked_at ELSE retry_at END END AS retry_at
            FROM parked ORDER BY position) AS found),
        'timers', {timers},
        'tables', jsonb_build_object(){tables})
"""
TIMERS = """ARRAY(SELECT to_json(found) FROM (
    SELECT kind, aggregate_id, next_attempt_at AS due_at, error FROM timers ORDER BY 3, 1, 2) AS found)"""
ROWS = """ || jsonb_build_object($name${name}$name$, (
    SELECT coalesce(jsonb_object_agg(concat_ws(' ', {key}), to_jsonb(_row)), '{{}}') FROM {name} AS _row))"""


@dataclass(frozen=True)
class Table:
    name: str  # quoted where SQL needs that, as are `key` and `columns`
    key: Sequence[str]
    columns: Sequence[str]  # generated columns are omitted
    times: Sequence[str]  # the names of the columns of type timestamptz


@dataclass(frozen=True)
class OpenEffect:
    seq: int
    kind: str
    subject: UUID
    due_at: datetime  # when the effect's backoff or lease ends
    give_up_at: datetime | None
    error: str | None
    is_next: bool  # whether no earlier effect of its subject holds it up


@dataclass(frozen=True)
class ParkedItem:
    source: str
    type: str
    subject: UUID | None
    state: str
    reason: str
    retry_at: datetime | None


@dataclass(frozen=True)
class SetTimer:
    kind: str
    aggregate_id: UUID
    due_at: datetime
    error: str | None

    @property
    def is_cron(self) -> bool:
        """Whether this timer is the next run of a cron job, which belongs to no row and never ends."""
        return not self.aggregate_id.int


class State(BaseModel):
    published: list[Stored] = []  # the events emitted since the state was last read
    effects: list[OpenEffect] = []
    parked: list[ParkedItem] = []
    timers: list[SetTimer] = []
    tables: dict[str, Rows] = {}  # the service's own tables, without the chassis' tables

    @property
    def retry_at(self) -> datetime | None:
        """The time of the next retry of a failed event."""
        return min((item.retry_at for item in self.parked if item.retry_at), default=None)

    def times(self, tables: Mapping[str, Table]) -> Iterator[datetime]:
        """Yield all timestamps in the service's rows, because a periodic job may be waiting for any of them."""
        for name, rows in self.tables.items():
            values = (row[column] for column in tables[name].times for row in rows.values())
            # A date has a dash after the year. The test skips `infinity` and `-infinity`.
            yield from (datetime.fromisoformat(value) for value in values if value and value[4] == "-")


def statement(watched: Mapping[str, Table], *, has_timers: bool) -> str:
    """Return the SQL that reads a `State` as JSON."""
    tables = (ROWS.format(name=table.name, key=", ".join(table.key or ["_row"])) for table in watched.values())
    return READ.format(
        is_next=IS_NEXT,
        is_first=IS_FIRST,
        is_unscheduled=IS_UNSCHEDULED,
        timers=TIMERS if has_timers else "json_build_array()",
        tables="".join(tables),
    )
