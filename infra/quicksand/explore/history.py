"""A history is one execution of the system. This module has its plan and its result, which workers exchange."""

from dataclasses import dataclass, field
from datetime import datetime

from quicksand.explore.clients import AnyStep
from quicksand.explore.points import Point
from quicksand.system import ViolationError
from quicksand.system.clock import EPOCH
from quicksand.system.journal import Entry, summarized
from quicksand.system.transitions import Transition

SHORT_STORY = 12  # steps; a longer one is summarized

Steps = tuple[AnyStep, ...]


@dataclass(frozen=True)
class Plan:
    prefix: Steps = ()  # run first, in this order
    deviation: Steps = ()  # run right after the prefix
    later: Steps = ()  # each is held back until nothing else is due
    seed: int | None = None  # if set, random steps run before the `later` ones


@dataclass
class History:
    steps: list[AnyStep] = field(default_factory=list)  # the scheduled steps that were possible
    entries: list[Entry] = field(default_factory=list)  # the journal of those steps, and of all that followed
    skipped: list[AnyStep] = field(default_factory=list)  # scheduled, but impossible
    points: list[Point] = field(default_factory=list)  # one before each step, and one at the end
    deviated_at: int = 0  # the first point after the deviation
    plans: int = 1  # the number of plans that it has carried out
    ran: set[tuple[str, str, str]] = field(default_factory=set)  # as in `World`
    ended: set[tuple[str, str, str]] = field(default_factory=set)  # a service, a table, and the last status of a row
    emitted: set[str] = field(default_factory=set)  # event types
    warnings: dict[str, ViolationError] = field(default_factory=dict)
    reached: set[Transition] = field(default_factory=set)
    succeeded: set[str] = field(default_factory=set)  # actions
    rejections: dict[str, str] = field(default_factory=dict)
    violation: ViolationError | None = None
    scheduled_until: datetime = EPOCH

    @property
    def story(self) -> list[Entry]:
        """The entries as a report shows them."""
        return summarized(self.entries, self.scheduled_until) if self.entries[SHORT_STORY:] else self.entries
