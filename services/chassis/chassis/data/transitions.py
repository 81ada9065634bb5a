"""State machines as literal tables: an entry for every pair of a state and an event.

Here, an event is anything that happens to an aggregate: a message, a deadline, a command, the outcome of a call. The
table is keyed by the state and the event's class. An entry is the next state, or a `Verdict`. A state that is not
listed for an event class means `Verdict.PARK`. An event class that is not listed at all is a bug, and raises
`KeyError`.
"""

from collections.abc import Mapping
from enum import Enum
from typing import Any, ClassVar, get_args

from sqlalchemy.orm import Mapped
from sqlalchemy.orm.attributes import instance_state

from chassis.data.aggregate import Aggregate
from chassis.data.changes import APPLIED, Changes
from chassis.data.errors import ParkError


class Verdict(Enum):
    """An entry of a transition table that leaves the state unchanged.

    `IGNORE`: the event is expected, or late, and there is nothing to do. `PARK`: the event is illegal in this state,
    and raises `ParkError`.
    """

    IGNORE = "ignore"  # expected, maybe late: there is nothing left to do
    PARK = "park"  # impossible: the event is parked for manual handling


Table = Mapping[tuple[str | None, type], str | Verdict]


def table(status: Any, rows: Mapping[type, Mapping[str | None, str | Verdict]]) -> Table:
    """Build the transition table of a `StateMachine`.

    `status` is a `Literal` of all states. For each event class, `rows` maps a state to the next state or to a
    `Verdict`. The state `None` stands for a row that does not exist yet. An omitted state means `Verdict.PARK`.
    """
    states = (None, *get_args(status))
    return {(state, event): row.get(state, Verdict.PARK) for state in states for event, row in rows.items()}


class StateMachine(Aggregate):
    """An `Aggregate` whose `status` changes only through `transitions`, which `table()` builds.

    ```python
    class Door(StateMachine):
        __tablename__ = "doors"
        transitions = table(
            Literal["open", "closed"],
            {
                SlotHeld: {None: "open", "closed": Verdict.IGNORE},
                TimedOut: {"open": "closed"},
            },
        )
    ```
    """

    __abstract__ = True

    transitions: ClassVar[Table]
    status: Mapped[str]

    def apply(self, event: object, session: Changes) -> bool:
        """Apply the table's entry for this event. Returns `True` after a transition, `False` for an ignored event.

        `event` is any object whose class is in the table: an event, a timer, a command or an outcome. `session` is the
        handler's `Changes`; pass it by position, because overrides usually name the parameter `changes`. A new row,
        such as a draft from `Changes.locked_or_draft`, is saved by its first transition.

        Raises `ParkError` if the event is illegal in this state, with the event's `reason` if it has one. Raises
        `KeyError` if the table lacks the event's class.
        """
        state = self.status if session.has(self) else None
        if state is None:
            instance_state(self).info[APPLIED] = True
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
