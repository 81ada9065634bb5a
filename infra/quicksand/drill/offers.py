"""The faults that the control room offers: every drill, and simple actions such as a kill for each component."""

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

FAULT_SECONDS = 45  # the duration of a freeze or a stop: long enough for an alert, and for a failover
# A part is a box on the control room's map of the stack. For each part: the pattern that matches its components' names,
# and its display name.
PARTS = {
    **{service: (f"{service}*", service) for service in SERVICES},
    "broker": ("rabbitmq", "RabbitMQ"),
    "redis": ("redis", "Redis"),
    "postgres-1": ("postgres-1", "postgres-1"),
    "postgres-2": ("postgres-2", "postgres-2"),
    **{name: (name, f"the {name} simulator") for name in SIMULATORS},
    "edge": ("edge", "the edge"),
}
MAP_NAMES = {"rabbitmq": "broker"}
ACTIONS: dict[Action, tuple[str, str]] = {
    "kill": ("killed", "SIGKILL in the middle of its work. It is restarted."),
    "freeze": ("frozen", f"It hangs for {FAULT_SECONDS} s, with its connections open."),
    "stop": ("stopped", f"A graceful shutdown. It stays down for {FAULT_SECONDS} s."),
    "restart": ("restarted", "A graceful shutdown, and an immediate start."),
}
THRESHOLD = re.compile(r"(?P<measure>.+?)\s(?:[<>]=?|==)\s.+", re.DOTALL)


@dataclass(frozen=True, kw_only=True)
class Offer:
    """A fault that the control room can inject with a click. Uncommented fields are copied from `Drill`."""

    name: str
    title: str
    question: str
    seen: str
    cannot: str  # why this stack does not support the fault; empty if it does
    parts: list[str]  # the affected parts of the map; Postgres nodes may be named by role
    lasts: bool  # whether the fault stays active until it is undone
    button: str | None = None
    action: Action | None = None  # set for a simple action on one part; `None` for a drill
    one: bool = False  # whether only one of a service's instances is affected
    cuts: list[tuple[str, str]] = field(default_factory=list)  # pairs of parts that a network partition separates
    alerts: list[str] = field(default_factory=list)
    measured: float | None = None
    stand_in: bool = False
    pattern: str = ""
    holds: str = ""  # explains why the fault loses nothing
    curve: str = ""  # a PromQL query for the symptom's value
    panel: tuple[str, str, int] | None = None  # the symptom's panel: title, dashboard uid and panel id
    file: str = ""  # the path of the drill's YAML file


def offers(stack: Stack) -> Iterator[Offer]:
    """Yield the drills, then the simple actions."""
    files = sources(SERVICES)
    for drill in drills().values():
        yield _drill_offer(drill, files[drill.name], stack)
    for name, (part, fault) in component_faults().items():
        (done, description), (pattern, called) = ACTIONS[fault.action], PARTS[part]
        called = extension().called.get(part, called)
        one = fault.targets != (pattern,)
        subject = f"one instance of {called}" if one else called
        yield Offer(
            name=name,
            title=f"{subject[0].upper()}{subject[1:]} is {done}",
            question=f"Is anything lost when {subject} is {done}?",
            seen=description,
            cannot=_unsupported_reason(fault, stack),
            parts=[part],
            lasts=fault.lasts,
            action=fault.action,
            one=one,
        )


def component_faults() -> dict[str, tuple[str, Broken]]:
    """Return (part, fault) for each simple action, keyed by names like `kill-one-booking`."""
    found = {}
    for part, (pattern, _) in PARTS.items():
        for action in ACTIONS:
            if part == "edge" and action != "kill":
                continue  # never keep the edge down, because it serves the control room's page
            found[f"{action}-{part}"] = part, Broken(action=action, targets=(pattern,), seconds=FAULT_SECONDS)
            if part in SERVICES:
                found[f"{action}-one-{part}"] = part, Broken(action=action, targets=(part,), seconds=FAULT_SECONDS)
    return found


def _drill_offer(drill: Drill, source: Source, stack: Stack) -> Offer:
    board, panel = drill.symptom.shown()
    cannot = _unsupported_reason(drill, stack)
    threshold = THRESHOLD.fullmatch(drill.symptom.query)
    return Offer(
        name=drill.name,
        title=drill.title,
        question=drill.question,
        seen=drill.seen or f'{drill.title}. The panel "{panel.title}" shows it.',
        cannot="it needs a cluster: quicksand lab up, or quicksand swarm up"
        if cannot and drill.name.startswith("machine-")
        else cannot,
        parts=[_map_name(name) for name in drill.fault.components],
        lasts=drill.fault.lasts,
        button=drill.button,
        cuts=[(_map_name(one), _map_name(other)) for one, other in drill.fault.cuts],
        alerts=sorted(drill.alert_names),
        measured=drill.measured,
        stand_in=drill.stand_in,
        pattern=drill.pattern,
        holds=drill.holds,
        curve=f"max({threshold['measure']})" if threshold else "",
        panel=(panel.title, board.uid, board.panels.index(panel) + 1),
        file=source.path,
    )


def _unsupported_reason(wanted: Drill | Fault, stack: Stack) -> str:
    try:
        wanted.check(stack)
    except StackError as error:
        return str(error)
    return ""


def _map_name(target: str) -> str:
    return MAP_NAMES.get(target, target.removesuffix("*"))
