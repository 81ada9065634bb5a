"""In every queue of the chassis, healthy items complete behind any number of items that always fail or hang.

An adapter runs the queue's production loop with short timeouts. Waiting is measured in attempts at bad items, so the
machine's speed does not matter.
"""

import asyncio
import time
from contextlib import AsyncExitStack
from datetime import UTC, datetime, timedelta
from uuid import UUID

import pytest
import structlog
from chassis_calls import Call, start
from chassis_kit import Lost, Note, Noted, Thing, contract_of, envelope, eventually, make, reads_of

from chassis.cache import redis
from chassis.cache.cache import CachedRows, CacheReader
from chassis.cache.part import Announcer
from chassis.data.ids import uuid7
from chassis.effects import Effect, request
from chassis.http.admission import Admission
from chassis.http.part import create_api
from chassis.messaging import Consumer, emit
from chassis.messaging.consuming.handling import put_aside
from chassis.messaging.parked.parking import outcome_of
from chassis.messaging.parked.retries import Retries
from chassis.messaging.publishing.relay import Relay
from chassis.runtime import Shared
from chassis.runtime.health import Health
from chassis.timers import Timer, Timers, schedule
from chassis.timers.table import StoredTimer
from chassis.webhooks import Delivery, StandardSender, WebhookSettings, sign, webhook_router

HEALTHY = 5  # items of each round
ROUNDS = 2  # the first meets untried bad items, the second also their retries
TIMEOUT_SECONDS = 0.1


class Queue(AsyncExitStack):
    """An adapter has `start`, and `add` for so many items of a word, "good" or "bad"."""

    allowed = 50  # attempts at bad items while a round's healthy ones wait

    def __init__(self, fault, **fixtures):
        super().__init__()
        vars(self).update(fixtures)
        self.hangs = fault == "hang"
        self.bad_attempts = self.bad_attempts_at_last_good = 0

    def count(self, word):
        if word == "bad":
            self.bad_attempts += 1
        else:
            self.bad_attempts_at_last_good = self.bad_attempts

    async def attempt(self, word):
        self.count(word)
        if word == "bad":
            if self.hangs:
                await asyncio.Event().wait()
            raise LookupError("a bad item")

    async def handle(self, word, transaction):
        await self.attempt(word)
        transaction.session.add(Note(subject=uuid7(), word=word))

    async def completed(self):
        return await self.sql.fetchval("SELECT count(*) FROM notes")

    def spawn(self, *coroutines):
        tasks = [asyncio.create_task(each) for each in coroutines]
        self.push_async_callback(asyncio.wait, tasks)
        self.callback(lambda: [task.cancel() for task in tasks])

    def run(self, loop):
        loop.interval_seconds = loop.backoff_cap_seconds = 0.02
        self.spawn(loop.run())
        self.push_async_callback(loop.end)

    def shared(self, *more):
        shared = Shared()
        for each in (self.database, *more):
            shared.put(each)
        return shared


class Outbox(Queue):
    """An attempt is a message. The broker returns a bad event, or its confirm is withheld.

    RabbitMQ withholds the confirms of a whole queue, so events that hang have a partition of their own.
    """

    async def start(self):
        publish = self.publisher.publish

        async def publishing(message, **options):
            word = "bad" if Lost.type in message.routing_key else "good"
            if self.hangs:
                await self.attempt(word)
            else:
                self.count(word)
            await publish(message, **options)

        self.patch.setattr(self.publisher, "publish", publishing)
        relay = Relay(contract_of(self.broker.name), self.database, self.publisher)
        relay.block_seconds = relay.flag_seconds = TIMEOUT_SECONDS
        if self.hangs:
            relay.confirm_seconds = 3 * TIMEOUT_SECONDS
        self.run(relay.loop)

    async def add(self, word, count):
        async with self.database.transaction("consumer") as transaction:
            for _ in range(count):
                thing = make(transaction, partition=int(self.hangs and word == "bad"))
                emit(transaction, thing, (Lost if word == "bad" else Noted)(subject=thing.id))

    async def completed(self):
        return await self.sql.fetchval("SELECT count(published_at) FROM outbox")


class Say(Effect, kind="say"):
    word: str


class EffectQueue(Queue):
    """The bad effects are one tenant's. Otherwise a thousand failures in a row are an outage."""

    allowed = 200  # 32 calls run at once, and retries have a reserve of 50

    async def start(self):
        call = Call(timeout_seconds=TIMEOUT_SECONDS)
        call.effect, call.perform = Say, self.perform
        await self.enter_async_context(start(self.database, call, self.settings()))

    async def perform(self, effect, _):
        await self.attempt(effect.word)
        return effect.word

    async def add(self, word, count):
        async with self.database.transaction("consumer") as transaction:
            for _ in range(count):
                request(transaction, make(transaction), Say(word=word), tenant=word)


class RetryQueue(Queue):
    """All events were set aside with the same error."""

    async def start(self):
        self.patch.setattr("chassis.messaging.parked.retries.STEP_SECONDS", 0.02)
        consumer = Consumer(contract_of("alone"), Thing, timeout_seconds=0.01)
        consumer.on(Noted)(lambda event, transaction: self.handle(event.word, transaction))
        self.retries = Retries(consumer, self.database)
        self.retries.max_backoff_seconds = 0
        self.run(self.retries.loop)

    async def add(self, word, count):
        outcome = outcome_of(TimeoutError() if self.hangs else LookupError())
        async with self.database.transaction("parking") as transaction:
            for _ in range(count):
                await put_aside(transaction, envelope(word=word), outcome)
        self.retries.loop.wake()


class Alarm(Timer, kind="alarm"):
    word: str


class TimerQueue(Queue):
    async def start(self):
        async with self.database.engines["primary"].begin() as connection:
            await connection.run_sync(StoredTimer.__table__.create)
        self.push_async_callback(self.sql.execute, "DROP TABLE timers")
        timers = Timers(Thing, timeout_seconds=0.01)  # a healthy handler does not wait
        timers.on(Alarm)(lambda alarm, _, transaction: self.handle(alarm.word, transaction))
        timers.firing.min_backoff_seconds = timers.firing.max_backoff_seconds = 0
        timers.join(self.shared())
        self.run(timers.loops[0])

    async def add(self, word, count):
        async with self.database.transaction("consumer") as transaction:
            for _ in range(count):
                schedule(transaction, make(transaction), Alarm(word=word), after=timedelta(0))


class WebhookQueue(Queue, StandardSender):
    """The sender retries at once. It calls the ASGI application, because 2,000 sockets exceed the usual limit."""

    name, secret = "eager", "whsec_" + "QUJD" * 8

    async def start(self):
        self.patch.setattr("chassis.webhooks.route.HANDLE_SECONDS", 300)
        self.patch.setattr("chassis.webhooks.slots.Slots.slice_seconds", 0.5 if self.hangs else 300)
        self.created = datetime.now(UTC)
        settings = WebhookSettings(secret=self.secret)
        router = webhook_router("/", settings, self, lambda sent, transaction: self.handle(sent.type, transaction))
        self.api = create_api(self.shared(Health("127.0.0.1", 0), Admission()), [router])

    def read(self, headers, body):
        return Delivery(headers["webhook-id"], self.created, body.decode(), UUID(headers["webhook-id"]), {})

    async def add(self, word, count):
        self.spawn(*(self.deliver(word.encode()) for _ in range(count)))

    async def deliver(self, body):
        headers = sign(self.secret, str(uuid7()), time.time(), body)
        scope = {"type": "http", "method": "POST", "path": "/", "query_string": b""}
        scope["headers"] = [(name.encode(), value.encode()) for name, value in headers.items()]
        statuses = set()

        async def receive():
            return {"type": "http.request", "body": body}

        async def send(message):
            statuses.add(message.get("status"))

        while 200 not in statuses and not asyncio.current_task().cancelling():
            await self.api({**scope, "state": {}}, receive, send)
            await asyncio.sleep(0)


class InvalidationQueue(Queue):
    """A bad key holds a foreign value, on which the script fails. Redis cannot hang for one key, so its client does."""

    async def start(self):
        self.redis = redis.Redis(self.settings(redis_timeout_seconds=2 * TIMEOUT_SECONDS).redis)
        self.push_async_callback(self.redis.close)
        self.added, run = 0, redis._run

        async def running(client, script, words, keys):
            if (word := words[0].rpartition(" ")[2]) in ("good", "bad"):
                self.count(word)
            if word == "bad":
                await (asyncio.Event().wait() if self.hangs else client.set(words[0], "foreign", ex=60))
            return await run(client, script, words, keys)

        self.patch.setattr(redis, "_run", running)
        cache = CacheReader(CachedRows("starved", None, None), self.redis, reads_of(self.database))
        self.run(Announcer(self.database, {"starved": cache}).announcing)

    async def add(self, word, count):
        insert = "INSERT INTO invalidations (cache, key, version) SELECT 'starved', unnest($1::text[]), 1"
        await self.sql.execute(insert, [f"{uuid7()} {word}" for _ in range(count)])
        self.added += count * (word == "good")

    async def completed(self):
        return self.added - await self.sql.fetchval("SELECT count(*) FROM invalidations WHERE key LIKE '% good'")


QUEUES = {
    "outbox": Outbox,
    "effects": EffectQueue,
    "retries": RetryQueue,
    "timers": TimerQueue,
    "webhooks": WebhookQueue,
    "invalidations": InvalidationQueue,
}


@pytest.fixture
def servers(database, sql, settings, broker, publisher, queue):
    return {"database": database, "sql": sql, "settings": settings, "broker": broker, "publisher": publisher}


@pytest.fixture(params=QUEUES)
async def any_queue(request, fault, servers, monkeypatch):
    with structlog.testing.capture_logs():  # rendering the tracebacks would take most of the time
        async with QUEUES[request.param](fault, patch=monkeypatch, **servers) as queue:
            await queue.start()
            yield queue


@pytest.mark.parametrize("bad", [1, 20, 1000])
@pytest.mark.parametrize("fault", ["fail", "hang"])
async def test_healthy_items_complete_behind_bad_ones(any_queue, bad):
    queue = any_queue

    async def has_begun():
        return queue.bad_attempts

    async def has_completed():
        return await queue.completed() == wanted

    await queue.add("bad", bad)
    await eventually(has_begun)
    wanted = 0
    for _ in range(ROUNDS):
        await queue.add("good", HEALTHY)
        wanted, before = wanted + HEALTHY, queue.bad_attempts
        await eventually(has_completed)
        assert queue.bad_attempts_at_last_good - before <= queue.allowed
