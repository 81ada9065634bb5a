"""The `Stack` for the Swarm lab (the local test cluster). Its three machines are components too: `lose("node-2")`."""

import os
import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from typing import NoReturn

from quicksand.base import http
from quicksand.base.files import write_atomically
from quicksand.base.services import SERVICES
from quicksand.base.waiting import attempts, until
from quicksand.runtimes import docker
from quicksand.runtimes.docker import engine, preflight
from quicksand.runtimes.docker import images as sets
from quicksand.runtimes.docker.containers import Container
from quicksand.runtimes.swarm import deployed, images, lab, nodes, ports, services, tasks
from quicksand.runtimes.swarm.clusters import MEMBERS, require_example_project
from quicksand.runtimes.swarm.machine import HOME
from quicksand.runtimes.swarm.tasks import Task
from quicksand.runtimes.swarm.translate import VOLUME_NODE
from quicksand.stack import WAITING_SECONDS, Component, Settings, StackError
from quicksand.topology import members
from quicksand.topology.management import Management, ManagementError
lazy from quicksand.runtimes.swarm.deploy import deploy, image_references  # only this needs PyYAML

OWNER = HOME / "stack"  # a file that names the stack whose data is in the lab, to protect it from other stacks
START_SECONDS = 420.0  # enough to start three brokers and three databases on two busy cores
STOP_SECONDS = 120.0
PROBE_SECONDS = 2.0
POLL_SECONDS = 3.0  # long, because each poll lists the containers of three engines


class SwarmStack(deployed.DeployedStack):
    runtime = "swarm"

    # -- up and down

    def check_requirements(self) -> str:
        require_example_project()
        lab.check_requirements()
        return f"{engine.check_requirements()} are available, with {sets.choose().where}"

    def up(self, *, replicas: int | None = None, settings: Settings | None = None) -> bool:
        if settings or replicas:
            raise StackError("a stack takes settings and replicas from infra/swarm/stack.yml, which is generated")
        if owner := self._other_owner:
            raise StackError(
                f"the lab has the data of '{owner}': quicksand swarm down --stack {owner} --volumes deletes them"
            )
        started = time.monotonic()
        self._report(f"{self.name}: {self.check_requirements()}")
        preflight.check_environment()
        preflight.check_secrets(self.secrets, (*preflight.SECRETS, *preflight.ETCD))
        variables = images.build(self.name, self._base_port, image_references(), self._report)
        variables["SIMULATOR_HOST"] = lab.MACHINES[VOLUME_NODE - 1].address
        found = images.named(image_references(), variables)
        lab.up()
        write_atomically(OWNER, self.name)
        self._report(f"three nodes form a Swarm cluster after {time.monotonic() - started:.1f} s")
        images.copy(found.values(), lab.MACHINES)
        self._report(f"each node has its images after {time.monotonic() - started:.1f} s")
        # Deploy the servers first, because the services would fail while brokers and databases are still starting.
        for without in (tuple(SERVICES), ()):
            wanted = deploy(
                self.name,
                secrets=self.secrets,
                ports=ports.opened(self._base_port),
                images=found,
                variables=variables,
                docker=lab.manager().docker,
                without=without,
            )
            self._wait(self._unprepared)
        self._finish(wanted)
        self._report(f"{self.name} is up after {time.monotonic() - started:.1f} s; its edges: {', '.join(self.edges)}")
        return True

    def _unprepared(self) -> str:
        """Describe a prerequisite that the services still lack, or return "". Without it, they would be rolled back."""
        try:
            if unfinished := services.unfinished(self.name) or ", ".join(services.updating(self.name)):
                return unfinished
            return members.missing(len(MEMBERS), self._management)
        except (StackError, ManagementError) as error:
            return str(error)

    def update(self, service: str, image: str) -> None:
        """Update a service's instances, one at a time, to an image from the host's Docker engine.

        Raises `StackError` if the new instances did not become healthy, and Swarm rolled back.
        """
        require_example_project()
        images.copy([image], lab.MACHINES)
        services.update(self.name, service, image)
        self._finish({service: image})

    def _finish(self, wanted: Mapping[str, str]) -> None:
        """Wait until every instance runs its wanted image. Raises `StackError` if Swarm has rolled back."""
        self._wait(lambda: self._outdated(wanted) or self.lacking())
        deployed_images = services.images(self.name)
        if failed := [name for name, image in wanted.items() if deployed_images[name] != image]:
            raise StackError(
                f"the new {', '.join(failed)} did not become healthy, and Swarm rolled back to the previous version: "
                f"see docker service ps {self.name}_{failed[0]}"
            )

    def _outdated(self, wanted: Mapping[str, str]) -> str:
        """Name the instances that still run an old image, except in services that Swarm has rolled back."""
        aimed = {name for name, image in services.images(self.name).items() if wanted.get(name) == image}
        old = [
            one.name for one in self.containers.values() if one.service in aimed and one.image != wanted[one.service]
        ]
        return f"{', '.join(old)} is to be replaced" if old else ""

    def _wait(self, check: Callable[[], str]) -> None:
        """Poll until the check returns an empty string. Reports once what each slow instance is waiting for."""
        next_report, reported = time.monotonic() + WAITING_SECONDS, set[str]()
        for _ in attempts(START_SECONDS, POLL_SECONDS):
            if not (lacking := check()):
                return
            if time.monotonic() > next_report:  # only now and then, because listing all machines' containers is slow
                next_report = time.monotonic() + WAITING_SECONDS
                for line in sorted(self._waiting_lines() - reported):
                    reported.add(line)
                    self._report(line)
        raise StackError(f"'{self.name}' did not come up within {START_SECONDS:.0f} s: {lacking}")

    def _waiting_lines(self) -> set[str]:
        long = (one for one in self.containers.values() if one.waiting.seconds >= WAITING_SECONDS)
        return {f"{one.service} cannot start yet: {one.waiting.reason}" for one in long}

    def lacking(self) -> str:
        """Describe briefly what is not ready. Empty if everything is.

        The stack is ready when every service has its instances, RabbitMQ has all members, Postgres has a synchronous
        standby, and every edge can route to the services.
        """
        try:
            if unfinished := services.updating(self.name):
                return f"{', '.join(unfinished)} is being updated"
            if fewer := services.incomplete(self.name):
                return f"too few instances of {', '.join(fewer)}"
            if absent := members.missing(len(MEMBERS), self._management):
                return f"RabbitMQ: {absent}"
            _, standby = self.nodes
            unrouted = self.unrouted
        except (StackError, ManagementError) as error:
            return str(error)
        if not standby or len(self.edges) < len(lab.MACHINES):
            return "an edge is missing"
        return f"no route to the services on {', '.join(unrouted)}" if unrouted else ""

    @property
    def unrouted(self) -> list[str]:
        """The machines whose edge does not respond, or has no ready instance of the first service."""
        return [name for name, address in ports.edge_metrics(self.containers.values()).items() if not _routes(address)]

    @property
    def _management(self) -> Management:
        return Management(self.url("rabbitmq"), "monitor", self.secret("monitor"))

    def down(self, *, volumes: bool = False) -> None:
        if self._other_owner:
            return
        if volumes:
            preflight.confirm_deletion(self.name, os.environ.get("CONFIRM", ""))
            for machine in lab.MACHINES:  # the data is about to be deleted, so skip the graceful stop
                machine.kill()
        else:
            with suppress(StackError):  # without a quorum, no manager accepts commands
                self._stop_services()
        lab.down()
        if volumes:
            for machine in lab.MACHINES:
                machine.forget()
            OWNER.unlink(missing_ok=True)

    def _stop_services(self) -> None:
        """Stop every service. etcd stops last, because the Postgres nodes deregister there."""
        services.remove(self.name, [name for name in services.counts(self.name) if not name.startswith("etcd-")])
        self._wait_gone(lambda task: not task.service.startswith("etcd-"))
        lab.manager().docker("stack", "rm", self.name)
        self._wait_gone(lambda _: True)

    def _wait_gone(self, wanted: Callable[[Task], bool]) -> None:
        until(lambda: not any(one.runs for one in self.containers.values() if wanted(one)), STOP_SECONDS)

    @property
    def exists(self) -> bool:
        return OWNER.exists() and OWNER.read_text() == self.name

    @property
    def _other_owner(self) -> str:
        """The name of the stack whose data the lab has, if that is another stack."""
        return OWNER.read_text() if OWNER.exists() and not self.exists else ""

    # -- one component, or a whole machine

    def kill(self, component: str) -> None:
        if machine := nodes.find(component):
            machine.kill()
            machine.start()
        else:
            self.find(component).run_docker("kill")

    def lose(self, component: str) -> None:
        if machine := nodes.find(component):
            machine.kill()
        else:
            services.require_single_instance(self.name, component)
            self.kill(component)
            services.scale(self.name, component, 0)

    def freeze(self, component: str) -> None:
        """Freeze a container. A machine is partitioned from the others instead, and keeps running."""
        if machine := nodes.find(component):
            lab.cut(machine)
        else:
            super().freeze(component)

    def resume(self, component: str) -> None:
        if machine := nodes.find(component):
            lab.join(machine)
        else:
            super().resume(component)

    def stop(self, component: str) -> None:
        """Stop a component, or drain a machine after moving the Postgres primary off it.

        A drain is rejected while anything is unhealthy, because the other two machines might then lack a quorum.
        """
        if machine := nodes.find(component):
            if lacking := self.lacking():
                raise StackError(f"{component} cannot be drained now: {lacking}")
            if self.containers[self.primary].machine == machine:
                self.failover()
            nodes.set_availability(machine, "drain")
        else:
            services.require_single_instance(self.name, component)
            services.scale(self.name, component, 0)

    def start(self, component: str) -> None:
        if machine := nodes.find(component):
            machine.start()
            nodes.set_availability(machine, "active")
        else:
            services.scale(self.name, component, 1)
        self.wait_ready(component)

    def check(self, component: str) -> Callable[[], bool]:
        if machine := nodes.find(component):
            return lambda: nodes.state(machine) == "ready"
        # The container may be missing while Swarm replaces it.
        return lambda: component in [name for name, one in self.containers.items() if one.ready]

    def cut(self, instance: str, servers: Iterable[str]) -> NoReturn:
        raise StackError("on Swarm a network partition isolates a whole node: quicksand freeze node-2")

    def _reject_settings(self, *_: object, **__: object) -> NoReturn:
        raise StackError("Swarm cannot start an instance with custom settings: use RUNTIME=compose or RUNTIME=native")

    start_extra = configured = _reject_settings

    # -- inspection

    @property
    def containers(self) -> dict[str, Task]:
        return tasks.of(self.name)

    @property
    def manager(self) -> Sequence[str]:
        return lab.manager().engine

    def components(self) -> list[Component]:
        machines = [Component(one.name, nodes.state(one), 0, 0.0, ()) for one in lab.MACHINES]
        return machines + [one.as_component(f"{name}@{one.machine.name}") for name, one in self.containers.items()]

    @property
    def published(self) -> dict[str, int]:
        return {name: int(place.rpartition(":")[2]) for name, place in self.places.items()}

    @property
    def places(self) -> dict[str, str]:
        return ports.places(self.containers)

    @property
    def edges(self) -> list[str]:
        """The address of each machine's edge. A client that uses all three survives the loss of a machine."""
        return ports.edges(self.containers.values())

    def variables(self, component: str) -> NoReturn:
        raise StackError("the variables are in the container: see infra/swarm/stack.yml")

    def show_log(self, component: str | None, *, lines: int, follow: bool) -> None:
        options = ["--tail", str(lines), *(["--follow"] if follow else [])]
        wanted: list[Container] = [self.find(component)] if component else [*self.containers.values()]
        for one in wanted:
            docker.show(*one.engine, "logs", *options, one.id)


def _routes(metrics_address: str) -> bool:
    """Whether the edge has a ready instance of the first service. A 503 on the public port could also mean overload."""
    try:
        return http.request("GET", f"http://{metrics_address}/routes", timeout_seconds=PROBE_SECONDS).ok
    except OSError:
        return False
