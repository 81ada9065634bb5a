"""What is on its way between the services, from their own books: who has published an event, and who has handled it.

That is so whatever holds it up: a relay, the broker, or a subscriber that is frozen with a hundred messages.
Only the newest events are looked at, and more of them while these wait: so a long history costs nothing.
"""

import time
from collections import defaultdict
from collections.abc import Iterable
from uuid import UUID

from quicksand.room.databases import Databases
from quicksand.room.seen import Lane
from quicksand.services import SERVICES
from quicksand.verify.broker import declared

LEAST, MOST = 100, 6400  # newest events of a service that are looked at
WAITS_SECONDS = 1.0
RATE_SECONDS = 10.0
KEPT_SECONDS = 86400.0
EVENTS = "SELECT id, shard, type FROM outbox WHERE id >= $1 ORDER BY id DESC LIMIT $2"
HANDLED = "SELECT id FROM inbox WHERE id = ANY($1)"


class Lanes:
    def __init__(self, databases: Databases) -> None:
        self._databases = databases
        self._subscribers = declared()
        self._depth = dict.fromkeys(SERVICES, LEAST)
        self._newest = dict.fromkeys(SERVICES, least_id(time.time()))

    async def look(self) -> dict[str, Lane]:
        """Every lane by its ends, as in "order>payment". Raises `AwayError`."""
        lanes: dict[str, Lane] = {}
        for publisher in SERVICES:
            lanes |= await self._of(publisher)
        return lanes

    async def _of(self, publisher: str) -> dict[str, Lane]:
        now, depth = time.time(), self._depth[publisher]
        rows = await self._databases.ask(publisher, EVENTS, least_id(now - KEPT_SECONDS), depth)
        old, new, recent = least_id(now - WAITS_SECONDS), self._newest[publisher], least_id(now - RATE_SECONDS)
        if rows:
            self._newest[publisher] = max(new, rows[0]["id"])
        heard: defaultdict[str, list[tuple[UUID, int]]] = defaultdict(list)
        for id_, shard, type_ in rows:
            for subscriber in self._subscribers[publisher].get(type_, ()):
                heard[subscriber].append((id_, shard))
        lanes, deeper = {}, False
        for subscriber, events in heard.items():
            handled = {row["id"] for row in await self._databases.ask(subscriber, HANDLED, [id_ for id_, _ in events])}
            unhandled = [event for event in events if event[0] not in handled]
            late = [shard for _, shard in unhandled] if any(id_ < old for id_, _ in unhandled) else []
            deeper = deeper or 2 * len(late) > len(events) > LEAST // 4
            lanes[f"{publisher}>{subscriber}"] = Lane(
                _by_partition(late),
                _by_partition(shard for id_, shard in events if id_ > new),
                _rate([id_ for id_, _ in events if id_ >= recent], now, full=len(rows) == depth),
            )
        self._depth[publisher] = min(MOST, 2 * depth) if deeper else max(LEAST, depth // 2)
        return lanes


def least_id(moment: float) -> UUID:
    """The least UUIDv7 of a UNIX time."""
    return UUID(int=int(moment * 1000) << 80)


def _by_partition(shards: Iterable[int]) -> list[int]:
    found = [0, 0, 0, 0]
    for shard in shards:
        if shard >= len(found):
            found += [0] * (shard + 1 - len(found))
        found[shard] += 1
    return found


def _rate(events: list[UUID], now: float, *, full: bool) -> float:
    """Events a second. Where there were more than were looked at (`full`), since the oldest of these."""
    seconds = now - (events[-1].int >> 80) / 1000 if full and events else RATE_SECONDS
    return len(events) / min(RATE_SECONDS, max(seconds, 0.1))
