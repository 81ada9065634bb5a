"""A snapshot of the stack: the data from which the page draws its map, lists and headline."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Literal
from uuid import UUID

# waiting: responds, but is not ready; silent: does not respond in time; gone: is down
State = Literal["unknown", "ready", "waiting", "silent", "gone"]
SLOW_SECONDS = 5.0  # a healthy saga takes a fraction of a second


@dataclass
class Instance:
    """An instance of a service. `seconds` is how long it has been in this state."""

    name: str
    state: State
    seconds: int = 0


@dataclass
class Node:
    """A Postgres node. `behind` is its replication lag in seconds.

    `leads` says whether the node is the primary, or is `None` if the node has no database that we can query.
    `took_over` means that the node was promoted within the last minute.
    """

    name: str
    state: State = "unknown"
    leads: bool | None = False
    behind: float = 0.0
    commits: float = 0.0  # per second
    took_over: bool = False


@dataclass
class Outside:
    """The health of the broker, Redis, a simulator or an external service.

    `trouble` is a problem other than downtime.
    """

    state: State = "unknown"
    trouble: str = ""


@dataclass
class Lane:
    """The events from one publisher to one subscriber. Each list has one number per partition."""

    waits: list[int]  # unhandled events; all 0 until some event has waited for a second
    passed: list[int]  # events published since the previous poll
    rate: float = 0.0  # events per second

    @property
    def waiting(self) -> int:
        return sum(self.waits)


@dataclass
class Subject:
    """One saga in the page's list."""

    id: UUID
    at: float  # UNIX time
    what: str  # a short description
    events: list[tuple[str, str, float]] = field(default_factory=list)  # type, detail, and seconds after the start
    tries: dict[str, int] = field(default_factory=dict)  # effect kind -> number of attempts, if retried
    waits: list[str] = field(default_factory=list)  # subscribers that are behind, and kinds of pending effects
    seconds: float | None = None  # the saga's duration, once it is complete
    chosen: bool = False  # whether a user started this saga with a click


@dataclass
class Flow:
    """The state of sagas and events, as read from the services' databases."""

    subjects: list[Subject] = field(default_factory=list)  # newest first
    counts: dict[str, int] = field(default_factory=dict)  # totals, by name
    pending: int = 0  # sagas that are not complete
    waiting: int = 0  # sagas with any work left; the drill's chart plots this number
    overdue: int = 0  # sagas that have waited for longer than `SLOW_SECONDS`
    draining: bool = False  # whether fewer sagas are overdue than a few seconds ago
    todo: dict[str, int] = field(default_factory=dict)  # pending effects, by kind
    calls: dict[str, int] = field(default_factory=dict)  # pending effects, by service
    lanes: dict[str, Lane] = field(default_factory=dict)  # keyed by "publisher>subscriber"
    started: Lane = field(default_factory=lambda: Lane([], []))  # the first events of sagas
    seconds: float | None = None  # the latency of the sagas that have just completed

    def queued(self, lane: str) -> int:
        return self.lanes[lane].waiting if lane in self.lanes else 0

    def inbound(self, subscriber: str) -> int:
        """Return the number of events that wait for this subscriber."""
        return sum(lane.waiting for name, lane in self.lanes.items() if name.endswith(f">{subscriber}"))


@dataclass(frozen=True)
class Alert:
    """A firing alert. `since` is the UNIX time from which its condition has held."""

    name: str
    since: float


@dataclass(frozen=True)
class Fault:
    """A drill's fault, as declared. `cuts` are the pairs of components that a network partition separates."""

    title: str
    cuts: Sequence[Sequence[str]] = ()


@dataclass
class Seen:
    """The result of one poll. `services` has each service's instances, and `figures` has values from Prometheus."""

    services: dict[str, list[Instance]] = field(default_factory=dict)
    requests: float | None = None  # per second, at the edge; `None` if the edge does not respond
    nodes: list[Node] = field(default_factory=list)
    broker: Outside = field(default_factory=Outside)
    redis: Outside = field(default_factory=Outside)
    simulators: dict[str, Outside] = field(default_factory=dict)
    external: dict[str, Outside] = field(default_factory=dict)  # services outside the stack
    flow: Flow = field(default_factory=Flow)
    figures: dict[str, float] = field(default_factory=dict)
    faults: list[str] = field(default_factory=list)  # the active faults, including those of other processes
    drill: str = ""  # the drill with an active fault, according to Prometheus
    fault: Fault | None = None  # that drill's fault, or that of the control room's own drill
    alerts: list[Alert] = field(default_factory=list)
    rejected: bool = False  # the last request of the page's traffic has failed
    starting: bool = False  # true until all components have been ready at the same time

    @property
    def leader(self) -> Node | None:
        return next((node for node in self.nodes if node.leads), None)

    @property
    def missing(self) -> list[str]:
        """The names of the components that are not ready."""
        servers = {"RabbitMQ": self.broker, "Redis": self.redis, **self.simulators}
        return [
            *(node.name for node in self.nodes if node.state != "ready"),
            *(name for name, server in servers.items() if server.state != "ready"),
            *(name for name, all_ in self.services.items() if not any(one.state == "ready" for one in all_)),
        ]
