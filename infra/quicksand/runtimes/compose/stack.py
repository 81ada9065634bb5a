"""The `Stack` implementation for a Docker Compose project."""

import json
import os
import re
import time
from collections.abc import Collection, Iterable, Mapping
from contextlib import AbstractContextManager, suppress
from functools import partial
from pathlib import Path
from typing import IO

from quicksand.archive import peers
from quicksand.base import backup_settings
from quicksand.base.ports import HOST
from quicksand.base.services import ROOM, SERVICES
from quicksand.runtimes import docker
from quicksand.runtimes.compose import pitfalls
from quicksand.runtimes.compose.extra import Extra
from quicksand.runtimes.compose.last_up import LastUp
from quicksand.runtimes.compose.mounted import Mounted
from quicksand.runtimes.compose.reconfigure import configured
from quicksand.runtimes.compose.update import WAIT_OPTIONS, Change, UpFailedError, reload_edge
from quicksand.runtimes.docker import building, container_stack, containers, engine, images, ports, preflight, pulling
from quicksand.runtimes.docker.containers import LOCALHOST, Container
from quicksand.runtimes.docker.images import Images
from quicksand.stack import Settings, StackError, risks
from quicksand.stack.alarms import alarm
from quicksand.stack.settings import require_development
from quicksand.stack.stack import LockSite

STOP_SECONDS = 60
AGENT = "hands"  # the container of the fault-injection agent
ROUTED = "EDGE_SERVICES"  # the edge's variable that lists the services it routes to
LOCALHOST_SCALE = "LOCALHOST_SCALE"  # the variable that enables `localhost`, the container that forwards ports from ::1
LOCALHOST_SECONDS = 40


class ComposeStack(container_stack.ContainerStack):
    runtime = "compose"
    postgres = ("postgres-1", "postgres-2")

    # -- up and down

    def check_requirements(self) -> str:
        return f"{engine.check_requirements()} are available, with {self.image_set.where}"

    def prepare(self) -> None:
        """Pull the missing images that the active profiles run or build on, if a variable `IMAGE_..` names them.

        Raises `RegistryError` or `StackError`. Compose pulls any other image itself, by that container's own settings.
        """
        engine.check_requirements()
        chosen, variables = self.image_set, self.environment()
        try:
            project = docker.run("compose", *chosen.options, "config", "--format", "json", environment=variables)
        except StackError:  # `up` reports that, with better advice
            return
        services = json.loads(project)["services"].values()
        used = {one.get("image") for one in services if "build" not in one and "platform" not in one}
        used |= {value for one in services for value in one.get("build", {}).get("args", {}).values()}
        named = {value for name, value in chosen.effective.items() if name.startswith("IMAGE_") and value}
        pulling.pull(named & used, self._report)

    def up(self, *, replicas: int | None = None, settings: Settings | None = None) -> bool:
        started = time.monotonic()
        if settings:
            raise StackError("containers take settings from a file: write them into a docker-compose.override.yml")
        engine.check_requirements()
        if exposed := engine.exposure_warning():
            self._report(exposed)
        chosen = self.image_set
        self._report(f"{self.name}: {chosen.where}")
        variables = self.environment()
        preflight.check_all(self.name, variables, chosen)
        self._unpause()
        project = preflight.configuration(variables, chosen)
        production = preflight.environment() == preflight.PRODUCTION
        change, mounted = Change(self, chosen.options, variables, self._report), Mounted(project)
        if production:
            self._remove_fault_injection()
        scale = [arg for service in SERVICES if replicas for arg in ("--scale", f"{service}={replicas}")]
        last = LastUp(change.project, replicas)
        try:
            # Removed services run until the last step, which also tells Prometheus that they are not missing.
            if not self.has_data:
                change.up(*WAIT_OPTIONS, "--remove-orphans", "--build", *scale)
            elif not change.replace_code(last):
                change.prepare()
                change.up(*WAIT_OPTIONS, "--remove-orphans", *scale)
        except UpFailedError:
            known = self._refusal() or self._alarm()
            message = known or f"'{self.name}' did not come up: {containers.describe_failure(self.name)}"
            raise StackError(message) from None
        containers.mark_production(self.name, marked=production)
        change.restart_outdated(mounted.outdated(self.containers))
        self.add_localhost()
        mounted.record(self.containers)
        last.record()
        for warning in pitfalls.warnings(project, variables):
            self._report(f"warning: {warning}")
        self._report(f"{self.name} is up after {time.monotonic() - started:.1f} s")
        return True

    def _remove_fault_injection(self) -> None:
        """Remove the control room and the agent, which Compose leaves running when their profile is deactivated."""
        found = self.containers
        for name in (ROOM, AGENT):  # the control room first, because it needs the agent to undo an active fault
            if name in found:
                found[name].remove()

    def add_localhost(self) -> None:
        """Also publish the ports on ::1, unless LOCALHOST_SCALE is set. Only warns if the engine cannot do that."""
        if LOCALHOST_SCALE in os.environ or LOCALHOST in self.containers:
            return
        compose = partial(
            docker.run, "compose", *self.image_set.options, environment=self.environment() | {LOCALHOST_SCALE: "1"}
        )
        try:
            compose("up", "--detach", "--wait", "--wait-timeout", str(LOCALHOST_SECONDS), LOCALHOST)
        except StackError as error:
            if failed := self.containers.get(LOCALHOST):
                failed.run_docker("rm", "--force")
            self._report(f"warning: the ports listen on 127.0.0.1 only, not on ::1 ({error})")

    def down(self, *, volumes: bool = False) -> None:
        """Stop everything, clients before servers, and remove the containers. The data stays, unless `volumes`.

        Production data is deleted only if CONFIRM names the stack. Raises `StackError` otherwise.
        """
        if volumes:
            preflight.confirm_deletion(self.name, os.environ.get("CONFIRM", ""))
        elif self.in_production:
            containers.mark_production(self.name, marked=True)
        self._unpause()
        options = ["--remove-orphans", *(["--volumes"] if volumes else [])]
        if docker.show("compose", "--profile", "*", "down", *options, environment=self.environment()):
            raise StackError(f"'{self.name}' could not be taken down: see what is left with docker ps -a")
        if volumes:
            containers.mark_production(self.name, marked=False)
            images.remove_built(self.name)

    @property
    def exists(self) -> bool:
        with suppress(StackError):
            return bool(self.containers or containers.volumes(self.name))
        return False

    @property
    def has_data(self) -> bool:
        return bool(preflight.NODES & containers.volumes(self.name))

    @property
    def in_production(self) -> bool:
        return containers.in_production(self.name)

    @property
    def checkout(self) -> Path | None:
        return containers.checkout(self.name)

    def lock_sites(self, *, exclusive: bool) -> list[LockSite]:
        """An operation also runs a container outside the project, because an upgrade removes all of the project's."""
        sites, name = super().lock_sites(exclusive=exclusive), f"{self.name}.operation"
        if name in docker.run("ps", "--format", "{{.Names}}").split():
            sites.append(LockSite(docker.command_line("exec", "--interactive", name, "sh")))
        elif exclusive:
            image = preflight.configuration(self.environment(), self.image_set)["services"]["edge"]["image"]
            options = ("--rm", "--network=none", "--cap-drop=ALL", "--read-only", "--tmpfs=/tmp", "--entrypoint=sh")
            sites.append(LockSite(docker.command_line("run", "--interactive", f"--name={name}", *options, image)))
        return sites

    # -- one component

    def kill(self, component: str) -> None:
        """Kill a container with SIGKILL and start it again: Docker's restart policy ignores `docker kill`."""
        self.lose(component)
        self.find(component).run_docker("start")

    def lose(self, component: str) -> None:
        self.find(component).run_docker("kill")

    def stop(self, component: str) -> None:
        docker.run("stop", "--time", str(STOP_SECONDS), self.find(component).id, timeout_seconds=2 * STOP_SECONDS)

    def start(self, component: str) -> None:
        self.launch(component)
        self.wait_ready(component)

    def launch(self, component: str) -> None:
        self.find(component).run_docker("start")

    def restart(self, component: str) -> None:
        """Restart without downtime: the edge reloads, and a substitute covers for a service's only instance."""
        one = self.find(component)
        ready = [each for each in self.containers.values() if each.service == one.service and each.ready]
        if one.service == "edge" and one.ready:
            reload_edge(one)
        elif one.service in SERVICES and one.ready and len(ready) == 1:
            with Change(self, self.image_set.options, self.environment(), self._report).stand_in(one):
                super().restart(component)
        else:
            super().restart(component)

    def cut(self, instance: str, servers: Iterable[str]) -> AbstractContextManager[None]:
        return containers.cut(self.find(instance), map(self.find, servers))

    def start_extra(self, service: str, http_port: int, internal_port: int, settings: Mapping[str, str]) -> Extra:
        return Extra(service, {http_port: 8080, internal_port: 8081}, settings, self.environment())

    def configured(self, service: str, settings: Mapping[str, str]) -> AbstractContextManager[None]:
        require_development(in_production=self.in_production)
        instances, options = len(self.instances(service)), self.image_set.options
        return configured(service, settings, instances=instances, options=options, environment=self.environment())

    # -- inspection

    @property
    def containers(self) -> dict[str, Container]:
        return containers.of(self.name)

    @property
    def published(self) -> dict[str, int]:
        now = {(one.service, inside): port for one in self.containers.values() for inside, port in one.ports.items()}
        return {
            name: now[service, inside]
            for name, (_, service, inside) in ports.PUBLISHED.items()
            if (service, inside) in now
        }

    @property
    def https(self) -> str:
        edge = self.containers.get("edge")
        if edge and (bind := edge.environment.get("EDGE_TLS_BIND")):
            with suppress(StackError):  # the port is not published
                published = docker.run("port", edge.id, bind.rpartition(":")[2]).split()[0]
                return re.sub(r"^(0\.0\.0\.0|\[?::\]?):", f"{HOST}:", published)
        return ""

    @property
    def image_set(self) -> Images:
        """The set of images in use, or else the one that `up` would choose."""
        return images.in_use(one.image for one in self.containers.values() if one.runs) or images.choose()

    def environment(self) -> dict[str, str]:
        """Return the environment for `docker compose`. Without BASE_PORT, a running project keeps its ports."""
        chosen = ports.block(self._base_port) if self._base_port else ports.kept(self.published)
        found = {**os.environ, **building.variables(), "COMPOSE_PROJECT_NAME": self.name, **chosen}
        # `up` has its own check of the risks, which sees more than that of plain Compose. Other commands need none.
        found[risks.ACCEPT] = ",".join(risk.name for risk in risks.RISKS)
        now = self.containers
        if LOCALHOST in now and now[LOCALHOST].ready:
            found.setdefault(LOCALHOST_SCALE, "1")  # else `up` would remove the container `localhost`
        if (edge := now.get("edge")) and edge.runs and ROUTED in edge.environment:
            found[ROUTED] = edge.environment[ROUTED]  # avoids recreating the edge: `up` reloads its routes
        if not pitfalls.lists(found, "docker-compose.yml"):  # ignore a COMPOSE_FILE meant for another project
            found.pop("COMPOSE_FILE", None)
        return found

    def variables(self, component: str) -> dict[str, str]:
        raise StackError(f"the variables are in the container: docker exec {self.find(component).id[:12]} env")

    def show_log(self, component: str | None, *, lines: int, follow: bool) -> None:
        options = ["logs", "--tail", str(lines), *(["--follow"] if follow else [])]
        if component:
            docker.show(*options, self.find(component).id)
        else:
            docker.show("compose", *options, environment=self.environment())

    def _check_can_rotate(self) -> None:
        mounted = self.find(self.postgres[0]).mounted("/run/secrets/patroni").parents[1]
        if mounted.resolve() != self.secrets.resolve():
            raise StackError(f"'{self.name}' runs with the secrets in {mounted}, not those in SECRETS={self.secrets}")

    def tell_services(self) -> None:
        """Deliver rotated passwords to the services. Nothing to do here, because the services mount the files."""

    def tell_servers(self, kinds: Collection[str]) -> None:
        """Deliver these kinds of rotated passwords to the broker and the Postgres nodes."""
        if "rabbitmq" in kinds:  # rewrite the file of users that the broker loads at its next boot
            args = ["run", "--rm", "--no-deps", "--no-TTY", "secrets"]
            docker.run("compose", *self.image_set.options, *args, environment=self.environment())
        if {"postgres", "patroni"} & {*kinds}:
            for node in self.postgres:
                self.find(node).execute("sh", "-c", "sh /etc/quicksand/passwords.sh && kill -HUP 1")

    def tell_exporters(self, kinds: Collection[str]) -> None:
        """Restart the exporters of these servers, so that they read the rotated passwords."""
        for name, one in self.containers.items():
            server, exporter, _ = name.partition("-exporter")
            if exporter and server in kinds:
                one.run_docker("restart")

    @property
    def nodes(self) -> tuple[str, str]:
        """The two Postgres nodes, the primary first. Without a primary, they are ordered by name."""
        first, second = self.postgres
        with suppress(StackError):
            return (first, second) if self.primary == first else (second, first)
        return first, second

    def migrate(self, service: str) -> None:
        containers.run_again(self.name, f"migrate-{service}")

    def up_from(self, cluster: IO[bytes]) -> None:
        """Start only etcd and Postgres, from the data of a restored cluster that is read from this stream."""
        local = self.environment() | {backup_settings.VARIABLE: backup_settings.DEFAULT}  # back up only locally
        compose = partial(docker.show, "compose", "--progress=quiet", *self.image_set.options, environment=local)
        python, *module = container_stack.ARCHIVE
        receive = ("run", "--rm", "--no-deps", "--no-TTY", "--entrypoint", python, self.postgres[0], *module, "receive")
        if (
            compose("build", "secrets", "etcd", self.postgres[0])
            or compose(*receive, stdin=cluster)
            or compose("create", *self.postgres)
            or compose("start", "etcd")
        ):
            raise StackError(f"'{self.name}' has not got the cluster: see above")
        for node in self.postgres:
            self.start_node(node)

    def _refusal(self) -> str:
        reasons = (f"{node} {self.node_waiting(node)}" for node in self.postgres)
        return next((reason for reason in reasons if peers.REFUSAL in reason), "")

    def _alarm(self) -> str:
        port = self.published.get("rabbitmq-management")
        return alarm(port, "monitor", self.secret("monitor")) if port else ""

    def _unpause(self) -> None:
        """Resume all paused containers, because a paused container cannot stop."""
        for one in self.containers.values():
            if one.state == "paused":
                one.run_docker("unpause")
