"""Checks how the sagas of a history have ended: in a final state, and at least once successfully.

A history is one simulated execution, and a path is a history without faults. The project's load script declares `START`
(the requests that start a saga), `ENDS` (the events that end one) and `SUCCESSFUL_END`.
"""

import re
from collections.abc import Collection, Sequence

from quicksand.base.project import PROJECT
from quicksand.explore.actions import PLACE, Workload
from quicksand.load.script import FILE, unversioned
from quicksand.system import ViolationError
from quicksand.system.world import World


def is_among(event: str, names: Sequence[str]) -> bool:
    """Whether one of the names is this event type, with or without its version."""
    return any(name in names for name in (event, f"{event}.v1", unversioned(event)))


def check(world: World, workload: Workload) -> ViolationError | None:
    """Return a violation if a saga that a `START` request began is quiescent without one of the `ENDS`."""
    if not workload.ends:
        return None
    starts = "|".join("[^/]+".join(map(re.escape, re.split(r"\{\w+\}", start))) for start in workload.starts)
    ended = {event.subject for event in world.broker.published if is_among(event.type, workload.ends)}
    last = {event.subject: event.type for event in world.broker.published}
    ended |= {subject for subject, event in last.items() if is_among(event, workload.waits)}
    unended = [min(ids) for request, ids in world.subjects if re.fullmatch(starts, request) and not ids & ended]
    details = [f"{world.names.of(id_)} stops after {last[id_]}, with none of the ENDS in {FILE}" for id_ in unended]
    invariant = f"{PROJECT.a_subject.capitalize()} comes to rest in a state that is not final"
    advice = f"if it waits for a client, give it a timeout, or add that event to WAITS in {PLACE}"
    return ViolationError(invariant, [*details, advice]) if details else None


def check_performers(world: World) -> ViolationError | None:
    """Return a violation if a performer (the function that makes an external call) has raised an unexpected error.

    Otherwise the saga would hide that bug by retrying, giving up and compensating.
    """
    for (service, kind), error in world.performer_bugs.items():
        advice = "correct it, or raise RetryableError if the call should be retried"
        invariant = f"The performer of {kind} in {service} raises an unexpected exception"
        return ViolationError(invariant, [world.names.within(error), advice])
    return None


def check_reached(wanted: Sequence[str], emitted: Collection[str]) -> ViolationError | None:
    """Return a violation if there are `wanted` end events, and no path has emitted one of them."""
    if not wanted or any(is_among(event, wanted) for event in emitted):
        return None
    seen = f"the only events were {', '.join(sorted(map(unversioned, emitted)))}" if emitted else "there was no event"
    advice = f"correct the services, or let an action in {PLACE} lead there"
    return ViolationError(f"No path reaches {' or '.join(wanted)}", [seen, advice])


def check_all_reached(ends: Sequence[str], emitted: Collection[str]) -> ViolationError | None:
    """Return a violation if an end event was never emitted. Without a `SUCCESSFUL_END`, it might be that one."""
    missed = [end for end in ends if not any(is_among(event, [end]) for event in emitted)]
    advice = f"if that is no success, name the SUCCESSFUL_END in {FILE}"
    return ViolationError(f"No history reaches {' or '.join(missed)}", [advice]) if missed else None


def statuses(world: World) -> set[tuple[str, str, str]]:
    """Return (service, table, status) for each row that has a column `status`."""
    return {
        (service, table, str(row["status"]))
        for service, state in world.states.items()
        for table, rows in state.tables.items()
        for row in rows.values()
        if "status" in row
    }
