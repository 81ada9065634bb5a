"""What is seen of the stack at one moment: all that the page draws, and the sentence on top of it is made of."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Literal
from uuid import UUID

# waiting: it answers, and lacks something that it needs; silent: it is there, and does not answer
State = Literal["unknown", "ready", "waiting", "silent", "gone"]
SLOW_SECONDS = 5.0  # a healthy saga takes a fraction of a second


@dataclass
class Instance:
    """One of a service. `seconds`: since when it is in this state."""

    name: str
    state: State
    seconds: int = 0


@dataclass
class Node:
    """A Postgres node. `behind`: how many seconds what it shows is older than what the newest one has.

    `took_over`: it has become the leader within the last minute. `leads` is `None` if it has no database to query.
    """

    name: str
    state: State = "unknown"
    leads: bool | None = False
    behind: float = 0.0
    commits: float = 0.0  # a second
    took_over: bool = False


@dataclass
class Outside:
    """A server that is asked whether it answers. `trouble`: what is wrong with it although it does, in words."""

    state: State = "unknown"
    trouble: str = ""


@dataclass
class Lane:
    """From a service to a subscriber, by partition. Nothing counts as waiting until one has waited for a second."""

    waits: list[int]
    passed: list[int]  # since the look before
    rate: float = 0.0  # events a second

    @property
    def waiting(self) -> int:
        return sum(self.waits)


@dataclass
class Subject:
    """`events` are type, detail, and seconds after its start. `tries`: of the effects that took several, by kind."""

    id: UUID
    at: float  # UNIX time
    what: str
    events: list[tuple[str, str, float]] = field(default_factory=list)
    tries: dict[str, int] = field(default_factory=dict)
    waits: list[str] = field(default_factory=list)  # subscribers that have not handled an event, and pending effects
    seconds: float | None = None  # until its saga was complete, if it is
    chosen: bool = False  # it was started with a click


@dataclass
class Flow:
    """What the services' databases say of sagas and events."""

    subjects: list[Subject] = field(default_factory=list)  # newest first
    counts: dict[str, int] = field(default_factory=dict)  # totals, by name
    pending: int = 0  # sagas that are not complete
    waiting: int = 0  # the curve: sagas with anything left to do
    overdue: int = 0  # those that have waited for longer than `SLOW_SECONDS`
    draining: bool = False  # fewer are overdue than a few seconds ago
    todo: dict[str, int] = field(default_factory=dict)  # pending effects, by kind
    calls: dict[str, int] = field(default_factory=dict)  # the same, by service
    lanes: dict[str, Lane] = field(default_factory=dict)  # by "publisher>subscriber"
    started: Lane = field(default_factory=lambda: Lane([], []))  # the first events of sagas
    seconds: float | None = None  # the latency of the sagas that have just completed

    def queued(self, lane: str) -> int:
        return self.lanes[lane].waiting if lane in self.lanes else 0

    def inbound(self, subscriber: str) -> int:
        """What waits on all lanes to it."""
        return sum(lane.waiting for name, lane in self.lanes.items() if name.endswith(f">{subscriber}"))


@dataclass(frozen=True)
class Alert:
    """One that fires. `since`: from when its condition has held, in UNIX time."""

    name: str
    since: float


@dataclass(frozen=True)
class Fault:
    """What a drill has broken, as it is declared. `cuts` are pairs of parts between which nothing passes."""

    title: str
    cuts: Sequence[Sequence[str]] = ()


@dataclass
class Seen:
    """`services` holds the instances of each. `figures` are Prometheus's."""

    services: dict[str, list[Instance]] = field(default_factory=dict)
    requests: float | None = None  # a second, at the edge; `None` where that does not answer
    nodes: list[Node] = field(default_factory=list)
    broker: Outside = field(default_factory=Outside)
    redis: Outside = field(default_factory=Outside)
    simulators: dict[str, Outside] = field(default_factory=dict)
    external: dict[str, Outside] = field(default_factory=dict)  # services, ready while they consume
    flow: Flow = field(default_factory=Flow)
    figures: dict[str, float] = field(default_factory=dict)
    faults: list[str] = field(default_factory=list)  # at work now, whoever has caused them
    drill: str = ""  # whose fault is at work, as far as Prometheus knows
    fault: Fault | None = None  # that drill's, or that of the room's own
    alerts: list[Alert] = field(default_factory=list)
    rejected: bool = False  # the last request of the page's traffic has failed
    starting: bool = False  # the stack has never been whole yet

    @property
    def leader(self) -> Node | None:
        return next((node for node in self.nodes if node.leads), None)

    @property
    def missing(self) -> list[str]:
        """The parts of the stack that do not serve."""
        servers = {"RabbitMQ": self.broker, "Redis": self.redis, **self.simulators}
        return [
            *(node.name for node in self.nodes if node.state != "ready"),
            *(name for name, server in servers.items() if server.state != "ready"),
            *(name for name, all_ in self.services.items() if not any(one.state == "ready" for one in all_)),
        ]
