"""`Cache`, the component (part) of a service that caches rows in Redis, and the invalidation of its entries.

A transaction that changes a cached row also writes a record to the table `invalidations`. After the commit, the
`Announcer` invalidates the cache entry and deletes the record. If the process dies first, another instance does so.

This is the outbox pattern, but with a separate table, for two reasons. No other service needs these records. And a
Redis outage must not delay the real outbox, because the service sheds load when that outbox falls behind.
"""

import re
from collections.abc import Collection, Mapping
from typing import Any

from fastapi import Depends, Request
from sqlalchemy import Row, text

from chassis.cache import metrics
from chassis.cache.cache import CachedRows, CacheReader, CallerCache
from chassis.cache.entries import STALE_SECONDS
from chassis.cache.redis import Redis, RedisAwayError
from chassis.data import Changes, Database, Transaction
from chassis.data.cluster import TIMELINE
from chassis.data.driver.listeners import has_listeners
from chassis.data.reading import Reads
from chassis.http.dependencies import shared_of
from chassis.reads.caches import CacheLifetimes
from chassis.runtime import Loop, Looping, Shared
from chassis.telemetry import get_logger
from chassis.telemetry.metrics import age_seconds, preset

POLL_SECONDS = 1.0  # polling finds the records of processes that died before announcing them
BATCH = 100
# The key of a test write to Redis. The write is a tombstone older than every entry, so it invalidates nothing.
PROBE = "!probe"

INSERT = text("""
    INSERT INTO invalidations (cache, key, version) VALUES (:cache, :key, :version)
    ON CONFLICT (cache, key) DO UPDATE SET version = excluded.version, created_at = excluded.created_at
""")
# Skips the records of caches that this release does not declare, and the records that have already failed. The newest
# records come first, because the entries for old records have probably expired anyway.
PENDING = text(f"""
    SELECT cache, key, version, created_at, {TIMELINE} AS timeline FROM invalidations
    WHERE cache = ANY(CAST(:known AS text[])) AND (cache, key, version) NOT IN (
        SELECT * FROM unnest(CAST(:caches AS text[]), CAST(:keys AS text[]), CAST(:versions AS bigint[])))
    ORDER BY created_at DESC LIMIT :batch
""")  # noqa: S608  a constant of the code
# The deletion does not wait for the standby. If a failover undoes the deletion, the entry is merely invalidated twice.
DELETE = text("""
    DELETE FROM invalidations AS noted USING set_config('synchronous_commit', 'off', true),
        unnest(CAST(:caches AS text[]), CAST(:keys AS text[]), CAST(:versions AS bigint[]))
            AS told (cache, key, version)
    WHERE noted.cache = told.cache AND noted.key = told.key AND noted.version = told.version
""")

# The headers that differ among a client's requests for the same data.
PER_REQUEST = re.compile("x-(correlation-id|request-id|consistency-token)|(sentry-)?trace.*|baggage|if-none-match")
RESULTS = ("hit", "negative", "absent", "miss", "behind", "replaced", "away")


class Invalidated:
    """Whether a transaction has changed a cached row."""

    any = False


async def invalidate(session: Transaction, cache: str, key: str, version: int) -> None:
    """Invalidate a row's cache entry after the commit, even if the process crashes in between.

    Call this whenever a row is created, changed or deleted, while the transaction holds the row's lock. `cache` is the
    name of the row's `CachedRows`, and `version` is the row's new version.
    """
    await session.execute(INSERT, {"cache": cache, "key": key, "version": version})
    session.state(Invalidated).any = True


class Announcer:
    """Invalidates the cache entries of changed rows. A key that fails while Redis is up is retried after all others."""

    def __init__(self, database: Database, caches: Mapping[str, CacheReader]) -> None:
        self._database = database
        self._caches = caches
        self._failed: dict[tuple[str, str], Row[Any]] = {}  # by cache and key, in the sequence of their retries
        self.announcing = Loop("announcing to the cache", self.announce, POLL_SECONDS)
        database.listeners.append(self._wake)

    def _wake(self, changes: Changes) -> None:
        if changes.state(Invalidated).any:
            self.announcing.wake()

    async def announce(self) -> bool:
        """Invalidate a batch of entries, and return whether there may be more. Records survive a `RedisAwayError`."""
        failed = [*self._failed.values()]
        new = await self._database.poll(PENDING, {"known": list(self._caches), "batch": BATCH, **_columns(failed)})
        changed = {(row.cache, row.key) for row in new}
        announced = []
        for row in [*new, *(row for row in failed if (row.cache, row.key) not in changed)][:BATCH]:
            if not await self._attempt(row):
                break  # end the batch, because each failure may cost a timeout while newer changes wait
            announced.append(row)
        if announced:
            async with self._database.transaction("announcer", serializable=False) as transaction:
                await transaction.execute(DELETE, _columns(announced))
        return len(announced) < len(new) or len(announced) == BATCH

    async def _attempt(self, row: Row[Any]) -> bool:
        """Announce one change, and return whether that succeeded. Raises `RedisAwayError` if Redis itself is down."""
        cache, before = self._caches[row.cache], self._failed.pop((row.cache, row.key), None)
        try:
            await cache.announce(row.key, row.version, row.timeline)
        except RedisAwayError as error:
            # Write another key to test Redis. This raises if Redis is down, and otherwise keeps the circuit breaker
            # closed.
            await cache.entries.put_tombstone(PROBE, 0, 0)
            self._failed[row.cache, row.key] = row
            if before is None:
                fields = {"cache": row.cache, "key": row.key, "error": str(error)}
                get_logger().warning("an invalidation failed, and will be retried", **fields)
            return False
        metrics.CACHE_INVALIDATION_AGE.labels(row.cache).observe(age_seconds(row.created_at))
        return True


def _columns(rows: Collection[Row[Any]]) -> dict[str, list[Any]]:
    return {f"{name}s": [getattr(row, name) for row in rows] for name in ("cache", "key", "version")}


class Readers(dict[str, CacheReader]):
    """The caches of a service, by name."""


class Cache(Looping):
    """The part that caches `rows` in Redis, and invalidates their entries after each commit that has changed them.

    ```python
    SLOTS = CachedRows("slots", load=load_slot, keys=list_slot_names)
    cache = Cache(Redis(settings.redis), SLOTS)
    ```
    """

    def __init__(self, redis: Redis, *rows: CachedRows) -> None:
        self._redis = redis
        self._rows = rows

    def join(self, shared: Shared) -> None:
        readers = Readers({rows.name: CacheReader(rows, self._redis, shared.get(Reads)) for rows in self._rows})
        shared.put(readers)
        shared.get(Database).shared[CacheLifetimes] = CacheLifetimes(dict.fromkeys(readers, STALE_SECONDS))
        self.loops = [Announcer(shared.get(Database).upkeep, readers).announcing]
        preset(metrics.CACHE_REQUESTS_TOTAL, readers, RESULTS)
        preset(metrics.CACHE_LOAD_DURATION, readers)
        preset(metrics.CACHE_INVALIDATION_AGE, readers)

    async def close(self) -> None:
        await self._redis.close()


def cached(rows: CachedRows) -> Any:
    """Return a FastAPI dependency that provides the `CacheReader` of `rows`.

    ```python
    @router.get("/{name}")
    async def get_slot(name: str, reading: CurrentReading, slots: Annotated[CacheReader, cached(SLOTS)]) -> Response:
        if (body := await slots.read(reading, name)) is None:
            raise ProblemError(404, f"there is no slot {name}")
        return Response(body, media_type="application/json")
    ```
    """

    async def find(request: Request) -> CacheReader:
        shared, caller = shared_of(request), request.scope["state"].get("caller")
        reader = shared.get(Readers)[rows.name]
        if rows.is_public:
            return reader
        if not (caller and caller.tenant) and has_listeners(shared.get(Database).engines["api"]):
            return CallerCache(reader, None)  # a listener may take the tenant from anywhere
        # The route may take the organization, or an anonymous caller's credentials, from any part of the request.
        headers = sorted(each for each in request.headers.items() if not PER_REQUEST.fullmatch(each[0]))
        who = caller and (caller.identity, caller.token, caller.scopes, caller.claims)
        target = request.scope["path"], request.scope["query_string"]
        return CallerCache(reader, repr((who, target, headers)) if request.method in ("GET", "HEAD") else None)

    return Depends(find)
