"""What `verify` waits for, what it says meanwhile, and that primary and replica are compared at the same moment."""

import asyncio
import subprocess
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator
from contextlib import asynccontextmanager, contextmanager
from dataclasses import replace
from datetime import timedelta
from functools import partial
from types import SimpleNamespace

import asyncpg
import pytest

from outside.waiting import eventually
from quicksand.base.errors import StackError
from quicksand.clients import broker, database
from quicksand.clients.addresses import Addresses
from quicksand.runtimes.native import NativeStack
from quicksand.runtimes.native.postgres import REPLICA, binaries
from quicksand.verify import quiescence, replication
from quicksand.verify.quiescence import Sample, take_sample, wait
from quicksand.verify.replication import differences
from shop.demo.stories import Stage
from tools.verify.world import World, harmed

pytest_plugins = ("tools.verify.fixtures",)
STEPS = 100


@asynccontextmanager
async def sampler(addresses: Addresses) -> AsyncIterator[Callable[[], Awaitable[Sample]]]:
    """Takes samples of the stack."""
    async with database.connect(addresses) as databases, broker.connect(addresses) as queues:
        yield partial(take_sample, databases.primary, queues)


@contextmanager
def replay_paused(stack: NativeStack) -> Iterator[None]:
    """The replica receives and keeps what the primary writes, but shows nothing of it."""
    socket, port = stack.layout.postgres_socket(REPLICA), stack.ports[REPLICA]

    def tell(function: str) -> None:
        where = ["-h", str(socket), "-p", str(port), "-U", "postgres"]
        command = [str(binaries() / "psql"), *where, "-c", f"SELECT {function}()"]
        subprocess.run(command, check=True, stdout=subprocess.DEVNULL)

    tell("pg_wal_replay_pause")
    try:
        yield
    finally:
        tell("pg_wal_replay_resume")


async def test_an_order_on_its_way_is_waited_for(
    world: World, stage: Stage, capsys: pytest.CaptureFixture[str]
) -> None:
    async with sampler(world.addresses) as sampling:
        with world.stack.frozen("payment"):
            order = await stage.shop.place({"qs-test-concert-floor": 1}, "tok_ok")
            sample, on_its_way = await wait(sampling, 1.5)
        await stage.shop.wait_until(order, "confirmed")
        _, at_its_end = await wait(sampling, 20)
    assert not on_its_way.ok
    assert sample.waiting["pending orders"] == sample.undelivered == 1
    assert "pending orders: 1" in capsys.readouterr().err.splitlines()[0]
    assert at_its_end.ok


@pytest.mark.usefixtures("quickly")
async def test_a_lost_message_is_not_waited_for_without_end(world: World) -> None:
    event = f"subject = '{world.paid}' AND type = 'order.confirmed.v1'"
    with harmed(world.stack, "notifications", "inbox", event, f"DELETE FROM inbox WHERE {event}"):  # noqa: S608  our own
        report = await world.check()
    assert report.of(0).ok
    assert report.of(10).counts["lost"] == 1


@pytest.mark.usefixtures("quickly")
async def test_an_event_in_a_queue_is_not_lost_and_hides_no_loss(world: World, stage: Stage) -> None:
    event = f"subject = '{world.paid}' AND type = 'order.confirmed.v1'"
    with world.stack.frozen("payment"):
        order = await stage.shop.place({"qs-test-concert-floor": 1}, "tok_ok")
        async with broker.connect(world.addresses) as queues:  # `quickly` does not wait for the broker's statistics
            await eventually(
                queues.held, lambda held: {queue.partition(".")[0] for queue in held} == {"orders/payment"}
            )
        with pytest.raises(StackError, match=r"cannot decide yet.*missing deliveries"):
            await world.check(wait_seconds=0)
        with harmed(world.stack, "notifications", "inbox", event, f"DELETE FROM inbox WHERE {event}"):  # noqa: S608  our own
            report = await world.check(wait_seconds=0)
    await stage.chains.complete(order)
    assert [*report.of(10).findings] == ["notification never received order.confirmed.v1"]
    assert report.of(10).counts["lost"] == 1 <= report.of(10).counts["in flight"]


@pytest.mark.parametrize(
    ("backlogs", "seconds", "is_quiescent", "is_working"),
    [
        pytest.param([(n, 0) for n in range(200, -1, -1)], None, True, False, id="it shrinks"),
        pytest.param(
            [(n, 99 - n) for n in range(99, -1, -1)] + [(0, 0)], None, True, False, id="events become effects"
        ),
        pytest.param([(0, n) for n in range(200, -1, -1)], 60, False, True, id="a timeout"),
        pytest.param([(0, 3), (0, 4)] * 100, None, False, True, id="steady traffic"),
        pytest.param([(0, 4), (0, 3)], None, False, False, id="stuck"),
    ],
)
async def test_a_backlog_is_waited_for_while_it_shrinks(monkeypatch, backlogs, seconds, is_quiescent, is_working):
    taken = []

    async def sampling():
        queued, effects = backlogs[min(len(taken), len(backlogs) - 1)]
        taken.append(Sample({quiescence.QUEUED: queued, "open effects": effects}, 0, 0, 0))
        return taken[-1]

    monkeypatch.setattr(quiescence, "INTERVAL_SECONDS", 0)
    monkeypatch.setattr(quiescence, "time", SimpleNamespace(monotonic=lambda: len(taken)))  # a sample each second
    sample, result = await wait(sampling, seconds)
    assert (result.ok, sample.is_working) == (is_quiescent, is_working)


@pytest.mark.usefixtures("quickly")
async def test_a_replica_that_shows_nothing_new_is_red(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(replication, "REPLAY_SECONDS", 0.5)
    with replay_paused(world.stack):
        world.stack.sql("UPDATE products SET version = version + 1", "orders")
        report = await world.check()
    assert not report.of(8).ok
    assert report.of(8).counts["behind"] == 3
    assert (await world.check()).ok


@pytest.mark.parametrize("table", ["TABLE seats (plan json, place point, row text)", "UNLOGGED TABLE seats (id int)"])
async def test_any_table_can_be_compared(world: World, table: str) -> None:
    world.stack.sql(f"SET ROLE order_owner; CREATE {table}; INSERT INTO seats DEFAULT VALUES", "orders")
    try:
        async with database.connect(world.addresses) as databases:
            assert (await replication.check_replica(databases)).ok
    finally:
        world.stack.sql("DROP TABLE seats", "orders")


async def test_commits_that_do_not_wait_for_the_log_are_no_difference(world: World) -> None:
    write = "UPDATE partitions SET generation = generation + $1 FROM set_config('synchronous_commit', 'off', true)"
    writer = await asyncpg.connect(world.stack.dsn("order_owner", "orders"))

    async def restless() -> None:
        for _ in range(STEPS):
            await writer.execute(write, 1)
            await asyncio.sleep(0.01)
        await writer.execute(write, -STEPS)

    async with database.connect(world.addresses) as databases:
        result, _ = await asyncio.gather(replication.check_replica(databases), restless())
    await writer.close()
    assert result.ok


def test_differences_between_primary_and_replica_are_named_by_table() -> None:
    ours = {"same": (3, 7), "fewer": (3, 7), "other": (3, 7), "gone": (0, 0)}
    theirs = {"same": (3, 7), "fewer": (2, 5), "other": (3, 8), "new": (0, 0)}
    assert differences("orders", ours, theirs) == [
        "orders.fewer: 3 rows on the primary, 2 on the replica",
        "orders.gone is only on the primary",
        "orders.new is only on the replica",
        "orders.other: 3 rows each, but with different contents",
    ]


async def test_what_was_published_lately_is_compared_and_what_may_be_dropped_is_not(world: World) -> None:
    async with database.connect(world.addresses) as databases:
        since = await database.kept_since(databases.primary)
        today = await databases.primary["order"].fetchval(database.TODAY)
    assert since < database.first_id_of_day(today) < world.paid
    assert world.paid < database.first_id_of_day(today + timedelta(days=2))


async def test_a_failover_that_is_under_way_is_waited_for(world: World) -> None:
    ended = 0
    host, port = world.addresses.postgres_primary.split(":")

    async def end_the_first(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        nonlocal ended
        if not ended:  # as HAProxy does while it knows no primary
            ended += 1
            writer.close()
            return
        answers, server = await asyncio.open_connection(host, port)
        await asyncio.gather(pipe(reader, server), pipe(answers, writer))

    async def pipe(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        while chunk := await reader.read(65536):
            writer.write(chunk)
        writer.close()

    async with await asyncio.start_server(end_the_first, "127.0.0.1", 0) as server:
        between = f"127.0.0.1:{server.sockets[0].getsockname()[1]}"
        async with database.connect(replace(world.addresses, postgres_primary=between)) as databases:
            assert await databases.primary["order"].fetchval(database.TODAY)
    assert ended == 1


@pytest.mark.long
async def test_under_steady_traffic_verify_cannot_decide(world: World, stage: Stage) -> None:
    checking = asyncio.create_task(world.check(wait_seconds=3))
    while not checking.done():
        await stage.chains.complete(await stage.shop.place({"qs-test-concert-floor": 1}, "tok_declined"))
    with pytest.raises(StackError, match="cannot decide yet"):
        await checking
    assert (await world.check()).ok
