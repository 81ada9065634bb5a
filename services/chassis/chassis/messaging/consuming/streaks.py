"""Finds a systemic fault that no error code names: events of one type fail in the same way, one after the other.

After NServiceBus' *automatic rate limiting* and MassTransit's *kill switch*. Such events could all be poisonous, too.
So the consumer does not wait for one of them to succeed. It parks one, pauses, and tries the next, until an event of
that type is handled. The parked ones are marked, and replayed then (`chassis.messaging.parked.recovery`).
"""

from collections import Counter, deque
from collections.abc import Iterable
from uuid import UUID

from chassis.data import SystemicError
from chassis.messaging.events import Envelope

LENGTH = 5  # events of different subjects


class StreakError(SystemicError):
    """An event was parked, and it is at least the `LENGTH`th in a row that has failed in this way."""

    cause = "alike"


class Streaks:
    """The latest failures of each event type. `handled` counts the transactions that have handled a type."""

    def __init__(self) -> None:
        self.handled: Counter[str] = Counter()
        self._latest: dict[str, tuple[object, deque[Envelope]]] = {}

    @property
    def lasting(self) -> bool:
        """Whether any type has a streak."""
        return any(len(failed) == LENGTH for _, failed in self._latest.values())

    def succeeded(self, types: Iterable[str]) -> None:
        """Record that events of these types were handled and committed. That ends their streaks."""
        for type_ in types:
            self.handled[type_] += 1
            self._latest.pop(type_, None)

    def failed(self, envelope: Envelope, error: BaseException) -> list[UUID]:
        """Record that an event has failed in all its tries. Returns the ids of the streak's last events, if any."""
        way = type(error), getattr(getattr(error, "orig", error), "sqlstate", None)
        earlier, failed = self._latest.get(envelope.type, (None, deque()))
        if earlier != way:
            failed = deque(maxlen=LENGTH)
            self._latest[envelope.type] = way, failed
        if all(each.subject != envelope.subject for each in failed):
            failed.append(envelope)
        return [each.id for each in failed] if len(failed) == LENGTH else []
