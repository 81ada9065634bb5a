"""A stack on machines of one's own, reached through their engines. It is there to replace the stack's secrets."""

import os
from collections.abc import Sequence
from typing import Any

from quicksand.runtimes import docker
from quicksand.runtimes.docker.containers import Container
from quicksand.runtimes.swarm import deployed, tasks
from quicksand.stack import DEFAULT_STACK, Report, StackError, stack


class OwnSwarmStack(deployed.DeployedStack):
    """`hosts` are the engines of all machines, such as ssh://root@10.0.0.1. The first one is a manager."""

    runtime = "swarm"

    def __init__(self, name: str, hosts: Sequence[str], report: Report) -> None:
        super().__init__(name, report=report)
        self._engines = [("--host", host) for host in hosts]

    def _refuse(self, *_: Any, **__: Any) -> Any:
        raise StackError(
            f"'{self.name}' runs on an external Swarm cluster: use quicksand swarm deploy, and docker service"
        )

    fitness = up = down = kill = lose = stop = start = cut = start_extra = configured = variables = show_log = _refuse
    exists = published = property(_refuse)

    @property
    def manager(self) -> Sequence[str]:
        return self._engines[0]

    @property
    def containers(self) -> dict[str, Container]:
        return tasks.at(self.name, self._engines)


def find(name: str | None, hosts: Sequence[str], report: Report = lambda _: None) -> stack.Stack:
    """The stack of this name, or of that in STACK, on the swarm of these engines.

    Raises `StackError` where it does not run, or a machine is not among them: a server's own client runs beside the
    server, and any machine may have Redis or the leading Postgres node.
    """
    name = name or os.environ.get("STACK") or DEFAULT_STACK
    named = {docker.at(host)("info", "--format", "{{.Swarm.NodeID}}").strip() for host in hosts}
    ask = docker.at(hosts[0])
    for line in ask("node", "ls", "--format", "{{.ID}} {{.Hostname}} {{.Status}}").splitlines():
        node, machine, state = line.split()
        if state == "Ready" and node not in named:
            raise StackError(f"{machine} belongs to the swarm, too: name each of its nodes with a --manager")
    if name not in ask("stack", "ls", "--format", "{{.Name}}").split():
        raise StackError(f"'{name}' does not run on this swarm: see docker stack ls, and name it with --stack")
    return OwnSwarmStack(name, hosts, report)
