"""What the control room offers: every drill, and for each part of its map what can be done to that part alone."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from quicksand.base.services import SERVICES
from quicksand.base.simulators import SIMULATORS
from quicksand.drill.declared import Drill, drills
from quicksand.drill.extension import extension
from quicksand.drill.faults import Action, Broken, Fault
from quicksand.drill.files import Source, sources
from quicksand.stack import Stack, StackError

LASTS_SECONDS = 45  # a part that is frozen or stopped: long enough for an alert, and for a failover
# By their names on the map: the components, and what a person calls them.
PARTS = {
    **{service: (f"{service}*", service) for service in SERVICES},
    "broker": ("rabbitmq", "RabbitMQ"),
    "redis": ("redis", "Redis"),
    "postgres-1": ("postgres-1", "postgres-1"),
    "postgres-2": ("postgres-2", "postgres-2"),
    **{name: (name, f"the {name} simulator") for name in SIMULATORS},
    "edge": ("edge", "the edge"),
}
ON_THE_MAP = {"rabbitmq": "broker"}
ACTIONS: dict[Action, tuple[str, str]] = {
    "kill": ("killed", "SIGKILL in the middle of its work. It is restarted."),
    "freeze": ("frozen", f"It hangs for {LASTS_SECONDS} s, with its connections open."),
    "stop": ("stopped", f"A graceful shutdown. It stays down for {LASTS_SECONDS} s."),
    "restart": ("restarted", "A graceful shutdown, and an immediate start."),
}
THRESHOLD = re.compile(r"(?P<measure>.+?)\s(?:[<>]=?|==)\s.+", re.DOTALL)


@dataclass(frozen=True, kw_only=True)
class Offer:
    """Something that can be broken with a click. `cannot` says why this stack cannot have it, or nothing.

    `parts` are those of the map that it concerns; Postgres nodes may be named by their roles. `cuts` are the pairs of
    them between which nothing passes. `lasts`: it is there until it is undone. `curve`: a query for the number that
    shows its symptom. `panel`: the title of the panel with that symptom, its dashboard, and its number there. `file`
    is relative to the project, or to the kit if the project does not amend the drill.
    """

    name: str
    title: str
    question: str
    seen: str
    cannot: str
    parts: list[str]
    lasts: bool
    button: str | None = None
    action: Action | None = None  # of a single part, which is no drill
    one: bool = False  # of a service's instances
    cuts: list[tuple[str, str]] = field(default_factory=list)
    alerts: list[str] = field(default_factory=list)
    measured: float | None = None
    pattern: str = ""
    holds: str = ""
    curve: str = ""
    panel: tuple[str, str, int] | None = None
    file: str = ""


def offers(stack: Stack) -> Iterator[Offer]:
    """The drills, then the single parts."""
    files = sources(SERVICES)
    for drill in drills().values():
        yield _of_drill(drill, files[drill.name], stack)
    for name, (part, fault) in component_faults().items():
        (done, seen), (pattern, called) = ACTIONS[fault.action], PARTS[part]
        called = extension().called.get(part, called)
        one = fault.targets != (pattern,)
        who = f"one instance of {called}" if one else called
        yield Offer(
            name=name,
            title=f"{who[0].upper()}{who[1:]} is {done}",
            question=f"Is anything lost when {who} is {done}?",
            seen=seen,
            cannot=_cannot(fault, stack),
            parts=[part],
            lasts=fault.lasts,
            action=fault.action,
            one=one,
        )


def component_faults() -> dict[str, tuple[str, Broken]]:
    """By name, as in `kill-booking` and `kill-one-booking`: a part of the map, and what is done to it."""
    found = {}
    for part, (pattern, _) in PARTS.items():
        for action in ACTIONS:
            if part == "edge" and action != "kill":
                continue  # the page comes through it
            found[f"{action}-{part}"] = part, Broken(action=action, targets=(pattern,), seconds=LASTS_SECONDS)
            if part in SERVICES:
                found[f"{action}-one-{part}"] = part, Broken(action=action, targets=(part,), seconds=LASTS_SECONDS)
    return found


def _of_drill(drill: Drill, source: Source, stack: Stack) -> Offer:
    board, panel = drill.symptom.shown()
    cannot = _cannot(drill, stack)
    threshold = THRESHOLD.fullmatch(drill.symptom.query)
    return Offer(
        name=drill.name,
        title=drill.title,
        question=drill.question,
        seen=drill.seen or f'{drill.title}. The panel "{panel.title}" shows it.',
        cannot="it needs a cluster: quicksand lab up, or quicksand swarm up"
        if cannot and drill.name.startswith("machine-")
        else cannot,
        parts=[_part(name) for name in drill.fault.components],
        lasts=drill.fault.lasts,
        button=drill.button,
        cuts=[(_part(one), _part(other)) for one, other in drill.fault.cuts],
        alerts=sorted(drill.alert_names),
        measured=drill.measured,
        pattern=drill.pattern,
        holds=drill.holds,
        curve=f"max({threshold['measure']})" if threshold else "",
        panel=(panel.title, board.uid, board.panels.index(panel) + 1),
        file=source.path,
    )


def _cannot(wanted: Drill | Fault, stack: Stack) -> str:
    try:
        wanted.check(stack)
    except StackError as error:
        return str(error)
    return ""


def _part(target: str) -> str:
    return ON_THE_MAP.get(target, target.removesuffix("*"))
