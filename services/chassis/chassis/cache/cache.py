"""Cache-aside in Redis: a row that is read often is loaded from the database once per lifetime of its entry.

Without Redis, reads are slower but correct. A reader with a consistency token never gets data older than its token.
Other readers may get data that is some milliseconds old, until the entry is invalidated.

Three mechanisms ensure this. An entry is only replaced by a newer entry (see `entries.py`). If a lagging replica
returns a row that is older than the last invalidation, the load is repeated on the primary. Concurrent reads of a key
in one process share one lookup and one load (*single flight*), unless a reader's token needs a later WAL position.

All that is for public rows. Any other row may depend on its reader, so `CallerCache` keeps an entry for each caller.
"""

import asyncio
import hashlib
import time
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from typing import Any

from chassis.cache import metrics
from chassis.cache.bloom import Bloom
from chassis.cache.entries import Entries, Entry
from chassis.cache.redis import Redis, RedisAwayError
from chassis.data import Query
from chassis.data.consistency import ANYTHING, PRIMARY_ONLY, Position, replayed
from chassis.data.reading import Reading, Reads, ServedBy
from chassis.telemetry import get_logger, log_failure


@dataclass(frozen=True)
class Row:
    """A cached row: its `version`, which every change must increase, and the response `body`."""

    version: int
    body: bytes


@dataclass(frozen=True)
class CachedRows:
    """Declares a cache: its `name`, and how its rows are read from the database.

    `load(query, key)` returns one `Row`, or `None` if the key does not exist. `keys(query)` lists all existing keys.

    Only GET requests with the same caller, URL and headers share an entry, so `load` may depend on those. In a service
    with SQLAlchemy listeners, a caller without `Caller.tenant` always reads from the database: its tenant is unknown.

    Set `is_public` if all callers get the same rows. They then share the entries, the replica loads them, and `keys`
    fills a Bloom filter, so that most requests for unknown keys need no query.
    """

    name: str
    load: Callable[[Query, str], Awaitable[Row | None]]
    keys: Callable[[Query], Awaitable[list[str]]]
    is_public: bool = False


@dataclass(frozen=True)
class Lookup:
    """A row's body, and where it came from. The body reflects all changes up to the WAL position `position`."""

    body: bytes | None
    served_by: ServedBy
    position: Position = ANYTHING


class CacheReader:
    """Reads the rows of one cache. An endpoint gets its reader from `cached()`."""

    def __init__(self, cached: CachedRows, redis: Redis, reads: Reads) -> None:
        self.name = cached.name
        self.entries = Entries(redis, cached.name)
        self.bloom = Bloom(redis, cached.name)
        self._of_callers = Entries(redis, f"{cached.name}!callers")
        self._cached = cached
        self._reads = reads
        self._lookups: dict[str, asyncio.Task[Entry | None]] = {}
        self._loads: dict[str, asyncio.Task[Lookup]] = {}
        self._filling: asyncio.Task[None] | None = None

    async def read(self, reading: Reading, key: str) -> bytes | None:
        """Return the body of the row with this key, or `None` if there is no such row.

        `reading` is the endpoint's `CurrentReading`. The result is never older than the request's consistency token.
        After a miss, or while Redis is down, the row is read from the database.
        """
        found = await self._find(key, reading.need)
        reading.served_by = found.served_by
        return found.body

    async def announce(self, key: str, version: int, timeline: int) -> None:
        """Invalidate the older entries of a changed row. If this raises `RedisAwayError`, the caller must retry."""
        await self.entries.put_tombstone(key, version, timeline)
        self._lookups.pop(key, None)
        await self.bloom.add(key)
        if not self._cached.is_public:
            await self.entries.end_generation(key)

    async def _find(self, key: str, need: Position) -> Lookup:
        try:
            entry = await self._get_entry(key)
            if entry is not None and entry.serves(need):
                self._count("negative" if entry.body is None else "hit")
                return Lookup(entry.body, "cache")
            if entry is None and need == ANYTHING and await self._cannot_exist(key):
                self._count("absent")
                return Lookup(None, "cache")
        except RedisAwayError:
            self._count("away")
            return await self._load_shared(key, need, without_redis=True)
        self._count("miss" if entry is None else "replaced" if entry.tombstone else "behind")
        return await self._load_shared(key, need, without_redis=False)

    async def _get_entry(self, key: str) -> Entry | None:
        """Return the key's entry in Redis. Concurrent calls for a key share one request."""
        lookup = self._lookups.get(key)
        if lookup is None:
            lookup = self._lookups[key] = asyncio.create_task(self.entries.get(key), name=f"look {self.name}")
            lookup.add_done_callback(partial(_remove_finished, self._lookups, key))
        return await asyncio.shield(lookup)

    async def _cannot_exist(self, key: str) -> bool:
        """Whether the Bloom filter excludes the key. Starts filling the filter if it is not filled."""
        may_exist = await self.bloom.may_contain(key)
        if may_exist is None and (self._filling is None or self._filling.done()):
            self._filling = asyncio.create_task(self._fill())
        return may_exist is False

    async def _load_shared(self, key: str, need: Position, *, without_redis: bool) -> Lookup:
        """Load the row, or share the result of a running load if that result is new enough for `need`."""
        if need == PRIMARY_ONLY:
            return await self._load(key, need, without_redis=without_redis)  # do not share: a running load may be stale
        begun_later = False
        while (flight := self._loads.get(key)) is not None and not flight.done():
            found = await asyncio.shield(flight)
            if found.position >= need or (begun_later and found.served_by == "primary"):
                return found
            # The next load starts after this read did. If it runs on the primary, it sees all of the caller's writes.
            begun_later = True
        flight = asyncio.create_task(self._load(key, need, without_redis=without_redis), name=f"load {self.name}")
        self._loads[key] = flight
        flight.add_done_callback(partial(_remove_finished, self._loads, key))
        return await asyncio.shield(flight)

    async def _load(self, key: str, need: Position, *, without_redis: bool) -> Lookup:
        """Load the row and cache it. A row that is known to be outdated is loaded again from the primary."""
        if without_redis:
            entry, served_by = await self._query(key, need)
            return Lookup(entry.body, served_by, entry.position)
        try:
            known = await self.entries.get(key)
            if known is not None and known.serves(need):
                return Lookup(known.body, "cache", known.position)  # another process has cached the row meanwhile
        except RedisAwayError:
            return await self._load(key, need, without_redis=True)
        entry, served_by = await self._query(key, need)
        if known is not None and entry.sort_key < known.sort_key:
            entry, served_by = await self._query(key, PRIMARY_ONLY)
        try:
            newer = await self.entries.put(key, entry)
            if newer is not None and newer.tombstone:
                entry, served_by = await self._query(key, PRIMARY_ONLY)
                await self.entries.put(key, entry)
            elif newer is not None:
                return Lookup(newer.body, "cache", entry.position)
        except RedisAwayError as error:
            get_logger().info("an entry was not cached", cache=self.name, reason=str(error))
        return Lookup(entry.body, served_by, entry.position)

    async def _query(self, key: str, need: Position) -> tuple[Entry, ServedBy]:
        with metrics.CACHE_LOAD_DURATION.labels(self.name).time():
            return await self._reads.run(need, lambda reading: self._read(reading, key))

    async def _read(self, reading: Reading, key: str) -> tuple[Entry, ServedBy]:
        async with reading.session() as query:
            position = await replayed(await query.connect())
            row = await self._cached.load(query, key)
        assert reading.served_by is not None
        if reading.served_by == "primary":
            # Claim one byte less. A commit that waits for the standby is in the WAL but not yet visible, and its token
            # may have exactly this position. The entry must not satisfy that token.
            position = Position(position.timeline, max(0, position.lsn - 1))
        return Entry(row.version, position, row.body) if row else Entry(0, position), reading.served_by

    async def _fill(self) -> None:
        try:
            began = time.monotonic()
            if await self.bloom.fill(self._read_keys):
                seconds = round(time.monotonic() - began, 3)
                get_logger().info("the Bloom filter is filled", cache=self.name, seconds=seconds)
        except Exception as error:  # noqa: BLE001  without the filter, unknown keys cost a query
            log_failure("the Bloom filter could not be filled", error, cache=self.name)

    async def _read_keys(self) -> list[str]:
        """Read all keys from the primary, because the replica may lack rows that were already added to the filter."""

        async def read(reading: Reading) -> list[str]:
            async with reading.session() as query:
                return await self._cached.keys(query)

        return await self._reads.run(PRIMARY_ONLY, read)

    def _count(self, result: str) -> None:
        metrics.CACHE_REQUESTS_TOTAL.labels(self.name, result).inc()


class CallerCache(CacheReader):
    """One caller's view of a cache that is not public. `scope` identifies the request; `None` caches nothing.

    An invalidation does not know who has read its row. So an entry's name includes the *generation* of its key, which
    an invalidation ends. The row is loaded after the generation was read, from the primary, so it is at least as new.
    """

    def __init__(self, shared: CacheReader, scope: str | None) -> None:
        vars(self).update(vars(shared))
        self._scope = scope

    async def _find(self, key: str, need: Position) -> Lookup:
        name = None
        with suppress(RedisAwayError):
            if self._scope is not None:
                name = hashlib.sha256(await self.entries.generation(key) + self._scope.encode()).hexdigest()
                if (entry := await self._of_callers.get(name)) is not None and entry.serves(need):
                    self._count("negative" if entry.body is None else "hit")
                    return Lookup(entry.body, "cache")
        self._count("miss")
        entry, served_by = await self._query(key, PRIMARY_ONLY if name else need)
        if name:
            with suppress(RedisAwayError):
                await self._of_callers.put(name, entry)
        return Lookup(entry.body, served_by)


def _remove_finished(tasks: dict[str, asyncio.Task[Any]], key: str, done: asyncio.Task[Any]) -> None:
    if tasks.get(key) is done:
        del tasks[key]
    if not done.cancelled():
        done.exception()  # mark the exception as retrieved, because all waiting callers may have been cancelled
