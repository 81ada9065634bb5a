"""Events, their CloudEvents 1.0 envelope, and the contract of what a service publishes and consumes.

Each service has its own copy of an event class. The publisher's copy has all fields; a consumer's copy has only the
fields that it reads (a *tolerant reader*). Within a version, changes are additive. A breaking change needs a new type.

An event may only report that something happened (*event notification*), or carry the data that its consumers need:
*event-carried state transfer*. `causationid` names the cause of an event, for *causal ordering*.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import cache, cached_property
from typing import Any, ClassVar, Self
from uuid import UUID

from pydantic import BaseModel, Field, ValidationError, create_model, field_validator

from chassis.contracts.snapshot import Payload, Snapshot
from chassis.data import Cause
from chassis.data.aggregate import Aggregate
from chassis.messaging.payloads import MODEL, parse, read_keys

PLAIN = r"^[^\x00-\x1f]+$"  # text without control characters, which is safe in columns, log lines and labels
SERVICE = "{service}"  # in the type of an engine's event, it stands for the service that publishes the event


class MalformedEventError(Exception):
    """A message without a valid envelope, or with data that its consumer cannot read. A retry does not help."""


class Event(BaseModel):
    """A fact about one entity, as a pydantic model. Each subclass names its `type`.

    `subject` is the id of what the event is about. The events that one service emits for a subject are handled in
    order. A subscriber declares its own copy of the class, with only the fields that it reads. See
    docs/how-to/changing-events.md.

    ```python
    class BookingMoved(Event, type="booking.moved.v1"):
        slot: str
    ```
    """

    model_config = MODEL

    type: ClassVar[str]
    # Excluded from the data, because the envelope carries the subject.
    subject: UUID = Field(exclude=True, description="the id of what the event is about")

    def __init_subclass__(cls, *, type: str) -> None:  # noqa: A002  the CloudEvents name
        super().__init_subclass__()
        cls.type = type

    @classmethod
    def of(cls, aggregate: Aggregate, **others: object) -> Self:
        """Create the event for a row. Each field that is not in `others` is copied from the row's attribute.

        Raises `AttributeError` if the row lacks one. A field's default is not used, because it would hide a wrong name.
        """
        fields: dict[str, Any] = dict(others)
        for name, info in cls.model_fields.items():
            if name not in others and not (info.validation_alias and others.keys() & read_keys(name, info)):
                try:
                    fields[name] = getattr(aggregate, name)
                except AttributeError as error:
                    raise AttributeError(f"{error}: pass `{name}=` to {cls.__name__}.of") from error
        return cls.model_validate(fields, by_name=True)


class Envelope(BaseModel):
    """CloudEvents 1.0 in structured JSON, with the extension attributes that every event has.

    `partition` was chosen when the subject was created, and all services copy it. `sequence` is the version of the
    aggregate that emitted the event, so it never decreases for a source and subject. `resent` marks an event that its
    publisher sends again, after a restore or a loss in the broker.
    """

    model_config = MODEL

    specversion: str = "1.0"
    id: UUID
    source: str = Field(pattern=PLAIN, max_length=255)
    type: str = Field(pattern=PLAIN, max_length=255)
    subject: UUID
    time: datetime
    datacontenttype: str = "application/json"
    data: dict[str, Any]
    correlationid: UUID
    causationid: UUID | None = None
    partition: int = Field(ge=0, le=2**15 - 1)
    sequence: int = Field(ge=0, le=2**31 - 1)
    traceparent: str | None = None
    resent: bool | None = None

    @field_validator("time")
    @classmethod
    def _assume_utc(cls, value: datetime) -> datetime:
        """An external publisher may leave the offset out."""
        return value if value.tzinfo else value.replace(tzinfo=UTC)

    @classmethod
    def parse(cls, body: Any) -> Self:
        """Parse an envelope from JSON bytes, or from a dict. Raises `MalformedEventError` if it is invalid."""
        try:
            return cls.model_validate_json(body) if isinstance(body, bytes) else cls.model_validate(body)
        except ValidationError as error:
            raise MalformedEventError(f"not an event envelope: {error}") from None

    @property
    def cause(self) -> Cause:
        return Cause(self.correlationid, self.id, self.partition, self.time, self.subject)

    @property
    def routing_key(self) -> str:
        """Partition and type, as in `p03.thing.created.v1`, so that a queue can bind to one partition."""
        return f"p{self.partition:02d}.{self.type}"


def read[EventT: Event](envelope: Envelope, event_type: type[EventT]) -> EventT:
    """Parse the envelope's data as the consumer's copy of the event. Raises `MalformedEventError`."""
    try:
        return parse(event_type, {**envelope.data, "subject": envelope.subject})
    except ValidationError as error:
        raise MalformedEventError(f"{envelope.type} {envelope.id} cannot be read: {error}") from None


@cache
def published_by(service: str, event: type[Event]) -> type[Event]:
    """Return the event's class itself, or a subclass if its type has a placeholder for the service's name."""
    if SERVICE not in event.type:
        return event
    return create_model(
        event.__name__,
        __base__=event,
        __doc__=event.__doc__,
        __module__=event.__module__,
        __cls_kwargs__={"type": event.type.replace(SERVICE, service)},
    )


@dataclass(frozen=True)
class Contract:
    """The events that a service publishes and consumes. Queues, permissions and AsyncAPI are generated from it.

    `publishes` lists the events that `service` publishes in its RabbitMQ `vhost`. `consumes` lists the events that it
    handles, keyed by vhost. A library's event may have a type such as `"{service}.sent.v1"`. It is published under
    this service's name.

    Only a service outside a project needs the other two arguments. `owners` names the service that publishes in each
    foreign vhost. `without_subscribers` lists the events that the broker may discard; any other one waits in the outbox
    until a queue takes it. In a project, both follow from the contracts that `quicksand generate` has recorded.

    ```python
    CONTRACT = Contract(
        service="booking",
        vhost="bookings",
        publishes=(BookingConfirmed,),
        consumes={"slots": (SlotHeld, SlotRefused)},
    )
    ```
    """

    service: str
    vhost: str
    publishes: tuple[type[Event], ...]
    consumes: Mapping[str, tuple[type[Event], ...]]
    without_subscribers: tuple[type[Event], ...] = ()
    owners: Mapping[str, str] = field(default_factory=dict)

    def __post_init__(self) -> None:
        for name in ("publishes", "without_subscribers"):
            object.__setattr__(self, name, tuple(published_by(self.service, each) for each in getattr(self, name)))

    @cached_property
    def homes(self) -> Mapping[str, str]:
        """The vhost of each consumed event type."""
        return {event.type: vhost for vhost, events in self.consumes.items() for event in events}

    @cached_property
    def _recorded(self) -> Mapping[str, Payload]:
        """The project's events by type. They are read late, because `generate` imports this contract to record them."""
        return (Snapshot.of_project(self.service) or Snapshot()).payloads

    @cached_property
    def _owners(self) -> Mapping[str, str]:
        recorded = {home: self._recorded[type_].writer for type_, home in self.homes.items() if type_ in self._recorded}
        return {**recorded, **self.owners, self.vhost: self.service}

    def owner(self, vhost: str) -> str:
        """Return the only service that may publish in this vhost. Raises `LookupError` if that is unknown."""
        if vhost not in self._owners:
            raise LookupError(
                f"{self.service} consumes from vhost {vhost}, whose publisher is unknown: run quicksand generate, or"
                " outside a project name it in the contract's `owners`"
            )
        return self._owners[vhost]

    def may_discard(self, type_: str) -> bool:
        """Whether the broker may discard this published event type, because no service subscribes to it."""
        if type_ in self._recorded:
            return not self._recorded[type_].readers
        return any(event.type == type_ for event in self.without_subscribers)

    def queue(self, partition: int) -> str:
        """The name of this service's queue for a partition. The name is the same in every vhost."""
        return f"{self.service}.p{partition:02d}"

    @property
    def dead_letter_queue(self) -> str:
        """The queue for messages that the broker has dead-lettered from this service's queues."""
        return f"{self.service}.dead"
