"""Plays one history for each seed, until one fails or the budget is used up."""

import math
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from itertools import zip_longest

from quicksand.base.errors import StackError
from quicksand.explore.actions import PLACE
from quicksand.explore.history import History, Player
from quicksand.explore.shrinking import Shrinker
from quicksand.system.journal import Entry
from quicksand.system.transitions import Transition

REPLAYED_FIRST, REPLAYED_EVERY = 3, 25  # histories that are played twice, to notice nondeterminism


@dataclass(frozen=True)
class Divergence:
    """Two runs of the same steps: what they have in common, and the first entries that differ."""

    common: list[Entry]
    first: Entry | None
    second: Entry | None


@dataclass
class Search:
    """A search and its results so far. Set `interrupted` to end it after the running history."""

    first_seed: int
    max_seconds: float = math.inf
    max_histories: float = math.inf
    progress: Callable[["Search"], None] = lambda _: None
    interrupted: bool = False

    histories: int = 0
    steps: int = 0
    seconds: float = 0  # without shrinking
    reached: set[Transition] = field(default_factory=set)
    unused: dict[str, str] = field(default_factory=dict)  # actions that never succeeded, with their last rejection
    found: History | None = None
    shrunk: History | None = None
    divergence: Divergence | None = None

    @property
    def seed(self) -> int:
        """That of the last history."""
        return self.first_seed + self.histories - 1

    @property
    def ok(self) -> bool:
        return self.found is None and self.divergence is None

    async def run(self, player: Player) -> None:
        """Raises `StackError` if every action was rejected, because then a pass would prove nothing."""
        began, self.unused = time.monotonic(), dict.fromkeys(player.workload.actions, "")
        while (
            self.ok and not self.interrupted and self.histories < self.max_histories and self.seconds < self.max_seconds
        ):
            history = await player.generate(self.seed + 1)
            self._count(history)
            if history.violation or self.histories <= REPLAYED_FIRST or self.histories % REPLAYED_EVERY == 0:
                self.divergence = _divergence(history, await player.replay(history.steps))
            self.seconds = time.monotonic() - began
            self.progress(self)
        if self.found and not self.divergence:
            self.shrunk = await Shrinker(player, self.found, self._shrinking).shrink()
        if self.ok and len(self.unused) == len(player.workload.actions) and any(self.unused.values()):
            raise StackError(f"no action has succeeded ({max(self.unused.values())}): correct {PLACE}")

    def _count(self, history: History) -> None:
        self.histories += 1
        self.steps += len(history.entries)
        self.reached |= history.reached
        unused = (name for name in self.unused if name not in history.succeeded)
        self.unused = {name: history.rejections.get(name, self.unused[name]) for name in unused}
        self.found = history if history.violation else None

    def _shrinking(self, smallest: History) -> bool:
        self.shrunk = smallest
        self.progress(self)
        return not self.interrupted


def _divergence(first: History, second: History) -> Divergence | None:
    for position, (one, other) in enumerate(zip_longest(first.entries, second.entries)):
        if not (one and other and one.facts == other.facts):
            return Divergence(first.entries[:position], one, other)
    if (first.violation and first.violation.invariant) != (second.violation and second.violation.invariant):
        return Divergence(first.entries, None, None)
    return None
