"""An instance that is alone writes no heartbeats, and still neither loses its partitions nor keeps them when dead."""

import pytest
from prometheus_client import REGISTRY
from sqlalchemy.exc import DBAPIError

from chassis.data import Database
from chassis.messaging.partitions import ownership
from chassis.messaging.partitions.sharing import Rebalancer
from chassis.schema.tables import PARTITIONS

EXPIRE = "UPDATE members SET expires_at = now() - interval '1 hour', since = now() - interval '2 hours'"
VERSIONS = "SELECT array_agg(xmin::text) FROM (SELECT xmin FROM members UNION ALL SELECT xmin FROM partitions) AS rows"


class Queues:
    connected = True

    async def open(self, partition):
        pass

    async def close(self, partitions):
        pass


async def run(*instances, rounds=3):
    for _ in range(rounds):
        for instance in instances:
            await instance._heartbeat()
            await instance._rebalance()
    return [len(instance._held) for instance in instances]


@pytest.fixture
async def first(lone: Database, lone_sql):
    """It has been alone for an hour."""
    instance = Rebalancer(lone, "first", Queues())
    assert await run(instance) == [PARTITIONS]
    await lone_sql.execute(EXPIRE)
    return instance


async def test_the_wait_before_the_start_does_not_age_the_lease(lone: Database):
    instance = Rebalancer(lone, "first", Queues())
    assert REGISTRY.get_sample_value("partition_lease_age_seconds") == 0
    await run(instance)
    assert REGISTRY.get_sample_value("partition_lease_age_seconds") > 0


async def test_it_writes_nothing(first, lone_sql):
    before = await lone_sql.fetchval(VERSIONS)
    assert await run(first) == [PARTITIONS]
    assert await lone_sql.fetchval(VERSIONS) == before


async def test_an_instance_that_joins_takes_nothing_and_is_given_its_share(first, lone, lone_sql, monkeypatch):
    monkeypatch.setattr(ownership, "GRACE_SECONDS", 3600.0)
    second = Rebalancer(lone, "second", Queues())
    assert await run(second) == [0]
    assert await run(first, second) == [PARTITIONS // 2] * 2
    await lone_sql.execute(EXPIRE)
    await run(first, second, rounds=1)
    assert (await ownership.read(lone)).live == {"first", "second"}, "both write heartbeats"


async def test_an_outage_does_not_count_towards_the_wait_of_an_instance_that_joins(first, lone, lone_sql):
    second = Rebalancer(lone, "second", Queues())
    await run(second)
    await lone_sql.execute("ALTER TABLE members RENAME TO away")
    try:
        with pytest.raises(DBAPIError):
            await second._rebalance()
    finally:
        await lone_sql.execute("ALTER TABLE away RENAME TO members")
    await lone_sql.execute("UPDATE members SET since = now() - interval '1 hour'")
    assert await run(second) == [0]


async def test_if_it_was_frozen_it_is_replaced_and_then_joins_again(first, lone, monkeypatch):
    monkeypatch.setattr(ownership, "GRACE_SECONDS", 0.0)
    second = Rebalancer(lone, "second", Queues())
    assert await run(second) == [PARTITIONS]
    assert await run(first, rounds=1) == [0]
    assert await run(first, second) == [PARTITIONS // 2] * 2


async def test_if_it_was_killed_before_the_clock_was_set_back_it_is_replaced(first, lone, lone_sql, monkeypatch):
    second = Rebalancer(lone, "second", Queues())
    await run(second, rounds=1)
    await lone_sql.execute("UPDATE members SET expires_at = now() + interval '1 hour', since = now() + interval '59m'")
    monkeypatch.setattr(ownership, "GRACE_SECONDS", 0.0)
    assert await run(second) == [PARTITIONS]


async def test_it_takes_a_new_partition(first, lone_sql):
    await lone_sql.execute("INSERT INTO partitions (number, active) VALUES ($1, false)", PARTITIONS)
    try:
        assert await run(first) == [PARTITIONS + 1]
    finally:
        await lone_sql.execute("DELETE FROM partitions WHERE number = $1", PARTITIONS)
