"""The first line of `doctor` says what fails, whether or not it knows why. After the repair it is quiet again."""

import asyncio
import re
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, contextmanager
from uuid import uuid4

import asyncpg
import pytest

from faults.system import SKUS, System
from oncall import typed
from outside.disks import small_disk
from outside.shop import fresh
from outside.waiting import eventually

SECONDS = 150.0
ORDERS_FAIL = r"broken   requests: \d+ of the last \d+ (POST )?requests to (POST /orders|order) failed with 5xx; "


async def says(system: System, pattern: str, status: int = 1) -> None:
    """Wait until the output begins with this."""
    done = await eventually(
        lambda: typed.run(system.stack, "quicksand doctor"),
        lambda done: done.status == status and bool(re.match(pattern, done.said)),
        seconds=SECONDS,
        poll_seconds=4.0,
    )
    print(f"\n{done.said}")


async def healthy(system: System) -> None:
    await says(system, r"(warning.*\n)*nothing was found to be broken", 0)


@asynccontextmanager
async def customers(system: System) -> AsyncIterator[None]:
    """Inside, one order a second arrives, whatever happens to it."""

    async def arrive() -> None:
        while True:
            group.create_task(system.shop.place(fresh("customer"), {SKUS[0]: 1}))
            await asyncio.sleep(1)

    async with asyncio.TaskGroup() as group:
        arrivals = group.create_task(arrive())
        yield
        arrivals.cancel()


@contextmanager
def before_insert(system: System, table: str, statement: str) -> Iterator[None]:
    function = f"CREATE FUNCTION fault() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN {statement}; RETURN NEW; END $$"
    trigger = f"CREATE TRIGGER fault BEFORE INSERT ON {table} FOR EACH ROW EXECUTE FUNCTION fault()"
    system.stack.sql(f"{function}; {trigger}", "orders")
    try:
        yield
    finally:
        system.stack.sql("DROP FUNCTION fault CASCADE", "orders")


async def test_an_idle_stack_is_healthy_only_while_it_can_be_measured(system: System) -> None:
    done = await typed.run(system.stack, "quicksand doctor")
    assert done.status == 0, done.said
    await system.gone("prometheus")
    await says(system, r"(?s)health unknown: there are no metrics of requests(?!.*nothing was found)", 2)
    await system.ready("prometheus")
    await healthy(system)


async def test_an_outage_with_an_unknown_cause_is_not_blamed_on_another_fault(system: System) -> None:
    async with customers(system):
        await system.gone("redis")
        with before_insert(system, "orders", "RAISE serialization_failure"):
            await says(system, ORDERS_FAIL + "the cause is unknown")
        await system.ready("redis")
        await healthy(system)


async def test_an_exhausted_pool(system: System) -> None:
    slow = "WHILE pg_sequence_last_value('repaired') IS NULL LOOP PERFORM pg_sleep(0.2); END LOOP"
    system.stack.sql("CREATE SEQUENCE repaired; GRANT USAGE ON repaired TO order_app", "orders")
    await asyncio.to_thread(system.stack.up, settings={"order": {"QS_DATABASE_POOL_SIZE": "2"}})
    async with customers(system):
        with before_insert(system, "stock", slow):
            hanging = asyncio.gather(*(system.shop.stock_up() for _ in range(2)), return_exceptions=True)
            try:
                await says(system, ORDERS_FAIL + r"likely cause: order: its connection pool '\w+' is exhausted")
            finally:
                system.stack.sql("SELECT nextval('repaired')", "orders")
                await hanging
        await healthy(system)
    system.stack.sql("DROP SEQUENCE repaired", "orders")
    await asyncio.to_thread(system.stack.up)


async def test_an_event_that_the_broker_rejects(system: System) -> None:
    """As a release that was rolled back leaves it."""
    id_ = uuid4()
    columns = "id, shard, type, subject, sequence, data, correlation_id"
    values = f"'{id_}', 0, 'order.gifted.v1', '{id_}', 1, '{{}}', '{id_}'"
    system.stack.sql(f"INSERT INTO outbox ({columns}) VALUES ({values})", "orders")  # noqa: S608  our own values
    await says(system, f"broken   orders: 1 stuck .*rejects order.gifted.v1 of order {id_}.*outbox list order")
    dropped = await typed.run(system.stack, f"quicksand outbox drop order {id_}")
    assert dropped.status == 0, dropped.said
    await healthy(system)


async def test_a_stopped_consumer(system: System) -> None:
    await system.gone("notification")
    await system.shop.placed(fresh("customer"), {SKUS[0]: 1})
    await says(system, "broken   orders: .*likely cause: notification: is stopped")
    await system.ready("notification")
    await healthy(system)


@pytest.mark.parametrize(
    ("rejected", "symptom"),
    [("Sender", "the effect 'mail' keeps failing"), ("Recipient", r"\d+ of the last \d+ emails failed for good")],
    ids=["sender", "recipient"],
)
async def test_every_email_fails(system: System, rejected: str, symptom: str) -> None:
    chaos = f"{system.stack.addresses['MAILSINK_URL']}/api/v1/chaos"
    async with customers(system):
        await system.session.put(chaos, json={rejected: {"ErrorCode": 550, "Probability": 100}}, raise_for_status=True)
        await says(system, f"broken   notification: {symptom}.*; cause: .*550")
        await system.session.put(chaos, json={}, raise_for_status=True)
        await healthy(system)


async def test_a_full_backup_disk(system: System) -> None:
    assert (await typed.run(system.stack, "quicksand backup")).status == 0
    with small_disk(system.stack.layout.backups, 1):
        done = await typed.run(system.stack, "quicksand backup")
        assert (done.status, "is full: free space" in done.said) == (1, True), done.said
        await says(system, "broken   backups: the last backup failed; cause: the repository's disk is full")
    await healthy(system)


async def test_a_snapshot_on_the_standby_is_named(system: System) -> None:
    stack = system.stack
    standby = {"host": "127.0.0.1", "port": stack.ports[stack.nodes[1]]}
    report = await asyncpg.connect(stack.dsn("verifier", "payments"), **standby)
    try:
        await report.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1")
        pid = report.get_server_pid()
        async with customers(system):
            await says(system, rf"(?s).*session {pid} \(verifier\) on the standby \S+ has held a snapshot for \d+ s", 0)
        await typed.run(stack, typed.commands("SnapshotHeld")[-1], {"PID": str(pid)})
        await says(system, "(?s)(?!.*snapshot)", 0)
    finally:
        report.terminate()
