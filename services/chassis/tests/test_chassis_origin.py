"""An event counts only if its publisher was entitled to it; what was forged is parked, and its order goes on."""

from dataclasses import replace
from typing import Any

import pytest
from chassis_broker import Broker
from chassis_kit import Noted, SettingsOf, Sql, Thing, contract_of, envelope, eventually
from chassis_listening import Listening, noted, parked, said
from chassis_queues import working

from chassis.data.database import Database
from chassis.data.ids import uuid7
from chassis.messaging.consuming.handling import Consumer
from chassis.messaging.events import Event
from chassis.messaging.parked import replaying
from chassis.messaging.parked.replaying import EFFECT, ReplayError
from chassis.runtime.settings import SettingsError


class Elsewhere(Event, type="thing.elsewhere.v1"):
    """A fact of another service's, published in another vhost."""


@pytest.fixture
def listening(broker: Broker) -> Listening:
    """Listens to another vhost, too."""
    listening = Listening(broker.name)
    consumes: dict[str, tuple[type[Event], ...]] = {broker.name: (Noted,), "elsewhere": (Elsewhere,)}
    listening.consumer = Consumer(
        replace(contract_of(broker.name), consumes=consumes, owners={"elsewhere": "stranger"}), Thing
    )
    listening.consumer.on(Noted, Elsewhere)(listening._handle)  # type: ignore[arg-type]  # never reached with the second
    return listening


# The envelope's fields, the routing key after the queue's name, the message's properties, and what the reason says.
FORGED: dict[str, tuple[dict[str, Any], str, dict[str, Any], str]] = {
    "a source that does not publish here": ({"source": "stranger"}, "p00.thing.noted.v1", {}, "its source is stranger"),
    "the name of an effect": ({"source": EFFECT}, "p00.thing.noted.v1", {}, "its source is effect"),
    "a type of another vhost": (
        {"type": Elsewhere.type},
        "p00.thing.elsewhere.v1",
        {},
        "thing.elsewhere.v1 is published in vhost elsewhere",
    ),
    "no user that the broker vouches for": (
        {},
        "p00.thing.noted.v1",
        {"user_id": None},
        "it was published by user unknown, not by maker",
    ),
    "a type that it was not routed as": (
        {},
        "p00.thing.lost.v1",
        {},
        "says p00.thing.noted.v1",
    ),
    "a partition that it was not routed to": (
        {"partition": 3},
        "p00.thing.noted.v1",
        {},
        "says p03.thing.noted.v1",
    ),
}


@pytest.mark.parametrize("dead", [False, True], ids=["delivered", "dead-lettered"])
@pytest.mark.parametrize("name", FORGED)
async def test_what_its_publisher_had_no_right_to_say_is_parked_and_its_order_goes_on(
    database: Database,
    settings: SettingsOf,
    broker: Broker,
    partition: str,
    sql: Sql,
    listening: Listening,
    name: str,
    *,
    dead: bool,
) -> None:
    fields, key, properties, reason = FORGED[name]
    victim = uuid7()
    forged = envelope(victim, "forged", **fields)
    await broker.publish(forged.model_dump_json().encode(), f"{partition}.{key}", **properties)
    if not dead:
        await broker.put(partition, envelope(victim, "real"))
    async with working(listening.consumer, database, settings(), partition, dead=dead):
        await eventually(lambda: _parked(sql, 1))
        if not dead:
            await eventually(lambda: _noted(sql, ["real"]))
    ((_, found),) = await parked(sql)
    assert reason in found
    assert await sql.fetchval("SELECT count(*) FROM quarantine") == 0
    assert await sql.fetchval("SELECT count(*) FROM inbox WHERE id = $1", forged.id) == 0


async def _parked(sql: Sql, count: int) -> bool:
    return len(await parked(sql)) == count


async def _noted(sql: Sql, words: list[str]) -> bool:
    return await noted(sql) == words


async def test_a_forged_event_cannot_be_replayed_and_does_not_stand_in_the_real_ones_way(
    database: Database, settings: SettingsOf, broker: Broker, partition: str, sql: Sql, listening: Listening
) -> None:
    (real,) = said("real")
    await broker.put(partition, real, user_id=None)
    async with working(listening.consumer, database, settings(), partition):
        await eventually(lambda: _parked(sql, 1))
        with pytest.raises(ReplayError, match="malformed or forged; drop it"):
            await replaying.replay(database, listening.consumer)
        assert await noted(sql) == []
        await broker.put(partition, real)
        await eventually(lambda: _noted(sql, ["real"]))
    await replaying.drop(database, (await parked(sql))[0][0])
    assert await parked(sql) == []


async def test_what_a_subscriber_is_sent_again_is_believed_as_it_was_the_first_time(
    database: Database, settings: SettingsOf, broker: Broker, partition: str, sql: Sql, listening: Listening
) -> None:
    queue = await broker.channel.get_queue(partition)
    await queue.bind("events", "p00.thing.noted.v1")
    (event,) = said("a")
    for key in (event.routing_key, f"{partition}.{event.routing_key}"):
        await broker.publish(event.model_dump_json().encode(), key)
    async with working(listening.consumer, database, settings(), partition):
        await eventually(lambda: _seen(sql, 2))
    assert await noted(sql) == ["a"]
    assert await parked(sql) == []


async def _seen(sql: Sql, times: int) -> bool:
    return bool(await sql.fetchval("SELECT sum(seen) FROM inbox") == times)


def test_a_service_does_not_start_as_a_broker_user_that_nobody_would_believe(
    settings: SettingsOf, monkeypatch: pytest.MonkeyPatch
) -> None:
    from chassis.service import Service  # noqa: PLC0415  installs the event loop

    with pytest.raises(SettingsError, match="QS_BROKER_USER is order and must be maker"):
        Service(settings(broker_user="order"), contract_of("alone"))
