"""What the topology does to a message: the right partition of every subscriber, one alone, or the dead letters."""

import asyncio
from collections.abc import AsyncIterator, Iterator
from uuid import uuid4

import aio_pika
import pytest
from aio_pika.abc import AbstractChannel, AbstractIncomingMessage

from outside.outages import without_leader
from quicksand.base.errors import StackError
from quicksand.clients import broker
from quicksand.clients.broker import Broker
from quicksand.clients.http import session
from quicksand.runtimes.native import NativeStack
from quicksand.topology.apply import USER
from quicksand.topology.definitions import DELIVERY_LIMIT
from quicksand.topology.files import Definitions, Row, read_definitions
from quicksand.topology.management import Management

VHOST = "scratch-messages"
SECONDS = 10


@pytest.fixture(scope="module")
def vhost(stack: NativeStack) -> Iterator[str]:
    """A copy of the orders vhost in which no service listens."""
    whole: Definitions = read_definitions()
    copy: dict[str, list[Row]] = {"vhosts": [{"name": VHOST}]}
    for section in ("permissions", "exchanges", "policies", "queues", "bindings"):
        copy[section] = [row | {"vhost": VHOST} for row in whole[section] if row["vhost"] == "orders"]
    management = Management(stack.url("rabbitmq"), USER, stack.secret(USER))
    management.post("definitions", body=copy)
    yield VHOST
    management.delete("vhosts", VHOST)


@pytest.fixture
async def channel(stack: NativeStack, vhost: str) -> AsyncIterator[AbstractChannel]:
    """The topology's own user may do everything here."""
    connection = await aio_pika.connect(
        host="127.0.0.1", port=stack.ports["rabbitmq"], login=USER, password=stack.secret(USER), virtualhost=vhost
    )
    async with connection, connection.channel(on_return_raises=True) as channel:
        yield channel


@pytest.fixture
async def queues(stack: NativeStack, vhost: str) -> AsyncIterator[Broker]:
    """Counts what is in the queues, as `verify` does."""
    connection = await aio_pika.connect(
        host="127.0.0.1", port=stack.ports["rabbitmq"], login=USER, password=stack.secret(USER), virtualhost=vhost
    )
    async with connection, session(USER, stack.secret(USER)) as client:
        yield Broker(stack.url("rabbitmq"), client, {vhost: connection})


async def publish(channel: AbstractChannel, key: str) -> str:
    id_ = str(uuid4())
    exchange = await channel.get_exchange("events")
    await exchange.publish(aio_pika.Message(b"{}", message_id=id_), key, mandatory=True)
    return id_


async def depths(queues: Broker) -> dict[str, int]:
    """Queues that hold something, as their leaders count at this moment."""
    return {name.removeprefix(f"{VHOST}/"): count for name, count in (await queues.ready()).items()}


async def empty(channel: AbstractChannel, *names: str) -> None:
    for name in names:
        queue = await channel.get_queue(name)
        await queue.purge()


async def take(channel: AbstractChannel, name: str) -> AbstractIncomingMessage:
    """The next message of a queue with a single active consumer, which does not allow to get one."""
    arrived: asyncio.Queue[AbstractIncomingMessage] = asyncio.Queue()
    queue = await channel.get_queue(name)
    tag = await queue.consume(arrived.put)
    async with asyncio.timeout(SECONDS):
        message = await arrived.get()
    await queue.cancel(tag)
    return message


async def test_an_event_reaches_its_partition_of_every_subscriber_and_no_other(
    channel: AbstractChannel, queues: Broker
) -> None:
    await publish(channel, "p02.order.cancelled.v1")
    assert await depths(queues) == {"payment.p02": 1, "notification.p02": 1}
    await empty(channel, "payment.p02", "notification.p02")


async def test_an_event_republished_for_one_subscriber_reaches_only_it(
    channel: AbstractChannel, queues: Broker
) -> None:
    await publish(channel, "payment.p02.order.cancelled.v1")
    assert await depths(queues) == {"payment.p02": 1}
    await empty(channel, "payment.p02")


async def test_a_full_queue_whose_leader_does_not_answer_is_not_taken_for_an_empty_one(
    channel: AbstractChannel, queues: Broker, stack: NativeStack, monkeypatch: pytest.MonkeyPatch
) -> None:
    await publish(channel, "payment.p02.order.cancelled.v1")
    async with without_leader(stack, VHOST, "payment.p02"):
        with monkeypatch.context() as hasty, pytest.raises(StackError, match=f"{VHOST}/payment.p02 is"):
            hasty.setattr(broker, "COUNT_TIMEOUT_SECONDS", 0)
            await queues.ready()
    assert await depths(queues) == {"payment.p02": 1}
    await empty(channel, "payment.p02")


async def test_an_event_that_reaches_nobody_comes_back_to_its_publisher(channel: AbstractChannel) -> None:
    with pytest.raises(aio_pika.exceptions.PublishError):
        await publish(channel, "p63.order.placed.v1")


async def test_what_a_subscriber_gives_up_on_is_in_its_dead_letters(channel: AbstractChannel, queues: Broker) -> None:
    id_ = await publish(channel, "p01.order.placed.v1")
    await (await take(channel, "payment.p01")).reject(requeue=False)
    dead = await take(channel, "payment.dead")
    assert dead.message_id == id_
    assert dead.headers["x-first-death-queue"] == "payment.p01"
    await dead.ack()
    assert await depths(queues) == {}


async def test_a_message_that_kills_its_consumer_as_often_as_the_limit_says_is_in_the_dead_letters(
    channel: AbstractChannel, stack: NativeStack, vhost: str
) -> None:
    id_ = await publish(channel, "p01.order.placed.v1")
    counts = [await die_with_a_message(stack, vhost) for _ in range(DELIVERY_LIMIT + 1)]
    assert counts == list(range(DELIVERY_LIMIT + 1))
    dead = await take(channel, "payment.dead")
    assert dead.message_id == id_
    assert dead.headers["x-first-death-reason"] == "delivery_limit"
    await dead.ack()


async def die_with_a_message(stack: NativeStack, vhost: str) -> int:
    """Take one and lose the connection. Returns how often it was delivered before."""
    connection = await aio_pika.connect(
        host="127.0.0.1",
        port=stack.ports["rabbitmq"],
        login="payment",
        password=stack.secret("payment"),
        virtualhost=vhost,
    )
    async with connection, connection.channel() as channel:
        message = await take(channel, "payment.p01")
        count = message.headers.get("x-delivery-count", 0)
        assert isinstance(count, int)
        return count
