"""A process dies with a batch under way: the event that killed it is found and parked, and no neighbour pays for it."""

import pytest
from chassis_broker import Broker
from chassis_kit import SettingsOf, Sql, eventually
from chassis_listening import Listening, noted, parked, said
from chassis_queues import redelivered, working
from sqlalchemy.exc import DBAPIError

from chassis.data.database import Database
from chassis.messaging.consuming.delivery import SUSPICIOUS_REDELIVERIES
from chassis.messaging.consuming.processing import BATCH, Processor
from chassis.messaging.consuming.suspects import GROUP_SIZES, try_first

pytestmark = pytest.mark.slow

TRANSACTIONS = "SELECT count(DISTINCT xmin::text) FROM notes"
MOST_TRIES = "SELECT coalesce(max(tries), 0) FROM suspects WHERE id <> ALL($1)"


@pytest.fixture
def listening(broker: Broker) -> Listening:
    return Listening(broker.name)


async def is_noted(sql: Sql, words: list[str]) -> bool:
    return await noted(sql) == words


async def test_a_healthy_batch_that_was_redelivered_is_handled_in_one_transaction_after_one_that_counts_it(
    database: Database, settings: SettingsOf, broker: Broker, partition: str, sql: Sql, listening: Listening
) -> None:
    words = [str(number) for number in range(BATCH)]
    await broker.put(partition, *said(*words))
    await redelivered(broker, partition, len(words), times=SUSPICIOUS_REDELIVERIES)
    async with working(listening.consumer, database, settings(), partition):
        await eventually(lambda: is_noted(sql, words))
    # A batch begins with what has arrived: the first may be smaller.
    assert await sql.fetchval(TRANSACTIONS) <= 3
    assert await sql.fetchval("SELECT count(DISTINCT xmin::text) FROM suspects") <= 3
    assert await parked(sql) == []


async def test_events_that_were_redelivered_often_are_not_parked_without_a_try(
    database: Database, settings: SettingsOf, broker: Broker, partition: str, sql: Sql, listening: Listening
) -> None:
    await broker.put(partition, *said("a", "b"))
    await redelivered(broker, partition, 2, times=8)
    async with working(listening.consumer, database, settings(), partition):
        await eventually(lambda: is_noted(sql, ["a", "b"]))
    assert await parked(sql) == []


@pytest.mark.parametrize("place", [0, 7, BATCH - 1, BATCH + 10], ids=["first", "early", "last", "in the next batch"])
async def test_what_kills_its_process_is_isolated_and_parked_within_a_bounded_number_of_deaths(
    database: Database,
    settings: SettingsOf,
    broker: Broker,
    partition: str,
    sql: Sql,
    listening: Listening,
    place: int,
) -> None:
    words = [str(number) for number in range(2 * BATCH)]
    words[place] = "wait"
    events = said(*words)
    await broker.put(partition, *events)
    deaths = 0
    while not await parked(sql):
        seen = listening.calls["wait"]
        async with working(listening.consumer, database, settings(), partition) as process:
            await eventually(lambda: _deadly_or_parked(sql, listening, seen))  # noqa: B023  awaited within the round
            if listening.calls["wait"] > seen:
                await process.die()  # with everything that it has not acknowledged
                deaths += 1
        assert deaths <= SUSPICIOUS_REDELIVERIES + len(GROUP_SIZES)
    async with working(listening.consumer, database, settings(), partition):
        await eventually(lambda: is_noted(sql, [word for word in words if word != "wait"]))
    assert [id_ for id_, _ in await parked(sql)] == [events[place].id]
    # A neighbour's last try ended: at most the three of groups did not.
    assert await sql.fetchval(MOST_TRIES, [events[place].id]) - 1 <= len(GROUP_SIZES) - 2


async def _deadly_or_parked(sql: Sql, listening: Listening, seen: int) -> bool:
    return listening.calls["wait"] > seen or bool(await parked(sql))


async def test_a_suspect_is_not_parked_for_outages_that_its_process_survived(
    database: Database, sql: Sql, listening: Listening
) -> None:
    suspects = said("a", "neighbour")
    await sql.execute("ALTER TABLE inbox RENAME TO gone")
    try:
        for _ in range(len(GROUP_SIZES) + 2):
            with pytest.raises(DBAPIError):
                await try_first(Processor(listening.consumer, database), database, suspects)
    finally:
        await sql.execute("ALTER TABLE gone RENAME TO inbox")
    assert await try_first(Processor(listening.consumer, database), database, suspects) == 2
    assert await noted(sql) == ["a", "neighbour"]
