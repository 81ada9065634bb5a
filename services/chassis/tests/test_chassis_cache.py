"""A cache in front of a replicated database: loaded once, never older than its reader may see, never in the way."""

import asyncio
from collections.abc import AsyncIterator
from contextvars import ContextVar
from typing import Annotated, Any
from uuid import UUID

import pytest
from chassis_kit import SettingsOf, Sql, Thing, eventually, make, reads_of
from chassis_wire import Wire, wire_to_port
from fastapi import APIRouter, Request, Response
from sqlalchemy import event, select, text
from sqlalchemy.orm import Session

import chassis.cache.entries
from chassis.cache.bloom import Bloom
from chassis.cache.cache import CachedRows, CacheReader, Row
from chassis.cache.entries import Entries, Entry
from chassis.cache.part import Announcer, Readers, cached, invalidate
from chassis.cache.redis import CONNECTIONS, Redis, RedisAwayError
from chassis.data import Query, Transaction
from chassis.data.consistency import ANYTHING, PRIMARY_ONLY, Position, needed
from chassis.data.database import Database
from chassis.data.ids import uuid7
from chassis.data.reading import Reading
from chassis.http import Caller, CurrentReading, ServiceRoute, anonymous, authenticated_by
from chassis.resilience import State
from chassis.testing.routes import _http, exchange
from quicksand.runtimes.native import NativeStack

FLUSHED = text("SELECT set_config('synchronous_commit', 'on', true)")
CHANGE = text("UPDATE things SET label = :label, version = version + 1 WHERE id = :id RETURNING version")


class Things:
    """Cached things; counts how often they were loaded."""

    def __init__(self, database: Database, redis: Redis) -> None:
        self.database = database
        self.reads = reads_of(database)
        self.loads = 0
        self.name = f"things-{uuid7()}"
        self.cache = CacheReader(CachedRows(self.name, self._load, self._keys), redis, self.reads)
        self.announcer = Announcer(database, {self.name: self.cache})

    async def _load(self, query: Query, key: str) -> Row | None:
        self.loads += 1
        thing = await query.get(Thing, UUID(key))
        return Row(thing.version, thing.label.encode()) if thing else None

    async def _keys(self, query: Query) -> list[str]:
        return [str(id_) for id_ in await query.scalars(select(Thing.id))]

    async def create(self, label: str = "first") -> str:
        async with self.database.command() as transaction:
            await transaction.execute(FLUSHED)
            thing = make(transaction)
            thing.label, thing.version = label, 1
        return str(thing.id)

    async def change(self, key: str, label: str) -> Position:
        """Returns what its writer must see."""
        async with self.database.command() as transaction:
            await transaction.execute(FLUSHED)
            version = await transaction.scalar(CHANGE, {"id": key, "label": label})
            await invalidate(transaction, self.name, key, version)
        return needed(self.database.token(transaction), self.database.cluster.identifier)

    async def read(self, key: str, need: Position = ANYTHING) -> tuple[str | None, str | None]:
        """The label, and who told it."""

        async def query(reading: Reading) -> tuple[str | None, str | None]:
            body = await self.cache.read(reading, key)
            return body.decode() if body is not None else None, reading.served_by

        return await self.reads.run(need, query)


@pytest.fixture
async def redis(settings: SettingsOf) -> AsyncIterator[Redis]:
    redis = Redis(settings(redis_timeout_seconds=5).redis)
    yield redis
    await redis.close()


@pytest.fixture
async def things(pair: Database, redis: Redis) -> Things:
    return Things(pair, redis)


@pytest.fixture
async def level(sql: Sql, replica: Sql) -> Any:
    """Waits until the replica has replayed what was written."""

    async def wait() -> None:
        position = await sql.fetchval("SELECT pg_current_wal_insert_lsn()")

        async def reached() -> bool:
            return bool(await replica.fetchval("SELECT pg_last_wal_replay_lsn() >= $1", position))

        await sql.execute("SELECT pg_switch_wal()")
        await eventually(reached)

    return wait


async def test_five_hundred_who_miss_at_once_load_once(things: Things) -> None:
    key = await things.create()
    need = needed(things.database.token(await _touch(things)), things.database.cluster.identifier)
    await _touch(things)
    found = await asyncio.gather(*(things.read(key, need) for _ in range(500)))
    assert {label for label, _ in found} == {"first"}
    assert things.loads == 1


async def _touch(things: Things) -> Transaction:
    async with things.database.command() as transaction:
        await transaction.execute(FLUSHED)
        await transaction.execute(text("UPDATE heartbeat SET at = at"))
    return transaction


async def test_who_asks_for_what_nobody_has_written_yet_hands_nobody_an_older_row(
    things: Things, monkeypatch: pytest.MonkeyPatch
) -> None:
    put, loaded, go_on = Entries.put, asyncio.Event(), asyncio.Event()

    async def hesitate(entries: Entries, key: str, entry: Entry) -> Entry | None:
        loaded.set()
        await go_on.wait()
        return await put(entries, key, entry)

    monkeypatch.setattr(Entries, "put", hesitate)
    key = await things.create()
    first = asyncio.create_task(things.read(key, Position(1, 2**60)))
    await loaded.wait()
    need = await things.change(key, "second")
    second = asyncio.create_task(things.cache._load_shared(key, need, without_redis=False))
    await asyncio.sleep(0)  # it waits for the load that is under way
    go_on.set()
    assert (await first)[0] == "first"
    assert (await second).body == b"second"


async def test_what_was_loaded_is_told_by_the_cache(things: Things, level: Any) -> None:
    key = await things.create()
    await level()
    assert await things.read(key) == ("first", "replica")
    assert await things.read(key) == ("first", "cache")
    assert things.loads == 1


async def test_a_writer_sees_the_change_at_once_while_the_replica_stands_still(
    things: Things, level: Any, replica: Sql
) -> None:
    key = await things.create()
    await level()
    await things.read(key)
    await replica.execute("SELECT pg_wal_replay_pause()")
    need = await things.change(key, "second")
    assert await things.read(key) == ("first", "cache"), "nobody has told the cache: this test can fail"
    assert await things.read(key, need) == ("second", "primary")


async def test_everybody_sees_the_change_once_it_is_announced_although_the_replica_stands_still(
    things: Things, level: Any, replica: Sql
) -> None:
    key = await things.create()
    await level()
    await things.read(key)
    await replica.execute("SELECT pg_wal_replay_pause()")
    await things.change(key, "second")
    await things.announcer.announce()
    assert await things.read(key) == ("second", "primary")
    assert await things.read(key) == ("second", "cache")


async def test_an_announcement_is_forgotten_only_once_the_cache_knows(
    things: Things, sql: Sql, settings: SettingsOf, stack: NativeStack
) -> None:
    key = await things.create()
    async with wire_to_port(stack.ports["redis"]) as wire:
        redis = Redis(settings(redis_port=wire.port, redis_timeout_seconds=0.2).redis)
        announcer = Announcer(things.database, {things.name: CacheReader(things.cache._cached, redis, things.reads)})
        wire.stop()
        await things.change(key, "second")
        with pytest.raises(RedisAwayError):
            await announcer.announce()
        assert await sql.fetchval("SELECT count(*) FROM invalidations") == 1
        wire.resume()
        await announcer.announce()
        await redis.close()
    assert await sql.fetchval("SELECT count(*) FROM invalidations") == 0
    timeline = things.database.cluster.timeline
    assert (await things.cache.entries.get(key)) == Entry(2, Position(timeline, 0), tombstone=True)


async def test_a_position_read_on_the_primary_does_not_vouch_for_a_commit_that_is_not_yet_visible(
    things: Things, sql: Sql, connection: Sql
) -> None:
    """The log may end with a commit that still waits for the standby: its writer's token is this very position."""
    key = await things.create()
    await things.read(key, PRIMARY_ONLY)
    entry = await things.cache.entries.get(key)
    assert entry is not None
    assert entry.position.lsn < await sql.fetchval("SELECT pg_current_wal_lsn() - '0/0'")


async def test_an_entry_of_an_older_timeline_serves_no_token_of_a_newer_one_and_gives_way(things: Things) -> None:
    """The old primary's log may have gone further than the place where it was replaced."""
    entries, key = things.cache.entries, str(uuid7())
    old, new = Entry(7, Position(1, 900), b"old"), Entry(6, Position(2, 800), b"new")
    await entries.put(key, old)
    assert old.serves(Position(1, 900))
    assert not old.serves(Position(2, 800))
    assert await entries.put(key, new) is None
    assert new.serves(Position(1, 900)), "all that outlived the promotion is in it"
    assert await entries.put(key, old) == new
    await entries.put_tombstone(key, 6, 1)
    assert await entries.get(key) == new
    await entries.put_tombstone(key, 7, 2)
    assert await entries.get(key) == Entry(7, Position(2, 0), tombstone=True)


async def test_what_does_not_exist_is_remembered_too_and_found_once_it_does(things: Things, level: Any) -> None:
    key = str(uuid7())
    assert await things.read(key, Position(1, 1)) == (None, "replica")
    assert await things.read(key) == (None, "cache")
    assert things.loads == 1
    async with things.database.command() as transaction:
        await transaction.execute(FLUSHED)
        thing = make(transaction, id_=UUID(key))
        thing.label, thing.version = "born", 1
        await invalidate(transaction, things.name, key, 1)
    need = needed(things.database.token(transaction), things.database.cluster.identifier)
    assert (await things.read(key, need))[0] == "born"
    await things.announcer.announce()
    assert (await things.read(key))[0] == "born"


async def filled(things: Things) -> None:
    """The Bloom filter is."""
    await things.read(str(uuid7()))
    await eventually(lambda: _is_whole(things))


async def _is_whole(things: Things) -> bool:
    return await things.cache.bloom.may_contain("x") is not None


async def test_a_thousand_made_up_keys_cost_less_than_ten_queries(things: Things) -> None:
    keys = [await things.create() for _ in range(5)]
    await filled(things)
    things.loads = 0
    for _ in range(10):
        found = await asyncio.gather(*(things.read(str(uuid7())) for _ in range(100)))
        assert set(found) == {(None, "cache")}
    assert things.loads < 10
    assert await things.cache.bloom.may_contain(keys[0]) is True


async def test_a_token_passes_the_bloom_filter(things: Things) -> None:
    await filled(things)
    key = await things.create()
    assert (await things.read(key))[0] is None, "it was not announced"
    need = needed(things.database.token(await _touch(things)), things.database.cluster.identifier)
    assert (await things.read(key, need))[0] == "first"


async def test_a_filter_whose_bits_were_lost_while_it_was_filled_is_not_called_whole(
    things: Things, redis: Redis
) -> None:
    async def read_keys() -> list[str]:
        await redis.call(lambda client: client.delete(things.cache.bloom._bits))
        await things.cache.bloom.add("announced meanwhile")
        return ["known"]

    assert not await things.cache.bloom.fill(read_keys)
    assert await things.cache.bloom.may_contain("known") is None


async def test_the_filter_expires_although_keys_are_added_and_then_has_an_unannounced_row(things, redis) -> None:
    await filled(things)
    key, bits = await things.create(), things.cache.bloom._bits
    assert await redis.call(lambda client: client.ttl(bits)) > 0
    await redis.call(lambda client: client.expire(bits, 100))
    await things.cache.bloom.add("another")
    assert await redis.call(lambda client: client.ttl(bits)) <= 100

    await redis.call(lambda client: client.expire(bits, 0))
    await filled(things)
    assert (await things.read(key))[0] == "first"


async def test_a_filter_of_an_earlier_release_gets_an_expiry(things, redis) -> None:
    await filled(things)
    await redis.call(lambda client: client.persist(things.cache.bloom._bits))
    await Bloom(redis, things.name).may_contain("any")
    assert await redis.call(lambda client: client.ttl(things.cache.bloom._bits)) > 0


async def test_a_change_of_an_unknown_cache_holds_up_no_other(things, sql) -> None:
    key = await things.create()
    async with things.database.command() as transaction:
        await invalidate(transaction, "of another release", key, 1)
    await things.change(key, "second")
    await things.announcer.announce()
    assert [row["cache"] for row in await sql.fetch("SELECT cache FROM invalidations")] == ["of another release"]


async def test_entries_end_and_not_together(things: Things, redis: Redis, monkeypatch: pytest.MonkeyPatch) -> None:
    for number in range(50):
        await things.cache.entries.put(f"{number}", Entry(1, Position(1, 1), b"x"))
    keys = [f"order:{things.name}:{chassis.cache.entries.FORMAT}:{number}" for number in range(50)]
    left: Any = [await redis.call(lambda client, key=key: client.pttl(key)) for key in keys]  # type: ignore[misc]
    assert max(left) <= 1200 * chassis.cache.entries.TTL_SECONDS
    assert max(left) - min(left) > 100 * chassis.cache.entries.TTL_SECONDS


@pytest.fixture
async def wire(stack: NativeStack) -> AsyncIterator[Wire]:
    async with wire_to_port(stack.ports["redis"]) as wire:
        yield wire


@pytest.mark.parametrize("how", ["down", "stop"])
async def test_without_redis_reads_are_slower_and_right(
    things: Things, wire: Wire, settings: SettingsOf, level: Any, how: str
) -> None:
    redis = Redis(settings(redis_port=wire.port, redis_timeout_seconds=0.05).redis)
    alone = Things(things.database, redis)
    key = await things.create()
    await level()
    getattr(wire, how)()
    for _ in range(20):
        assert (await alone.read(key))[0] == "first"
    assert alone.loads == 20
    await redis.close()


async def test_a_read_waits_for_a_stalled_redis_as_long_as_the_setting_says(
    things: Things, wire: Wire, settings: SettingsOf, level: Any
) -> None:
    short, long = (Redis(settings(redis_port=wire.port, redis_timeout_seconds=each).redis) for each in (0.05, 60))
    key = await things.create()
    await level()
    wire.stop()
    patient = asyncio.create_task(Things(things.database, long).read(key))
    hasty = Things(things.database, short)
    for _ in range(20):
        assert (await hasty.read(key))[0] == "first"
    assert not patient.done()
    wire.down()
    assert (await patient)[0] == "first"
    await short.close()
    await long.close()


async def test_redis_is_asked_again_when_it_is_back(things: Things, wire: Wire, settings: SettingsOf) -> None:
    redis = Redis(settings(redis_port=wire.port, redis_timeout_seconds=0.2).redis)
    alone = Things(things.database, redis)
    key = await things.create()
    wire.stop()
    for _ in range(8):
        await alone.read(key, Position(1, 1))
    wire.resume()

    async def by_cache() -> bool:
        return (await alone.read(key, Position(1, 1)))[1] == "cache"

    await eventually(by_cache)
    await redis.close()


async def test_after_an_outage_that_nobody_told_of_redis_is_asked_on_new_connections(
    wire: Wire, settings: SettingsOf
) -> None:
    """As after the loss of its host: every connection that was open stays silent for ever."""
    redis = Redis(settings(redis_port=wire.port, redis_timeout_seconds=1).redis)
    await asyncio.gather(*(redis.call(lambda client: client.ping()) for _ in range(CONNECTIONS)))
    assert wire.taken == CONNECTIONS
    wire.forget()
    attempts = await asyncio.gather(
        *(redis.call(lambda client: client.ping()) for _ in range(5)), return_exceptions=True
    )
    assert all(isinstance(attempt, RedisAwayError) for attempt in attempts)
    assert redis.guard.breaker.state is State.OPEN

    async def probed() -> bool:
        """The first probe already: all are let through at once."""
        return redis.guard.breaker.state is State.HALF_OPEN

    await eventually(probed)
    assert await redis.call(lambda client: client.ping())
    await redis.close()


async def test_a_service_gets_at_no_others_keys(redis: Redis) -> None:
    with pytest.raises(RedisAwayError, match=r"(?i)permission"):
        await redis.call(lambda client: client.get("payment:x"))
    with pytest.raises(RedisAwayError, match=r"(?i)permission"):
        await redis.call(lambda client: client.flushall())


@pytest.mark.parametrize("place", ["host", "x-api-key", "path", "query"])
async def test_requests_that_name_other_organizations_share_no_entry(database, redis, settings, place):
    organization = ContextVar[str]("organization")

    async def load(_: Query, key: str) -> Row:
        return Row(1, organization.get().encode())

    rows = CachedRows(f"files-{uuid7()}", load, keys=None)
    router = APIRouter(route_class=ServiceRoute)

    @router.get("/{path}")
    @anonymous
    async def read(
        request: Request, reading: CurrentReading, files: Annotated[CacheReader, cached(rows)], path: str, query: str
    ) -> Response:
        organization.set({**request.headers, "path": path, "query": query}[place])
        return Response(await files.read(reading, "1") + (b"!" if reading.served_by == "cache" else b""))

    seen, readers = [], Readers({rows.name: CacheReader(rows, redis, reads_of(database))})
    async with _http(router, database, settings().token, readers).application() as api:
        for name in "abab":
            sent = {"path": "same", "query": "same", place: name, "x-correlation-id": str(uuid7())}
            target = f"/{sent.pop('path')}?query={sent.pop('query')}"
            seen.append((await exchange(api, "GET", target, sent, b""))[1]["body"])
    assert seen == [b"a", b"b", b"a!", b"b!"]


@pytest.mark.parametrize("told", ["tenant", "claim", "nothing", "public"])
async def test_callers_share_only_public_rows(database, redis, settings, request, told):
    tenant, version = ContextVar[str]("tenant"), 1

    async def load(_: Query, key: str) -> Row:
        return Row(version, f"{tenant.get()}{version}".encode())

    async def keys(_: Query) -> list[str]:
        return ["1"]

    async def authenticate(request: Request) -> Caller:
        tenant.set(name := request.headers["org"])
        return Caller("ann", tenant=name if told == "tenant" else None, claims={"org": name} if told == "claim" else {})

    if told != "claim":
        event.listen(Session, "after_begin", listener := lambda *_: None)
        request.addfinalizer(lambda: event.remove(Session, "after_begin", listener))
    rows = CachedRows(f"files-{uuid7()}", load, keys, is_public=told == "public")
    reader = CacheReader(rows, redis, reads_of(database))
    router = APIRouter(route_class=ServiceRoute, dependencies=[authenticated_by(authenticate)])

    @router.get("/")
    async def read(reading: CurrentReading, files: Annotated[CacheReader, cached(rows)]) -> Response:
        return Response(await files.read(reading, "1") + (b"!" if reading.served_by == "cache" else b""))

    async with _http(router, database, settings().token, Readers({rows.name: reader})).application() as api:
        seen = [(await exchange(api, "GET", "/", {"org": name}, b""))[1]["body"] for name in "abab"]
        await reader.announce("1", version := 2, database.cluster.timeline)
        seen += [(await exchange(api, "GET", "/", {"org": name}, b""))[1]["body"] for name in "ab"]
    expected = {"nothing": b"a1 b1 a1 b1 a2 b2", "public": b"a1 a1! a1! a1! a2 a2!"}
    assert b" ".join(seen) == expected.get(told, b"a1 b1 a1! b1! a2 b2")
    if reader._filling:
        await reader._filling
