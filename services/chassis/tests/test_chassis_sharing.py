"""Instances of a service share its partitions: evenly, without a gap, and each partition has one consumer."""

import asyncio
from collections.abc import AsyncIterator
from itertools import count

import pytest
from chassis_broker import Broker
from chassis_instances import Instance, Instances, instances_of, shares
from chassis_kit import SettingsOf, Sql, envelope, eventually
from chassis_listening import Listening, noted, said

import chassis.messaging.partitions.ownership
from chassis.data.database import Database
from chassis.messaging.partitions.ownership import Held, LostPartitionError
from chassis.runtime import Loop
from chassis.schema.tables import PARTITIONS

pytestmark = pytest.mark.slow

NUMBERS = count()


@pytest.fixture
async def instances(settings: SettingsOf, broker: Broker, sql: Sql) -> AsyncIterator[Instances]:
    async with instances_of(settings, broker, f"sharer{next(NUMBERS)}") as instances:
        yield instances


async def are(sql: Sql, **expected: int) -> bool:
    return await shares(sql) == {name.removeprefix("n"): number for name, number in expected.items()}


async def hold(instances: list[Instance], expected: list[int]) -> bool:
    """Whether these instances consume so many partitions each."""
    return [len(instance.part._sharing._held) for instance in instances] == expected


async def put(broker: Broker, instances: Instances, *words: str) -> None:
    """One event with each word into every partition."""
    for word in words:
        for partition in range(PARTITIONS):
            queue = instances._contract.queue(partition)
            await broker.put(queue, envelope(word=f"{partition}{word}", partition=partition))


async def all_noted(sql: Sql, count: int) -> bool:
    return len(await noted(sql)) >= count


async def assert_in_sequence(sql: Sql, words: str) -> None:
    """Each partition's events were handled once, in sequence."""
    found = await noted(sql)
    for partition in range(PARTITIONS):
        assert "".join(word[1] for word in found if word[0] == str(partition)) == words
    assert await sql.fetchval("SELECT max(seen) FROM inbox") == 1


async def test_an_instance_that_joins_gets_its_share_and_gives_it_back_when_it_stops(
    instances: Instances, broker: Broker, sql: Sql, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Nobody waits for a lease to expire."""
    monkeypatch.setattr(chassis.messaging.partitions.ownership, "LEASE_SECONDS", 3600.0)
    first = await instances.start(1)
    await eventually(lambda: are(sql, n1=4))
    await put(broker, instances, "a")
    second = await instances.start(2)
    await eventually(lambda: are(sql, n1=2, n2=2))
    await put(broker, instances, "b")
    await eventually(lambda: all_noted(sql, 8))
    assert sum(second.listening.calls.values()) == 2, "two partitions, one event each"
    await first.stop()
    await put(broker, instances, "c")
    await eventually(lambda: are(sql, n2=4))
    await eventually(lambda: all_noted(sql, 12))
    await assert_in_sequence(sql, "abc")


async def test_the_partitions_of_an_instance_that_died_are_taken_over(
    instances: Instances, broker: Broker, sql: Sql
) -> None:
    first = await instances.start(1)
    await instances.start(2)
    await eventually(lambda: are(sql, n1=2, n2=2))
    await first.die()
    await put(broker, instances, "a")
    await eventually(lambda: are(sql, n2=4))
    await eventually(lambda: all_noted(sql, 4))
    await assert_in_sequence(sql, "a")


async def test_an_instance_that_starts_again_has_its_partitions_at_once(
    instances: Instances, sql: Sql, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(chassis.messaging.partitions.ownership, "LEASE_SECONDS", 3600.0)
    await (await instances.start(1)).die()
    await instances.start(1)
    await eventually(lambda: are(sql, n1=4))


async def test_after_an_outage_of_the_database_everybody_keeps_what_it_had(
    instances: Instances, sql: Sql, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(chassis.messaging.partitions.ownership, "GRACE_SECONDS", 3600.0)
    both = [await instances.start(1), await instances.start(2)]
    await eventually(lambda: hold(both, [2, 2]))
    before = await sql.fetch("SELECT * FROM partitions ORDER BY number")
    await sql.execute("UPDATE members SET expires_at = now() - interval '1 minute'")
    await eventually(lambda: are(sql, n1=2, n2=2))
    assert await sql.fetch("SELECT * FROM partitions ORDER BY number") == before


async def test_partitions_that_could_not_be_given_away_are_consumed_again(
    instances: Instances, broker: Broker, sql: Sql, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Their queues are closed when the database fails. When it is back, the instance that should get them is lost."""
    failed = asyncio.Event()

    async def fail(*_: object) -> None:
        failed.set()
        raise ConnectionError("the database is away")

    monkeypatch.setattr(chassis.messaging.partitions.ownership, "give", fail)
    first = await instances.start(1)
    await eventually(lambda: hold([first], [4]))
    second = await instances.start(2)
    await failed.wait()
    await second.die()
    await sql.execute("DELETE FROM members WHERE name LIKE '%:2'")
    await put(broker, instances, "a")
    await eventually(lambda: all_noted(sql, 4))


async def test_a_process_that_was_replaced_commits_nothing(database: Database, broker: Broker, sql: Sql) -> None:
    listening = Listening(broker.name)
    held = database.shared[Held] = Held("me")
    held.update({0: 7, 1: 3})
    await sql.execute("UPDATE partitions SET holder = 'other', generation = 8")
    with pytest.raises(LostPartitionError):
        await listening.process(database, said("late"))
    assert await sql.fetchval("SELECT count(*) FROM inbox") == 0
    await sql.execute("UPDATE partitions SET generation = 7")  # after a failover
    with pytest.raises(LostPartitionError):
        await listening.process(database, said("late"))
    await sql.execute("UPDATE partitions SET holder = 'me'")
    await listening.process(database, said("in time"))
    assert await noted(sql) == ["in time"]


async def test_a_consumers_loop_runs_until_its_instance_stops(instances: Instances) -> None:
    stepped = asyncio.Event()

    async def step() -> None:
        stepped.set()

    instance = await instances.start(1)
    instance.listening.consumer.loops.append(loop := Loop("beside", step, 3600))
    await stepped.wait()
    await instance.stop()
    assert loop.ended.is_set()
