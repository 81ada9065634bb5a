"""A stack on an external swarm, controlled through its hosts' Docker engines, mainly to rotate its secrets."""

import os
from collections.abc import Sequence
from typing import Any

from quicksand.runtimes import docker
from quicksand.runtimes.docker.containers import Container
from quicksand.runtimes.swarm import deployed, tasks
from quicksand.stack import DEFAULT_STACK, Report, StackError, stack


class ExternalSwarmStack(deployed.DeployedStack):
    """A stack on the Docker engines in `hosts`, such as ssh://root@10.0.0.1. The first host must be a manager."""

    runtime = "swarm"

    def __init__(self, name: str, hosts: Sequence[str], report: Report) -> None:
        super().__init__(name, report=report)
        self._engines = [("--host", host) if host else () for host in hosts]

    def _unsupported(self, *_: Any, **__: Any) -> Any:
        raise StackError(
            f"'{self.name}' runs on an external Swarm cluster: use quicksand swarm deploy, and docker service"
        )

    check_requirements = up = down = variables = show_log = _unsupported
    kill = lose = stop = start = cut = start_extra = configured = _unsupported
    exists = published = property(_unsupported)

    @property
    def manager(self) -> Sequence[str]:
        return self._engines[0]

    @property
    def containers(self) -> dict[str, Container]:
        return tasks.at(self.name, self._engines)


def find(name: str | None, hosts: Sequence[str], report: Report = lambda _: None) -> stack.Stack:
    """Return the stack with this name (by default, STACK) on the swarm of these engines.

    Raises `StackError` if the stack is not running, or a node is missing from `hosts`. All nodes are needed, because
    clients such as psql run in their server's container, and Redis or the Postgres primary may be on any node.
    """
    name = name or os.environ.get("STACK") or DEFAULT_STACK
    named = {docker.at(host)("info", "--format", "{{.Swarm.NodeID}}").strip() for host in hosts}
    run_docker = docker.at(hosts[0])
    for line in run_docker("node", "ls", "--format", "{{.ID}} {{.Hostname}} {{.Status}}").splitlines():
        node, machine, state = line.split()
        if state == "Ready" and node not in named:
            raise StackError(f"{machine} belongs to the swarm, too: name each of its nodes with a --manager")
    if name not in run_docker("stack", "ls", "--format", "{{.Name}}").split():
        raise StackError(f"'{name}' does not run on this swarm: see docker stack ls, and name it with --stack")
    return ExternalSwarmStack(name, hosts, report)
