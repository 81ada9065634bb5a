"""Cache entries in Redis. An entry is only replaced by a newer one.

An entry holds a row's `version` and body, and the WAL `position` up to which the entry is current. An entry without a
body (version 0) says that the row does not exist. A tombstone marks a change, and invalidates all older entries.

Entries are compared by Postgres timeline first, because a failover may have discarded changes of the older timeline.
In Redis an entry is one string, "timeline version lsn body", so that a script can compare entries.
"""

import random
import secrets
from dataclasses import dataclass
from typing import Any

from chassis.cache.redis import Redis, Script
from chassis.data.consistency import Position

TTL_SECONDS = 60.0  # multiplied by 0.8 to 1.2, so that entries that were loaded together do not expire together
ABSENT_SECONDS = 10.0  # the TTL for rows that do not exist
TOMBSTONE_SECONDS = 60  # must exceed the replica's lag (replica.MAX_LAG_SECONDS) and the duration of any load
STALE_SECONDS = TOMBSTONE_SECONDS + 1.2 * TTL_SECONDS  # how long an entry outlives a change without an invalidation
GENERATION_SECONDS = 120
FORMAT = 2  # the format's version; it is in each key, so that releases never read another format

VALUE, ABSENT, TOMBSTONE = b"=", b"-", b"x"

# Stores the entry, unless Redis has a newer one, which the script then returns (read repair). Of two entries with the
# same version, the one with the later position is kept, because it satisfies more consistency tokens. Lua compares
# numbers as doubles, which are exact up to 2^53: enough for 8 PiB of WAL.
PUT = Script("""
    local old = redis.call('GET', KEYS[1])
    if old then
        local kept = {string.match(old, '^(%d+) (%d+) (%d+) ')}
        for n = 1, 3 do
            local new, there = tonumber(ARGV[n]), tonumber(kept[n])
            if new < there then
                return old
            elseif new > there then
                break
            end
        end
    end
    redis.call('SET', KEYS[1], table.concat(ARGV, ' ', 1, 4), 'PX', ARGV[5])
""")


@dataclass(frozen=True)
class Entry:
    """A version of a row, or a tombstone."""

    version: int
    position: Position
    body: bytes | None = None
    tombstone: bool = False

    def serves(self, need: Position) -> bool:
        """Whether the entry may be returned to a reader that must see the WAL up to `need`."""
        return not self.tombstone and self.position >= need

    @property
    def sort_key(self) -> tuple[int, int]:
        """The timeline and the version, by which entries are compared."""
        return self.position.timeline, self.version

    @property
    def text(self) -> bytes:
        """The last field of the string in Redis: a marker for the kind of entry, followed by any body."""
        return TOMBSTONE if self.tombstone else ABSENT if self.body is None else VALUE + self.body

    @property
    def ttl_milliseconds(self) -> int:
        """The entry's TTL in Redis."""
        if self.tombstone:
            return TOMBSTONE_SECONDS * 1000
        seconds = ABSENT_SECONDS if self.body is None else TTL_SECONDS
        return int(seconds * 1000 * random.uniform(0.8, 1.2))  # noqa: S311  jitter, not cryptography

    @classmethod
    def parse(cls, content: bytes) -> Entry:
        timeline, version, lsn, text = content.split(b" ", 3)
        body = text[1:] if text.startswith(VALUE) else None
        return cls(int(version), Position(int(timeline), int(lsn)), body, text == TOMBSTONE)


class Entries:
    """The entries of one cache. All methods may raise `RedisAwayError`."""

    def __init__(self, redis: Redis, name: str) -> None:
        self._redis = redis
        self._prefix = f"{redis.prefix}:{name}:{FORMAT}:"
        self._generations = f"{redis.prefix}:{name}!generation:"

    async def generation(self, key: str) -> bytes:
        """Return a random value that is unique to this key, and lasts until `end_generation` at most."""
        name, new = self._generations + key, secrets.token_bytes(16)
        old: Any = await self._redis.call(
            lambda client: client.set(name, new, ex=GENERATION_SECONDS, nx=True, get=True)
        )
        return old or new

    async def end_generation(self, key: str) -> None:
        name, new = self._generations + key, secrets.token_bytes(16)
        await self._redis.call(lambda client: client.set(name, new, ex=GENERATION_SECONDS))

    async def get(self, key: str) -> Entry | None:
        content: Any = await self._redis.call(lambda client: client.get(self._prefix + key))
        return None if content is None else Entry.parse(content)

    async def put(self, key: str, entry: Entry) -> Entry | None:
        """Store the entry and return `None`. If Redis has a newer entry, return that entry instead."""
        timeline, lsn = entry.position
        args: list[int | bytes] = [timeline, entry.version, lsn, entry.text, entry.ttl_milliseconds]
        newer = await self._redis.run(PUT, [self._prefix + key], args)
        return None if newer is None else Entry.parse(newer)

    async def put_tombstone(self, key: str, version: int, timeline: int) -> None:
        """Store a tombstone, so that entries older than this version and timeline are neither returned nor stored."""
        await self.put(key, Entry(version, Position(timeline, 0), tombstone=True))
