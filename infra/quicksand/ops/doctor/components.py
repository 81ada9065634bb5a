"""Processes and containers that do not serve, as their runtime sees them."""

from quicksand.base.services import ROOM, SERVICES
from quicksand.ops.doctor.findings import Finding, broken, warning
from quicksand.stack import Stack

# By the first word of a component's name. Each may be the cause of what is wrong with the later ones.
RUNBOOKS = {
    "etcd": "EtcdAway",
    "postgres": "NoSynchronousStandby",
    "rabbitmq": "BrokerConnectionDown",
    "redis": "RedisAway",
}
ALIVE = {"running", "starting", "unhealthy"}  # the runtimes' words for what runs and does not serve
WATCHERS = {"prometheus", "alertmanager", "pushgateway", "grafana", "tempo", ROOM, "loadtest", "localhost"}


def absent(stack: Stack) -> tuple[list[Finding], list[Finding]]:
    """Those that are stopped or frozen, and those that run without serving. The second kind has its cause elsewhere."""
    gone, unready = [], []
    for one in sorted(stack.components(), key=lambda one: _rank(one.name)):
        kind = kind_of(one.name)
        if one.state == "ready":
            continue
        if one.state not in ALIVE:
            gone.append(_finding(one.name, f"is {one.state}", RUNBOOKS.get(kind, "TargetDown")))
        elif kind in SERVICES and (reason := stack.waiting(one.name)):
            unready.append(broken(one.name, f"waits to start: {reason}", "TargetDown"))
        elif stack.runtime != "native" or not stack.is_ready(one.name):  # natively one late answer is all it takes
            runbook = "BackendWithoutServer" if kind in SERVICES else RUNBOOKS.get(kind, "TargetDown")
            unready.append(_finding(one.name, "runs, but does not serve", runbook))
    return gone, unready


def _finding(name: str, what: str, runbook: str) -> Finding:
    """The services work without the monitoring."""
    if kind_of(name) in WATCHERS or "exporter" in name:
        return warning(name, what, "TargetDown")
    return broken(name, what, runbook)


def kind_of(name: str) -> str:
    """The server or service of which this component is an instance."""
    if name.startswith(f"{ROOM}-") or name.partition("@")[0] == ROOM:
        return ROOM
    return name.partition("@")[0].partition("-")[0]  # on Swarm: postgres-1@node1


def _rank(name: str) -> int:
    return [*RUNBOOKS, kind_of(name)].index(kind_of(name))
