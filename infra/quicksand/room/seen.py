"""What is seen of the stack at one moment: all that the page draws, and the sentence on top of it is made of."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Literal
from uuid import UUID

# waiting: it answers, and lacks something that it needs; silent: it is there, and does not answer
State = Literal["unknown", "ready", "waiting", "silent", "gone"]


@dataclass
class Instance:
    """One of a service. `seconds`: since when it is in this state."""

    name: str
    state: State
    seconds: int = 0


@dataclass
class Node:
    """A Postgres node. `behind`: how many seconds what it shows is older than what the other one has.

    `took_over`: it has become the leader within the last minute.
    """

    name: str
    state: State = "unknown"
    leads: bool = False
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
class Order:
    """`events` are type, detail, and seconds after it was placed. `tries`: of the calls that took several, by kind."""

    id: UUID
    at: float  # UNIX time
    what: str
    events: list[tuple[str, str, float]] = field(default_factory=list)
    tries: dict[str, int] = field(default_factory=dict)
    chosen: bool = False  # somebody has placed it with a click

    @property
    def seconds(self) -> float | None:
        """How long it took until it was confirmed, if it was."""
        return next((after for type_, _, after in self.events if type_ == "order.confirmed"), None)


@dataclass
class Flow:
    """What the services' books say of orders and events."""

    orders: list[Order] = field(default_factory=list)  # the last ones, newest first
    counts: dict[str, int] = field(default_factory=dict)  # all of them, by status
    pending: int = 0  # neither confirmed nor cancelled
    todo: dict[str, int] = field(default_factory=dict)  # calls to the outside world that are not done, by kind
    lanes: dict[str, Lane] = field(default_factory=dict)  # "order>payment"
    order_seconds: float | None = None  # what an order takes now

    @property
    def mails(self) -> int:
        """Those that somebody waits for."""
        return self.todo.get("mail", 0) + self.queued("order>notification")

    def queued(self, lane: str) -> int:
        return self.lanes[lane].waiting if lane in self.lanes else 0

    @property
    def waiting(self) -> int:
        """Orders that are not done, the mail included."""
        return self.pending + self.mails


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
    provider: Outside = field(default_factory=Outside)
    mails: Outside = field(default_factory=Outside)
    flow: Flow = field(default_factory=Flow)
    figures: dict[str, float] = field(default_factory=dict)
    faults: list[str] = field(default_factory=list)  # at work now, whoever has caused them
    drill: str = ""  # whose fault is at work, as far as Prometheus knows
    fault: Fault | None = None  # that drill's, or that of the room's own
    alerts: list[Alert] = field(default_factory=list)
    starting: bool = False  # the stack has never been whole yet

    @property
    def leader(self) -> Node | None:
        return next((node for node in self.nodes if node.leads), None)

    @property
    def missing(self) -> list[str]:
        """The parts that do not serve, as a person calls them."""
        servers = {"RabbitMQ": self.broker, "Redis": self.redis}
        servers |= {"the card provider": self.provider, "the mail server": self.mails}
        return [
            *(node.name for node in self.nodes if node.state != "ready"),
            *(name for name, server in servers.items() if server.state != "ready"),
            *(name for name, all_ in self.services.items() if not any(one.state == "ready" for one in all_)),
        ]
