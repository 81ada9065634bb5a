"""The tests' own vhost on the stack's broker, and what they do there that a service may not."""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

import aio_pika
import aiohttp
from aio_pika.abc import AbstractChannel, AbstractConnection
from chassis_kit import eventually
from pamqp.common import FieldValue

from chassis.messaging.events import Envelope
from chassis.messaging.publishing.message import SEVERAL, events_in
from quicksand.clients.broker import Count, count
from quicksand.runtimes.native import NativeStack
from quicksand.topology.definitions import DELIVERY_LIMIT

PARTITION: dict[str, FieldValue] = {"x-queue-type": "quorum", "x-single-active-consumer": True}
EXCHANGE = "events"
SERVICE = "maker"  # the broker user, too: consumers believe an event only from its publisher's own user
SECRET = "chassis-tests"
LIMIT = {"pattern": ".*", "apply-to": "queues", "definition": {"delivery-limit": DELIVERY_LIMIT}}
EVERYTHING = {"configure": ".*", "write": ".*", "read": ".*"}


class Broker:
    """A vhost whose owner may do everything in it."""

    def __init__(self, name: str, http: aiohttp.ClientSession) -> None:
        self.name = name
        self._http = http
        self.connection: AbstractConnection
        self.channel: AbstractChannel

    async def call(self, method: str, path: str, body: object = None) -> Any:
        """The management API."""
        async with self._http.request(method, f"/api/{path}", json=body) as answer:
            answer.raise_for_status()
            return await answer.json() if method == "GET" else None

    async def partition(self, name: str) -> None:
        """A queue such as the topology makes for a subscriber's partition."""
        await self.listener(name, f"{name}.#", arguments=PARTITION)

    async def listener(self, name: str, *keys: str, arguments: dict[str, FieldValue] | None = None) -> None:
        """A queue bound with these keys, whose messages can be taken out one by one."""
        queue = await self.channel.declare_queue(name, durable=True, arguments=arguments)
        for key in keys:
            await queue.bind(EXCHANGE, key)

    async def put(self, queue: str, *messages: Envelope | bytes, **properties: Any) -> None:
        """Put messages into a partition's queue, in this order, as a backfill by their publisher would."""
        for message in messages:
            if isinstance(message, Envelope):
                body, key = message.model_dump_json().encode(), message.routing_key
            else:
                body, key = message, "p00.thing.noted.v1"
            await self.publish(body, f"{queue}.{key}", **properties)

    async def put_together(self, queue: str, *events: Envelope | bytes) -> None:
        """Put events of one partition and type into one message of a partition's queue, as the relay does."""
        bodies = [event.model_dump_json().encode() if isinstance(event, Envelope) else event for event in events]
        await self.put(queue, b"[%s]" % b",".join(bodies), content_type=SEVERAL)

    async def publish(self, body: bytes, key: str, **properties: Any) -> None:
        """Publish anything, as the service that owns the vhost."""
        fields = {"delivery_mode": aio_pika.DeliveryMode.PERSISTENT, "user_id": SERVICE, **properties}
        exchange = await self.channel.get_exchange(EXCHANGE, ensure=False)
        await exchange.publish(aio_pika.Message(body, **fields), key)

    async def take(self, queue: str) -> list[Envelope]:
        """Everything that is ready in a queue, taken out of it."""
        found = []
        source = await self.channel.get_queue(queue, ensure=False)
        while message := await source.get(no_ack=True, fail=False):
            found += [Envelope.parse(event) for event in events_in(message.body, message.content_type)]
        return found

    async def count(self, queue: str) -> Count:
        """What is in a queue, once its leader says so."""
        return await eventually(lambda: count(self.channel, queue))

    async def ready(self, queue: str) -> int:
        """How many messages are ready in a queue, i.e. neither delivered nor acknowledged."""
        return (await self.count(queue)).ready

    async def holds(self, queue: str, count: int) -> bool:
        """Whether just so many are ready. What a closed connection had returns to its queue a moment later."""
        return await self.ready(queue) == count

    async def served(self, queue: str) -> bool:
        """Whether a queue has a consumer. Of a partition's queue the broker counts only the active one."""
        return bool((await self.count(queue)).consumers)

    async def close_connections(self, purpose: str) -> int:
        """Close those connections of the vhost whose name ends with this. Returns how many there were."""
        found = [
            connection["name"]
            for connection in await self.call("GET", f"vhosts/{self.name}/connections")
            if connection["client_properties"].get("connection_name", "").endswith(purpose)
        ]
        for name in found:
            await self.call("DELETE", f"connections/{name}")
        return len(found)


@asynccontextmanager
async def own_broker(stack: NativeStack, name: str) -> AsyncIterator[Broker]:
    """The vhost, for as long as the block lasts."""
    login = {"Authorization": aiohttp.encode_basic_auth("topology", stack.secret("topology"))}
    async with aiohttp.ClientSession(stack.url("rabbitmq"), headers=login) as http:
        broker = Broker(name, http)
        await broker.call("PUT", f"vhosts/{name}")
        await broker.call("PUT", f"users/{SERVICE}", {"password": SECRET, "tags": ""})
        await broker.call("PUT", f"permissions/{name}/{SERVICE}", EVERYTHING)
        await broker.call("PUT", f"policies/{name}/limit", LIMIT)
        url = f"amqp://{SERVICE}:{SECRET}@127.0.0.1:{stack.ports['rabbitmq']}/{name}"
        try:
            async with await aio_pika.connect(url, client_properties={"connection_name": "tests"}) as connection:
                broker.connection = connection
                broker.channel = await connection.channel()
                await broker.channel.declare_exchange(EXCHANGE, "topic", durable=True)
                yield broker
        finally:
            await broker.call("DELETE", f"vhosts/{name}")
