"""Invariant 10: every published event has reached every subscriber, and no other event has."""

from collections.abc import Collection, Mapping, Set
from typing import NamedTuple
from uuid import UUID

from quicksand.base.project import PROJECT
from quicksand.base.services import EXTERNAL
from quicksand.clients.broker import Subscribers
from quicksand.verify.report import Result
from quicksand.verify.spool import Slice

OLDER = "older than their subscriber"
ENDED = "of an ended subscription"


class Event(NamedTuple):
    """A row of an outbox or an inbox."""

    id: UUID
    type: str
    subject: UUID

    def __str__(self) -> str:
        """As a finding names it."""
        return f"{self.type} {self.id} of {PROJECT.subject} {self.subject}"


class Events(NamedTuple):
    """The events of a range of subjects. `subjects` is its first and last UUID, for SQL's `BETWEEN $1 AND $2`.

    `published` and `received` have the rows of each service's outbox and inbox, with `id`, `type` and `subject`.
    """

    subjects: Slice
    published: dict[str, list[Event]]
    received: dict[str, list[Event]]


class Deliveries:
    """Compares outboxes with inboxes, slice by slice.

    `parked` has the ids of each service's parked events. `joined` is the least event id that is due to each service:
    one that was added later has not lost the events before it.
    """

    def __init__(self, subscribers: Subscribers, parked: Mapping[str, Set[UUID]], joined: Mapping[str, UUID]) -> None:
        self._joined = joined
        self._subscribers = subscribers
        self._parked = parked
        self._without_outbox = {type_ for service in EXTERNAL.values() for type_ in service.publishes}
        self.handled = 0
        self.result = Result(10, "deliveries", {"events": 0, "deliveries due": 0, "lost": 0})

    def add(self, events: Events) -> None:
        known = {service: {event.id for event in found} for service, found in events.received.items()}
        due: dict[str, set[UUID]] = {service: set() for service in known}
        lost = []
        listeners: dict[UUID, Collection[str]] = {}
        for publisher, found in events.published.items():
            for event in found:
                listeners[event.id] = self._subscribers[publisher].get(event.type, ())
                for listener in listeners[event.id]:
                    if event.id < self._joined[listener] and event.id not in known[listener]:
                        self.result.counts[OLDER] = self.result.counts.get(OLDER, 0) + 1
                        self.result.loud = True
                        continue
                    due[listener].add(event.id)
                    if event.id not in known[listener] and event.id not in self._parked[listener]:
                        lost.append((f"{listener} never received {event.type}", str(event)))
        self.result.blame_each(lost)
        for service, found in events.received.items():
            strange = [one for one in found if one.id not in due[service] and one.type not in self._without_outbox]
            # Only a handler writes to the inbox, so an earlier version of the service has consumed these.
            if ended := {one for one in strange if one.id in listeners and service not in listeners[one.id]}:
                self.result.counts[ENDED] = self.result.counts.get(ENDED, 0) + len(ended)
            self.result.blame(f"{service} handled an event that was never published for it", {*strange} - ended)
        self.handled += sum(map(len, events.received.values()))
        self.result.counts["events"] += sum(map(len, events.published.values()))
        self.result.counts["deliveries due"] += sum(map(len, due.values()))
        self.result.counts["lost"] += len(lost)
