"""Finds a project's paths: histories without faults, each of which does something that no earlier one does.

A history is one simulated execution, with a point before each step. A point's facts are the changes that its step made.
Paths grow from single client actions, by one action or one value at a time. Clients act only while the services are
idle. A first action starts a saga, a follow-up continues one, and a helper stands alone, such as topping up a balance.
"""

from collections.abc import Iterator, Sequence

from quicksand.explore import endings
from quicksand.explore.actions import Action, Workload
from quicksand.explore.clients import Act, AnyStep
from quicksand.explore.history import History, Plan, Steps
from quicksand.explore.points import Point
from quicksand.system.steps import Fire, LateRequest, LateResponse, Wait


class Paths:
    def __init__(self, workload: Workload) -> None:
        self.workload = workload
        self.found: list[History] = []
        self.parties: dict[str, set[str]] = {}  # the services that each action involves when it runs alone
        self._facts: set[str] = set()
        self._planned: set[Plan] = set()

    def consider(self, history: History) -> None:
        """Keep a history as a path if it does something new, or makes another action possible."""
        own = acts(history.points)
        facts = {name for point in history.points for name, _ in point.actions}
        for point in history.points:
            # Ignore the facts of a follow-up that changes nothing. It still counts if it makes another action possible.
            is_empty = isinstance(point.step, Act) and point.step is not own[0] and not point.facts[1:]
            # Prefix a helper's facts, so that the same change counts as new again when a saga makes it.
            is_helper = isinstance(point.step, Act) and self.workload.is_helper(point.step.action)
            origin = "helper: " if is_helper else ""
            changes = () if is_empty else (*point.facts, *point.updates)
            facts.update(origin + fact for fact in changes if " ignores " not in fact)
            if len(own) == 1 and not point.is_idle:
                self.parties.setdefault(own[0].action, set()).update(point.parties)
        if own and facts - self._facts:
            self._facts |= facts
            self.found.append(history)

    def candidates(self, *, combined: bool) -> list[list[Plan]]:
        """Return groups of untried plans that may be paths. `combined` ones also add a saga or change a value."""
        firsts = (each for each in self.workload.actions.values() if not each.after)
        groups = [[Plan(later=(act,))] for action in firsts for act in variants(action, "#1")]
        for path in self.found:
            groups.append([*self._follow_ups(path)])
            groups += [[plan] for plan in self._combined(path)] if combined else []
            groups += [[plan] for plan in self._after_all_others(path)] if combined else []
        new = []
        for group in groups:
            new.append([plan for plan in group if plan not in self._planned])
            self._planned.update(group)
        return [group for group in new if group]

    def furthest_first(self) -> list[History]:
        """Return the paths, sorted by the most events before the saga ends, and then by the fewest actions."""

        def rank(path: History) -> tuple[int, int]:
            facts = [*dict.fromkeys(fact for point in path.points for fact in point.facts if " emits " in fact)]
            events = (fact.partition(" emits ")[2] for fact in facts)
            ends = (at for at, event in enumerate(events) if endings.is_among(event, self.workload.ends))
            return -next(ends, 0), len(acts(path.points))

        return sorted(self.found, key=rank)

    def relevant_variants(self, name: str, saga: str) -> list[Act]:
        """Return the variants of an action that matter: the simplest, and those that a path has."""
        simplest, *others = variants(self.workload.actions[name], saga)
        used = [act.values for path in self.found for act in acts(path.points) if act.action == name]
        return [simplest, *(act for act in others if act.values in used)]

    def _follow_ups(self, path: History) -> Iterator[Plan]:
        """Yield plans that extend the path by one follow-up or conditional action, wherever the system is idle."""
        seen = set()
        for position, point in distinct(path):
            state = point.statuses or position, *point.actions
            if isinstance(point.step, Wait) and not acts(path.points[position:]) and state not in seen:
                seen.add(state)
                for name, saga in point.actions:
                    action = self.workload.actions[name]
                    for act in variants(action, saga) if action.after or action.when else ():
                        yield Plan(steps(path.points[:position]), (act,))

    def _after_all_others(self, path: History) -> Iterator[Plan]:
        """If the path's only action was rejected, yield a plan that runs all other first actions before it."""
        first, *others = acts(path.points)
        if not others and first.action in path.rejections:
            before = (each for each in self.workload.actions.values() if not each.after and each.name != first.action)
            yield Plan(later=(*(variants(each, f"#{number}")[0] for number, each in enumerate(before, 2)), first))

    def _combined(self, path: History) -> Iterator[Plan]:
        """Yield the path with an unused value, preceded by an unused first action, and preceded by a rival saga."""
        script, own = clients_part(path.points), acts(path.points)
        used = [act for each in self.found for act in acts(each.points)]
        for act in own:
            for name, values in self.workload.actions[act.action].choices.items():
                known = [each.values[name] for each in used if each.action == act.action]
                for value in (value for value in values if value not in known):
                    changed = Act(act.action, act.saga, **{**act.values, name: value})
                    yield Plan(later=tuple(changed if step is act else step for step in script))
        if any(act.saga != "#1" for act in own) or (self.workload.is_helper(own[0].action) and not path.rejections):
            return
        for action in (each for each in self.workload.actions.values() if not each.after):
            others = [rival(own[0], "#2")] if action.name == own[0].action else variants(action, "#2")
            yield from (Plan(later=(act, *script)) for act in others if act not in used)


def variants(action: Action, saga: str) -> list[Act]:
    """Return the action with its simplest values, and with each other value in turn."""
    simplest = {name: values[0] for name, values in action.choices.items()}
    changes = [{}, *({name: value} for name, values in action.choices.items() for value in values)]
    return [*dict.fromkeys(Act(action.name, saga, **(simplest | change)) for change in changes)]


def rival(act: Act, saga: str) -> Act:
    """Return the same action with the same values, for another saga."""
    return Act(act.action, saga, **act.values)


def distinct(history: History) -> Iterator[tuple[int, Point]]:
    """Yield the points with their positions, except idle jobs and further rounds of a loop, such as a poll."""
    facts, seen = set[object](), set[object]()
    for position, point in enumerate(history.points):
        step = None if isinstance(point.step, Wait) else str(point.step).partition(" (")[0]
        situation = (len(facts), step, point.facts, *point.actions)
        if not point.is_idle and situation not in seen:
            seen.add(situation)
            yield position, point
        facts.update((step, fact) for fact in point.facts)


def steps(points: Sequence[Point]) -> Steps:
    return tuple(point.step for point in points)


def acts(points: Sequence[Point]) -> list[Act]:
    return [point.step for point in points if isinstance(point.step, Act)]


def clients_part(points: Sequence[Point]) -> Steps:
    """Return the steps that do not happen by themselves: actions and late messages, and the waits before them."""
    kept: list[AnyStep] = []
    for point in reversed(points):
        if isinstance(step := point.step, Act | LateRequest | LateResponse) or (kept and isinstance(step, Wait | Fire)):
            kept.insert(0, step)
    return tuple(kept)
