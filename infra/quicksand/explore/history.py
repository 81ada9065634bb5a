"""A history is one simulated execution of all services. A worker process gets a `Plan`, and returns a `History`."""

from dataclasses import dataclass, field
from datetime import datetime

from quicksand.explore.clients import AnyStep
from quicksand.explore.points import Point
from quicksand.system import ViolationError
from quicksand.system.clock import EPOCH
from quicksand.system.journal import Entry, summarized
from quicksand.system.logs import Warnings
from quicksand.system.transitions import Transition

SHORT_STORY = 12  # a report summarizes a history that has more steps than this

Steps = tuple[AnyStep, ...]


@dataclass(frozen=True)
class Plan:
    prefix: Steps = ()  # run first, in this order
    deviation: Steps = ()  # the fault or reordering to try, right after the prefix
    later: Steps = ()  # each is held back until nothing else is due
    seed: int | None = None  # if set, random steps run before the `later` ones


@dataclass
class History:
    steps: list[AnyStep] = field(default_factory=list)  # the planned steps that were run
    entries: list[Entry] = field(default_factory=list)  # the log of those steps, and of all that followed
    skipped: list[AnyStep] = field(default_factory=list)  # the planned steps that were impossible
    points: list[Point] = field(default_factory=list)  # a snapshot before each step, and one at the end
    deviated_at: int = 0  # the index of the first point after the deviation
    plans: int = 1  # how many plans this history covers: deviations that change nothing share a history
    # A service; "handler", "effect" or "timer"; and its name.
    ran: set[tuple[str, str, str]] = field(default_factory=set)
    ended: set[tuple[str, str, str]] = field(default_factory=set)  # a service, a table, and the last status of a row
    emitted: set[str] = field(default_factory=set)  # event types
    logged: Warnings = field(default_factory=Warnings)  # in the process that played this history, so far
    reached: set[Transition] = field(default_factory=set)
    succeeded: set[str] = field(default_factory=set)  # the names of the actions that succeeded
    rejections: dict[str, str] = field(default_factory=dict)  # the last rejection of each action
    violation: ViolationError | None = None
    scheduled_until: datetime = EPOCH  # the simulated time after the last planned step

    @property
    def story(self) -> list[Entry]:
        """The entries as a report shows them."""
        return summarized(self.entries, self.scheduled_until) if self.entries[SHORT_STORY:] else self.entries
