"""Events between services. Each committed event is published. Each subscriber handles it once, or dead-letters it.

Declare each `Event` in the service's `Contract`, publish it with `emit()`, and handle it with `Consumer.on`. See
docs/concepts/outbox.md and docs/concepts/consumers.md.
"""

from chassis.messaging import saga
from chassis.messaging.consuming.handling import Consumer
from chassis.messaging.events import Contract, Envelope, Event
from chassis.messaging.link import BrokerSettings
from chassis.messaging.part import Consumers
from chassis.messaging.partitions.partitioning import PartitionDepths, Partitions
from chassis.messaging.publishing.outbox import Emission, emit, emitted, first_traceparents
from chassis.messaging.repeats import reject_repeat
from chassis.messaging.spans import deadline_span

__all__ = [
    "BrokerSettings",
    "Consumer",
    "Consumers",
    "Contract",
    "Emission",
    "Envelope",
    "Event",
    "PartitionDepths",
    "Partitions",
    "deadline_span",
    "emit",
    "emitted",
    "first_traceparents",
    "reject_repeat",
    "saga",
]
