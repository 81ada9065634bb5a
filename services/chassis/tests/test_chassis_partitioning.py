"""Strategies: each chooses a valid partition, and does what its name says."""

from collections import Counter
from uuid import uuid4

import pytest
from chassis_kit import SettingsOf, Sql, joined
from sqlalchemy import text

from chassis.data import Database
from chassis.messaging.partitions.partitioning import (
    STRATEGIES,
    PartitionCount,
    PartitionDepths,
    Partitions,
    strategy_of,
)


def choices(name: str, partitions: int, keys: list[str]) -> Counter[int]:
    """How many of these subjects get which partition."""
    chosen = Partitions(partitions, strategy_of(name))
    return Counter(chosen.choose(uuid4(), key) for key in keys)


@pytest.mark.parametrize("name", STRATEGIES)
@pytest.mark.parametrize("partitions", [1, 3, 64])
def test_every_subject_gets_one_of_the_partitions(name: str, partitions: int) -> None:
    keys = ["", "a", "Z", "é", "0", "zz top", *map(str, range(200))]
    assert set(choices(name, partitions, keys)) <= set(range(partitions))


def test_content_keeps_a_key_together_and_range_keeps_neighbours_together() -> None:
    assert len(choices("content", 8, ["same"] * 50)) == 1
    assert len(choices("range", 8, ["alice", "albert", "alma"])) == 1
    assert len(choices("range", 2, ["alice", "zoe"])) == 2


def test_round_robin_takes_turns() -> None:
    assert set(choices("round_robin", 4, ["same"] * 40).values()) == {10}


def test_least_loaded_avoids_the_partition_where_most_waits() -> None:
    partitions = Partitions(3, strategy_of("least_loaded"))
    partitions.depths[1] = 100
    assert {partitions.choose(uuid4(), "") for _ in range(200)} == {0, 2}


def test_a_strategy_of_ones_own_is_named_by_its_path() -> None:
    assert strategy_of("chassis.messaging.partitions.partitioning:by_range") is STRATEGIES["range"]
    for wrong in ("least", "no.such:thing", "chassis.messaging.partitions.partitioning:nothing", ""):
        with pytest.raises(ValueError, match=f"'{wrong}' is none of hash, range"):
            strategy_of(wrong)


async def test_new_subjects_get_partitions_that_were_added_whether_or_not_depths_are_measured(
    settings: SettingsOf, database: Database, sql: Sql
) -> None:
    count, depths = PartitionCount(), PartitionDepths(text("SELECT 1, 7"))
    partitions = joined(settings(), database, count, depths).get(Partitions)
    before = partitions.count
    await depths._sample()
    await sql.execute("INSERT INTO partitions (number, active) VALUES ($1, true)", before)
    try:
        await count.look()
        assert partitions.depths == [0, 7, *[0] * (before - 1)]
    finally:
        await sql.execute("DELETE FROM partitions WHERE number = $1", before)
