"""Measures the flow of events on each lane, which is a pair of a publisher and a subscriber.

An event is in flight while it is in the publisher's outbox and not in the subscriber's inbox. That covers every cause
of delay: a relay, the broker, or a frozen subscriber with unacknowledged messages. Only the newest events are read
(more during a backlog), so a long history costs nothing. A *subject* is the id of the aggregate that a saga is about.
"""

import time
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple
from uuid import UUID

from quicksand.base.services import DECLARED, EXTERNAL, SERVICES
from quicksand.clients.broker import subscriptions
from quicksand.clients.database import newest_events
from quicksand.clients.sagas import STARTS
from quicksand.control_room.databases import Databases
from quicksand.control_room.snapshot import SLOW_SECONDS, Lane

MIN_EVENTS, MAX_EVENTS = 100, 6400  # bounds on how many of a service's newest events a poll reads
LATE_SECONDS = 1.0
RATE_SECONDS = 10.0
KEPT_SECONDS = 86400.0  # older events are not read
OVERDUE_SECONDS = 600.0  # older unhandled events are not counted as overdue: they may predate their subscriber
EVENTS = f"""
    SELECT id, extract(epoch FROM created_at)::float8, shard, type, subject, {STARTS}
    FROM {newest_events("$2::int")} AS newest WHERE created_at >= to_timestamp($1) ORDER BY created_at DESC
"""  # noqa: S608  a constant
HANDLED = "SELECT id FROM inbox WHERE id = ANY($1)"
# Selects the events received from a service outside the stack. Selects by subject, because the event ids of such a
# service need not sort by time.
RECEIVED = """
    SELECT id, extract(epoch FROM handled_at)::float8, type, subject FROM inbox
    WHERE subject = ANY($1) AND source = $2 ORDER BY handled_at DESC
"""


class Event(NamedTuple):
    id: UUID
    at: float
    shard: int
    type: str
    subject: UUID
    starts: bool


class LanePoller:
    """Polls all lanes. `delayed` counts the subjects with a waiting event; `overdue` has those that wait too long."""

    def __init__(self, databases: Databases) -> None:
        self._databases = databases
        self._subscribers = subscriptions(DECLARED)
        self._limits = dict.fromkeys(SERVICES, MIN_EVENTS)
        began = time.time()
        # The time of the newest event seen, by lane or publisher.
        self._newest: defaultdict[str, float] = defaultdict(lambda: began)
        self.delayed = 0
        self.overdue: set[UUID] = set()

    async def look(self) -> tuple[dict[str, Lane], Lane]:
        """Return the lanes that have events, keyed by "publisher>subscriber", and a pseudo-lane of saga starts.

        Raises `AwayError` if no Postgres node responds.
        """
        lanes: dict[str, Lane] = {}
        shards: dict[UUID, int] = {}  # the partition of each recent subject
        starts, delayed, overdue = [], set(), set()
        oldest, slow = (time.time() - seconds for seconds in (OVERDUE_SECONDS, SLOW_SECONDS))
        for publisher in SERVICES:
            rows = await self._databases.ask(publisher, EVENTS, time.time() - KEPT_SECONDS, self._limits[publisher])
            events = [Event(*row) for row in rows]
            since = events[-1].at if len(events) == self._limits[publisher] else 0.0
            starts.append(self._lane(publisher, [event for event in events if event.starts], since=since))
            shards |= {event.subject: event.shard for event in events[:MIN_EVENTS]}
            has_backlog = False
            for subscriber, subscribed in self._by_subscriber(publisher, events).items():
                name, late = f"{publisher}>{subscriber}", await self._late_events(subscriber, subscribed)
                lanes[name] = self._lane(name, subscribed, late, since=since)
                delayed |= {event.subject for event in late}
                overdue |= {event.subject for event in late if oldest < event.at < slow}
                has_backlog = has_backlog or 2 * len(late) > len(subscribed) > MIN_EVENTS // 4
            limit = self._limits[publisher]
            self._limits[publisher] = min(MAX_EVENTS, 2 * limit) if has_backlog else max(MIN_EVENTS, limit // 2)
        for publisher in EXTERNAL:
            lanes |= await self._external_lanes(publisher, shards)
        self.delayed, self.overdue = len(delayed), overdue
        return lanes, Lane([], [sum(sum(lane.passed) for lane in starts)], sum(lane.rate for lane in starts))

    def _by_subscriber(self, publisher: str, events: Iterable[Event]) -> dict[str, list[Event]]:
        subscribed: defaultdict[str, list[Event]] = defaultdict(list)
        for event in events:
            for subscriber in self._subscribers[publisher].get(event.type, ()):
                subscribed[subscriber].append(event)
        return subscribed

    async def _late_events(self, subscriber: str, events: Sequence[Event]) -> list[Event]:
        """Return all events that the subscriber has not handled, but only if at least one is older than a second."""
        if subscriber in EXTERNAL:
            return []
        old = time.time() - LATE_SECONDS
        handled = {row["id"] for row in await self._databases.ask(subscriber, HANDLED, [event.id for event in events])}
        unhandled = [event for event in events if event.id not in handled]
        return unhandled if any(event.at < old for event in unhandled) else []

    async def _external_lanes(self, publisher: str, shards: Mapping[UUID, int]) -> dict[str, Lane]:
        """Return an external publisher's lanes, from the inboxes. `shards` maps the subjects to partitions."""
        lanes = {}
        for subscriber in {name for names in self._subscribers[publisher].values() for name in names} & {*SERVICES}:
            rows = await self._databases.ask(subscriber, RECEIVED, [*shards], publisher)
            events = [Event(id_, at, shards[key], type_, key, starts=False) for id_, at, type_, key in rows]
            name = f"{publisher}>{subscriber}"
            lanes[name] = self._lane(name, events, since=events[-1].at if len(events) > MIN_EVENTS // 4 else 0.0)
        return lanes

    def _lane(self, name: str, events: Sequence[Event], late: Iterable[Event] = (), *, since: float) -> Lane:
        """Summarize `events`, which are sorted newest first. Those before the UNIX time `since` were not read."""
        now, previous = time.time(), self._newest[name]
        window = min(RATE_SECONDS, max(now - since, 0.1))
        if events:
            self._newest[name] = max(previous, events[0].at)
        return Lane(
            by_partition((event.shard, 1) for event in late),
            by_partition((event.shard, 1) for event in events if event.at > previous),
            sum(event.at >= now - RATE_SECONDS for event in events) / window,
        )


def least_id(moment: float) -> UUID:
    """Return the smallest UUIDv7 that can be generated at this UNIX time."""
    return UUID(int=int(moment * 1000) << 80)


def by_partition(numbers: Iterable[tuple[int, int]]) -> list[int]:
    """Sum pairs of (partition, number) into a list with one entry per partition. The list has at least four entries."""
    found = [0, 0, 0, 0]
    for shard, number in numbers:
        found += [0] * (shard + 1 - len(found))
        found[shard] += number
    return found
