"""A delivered event: its envelope, if it is valid, and the number of earlier deliveries of its message."""

import hashlib
from dataclasses import dataclass
from typing import Any, Self
from uuid import UUID

from aio_pika.abc import AbstractIncomingMessage
from pydantic_core import to_json

from chassis.data import Database
from chassis.data.database import retrying
from chassis.messaging.broker import EXCHANGE
from chassis.messaging.consuming.splitting import elements
from chassis.messaging.events import Contract, Envelope, MalformedEventError
from chassis.messaging.parked.parking import Parked, park
from chassis.messaging.publishing.message import SEVERAL, events_in
from chassis.messaging.underlay import UNDECODABLE

SUSPICIOUS_REDELIVERIES = 2  # an event that is redelivered this often may be crashing the process: see suspects.py


@dataclass(frozen=True)
class Delivery:
    """One event of a message. An invalid event has no `envelope`, and `malformed` says why.

    `last` marks the last event of its message: when that event is committed, the whole message can be acknowledged.
    """

    message: AbstractIncomingMessage
    event: Any  # parsed JSON, or raw bytes
    last: bool
    envelope: Envelope | None = None
    malformed: str = ""

    @classmethod
    def all_in(cls, message: AbstractIncomingMessage, contract: Contract, vhost: str) -> list[Self]:
        """Parse a message into at least one event. An event from the wrong publisher counts as malformed."""
        *earlier, latest = events_in(message.body, message.content_type)
        if message.content_type == SEVERAL and isinstance(latest, bytes):  # the batch cannot be parsed as a whole
            *earlier, latest = elements(latest)
        events = [cls._of(message, event, contract, vhost, last=False) for event in earlier]
        return [*events, cls._of(message, latest, contract, vhost, last=True)]

    @classmethod
    def _of(cls, message: AbstractIncomingMessage, event: Any, contract: Contract, vhost: str, *, last: bool) -> Self:
        try:
            envelope = Envelope.parse(event)
            check_origin(contract, vhost, message, envelope)
            return cls(message, event, last, envelope=envelope)
        except MalformedEventError as error:
            return cls(message, event, last, malformed=str(error))

    @property
    def body(self) -> bytes:
        """The event's JSON."""
        return self.event if isinstance(self.event, bytes) else to_json(self.event)

    @property
    def redeliveries(self) -> int:
        """How often the broker has delivered the message before."""
        count = self.message.headers.get("x-delivery-count", 0)
        return count if isinstance(count, int) else 0

    @property
    def suspicious(self) -> bool:
        """Whether the message was redelivered so often that it, or one handled with it, may be a poison message."""
        return self.redeliveries >= SUSPICIOUS_REDELIVERIES

    @property
    def death(self) -> str:
        """The reason for which the broker dead-lettered the message, and the queue that the message was in."""
        deaths: Any = self.message.headers.get("x-death")
        if not isinstance(deaths, list) or not deaths:
            return "no reason given"
        return f"{deaths[0].get('reason')} in {deaths[0].get('queue')}"


async def park_malformed(database: Database, vhost: str, delivery: Delivery) -> None:
    """Park (dead-letter) a malformed event. Its id is a hash of its content, so that the same bytes are parked once.

    Later events of the same subject (aggregate id) are not held back, because a forged event could otherwise block any
    subject.

    Raises only if the database is unavailable for `database.patience_seconds`.
    """
    body = delivery.body
    id_ = UUID(bytes=hashlib.sha256(body).digest()[:16])
    parked = Parked(id_, vhost, delivery.message.type or "unknown", None, body)
    async for attempt in retrying(database.patience_seconds):
        with attempt:
            async with database.transaction("parking") as transaction:
                await park(transaction, parked, delivery.malformed)


def check_origin(contract: Contract, vhost: str, message: AbstractIncomingMessage, envelope: Envelope) -> None:
    """Check that an event comes from the service that may publish it. Raises `MalformedEventError`.

    The broker guarantees three things: the vhost, the routing key (a topic permission limits the key to the publisher's
    own types) and the `user_id`. The envelope's source, type and partition must match those three. Otherwise the broker
    user of one service could publish events of another.
    """
    if error := message.headers.get(UNDECODABLE):
        raise MalformedEventError(f"an AMQP property of its message cannot be decoded: {error!s}")
    owner = contract.owner(vhost)
    if envelope.source != owner:
        raise MalformedEventError(f"its source is {envelope.source}, but in vhost {vhost} only {owner} publishes")
    if (home := contract.homes.get(envelope.type, vhost)) != vhost:
        raise MalformedEventError(f"{envelope.type} is published in vhost {home}, but came through {vhost}")
    if (user := message.user_id) != owner:
        raise MalformedEventError(f"it was published by user {user or 'unknown'}, not by {owner}")
    # Compare only the end of the key, because a republished event has the subscriber's name as a prefix. Skip messages
    # that the broker has dead-lettered, because they come through another exchange, with another key.
    if message.exchange == EXCHANGE and not f".{message.routing_key}".endswith(f".{envelope.routing_key}"):
        raise MalformedEventError(f"it was routed as {message.routing_key}, but says {envelope.routing_key}")
