"""Adds and removes instances on Compose, Swarm and Kubernetes. Every method raises `StackError` if it fails."""

import json
from collections import Counter
from typing import Protocol

from quicksand.base.services import SERVICES
from quicksand.ops.autoscale.readings import Count
from quicksand.runtimes import compose, docker
from quicksand.runtimes.compose.update import Change
from quicksand.runtimes.kubernetes.stack import KubernetesStack
from quicksand.runtimes.swarm import deployed
from quicksand.runtimes.swarm.translate import REPLICAS
from quicksand.stack import Report, Stack, StackError

SCALE_SECONDS = 240.0  # longer than the start period of a container's health check


class Engine(Protocol):
    def declared(self, service: str) -> int:
        """Return the number of instances that the service is started with."""

    def counts(self) -> dict[str, Count]:
        """Count the instances of all services. A dead instance still counts, but is not ready."""

    def add(self, service: str, instances: int) -> None:
        """Start one instance, for a total of `instances`, and wait until it is ready."""

    def remove(self, service: str, instances: int) -> None:
        """Stop one instance gracefully, so that `instances` are left."""


class Compose:
    def __init__(self, stack: compose.ComposeStack, report: Report) -> None:
        self._stack = stack
        self._report = report

    def declared(self, service: str) -> int:
        return SERVICES[service].replicas

    def counts(self) -> dict[str, Count]:
        found = self._stack.containers.values()
        instances, ready = Counter(one.service for one in found), Counter(one.service for one in found if one.ready)
        return {service: Count(instances[service], ready[service]) for service in SERVICES}

    def add(self, service: str, instances: int) -> None:
        stack = self._stack
        if len(stack.instances(service)) < instances:
            Change(stack, stack.image_set.options, stack.environment(), self._report).add(service)

    def remove(self, service: str, instances: int) -> None:
        for name in self._stack.instances(service)[instances : instances + 1]:
            self._stack.find(name).remove()


class Swarm:
    def __init__(self, stack: deployed.DeployedStack) -> None:
        self._stack = stack

    def declared(self, service: str) -> int:
        return max(REPLICAS, SERVICES[service].replicas)

    def counts(self) -> dict[str, Count]:
        label = f"label=com.docker.stack.namespace={self._stack.name}"
        lines = self._docker("service", "ls", "--filter", label, "--format", "{{.Name}} {{.Replicas}}").splitlines()
        found = {}
        for name, replicas, *_ in map(str.split, lines):
            if (service := name.removeprefix(f"{self._stack.name}_")) in SERVICES:
                ready, instances = map(int, replicas.split("/"))
                found[service] = Count(instances, ready)
        return found

    def add(self, service: str, instances: int) -> None:
        """Scale up, unless the nodes are full. Swarm itself would accept the replica, and wait forever for a node."""
        (row,) = json.loads(self._docker("service", "inspect", f"{self._stack.name}_{service}"))
        each = row["Spec"]["TaskTemplate"].get("Placement", {}).get("MaxReplicas")
        machines = self._docker("node", "ls", "--format", "{{.Status}} {{.Availability}}").splitlines()
        if each and instances > each * machines.count("Ready Active"):
            raise StackError(f"each node has its {each} of {service}: add a node to the swarm")
        self._scale(service, instances)

    def remove(self, service: str, instances: int) -> None:
        self._scale(service, instances)

    def _scale(self, service: str, instances: int) -> None:
        self._docker("service", "scale", f"{self._stack.name}_{service}={instances}")

    def _docker(self, *arguments: str) -> str:
        return docker.run(*self._stack.manager, *arguments, timeout_seconds=SCALE_SECONDS)


class Kubernetes:
    def __init__(self, stack: KubernetesStack) -> None:
        self._stack = stack

    def declared(self, service: str) -> int:
        return self._stack.declared_replicas(service)

    def counts(self) -> dict[str, Count]:
        found = self._stack.release().workloads
        return {name: Count(found[name].replicas, found[name].ready_replicas) for name in SERVICES if name in found}

    def add(self, service: str, instances: int) -> None:
        self._stack.scale({service: instances})

    def remove(self, service: str, instances: int) -> None:
        self._stack.scale({service: instances})


def for_stack(stack: Stack, report: Report) -> Engine:
    """Return the engine of the stack's runtime. Raises `StackError` if the runtime cannot be scaled."""
    if isinstance(stack, compose.ComposeStack):
        return Compose(stack, report)
    if isinstance(stack, deployed.DeployedStack):
        return Swarm(stack)
    if isinstance(stack, KubernetesStack):
        return Kubernetes(stack)
    raise StackError(
        f"autoscale needs Compose, Swarm or Kubernetes, and '{stack.name}' does not run there:"
        " choose its number of instances yourself, as in: quicksand up --replicas 2"
    )
