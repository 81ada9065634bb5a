"""Reads the declared subscriptions and RabbitMQ's queue depths, as the user `monitor`, which cannot read messages.

Queue depths need two sources. A passive declaration over AMQP (`count`) counts the messages that are ready now, but not
the unacknowledged ones. The management API counts both, but its statistics are up to `STATISTICS_AGE_SECONDS` old:
RabbitMQ collects statistics every 5 s, and is configured to count quorum queues every 2 s.
"""

import asyncio
import time
from collections import defaultdict
from collections.abc import AsyncIterator, Collection, Mapping
from contextlib import AsyncExitStack, asynccontextmanager, nullcontext, suppress
from functools import partial
from typing import Any, NamedTuple

import aio_pika
import aiohttp
from aio_pika.abc import AbstractChannel, AbstractConnection
from aio_pika.connection import make_url
from aio_pika.exceptions import AMQPError, ChannelNotFoundEntity

from quicksand.base.errors import StackError
from quicksand.base.services import DECLARED, SERVICES, Service
from quicksand.clients.addresses import Addresses
from quicksand.clients.http import InternalServerError, ask, session
from quicksand.clients.polling import polls
from quicksand.topology.files import is_marker, read_definitions
from quicksand.topology.management import READ_BACKOFF_SECONDS

USER = "monitor"
STATISTICS_AGE_SECONDS = 6.0
COLUMNS = "vhost,name,state,messages_unacknowledged"
LEADER_TIMEOUT_SECONDS = 0.25  # how long the broker waits for a quorum queue's leader to report the depth
COUNT_TIMEOUT_SECONDS = 30.0  # for counting all queues; a busy host or an election can delay the leaders
UNREACHABLE = {"down", "minority"}  # states of a queue whose leader is unreachable
EXCHANGE = "events"
BACKFILL = ".#"  # ends the routing key of a binding for backfills (past events, republished to one queue)

Subscribers = Mapping[str, Mapping[str, Collection[str]]]


def subscriptions(among: Mapping[str, Service] = SERVICES) -> Subscribers:
    """Return the subscriptions: publishing service -> event type -> subscribing services.

    They are read from the generated definitions.json, because the live broker may have lost a binding. By default,
    services that run outside the stack are left out, because they have no outbox or inbox for `verify` to compare.
    """
    services = {service.vhost: name for name, service in among.items()}
    found: dict[str, defaultdict[str, set[str]]] = {service: defaultdict(set) for service in among}
    for row in read_definitions()["bindings"]:
        if row["source"] == EXCHANGE and not row["routing_key"].endswith(BACKFILL):
            _, _, type_ = row["routing_key"].partition(".")  # e.g. p03.booking.requested.v1, where p03 is the partition
            subscriber, _, _ = row["destination"].partition(".")  # e.g. slot.p03
            if row["vhost"] in services and subscriber in among:
                found[services[row["vhost"]]][type_].add(subscriber)
    return found


def declared_queues() -> list[tuple[str, str]]:
    """Return the vhost and name of each subscriber's queue in definitions.json."""
    return [(row["vhost"], row["name"]) for row in read_definitions()["queues"] if not is_marker(row["name"])]


class Broker:
    """Counts the messages and consumers of the queues. `connections` has one AMQP connection for each vhost.

    `url` is the management API's URL. If `url` is empty, only the given `queues` are counted, and the number of
    unacknowledged messages is reported as 0.
    """

    def __init__(
        self,
        url: str,
        management: aiohttp.ClientSession,
        connections: Mapping[str, AbstractConnection],
        queues: Collection[tuple[str, str]] = (),
    ) -> None:
        self._declared = [{"vhost": vhost, "name": name} for vhost, name in queues]
        self._url = url
        self._management = management
        self._connections = connections
        self._channels: dict[str, AbstractChannel] = {}

    async def unacknowledged(self) -> int:
        """Return the number of unacknowledged messages, as of up to `STATISTICS_AGE_SECONDS` ago."""
        return sum(row.get("messages_unacknowledged", 0) for row in await self._queues())

    async def held(self) -> set[str]:
        """Return the queues with unacknowledged messages, as `vhost/queue`. Without the management API, return all."""
        rows = await self._queues()
        return {f"{row['vhost']}/{row['name']}" for row in rows if not self._url or row.get("messages_unacknowledged")}

    async def ready(self) -> dict[str, int]:
        """Return the number of messages that wait for a consumer now, by `vhost/queue`. Empty queues are left out.

        Raises `StackError` if a queue cannot be counted for `COUNT_TIMEOUT_SECONDS`.
        """
        async for _ in polls(COUNT_TIMEOUT_SECONDS, LEADER_TIMEOUT_SECONDS):
            counts = {f"{row['vhost']}/{row['name']}": await self._ready(row) for row in await self._queues()}
            unknown = sorted(queue for queue, count in counts.items() if count is None)
            if not unknown:
                return {queue: count for queue, count in counts.items() if count}
        raise StackError(f"the depth of {', '.join(unknown)} is unknown: the queue's leader does not respond")

    async def consumed(self) -> set[str]:
        """Return the queues that have a consumer now, as `vhost/queue`."""
        counts = {f"{row['vhost']}/{row['name']}": await self._count(row) for row in await self._queues()}
        return {queue for queue, found in counts.items() if found and found.consumers}

    async def _queues(self) -> list[dict[str, Any]]:
        if not self._url:
            return self._declared
        return [row for row in await self._list() if row["vhost"] in self._connections and not is_marker(row["name"])]

    async def _list(self) -> Any:
        """List all queues through the management API. A response with status 500 is retried."""
        read = partial(ask, self._management, "GET", f"{self._url}/api/queues", columns=COLUMNS)
        for seconds in READ_BACKOFF_SECONDS:
            with suppress(InternalServerError):
                return await read()
            await asyncio.sleep(seconds)
        return await read()

    async def _ready(self, row: Mapping[str, Any]) -> int | None:
        """Return the queue's number of ready messages, or `None` if its leader does not respond."""
        found = await self._count(row)
        return None if found is None else found.ready

    async def _count(self, row: Mapping[str, Any]) -> Count | None:
        vhost, queue = row["vhost"], row["name"]
        try:
            channel = self._channels.get(vhost)
            if channel is None:
                channel = self._channels[vhost] = await self._connections[vhost].channel()
            found = await count(channel, queue)
        except ChannelNotFoundEntity:
            del self._channels[vhost]  # the broker closes a channel that declares a missing queue
            return Count(0, 0)
        except (AMQPError, OSError, RuntimeError) as error:
            raise StackError(f"queue {vhost}/{queue} cannot be read: {error}; see quicksand status") from None
        return None if found == Count(0, 0) and row.get("state") in UNREACHABLE else found


class Count(NamedTuple):
    """A queue's number of ready messages and of active consumers."""

    ready: int
    consumers: int


async def count(channel: AbstractChannel, queue: str) -> Count | None:
    """Count a quorum queue's ready messages and consumers. Return `None` if the queue's leader may not have responded.

    If the leader does not respond within `LEADER_TIMEOUT_SECONDS`, the broker reports zero for both counts. So two
    zeros are trusted only if they arrive before that timeout.
    """
    started = time.monotonic()
    declared_queue = (await channel.declare_queue(queue, passive=True)).declaration_result
    found = Count(declared_queue.message_count or 0, declared_queue.consumer_count or 0)
    return found if any(found) or time.monotonic() - started < LEADER_TIMEOUT_SECONDS else None


@asynccontextmanager
async def connect(addresses: Addresses) -> AsyncIterator[Broker]:
    """Connect to the management API and to every vhost. Raises `StackError`."""
    host, _, port = addresses.amqp.rpartition(":")
    if not host or not port.isdigit():
        raise StackError(f"'{addresses.amqp}' is no address of a broker: write it as host:port")
    login: dict[str, Any] = {"host": host, "port": int(port), "login": USER, "password": addresses.monitor_password}
    own = addresses.own
    vhosts = own.vhosts if own else {service.vhost: service.vhost for service in DECLARED.values()}
    async with AsyncExitStack() as stack:
        tls = own.management_tls(addresses.management) if own else None
        client = await stack.enter_async_context(session(USER, addresses.monitor_password, tls))
        connections: dict[str, AbstractConnection] = {}
        for vhost in vhosts.values():
            tls = own.broker.tls_context() if own else None
            url = make_url(**login, virtualhost=vhost, ssl=tls is not None)
            connection = aio_pika.Connection(url, ssl_context=tls, client_properties={"connection_name": "verify"})
            stack.push_async_callback(connection.close)  # before connecting: aio-pika leaves a rejected one open
            try:
                with own.broker.explaining_tls("it") if own else nullcontext():
                    await connection.connect(timeout=5)
            except (AMQPError, OSError, TimeoutError) as error:
                message = f"no broker at {addresses.amqp} for vhost {vhost}: {error}; {addresses.advice}"
                raise StackError(message) from None
            connections[vhost] = connection
        queues = [] if addresses.management else [(vhosts[vhost], name) for vhost, name in declared_queues()]
        yield Broker(addresses.management, client, connections, queues)
