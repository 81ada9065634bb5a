"""Invariant 10: every published event has reached every subscriber, and subscribers have received nothing else."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Set
from dataclasses import replace
from typing import NamedTuple
from uuid import UUID

from quicksand.base.project import PROJECT
from quicksand.base.services import EXTERNAL, SIDECARS
from quicksand.clients.broker import Subscribers
from quicksand.clients.database import Joined
from quicksand.verify.report import Result
from quicksand.verify.spool import Slice

OLDER = "older than their subscriber"
ENDED = "of an ended subscription"
IN_FLIGHT = "in flight"
NEVER_RECEIVED = "never received"


class Event(NamedTuple):
    """A row of an outbox or an inbox."""

    id: UUID
    type: str
    subject: UUID

    def __str__(self) -> str:
        """Describe the event for a finding."""
        return f"{self.type} {self.id} of {PROJECT.subject} {self.subject}"


class Events(NamedTuple):
    """The events of a range of subjects (aggregate ids). `subjects` has its bounds, for SQL's `BETWEEN $1 AND $2`.

    `published` and `received` have the rows of each service's outbox and inbox, with `id`, `type` and `subject`.
    """

    subjects: Slice
    published: dict[str, list[Event]]
    received: dict[str, list[Event]]


class Deliveries:
    """Compares outboxes with inboxes, one slice (a range of subjects) at a time.

    `parked` has the ids of each service's parked events. `joined` has the lowest event id that each service must
    receive, because a service or a subscription that was added later is not expected to have earlier events.
    """

    def __init__(self, subscribers: Subscribers, parked: Mapping[str, Set[UUID]], joined: Joined) -> None:
        self._joined = joined
        self._subscribers = subscribers
        self._parked = parked
        self._without_outbox = {type_ for service in EXTERNAL.values() for type_ in service.publishes}
        # `verify.sidecars` checks the sidecars' events.
        self._without_outbox.update(*(subscribers[name] for name in SIDECARS))
        self.handled = 0
        self.queued = 0  # the number of deliveries in flight that may be in a queue
        self.result = Result(10, "deliveries", {"events": 0, "deliveries due": 0, "lost": 0})

    def add(
        self,
        events: Events,
        drained: Set[str] | None = None,
        later: Set[object] = frozenset(),
        created: Mapping[UUID, UUID] | None = None,
    ) -> None:
        """Compare one slice.

        Under load, an event is lost only if its subscriber is `drained` and its id is not in `later`. `drained` has the
        services whose queues were seen empty, and `later` the events that were not yet published then. `created` maps
        an event's id, which has the time of its first cause, to an id of its own time.
        """
        known = {service: {event.id for event in found} for service, found in events.received.items()}
        due: dict[str, set[UUID]] = {service: set() for service in known}
        missing = []
        subscribers: dict[UUID, Collection[str]] = {}
        for publisher, found in events.published.items():
            for event in found:
                subscribers[event.id] = self._subscribers[publisher].get(event.type, ())
                at = created[event.id] if created else event.id
                for subscriber in subscribers[event.id]:
                    if at < self._joined.of(subscriber, event.type) and event.id not in known[subscriber]:
                        self.result.counts[OLDER] = self.result.counts.get(OLDER, 0) + 1
                        self.result.loud = True
                        continue
                    due[subscriber].add(event.id)
                    if event.id not in known[subscriber] and event.id not in self._parked[subscriber]:
                        missing.append((subscriber, event))
        self._record_missing(missing, known.keys() if drained is None else drained, later)
        for service, found in events.received.items():
            unexpected = [one for one in found if one.id not in due[service] and one.type not in self._without_outbox]
            # An event without a current subscription is no violation: an earlier version of the service consumed it.
            if ended := {one for one in unexpected if one.id in subscribers and service not in subscribers[one.id]}:
                self.result.counts[ENDED] = self.result.counts.get(ENDED, 0) + len(ended)
            self.result.blame(f"{service} handled an event that was never published for it", {*unexpected} - ended)
        self.handled += sum(map(len, events.received.values()))
        self.result.counts["events"] += sum(map(len, events.published.values()))
        self.result.counts["deliveries due"] += sum(map(len, due.values()))

    def _record_missing(self, missing: list[tuple[str, Event]], drained: Set[str], later: Set[object]) -> None:
        published = [(subscriber, event) for subscriber, event in missing if event.id not in later]
        lost = [(f"{name} {NEVER_RECEIVED} {event.type}", str(event)) for name, event in published if name in drained]
        self.result.blame_each(lost)
        self.result.counts["lost"] += len(lost)
        self.queued += len(published) - len(lost)
        if in_flight := len(missing) - len(lost):
            self.result.counts[IN_FLIGHT] = self.result.counts.get(IN_FLIGHT, 0) + in_flight

    @property
    def losses(self) -> Result:
        """The result with only the lost events.

        Under load, other findings may only reflect snapshots' different times.
        """
        lost = {message: names for message, names in self.result.findings.items() if NEVER_RECEIVED in message}
        return replace(self.result, findings=defaultdict(list, lost))
