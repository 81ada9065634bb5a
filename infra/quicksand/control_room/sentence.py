"""Writes the page's headline, which sums up the state of the stack in a sentence or two."""

from collections.abc import Iterator, Mapping, Sequence
from typing import ClassVar, NamedTuple

from quicksand.base.project import PROJECT
from quicksand.control_room.snapshot import SLOW_SECONDS, Outside, Seen, State

MIN_BACKLOG = 5  # the headline mentions sagas in flight only above this number
MAX_NAMED = 3  # the headline names at most this many components that are still starting
ABSENT: dict[State, str] = {"gone": "is down", "silent": "does not respond", "waiting": "is not ready"}
SUBJECTS = PROJECT.subjects  # the project's plural noun for its sagas, such as "bookings"


class Sentence(NamedTuple):
    """A headline. `bad` says what is broken, `rest` gives the consequence or says that all is well, `soft` is a note.

    `degraded` marks a problem that is not an outage: every component is up.
    """

    bad: str = ""
    rest: str = ""
    soft: str = ""
    degraded: bool = False


class Sentences:
    """Writes the control room's headline. A project can subclass it to say what an outage means for its users."""

    whole = "The stack"
    """The name of the whole system, at the start of a sentence."""
    invitation = f"Start {PROJECT.a_subject}, and watch its events travel."
    """The side note while the system is healthy and idle."""
    called: ClassVar[Mapping[str, str]] = {}
    """What a headline calls each simulator, by the simulator's name."""

    def say(self, seen: Seen, broken_rules: Sequence[str] = ()) -> Sentence:
        """Return the headline for the problem that matters most to clients. A violated invariant comes first."""
        if broken_rules:
            soft = f"{len(broken_rules)} invariants are violated." if broken_rules[1:] else "An invariant is violated."
            return Sentence(broken_rules[0], soft=soft)
        if not (seen.starting or any(node.state == "ready" for node in seen.nodes)) and seen.requests is None:
            return Sentence("The stack does not respond.", soft="This page reconnects by itself.")
        if seen.starting:
            missing = [self.called.get(name, name) for name in seen.missing] or ["the edge"]
            return Sentence(rest=f"{self.whole} is starting.", soft=f"It waits for {_join_names(missing)}.")
        parts = (self.cuts, _no_primary, self.outages, _cache, _redundancy, _drill_fault, _external, _degraded)
        return next((found for part in parts for found in part(seen)), None) or self._healthy(seen)

    def cuts(self, seen: Seen) -> Iterator[Sentence]:
        """Yield a headline for each network partition that the running drill declares."""
        cuts, pending = seen.fault.cuts if seen.fault else (), seen.flow.pending
        for name, other in cuts:
            if other == "broker":
                who = f"{name.title()} cannot reach RabbitMQ." if len(cuts) == 1 else "RabbitMQ is unreachable."
                yield Sentence(who, waiting(pending, "in Postgres"))
            elif other in seen.simulators:
                yield Sentence(f"{name.title()} cannot reach the {other}.", waiting(pending, "there"))
            elif other == "redis":
                yield Sentence(f"{name.title()} cannot reach Redis.", _progress(seen))
            else:
                yield Sentence(f"{name.title()} cannot reach Postgres.")  # the latest latency is from before the cut

    def outages(self, seen: Seen) -> Iterator[Sentence]:
        """Yield a headline for each outage of the broker, a whole service or a simulator, the most important first."""
        flow = seen.flow
        if problem := server(seen.broker):
            yield Sentence(f"RabbitMQ {problem}.", waiting(flow.pending, "in Postgres"))
        for name in seen.services:
            if problem := service(seen, name):
                queued = flow.inbound(name)
                rest = (
                    waiting(queued, "in its queues", "event") if queued else "Its requests fail; its events are kept."
                )
                yield Sentence(f"{name.title()} {problem}.", rest)
        for name, simulator in seen.simulators.items():
            if problem := server(simulator):
                called = self.called.get(name, f"the simulator {name}")
                rest = waiting(sum(flow.calls.values()), "in Postgres", "call")
                yield Sentence(f"{called[0].upper()}{called[1:]} {problem}.", rest)

    def _healthy(self, seen: Seen) -> Sentence:
        flow = seen.flow
        if not (seen.services or seen.external):
            return Sentence(rest="There is no service yet.", soft="Add one with quicksand new-service.")
        failover = f"{seen.leader.name} has taken over." if seen.leader and seen.leader.took_over else ""
        if alerts := {alert.name.partition(" ")[0] for alert in seen.alerts}:
            firing = "1 alert is" if len(alerts) == 1 else f"{len(alerts)} alerts are"
            return Sentence(f"{firing} firing.", failover or "All components are up.", degraded=True)
        if flow.seconds is not None:
            soft = _latency(flow.seconds)
        else:
            soft = f"{flow.pending:,} {SUBJECTS} are in flight." if flow.pending > MIN_BACKLOG else self.invitation
        return Sentence(rest="Everything works.", soft=failover or soft)


def service(seen: Seen, name: str) -> str:
    """Describe a service's outage, as in "is down". Returns "" if an instance is ready, or if the state is unknown."""
    instances = seen.services.get(name)
    states = {one.state for one in instances or ()}
    if instances is None or "ready" in states:
        return ""
    return next((ABSENT[state] for state in ("silent", "waiting") if state in states), ABSENT["gone"])


def server(found: Outside) -> str:
    """Describe a server's problem, as in "is down". Returns "" if it has none."""
    return ABSENT.get(found.state, found.trouble)


def waiting(number: int, where: str, what: str = "") -> str:
    """Say that `number` items wait `where`. `what` is the items' singular noun, by default one like "booking"."""
    one, many = (what, f"{what}s") if what else (PROJECT.subject, SUBJECTS)
    if number == 0:
        return f"No {one} is waiting."
    return f"{number:,} {many} wait {where}." if number > 1 else f"1 {one} waits {where}."


def _no_primary(seen: Seen) -> Iterator[Sentence]:
    down = [node for node in seen.nodes if node.state != "ready"]
    ready = [node for node in seen.nodes if node.state == "ready"]
    pause = f"{SUBJECTS.capitalize()} pause until"
    if seen.leader or any(node.leads is None for node in ready):
        return
    if len(down) == len(ready) == 1:
        yield Sentence(f"{down[0].name} {ABSENT[down[0].state]}.", f"{pause} {ready[0].name} takes over.")
    elif len(down) == 1:
        yield Sentence(f"{down[0].name} {ABSENT[down[0].state]}.", f"{pause} the synchronous standby takes over.")
    else:
        yield Sentence("Postgres has no primary.", f"{pause} a node is promoted.")


def _cache(seen: Seen) -> Iterator[Sentence]:
    if problem := server(seen.redis):
        yield Sentence(f"Redis {problem}.", _progress(seen))


def _redundancy(seen: Seen) -> Iterator[Sentence]:
    """Yield a headline for each missing node or instance whose work has been taken over by another."""
    for node in seen.nodes:
        if node.state != "ready":
            leader = seen.leader
            does = "has taken over" if leader and leader.took_over else "is the primary"
            rest = f"{leader.name} {does}." if leader else ""
            yield Sentence(f"{node.name} {ABSENT[node.state]}.", rest, _progress(seen))
    for name, instances in seen.services.items():
        for one in instances:
            if one.state != "ready":
                yield Sentence(f"One instance of {name} {ABSENT[one.state]}.", "Another one is ready.", _progress(seen))


def _drill_fault(seen: Seen) -> Iterator[Sentence]:
    """Yield the title of the active drill's fault, as a fallback for faults that no health check detects."""
    if seen.fault:
        number = seen.flow.waiting
        yield Sentence(f"{seen.fault.title}.", f"{number:,} {SUBJECTS} are waiting." if number > MIN_BACKLOG else "")


def _external(seen: Seen) -> Iterator[Sentence]:
    for name, found in seen.external.items():
        if found.state == "gone":
            yield Sentence(f"{name.title()} is not connected.", waiting(seen.flow.inbound(name), "for it", "message"))


def _degraded(seen: Seen) -> Iterator[Sentence]:
    """Yield a headline if every component is up, but sagas are late or rejected."""
    flow, slow = seen.flow, f"{SUBJECTS.capitalize()} are slow."
    number = f"1 {PROJECT.subject} is" if flow.overdue == 1 else f"{flow.overdue:,} {SUBJECTS} are"
    if flow.overdue and flow.draining:
        yield Sentence("Catching up.", f"{number} still delayed.", degraded=True)
    elif flow.overdue:
        yield Sentence(slow, f"{number} delayed by over {SLOW_SECONDS:.0f} s.", degraded=True)
    elif flow.seconds is not None and flow.seconds > SLOW_SECONDS:
        yield Sentence(slow, _latency(flow.seconds), degraded=True)
    elif seen.rejected:
        yield Sentence(f"New {SUBJECTS} are rejected.", "All components are up.", degraded=True)


def _progress(seen: Seen) -> str:
    """Say how sagas are doing, or return "" if none has been observed lately."""
    if seen.rejected:
        return f"New {SUBJECTS} are rejected."
    if overdue := seen.flow.overdue:
        return f"1 {PROJECT.subject} is delayed." if overdue == 1 else f"{overdue:,} {SUBJECTS} are delayed."
    return "" if seen.flow.seconds is None else _latency(seen.flow.seconds)


def _latency(seconds: float) -> str:
    return f"{PROJECT.a_subject.capitalize()} takes {max(seconds, 0.1):.1f} s."


def _join_names(names: Sequence[str]) -> str:
    if len(names) > MAX_NAMED:
        return f"{', '.join(names[: MAX_NAMED - 1])} and {len(names) - MAX_NAMED + 1} more"
    return " and ".join(filter(None, [", ".join(names[:-1]), names[-1]]))
