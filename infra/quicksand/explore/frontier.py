"""The plans that the search has not tried yet, the most novel first: single faults, pairs and random histories.

A history is one simulated execution, and a plan says which steps it takes. A path is a history without faults. A single
fault is one deviation from a path, and a pair adds a second deviation. A behaviour is a step together with the changes
that it made. A deviation's family is its kind, regardless of service and event.
"""

import math
from collections import Counter, defaultdict
from collections.abc import Hashable, Iterator
from heapq import heappop, heappush
from random import Random
from typing import NamedTuple

from quicksand.explore import deviations
from quicksand.explore.clients import Act
from quicksand.explore.deviations import REPETITION, Deviation
from quicksand.explore.history import History, Plan
from quicksand.explore.paths import Paths, clients_part, steps
from quicksand.explore.points import general
from quicksand.system.steps import Fire

MAX_BASES = 500  # the most histories that are kept for pairs and random histories to branch off from
UNTRIED_ENTRY = 0.001  # the score of a pair that may reach a new state transition; the lowest score is tried first
GUIDED_RATE = 0.6  # the share of random histories that branch off a kept history


class Group(NamedTuple):
    """One kind of fault along one path."""

    is_in_copy: bool  # whether the fault hits a service copied from a template, not one that the user wrote
    rank: int  # the number of earlier groups of its kind
    family: Hashable
    plans: list[Plan]


class Frontier:
    def __init__(self, paths: Paths, seed: int) -> None:
        self._paths, self._random = paths, Random(seed)  # noqa: S311  no secret
        self.singles = 0  # the number of single faults planned so far
        self._expanded: set[int] = set()  # the `id()` of each path whose single faults are planned
        self._planned: set[Hashable] = set()
        self._groups: list[Group] = []
        self._ranks: Counter[tuple[str, bool]] = Counter()  # the number of groups, by kind and `is_in_copy`
        self._families: set[Hashable] = set()  # families of which a group was taken
        self._tried: Counter[Hashable] = Counter()  # counts the keys from `_situations` and `_entries`
        self._behaviours: Counter[Hashable] = Counter()
        self._origins: dict[Hashable, tuple[History, int]] = {}  # the history and position of each new behaviour
        self._bases: list[History] = []  # histories with one fault, whose pairs are not planned yet
        self._kept = 0
        self._pairs: list[tuple[float, float, Deviation]] = []  # a heap of (rank, random weight, deviation)

    def expand(self) -> None:
        """Plan the single faults of the new paths. A fault that several paths share goes to the furthest path."""
        for path in (path for path in self._paths.furthest_first() if id(path) not in self._expanded):
            self._expanded.add(id(path))
            groups = defaultdict[tuple[str, bool], list[Deviation]](list)
            for each in deviations.of(path, self._paths):
                if (key := each.key) in self._planned:
                    self._add_pair(each)  # already planned on another path, so try it here only as a pair
                    continue
                self._planned.add(key)
                self._count(each)
                groups[each.kind, each.service in self._paths.workload.copies].append(each)
                self.singles += 1
            for (kind, is_in_copy), found in groups.items():
                rank = self._ranks[kind, is_in_copy]
                self._groups.append(Group(is_in_copy, rank, found[0].family, [each.plan for each in found]))
                # Repetitions keep rank 0, because they cost only one history per path.
                self._ranks[kind, is_in_copy] += kind != REPETITION

    def take_singles(self, *, new_kinds_only: bool) -> list[list[Plan]]:
        """Take the planned single faults: one group of each family, then the user's services, then copies of templates.

        `new_kinds_only` postpones the faults in copies, and each kind of fault that an earlier path already has.
        """
        firsts, others, later = [], [], []
        for group in sorted(self._groups, key=lambda group: (group.is_in_copy, group.rank, len(group.plans))):
            if group.family not in self._families:
                self._families.add(group.family)
                firsts.append(group)
            elif new_kinds_only and (group.is_in_copy or group.rank):
                later.append(group)
            else:
                others.append(group)
        self._groups = later
        return [group.plans for group in (*firsts, *others)]

    def learn(self, history: History, *, is_single: bool) -> None:
        """Keep a history to branch off from, if one of its steps has behaved in a new way."""
        behaviours = {(general(point.step), point.facts): at for at, point in enumerate(history.points, 1)}
        new = {behaviour: (history, at) for behaviour, at in behaviours.items() if behaviour not in self._behaviours}
        if new and self._kept < MAX_BASES:
            self._kept += 1
            self._origins.update(new.items())
            self._bases += [history] if is_single else []
        self._behaviours.update(behaviours.keys())

    def pairs(self) -> Iterator[Plan]:
        """Yield the plans with two faults, the least familiar first."""
        while self._bases:
            base = self._bases.pop()
            for each in deviations.of(base, self._paths, base.deviated_at):
                self._add_pair(each)
        while self._pairs:
            rank, weight, each = heappop(self._pairs)
            if rank < (current := weight * self._familiarity(each)):
                heappush(self._pairs, (current, weight, each))
            else:
                self._count(each)
                yield each.plan

    def random(self) -> Plan:
        """Return a random plan. Most branch off just after a rare behaviour, where new behaviours are likeliest."""
        seed = self._random.getrandbits(32)
        if not self._origins or self._random.random() > GUIDED_RATE:
            return Plan(seed=seed)
        weights = [1 / self._behaviours[behaviour] for behaviour in self._origins]
        [(history, at)] = self._random.choices([*self._origins.values()], weights)
        return Plan(steps(history.points[:at]), later=clients_part(history.points[at:]), seed=seed)

    def _add_pair(self, deviation: Deviation) -> None:
        if deviation.kind != REPETITION:
            weight = self._random.random()
            heappush(self._pairs, (weight * self._familiarity(deviation), weight, deviation))

    def _count(self, deviation: Deviation) -> None:
        self._tried.update([*_situations(deviation), *_entries(deviation)])

    def _familiarity(self, deviation: Deviation) -> float:
        """Score how often similar deviations were tried. Scores never fall, so a stored rank is a lower bound."""
        if not all(self._tried[entry] for entry in _entries(deviation)):
            return UNTRIED_ENTRY
        return math.prod(1 + 2 * self._tried[situation] for situation in _situations(deviation))


def _entries(deviation: Deviation) -> list[Hashable]:
    """Combine an action or timer with each row's current status. These keys approximate state transitions."""
    is_input = deviation.kind != REPETITION and any(isinstance(step, Act | Fire) for step in deviation.plan.deviation)
    return [(deviation.kind, status) for status in deviation.point.statuses] if is_input else []


def _situations(deviation: Deviation) -> list[Hashable]:
    """Return the keys under which a deviation is counted: its kind with the next step, the state and the actions."""
    kind, point = deviation.kind, deviation.point
    actions = tuple(step for step in deviation.plan.prefix if isinstance(step, Act))
    return [(kind, general(point.step), point.facts), (kind, point.statuses), (kind, point.statuses, actions)]
