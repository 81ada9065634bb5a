"""A cancellation or a stall at any `await` of a main path leaves nothing behind.

Each path runs once for each of its awaits, including those of the tasks that it starts, and is interrupted there.
"""

import asyncio
import itertools
from collections.abc import Awaitable, Callable, Coroutine
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from chassis_calls import Call, ask, leased
from chassis_kit import (
    EMPTY,
    PATIENCE_SECONDS,
    Note,
    Noted,
    Sql,
    Thing,
    connected,
    contract_of,
    envelope,
    eventually,
    make,
    reads_of,
)
from chassis_wire import Wire
from sqlalchemy import func, select
from sqlalchemy.exc import DBAPIError
from starlette.responses import Response

from chassis.data import Cause, Changes, Database, DatabaseSettings, Transaction
from chassis.data.consistency import ANYTHING
from chassis.data.database import unavailable
from chassis.data.ids import uuid7
from chassis.data.reading import Reading
from chassis.effects.results import Result, Results
from chassis.http.attempts import Attempts
from chassis.http.bodies import JsonRequest
from chassis.http.commands import Command, transact
from chassis.http.idempotency import Key
from chassis.http.routes import run_alone
from chassis.messaging.consuming.handling import Consumer
from chassis.messaging.consuming.processing import Processor
from chassis.messaging.publishing.outbox import emit
from chassis.messaging.publishing.relay import Relay

Run = Callable[[], Coroutine[Any, Any, object]]
STALL_SECONDS = (6, 3)  # longer than every timeout of a path; then, longer than SQLAlchemy waits for a close
BUSY = """
    SELECT array_agg(state || ': ' || query) FROM pg_stat_activity WHERE datname = current_database()
    AND backend_type = 'client backend' AND pid <> pg_backend_pid() AND state <> 'idle'
"""
WRITTEN = """
    SELECT (SELECT count(*) FROM things), (SELECT count(*) FROM notes), (SELECT count(*) FROM inbox),
           (SELECT count(*) FROM outbox), (SELECT count(published_at) FROM outbox), (SELECT count(*) FROM parked),
           (SELECT count(*) FROM idempotency), (SELECT count(status) FROM idempotency),
           (SELECT count(done_at) FROM effects)
"""


def new_key() -> Key:
    return Key("somebody", "POST /", str(uuid7()), uuid7(), b"")


async def endpoint(changes: Changes) -> Response:
    await changes.find(Thing, [uuid7()])
    make(changes, "word")
    return Response()


# Each path prepares its input, and returns a call that may be repeated and takes effect once.


async def command(database: Database) -> Run:
    attempts = Attempts(JsonRequest({"type": "http"}), lambda request: endpoint(request.state.changes), yields=False)
    return partial(run_alone, attempts, database, Cause.new(), new_key())


async def shared_commit(database: Database) -> Run:
    keys = [new_key(), new_key()]

    async def run() -> None:
        commands = [Command(key, Cause.new(), endpoint) for key in keys]
        assert await transact(database, commands) == []
        for error in [each.response.exception() for each in commands]:
            if error is not None:
                raise error

    return run


async def query(database: Database) -> Run:
    async def read(reading: Reading) -> None:
        async with reading.session() as query:
            assert await query.get(Thing, uuid7()) is None  # by the driver
            assert await query.scalar(select(func.count()).select_from(Thing)) == 0  # by SQLAlchemy

    reads = reads_of(database)
    assert reads.replica is not None
    reads.replica.avoid = None  # so it begins in the replica's pool, with a timeout
    return partial(reads.run, ANYTHING, read)


async def first_query(database: Database) -> Run:
    for engine in database.engines.values():
        await engine.dispose()  # so it has to connect
    return await query(database)


async def disconnect(database: Database) -> None:
    """Leave a closed connection in each pool, as a failover does. The next checkout has to replace it."""
    for pool in database.engines:
        async with database.query(pool) as query:
            driver = await query.driver()
        driver.terminate()


async def query_after_disconnect(database: Database) -> Run:
    await disconnect(database)
    return await query(database)


async def command_after_disconnect(database: Database) -> Run:
    await disconnect(database)
    return await command(database)


async def rollback(database: Database) -> Run:
    async def run() -> None:
        with suppress(LookupError):
            async with database.transaction("test") as transaction:
                make(transaction, "word")
                await transaction.prepare()
                raise LookupError

    return run


async def disconnect_in_transaction(database: Database) -> Run:
    async def run() -> None:
        with suppress(DBAPIError):
            async with database.transaction("test") as transaction:
                make(transaction, "word")
                await transaction.prepare()
                transaction.access.driver.terminate()
                await transaction.find(Thing, [uuid7()])

    return run


async def handler_with_session(database: Database) -> Run:
    consumer = Consumer(contract_of("alone"), Thing)

    @consumer.on(Noted)
    async def note(event: Noted, transaction: Transaction) -> None:
        thing = transaction.create(Thing(id=event.subject, partition=0))
        emit(transaction, thing, event)
        transaction.session.add(Note(subject=event.subject, word=event.word))

    return partial(Processor(consumer, database).process, [envelope()])


async def consumer_batch(database: Database) -> Run:
    consumer = Consumer(contract_of("alone"), Thing)
    async with database.transaction("test") as transaction:
        id_ = make(transaction).id

    @consumer.on(Noted)
    async def note(event: Noted, changes: Changes) -> None:
        thing = await changes.locked_or_draft(Thing, event.subject)
        emit(changes, thing if changes.has(thing) else changes.create(thing), event)

    return partial(Processor(consumer, database).process, [envelope(id_), envelope()])


class Confirming:
    """A publisher whose broker confirms everything."""

    async def ready(self) -> None:
        await asyncio.sleep(0)

    async def publish(self, *_: object, **__: object) -> None:
        await asyncio.sleep(0)

    async def check(self) -> None:
        pass

    def fail(self) -> None:
        pass


async def relay_pass(database: Database) -> Run:
    async with database.transaction("test") as transaction:
        make(transaction, "one", "two")
    publisher: Any = Confirming()
    return Relay(contract_of("alone"), database, publisher).publish


async def relay_from_memory(database: Database) -> Run:
    publisher: Any = Confirming()
    database.listeners.clear()
    relay = Relay(contract_of("alone"), database, publisher)
    async with database.transaction("test") as transaction:
        make(transaction, "one")
        make(transaction, "two")

    async def run() -> None:
        await relay.publish_handed_over()
        await relay.publish()  # flags them, or publishes again what an interrupted flag has left

    return run


async def effect_outcome(database: Database) -> Run:
    await ask(database, count=1)
    results = Results(database, {"call": Call()}, Thing)
    for attempt in await leased(database, 1):
        results.add(Result(attempt, "ok"))
    return results.step


class SweepLoop(asyncio.SelectorEventLoop):
    """Calls `at_await` whenever a task that was started while it is set suspends. Its clock can skip ahead."""

    skipped_seconds = 0.0
    at_await: Callable[[], None] | None = None

    def __init__(self) -> None:
        super().__init__()
        self.watched: list[asyncio.Task[Any]] = []

    def time(self) -> float:
        return super().time() + self.skipped_seconds

    def create_task(self, coro: Any, **options: Any) -> asyncio.Task[Any]:
        name = getattr(coro, "__qualname__", "")
        if self.at_await is None or name.startswith(("Wire.", "BaseSelectorEventLoop.")):
            return super().create_task(coro, **options)
        options["name"] = f"{coro.cr_frame.f_globals['__name__']} {name}"
        self.watched.append(super().create_task(Watched(coro, self), **options))
        return self.watched[-1]


class Watched(Coroutine[Any, Any, Any]):
    """A task's coroutine that tells the loop each time it suspends."""

    def __init__(self, coro: Coroutine[Any, Any, Any], loop: SweepLoop) -> None:
        self._coro, self._loop = coro, loop

    def send(self, value: Any) -> Any:
        return self._suspended(self._coro.send(value))

    def throw(self, *error: Any) -> Any:
        return self._suspended(self._coro.throw(*error))

    def close(self) -> None:
        self._coro.close()

    def __await__(self) -> Any:
        raise NotImplementedError("only its task runs it")

    def _suspended(self, awaited: Any) -> Any:
        if self._loop.at_await is not None:
            self._loop.at_await()
        return awaited


class Sweep:
    """Interrupts one path at each of its awaits."""

    def __init__(self, loop: SweepLoop, database: Database, wire: Wire, sql: Sql) -> None:
        self.loop, self.database, self.wire, self.sql = loop, database, wire, sql

    async def all_awaits(self, path: Callable[[Database], Awaitable[Run]], how: str) -> int:
        """Returns how many there were."""
        await self.sql.execute(EMPTY)
        run = await path(self.database)
        nothing = await self.sql.fetchrow(WRITTEN)
        await run()
        whole = await self.sql.fetchrow(WRITTEN)
        for number in itertools.count(1):
            await self.sql.execute(EMPTY)
            run = await path(self.database)
            try:
                reached, succeeded = await self.interrupted(run, how, number)
                await self.check_clean()
                assert await self.sql.fetchrow(WRITTEN) in ([whole] if succeeded else [nothing, whole])
                await run()
                assert await self.sql.fetchrow(WRITTEN) == whole
            except Exception as error:
                error.add_note(f"after {how} at await {number}")
                raise
            if not reached:
                break
        return number - 1

    async def interrupted(self, run: Run, how: str, number: int) -> tuple[bool, bool]:
        """Returns whether the path has so many awaits, and whether it has succeeded."""
        awaits, reached = itertools.count(1), self.loop.create_future()

        def at_await() -> None:
            count = next(awaits)
            if count == number:
                reached.set_result(None)
                if how == "stall":
                    self.wire.stop()
            if (how == "cancel" and count == number) or (how == "cancel twice" and count in (number, number + 1)):
                self.loop.call_soon(task.cancel)

        self.loop.watched.clear()
        self.loop.at_await = at_await
        task = self.loop.create_task(run())
        left: list[str] = []
        task.add_done_callback(lambda _: left.extend(self.running("chassis.")))
        await asyncio.wait([task, reached], return_when=asyncio.FIRST_COMPLETED)
        if how == "stall" and reached.done():
            await self.stall()
        await asyncio.wait([task], timeout=PATIENCE_SECONDS)
        self.loop.at_await = None
        assert task.done(), "the path hangs"
        # The return of a connection to its pool is shielded, and so outlives a cancelled caller.
        assert not [name for name in left if not name.endswith(" call_sync")], "the path has ended before its tasks"
        error = asyncio.CancelledError() if task.cancelled() else task.exception()
        if isinstance(error, Exception) and not (unavailable(error) or isinstance(error, TimeoutError)):
            raise error  # a request would get 500
        assert task.cancelled() == (reached.done() and how != "stall")
        return reached.done(), error is None

    async def stall(self) -> None:
        """Let the path run into the silent server, and let all its timeouts expire. Then the server responds again."""
        for seconds in (*STALL_SECONDS, 0):
            for _ in range(50):
                await asyncio.sleep(0)
            self.loop.skipped_seconds += seconds
        self.wire.resume()

    def running(self, module: str = "") -> list[str]:
        return [task.get_name() for task in self.loop.watched if not task.done() and task.get_name().startswith(module)]

    async def check_clean(self) -> None:
        async def quiet() -> bool:
            return not self.running() and not await self.sql.fetchval(BUSY)

        await eventually(quiet)
        for engine in self.database.engines.values():
            assert (engine.pool.checkedout(), engine.pool._turns._value) == (0, engine.pool.size())


@pytest.mark.parametrize("how", ["cancel", "cancel twice", "stall"])
@pytest.mark.parametrize(
    "path",
    [
        command,
        shared_commit,
        query,
        first_query,
        query_after_disconnect,
        command_after_disconnect,
        rollback,
        disconnect_in_transaction,
        handler_with_session,
        consumer_batch,
        relay_pass,
        relay_from_memory,
        effect_outcome,
    ],
)
def test_an_interruption_at_any_await_leaves_nothing_behind(
    lone_settings: DatabaseSettings, tmp_path: Path, path: Callable[[Database], Awaitable[Run]], how: str
) -> None:
    ((host, port),) = lone_settings.nodes
    name = f".s.PGSQL.{port}"
    listen = partial(asyncio.start_unix_server, path=tmp_path / name)
    unix, tcp = partial(asyncio.open_unix_connection, f"{host}/{name}"), partial(asyncio.open_connection, host, port)
    loop = SweepLoop()

    async def sweep() -> int:
        database = Database(lone_settings.model_copy(update={"hosts": f"{tmp_path}:{port}"}))
        async with connected(lone_settings) as sql, Wire(listen, unix if host.startswith("/") else tcp) as wire:
            try:
                return await Sweep(loop, database, wire, sql).all_awaits(path, how)
            finally:
                wire.resume()
                await database.close()

    with asyncio.Runner(loop_factory=lambda: loop) as runner:
        assert runner.run(sweep()) >= 4
