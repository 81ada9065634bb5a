"""Plays the paths, their single faults, and then pairs and random histories, until enough fail or the budget ends.

A history is one simulated execution, and a path is a history without faults. A pair is a history with two faults.
Results are taken in the order of their plans, and plans depend only on earlier results and the seed. So the outcome is
the same with any number of workers.
"""

import math
import time
from collections import Counter
from collections.abc import AsyncGenerator, Callable, Sequence
from contextlib import aclosing
from dataclasses import dataclass, field
from datetime import timedelta
from functools import partial
from itertools import islice
from typing import Literal

from quicksand.base.errors import StackError
from quicksand.explore import divergence, endings
from quicksand.explore.actions import PLACE
from quicksand.explore.coverage import Coverage
from quicksand.explore.divergence import Divergence
from quicksand.explore.frontier import Frontier
from quicksand.explore.history import History, Plan
from quicksand.explore.paths import Paths
from quicksand.explore.player import Player
from quicksand.explore.shrinking import Shrinker
from quicksand.system import ViolationError
from quicksand.system.logs import Warnings

# The first 3 histories and every 50th are played twice, to detect nondeterminism.
REPLAYED_FIRST, REPLAYED_EVERY = 3, 50
# After the single faults, each round of 50 histories has up to 30 pairs, and the rest are random. They alternate
# because there are too many pairs to finish them first.
ROUND, PAIRS_PER_ROUND = 50, 30
AFTER_FAILURE = 100  # after the single faults, a search ends this many histories after its latest failure

Phase = Literal["paths", "single faults", "pairs", "random histories"]
Groups = Sequence[Sequence[Plan]]
Play = Callable[[Groups], AsyncGenerator[History]]


@dataclass
class Failure:
    """The first history that violates an invariant: the search's `number`th, after `seconds`."""

    found: History
    shrunk: History  # the smallest form so far
    number: int
    phase: Phase
    seconds: float


@dataclass
class Search:
    """A search and its results so far. Set `interrupted` to end it after the running history."""

    seed: int
    max_seconds: float = math.inf
    max_histories: float = math.inf
    max_further: float = math.inf  # the limit for histories after the single faults
    progress: Callable[[Search], None] = lambda _: None
    max_failures: int = 1
    interrupted: bool = False

    phase: Phase = "paths"
    tried: Counter[Phase] = field(default_factory=Counter)  # the number of plans tried in each phase
    paths: int = 0
    singles: int = 0  # the number of single faults on those paths
    has_all_paths: bool = False
    histories: int = 0
    steps: int = 0
    seconds: float = 0  # the search's duration, not counting the shrinking
    coverage: Coverage = field(default_factory=Coverage)
    logged: Warnings = field(default_factory=Warnings)
    longest_outage: timedelta | None = None
    failures: dict[str, Failure] = field(default_factory=dict)  # by invariant
    shrinking: Failure | None = None
    divergence: Divergence | None = None
    unreached: ViolationError | None = None  # set if no path ends a saga successfully

    @property
    def ok(self) -> bool:
        return not self.failures and self.divergence is None and self.unreached is None

    @property
    def is_conclusive(self) -> bool:
        return self.has_all_paths and self.tried["single faults"] == self.singles

    async def run(self, player: Player, play: Play | None = None) -> None:
        """Run the search, and shrink its failures. `play`, if given, plays groups of plans in other processes.

        Raises `StackError` if every action was rejected, because then a pass would prove nothing.
        """
        self._began, self._player, self._play = time.monotonic(), player, play or partial(_play_in_process, player)
        self._paths, self.longest_outage = Paths(player.workload), player.workload.longest_outage
        self._frontier = Frontier(self._paths, self.seed)
        self.coverage.declare(player.host, player.workload)
        await self._systematic()
        await self._further()
        for failure in () if self.divergence else self.failures.values():
            failure.shrunk = await Shrinker(player, failure.found, partial(self._shrinking, failure)).shrink()
        unused = self.coverage.unused
        if (self.ok or self.unreached) and len(unused) == len(player.workload.actions) and any(unused.values()):
            raise StackError(f"no action has succeeded ({max(unused.values())}): correct {PLACE}")
        if self.ok and self.is_conclusive and not player.workload.successful_ends:
            self.unreached = endings.check_all_reached(player.workload.ends, self.coverage.emitted)

    async def _systematic(self) -> None:
        """Play the paths and their single faults: first the plain paths, where most bugs show, then the combined ones.

        A combined path adds a saga to another path, or changes one of its values.
        """
        for combined in (False, True):
            complete = True
            while complete and (groups := self._paths.candidates(combined=combined)):
                complete = await self._try("paths", groups)
            self._frontier.expand()
            self.paths, self.singles = len(self._paths.found), self._frontier.singles
            self.has_all_paths = complete and combined
            wanted = self._player.workload.successful_ends
            if complete and self.ok and (missed := endings.check_reached(wanted, self.coverage.emitted)):
                self.unreached = missed if combined else None
                continue  # no fault is tried before a saga has succeeded without one
            singles = self._frontier.take_singles(new_kinds_only=not combined)
            if not (complete and await self._try("single faults", singles)):
                return

    async def _further(self) -> None:
        self.max_histories = min(self.max_histories, self.histories + self.max_further)
        while self._may_continue and not self._has_dried_up:
            pairs = [[plan] for plan in islice(self._frontier.pairs(), PAIRS_PER_ROUND)]
            await self._try("pairs", pairs)
            await self._try("random histories", [[self._frontier.random()] for _ in range(ROUND - len(pairs))])

    @property
    def _may_continue(self) -> bool:
        has_budget = self.histories < self.max_histories and self.seconds < self.max_seconds
        is_over = self.interrupted or self.divergence or self.unreached or len(self.failures) >= self.max_failures
        return has_budget and not is_over

    @property
    def _has_dried_up(self) -> bool:
        """Whether there are failures to report, and the search has found no new one for a while."""
        return any(self.histories >= each.number + AFTER_FAILURE for each in [*self.failures.values()][-1:])

    async def _try(self, phase: Phase, groups: Groups) -> bool:
        """Play these plans while the budget lasts. Returns whether all were tried."""
        goal = self.tried[phase] + sum(map(len, groups))
        async with aclosing(self._play(groups)) as histories:
            while self._may_continue and (history := await anext(histories, None)):
                self.phase = phase
                is_new = history.violation and history.violation.invariant not in self.failures
                self._count(history)
                if is_new or self.histories <= REPLAYED_FIRST or self.histories % REPLAYED_EVERY == 0:
                    self.divergence = divergence.between(history, await self._player.replay(history.steps))
                self.seconds = time.monotonic() - self._began
                self.progress(self)
        return self.tried[phase] == goal

    def _count(self, history: History) -> None:
        self.histories += 1
        self.tried[self.phase] += history.plans
        self.steps += len(history.entries)
        self.coverage.add(history, is_path=self.phase == "paths")
        self.logged.include(history.logged)
        if history.violation:
            failure = Failure(history, history, self.histories, self.phase, time.monotonic() - self._began)
            self.failures.setdefault(history.violation.invariant, failure)
            return
        self._frontier.learn(history, is_single=self.phase == "single faults")
        if self.phase == "paths":
            self._paths.consider(history)

    def _shrinking(self, failure: Failure, smallest: History) -> bool:
        self.shrinking, failure.shrunk = failure, smallest
        self.progress(self)
        return not self.interrupted


async def _play_in_process(player: Player, groups: Groups) -> AsyncGenerator[History]:
    for plans in groups:
        async with aclosing(player.play(plans)) as histories:
            async for history in histories:
                yield history
