"""State machines as literal tables: an entry for every pair of a state and an event.

An event is anything that happens to a row: a message, a deadline, a command, the outcome of a call. Its class is the
key in the table. The entry is the next state, or one of two verdicts. A missing pair is a bug in the table; the
services' tests check all pairs.
"""

from collections.abc import Mapping
from enum import Enum
from typing import Any, ClassVar, get_args

from sqlalchemy.orm import Mapped

from chassis.data.aggregate import Aggregate
from chassis.data.changes import Changes
from chassis.data.errors import ParkError


class Verdict(Enum):
    """What happens if the state does not change."""

    IGNORE = "ignore"  # expected, maybe late: there is nothing left to do
    RECORD = "record"  # has the same effect; released state tables use both
    PARK = "park"  # impossible: the event is parked for manual handling


Table = Mapping[tuple[str | None, type], str | Verdict]


def table(status: Any, rows: Mapping[type, Mapping[str | None, str | Verdict]]) -> Table:
    """The table for the states of the `Literal` `status`, from a row for each event. A missing state means `PARK`."""
    states = (None, *get_args(status))
    return {(state, event): row.get(state, Verdict.PARK) for state in states for event, row in rows.items()}


class StateMachine(Aggregate):
    """An aggregate whose `status` changes only by its table. `None` is the state of a row that does not exist yet."""

    __abstract__ = True

    transitions: ClassVar[Table]
    status: Mapped[str]

    def apply(self, event: object, session: Changes) -> bool:
        """Apply the table's entry for this event. Returns whether the status has changed.

        The first transition of a draft (`Changes.locked_or_draft`) creates its row. Raises `ParkError` if the event is
        impossible in this state. The message has the event's `reason`, if there is one.
        """
        state = self.status if session.has(self) else None
        verdict = self.transitions[state, type(event)]
        if verdict is Verdict.PARK:
            reason = getattr(event, "reason", "")
            raise ParkError(f"{type(event).__name__} is impossible in state {state}{reason and f': {reason}'}")
        if isinstance(verdict, Verdict):
            return False
        self.status = verdict
        if state is None:
            session.create(self)
        return True
