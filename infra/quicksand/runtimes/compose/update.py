"""Updates a running Compose project without downtime. See docs/how-to/zero-downtime-changes.md.

`docker compose up` stops a container before starting its replacement. This module therefore first replaces the serving
containers, one at a time. The final `up` finds those containers up to date, and updates the others.

Two behaviours of older Compose versions constrain the steps. Replacing a container also replaces its dependents among
the requested services. And `--no-deps` changes a container's configuration hash, so the next `up` replaces it again.
"""

import json
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from functools import cached_property, partial
from urllib.parse import quote

from quicksand.base import extras
from quicksand.base.services import HOSTED, SERVICES, SIDECARS
from quicksand.base.waiting import until
from quicksand.runtimes import docker
from quicksand.runtimes.compose.last_up import LastUp
from quicksand.runtimes.docker import container_stack, containers, images
from quicksand.runtimes.docker.containers import JOBS, Container
from quicksand.stack import JOB_SECONDS, READY_SECONDS, StackError, migrated

SERVERS = ("postgres-1", "postgres-2", "rabbitmq", "redis")
WAIT_OPTIONS = ("--wait", "--wait-timeout", f"{READY_SECONDS:.0f}")
LOGIN_ROLES = "SELECT rolname FROM pg_roles WHERE rolcanlogin"
EDGE_FILES = [arg for name in ("haproxy", "front", "compose") for arg in ("-f", f"/etc/edge/{name}.cfg")]
# Prometheus and Alertmanager do not start with an invalid file, and no alert could report that. So check files first.
CHECKS = {
    "alertmanager": ("amtool", "check-config", "/etc/alertmanager/alertmanager.yml"),
    "prometheus": ("promtool", "check", "config", "--lint=none", "/etc/prometheus/prometheus.yml"),
}
BUNDLED = "postgres-1:5432,postgres-2:5432"
QUERY_URL = "http://127.0.0.1:9090/api/v1/query?query="  # inside Prometheus' container
SCRAPED = 'up{job="services"}'
STALE_SECONDS = 40  # Prometheus needs a DNS refresh and then two scrape intervals to mark a target's series as stale
WORKERS = ("cat", "/proc/1/task/1/children")  # lists the PIDs of HAProxy's workers


class UpFailedError(StackError):
    """`docker compose up` has failed, and has printed its error on the terminal."""


@dataclass(frozen=True)
class Change:
    """A rolling update of a stack. `options` and `environment` go to `docker compose`. Methods raise `StackError`."""

    stack: container_stack.ContainerStack
    options: Sequence[str]
    environment: Mapping[str, str]
    report: Callable[[str], None]

    def up(self, *args: str) -> None:
        """Run `docker compose up`, with its output on this terminal."""
        command = ("compose", *self.options, "up", "--detach", *args)
        if docker.show(*command, environment=self.environment):
            raise UpFailedError("docker compose up has failed")

    @cached_property
    def project(self) -> containers.Row:
        """The `docker compose config` document of the active profiles."""
        document: containers.Row = json.loads(self._compose("config", "--format", "json"))
        return document

    def replace_code(self, last: LastUp) -> bool:
        """If only services' code has changed since the `last` complete `up`, replace their instances, and return true.

        The broker and the databases are compared with the checkout, because they can change under running containers.
        """
        found, declared = containers.with_jobs(self.stack.name), self.project["services"]
        if (edited := last.edited(found)) is None or not all(one.ready for one in found if one.service not in JOBS):
            return False
        edited |= _with_newer_image(found)  # a failed `up` may have built code that was taken back since
        self._build(skipped=() if "" in edited else {*images.BUILT} - edited)
        outdated = _with_newer_image(found)
        hosts = {
            name: declared.get(f"migrate-{name}", {}).get("environment", {}).get("QS_DATABASE_HOSTS")
            for name in SERVICES
        }
        bundled = [name for name in SERVICES if hosts[name] == BUNDLED]
        current = migrated.services(self.stack.execute, bundled, self.stack.rollout.digests)
        if not outdated <= current | {f"migrate-{name}" for name in current & outdated}:
            return False
        try:
            for job in ("topology", *(f"migrate-{name}" for name in SERVICES if name not in current)):
                containers.run_again(self.stack.name, job)
        except StackError:  # a complete `up` repairs or explains it
            return False
        for one in found:
            if one.service in outdated & {*JOBS}:
                one.run_docker("rm")  # Compose creates it again with the service, from the new image
        for service in sorted(outdated & current):
            self._roll(service, [one for one in self.stack.containers.values() if one.service == service])
        return True

    def prepare(self) -> None:
        """Build the images, then update the servers and every running instance to match the Compose files."""
        self._build()
        if "monitoring" not in extras.chosen():  # then the monitoring files are built into the images
            self._check_configuration(self.stack.containers.values())
        # Naming a bundled server would start it, even if a profile disables it in favour of an external one.
        servers = {*SERVERS} & {*self.project["services"]}
        if not servers & {*self.stack.postgres}:
            return
        containers.remove_idle(self.stack.name)  # else replacing an old job would also replace its dependents
        self._replace_postgres()
        self.up(*WAIT_OPTIONS, *servers, *{each for service in SERVICES.values() for each in service.depends_on})
        self._prepare_new_services()
        self._create_extensions()
        self._replace_services()
        if (prometheus := self.stack.containers.get("prometheus")) and _with_newer_image([prometheus]):
            _wait_for_stale_markers(prometheus)

    def restart_outdated(self, outdated: Sequence[Container]) -> None:
        """Restart the containers whose files have changed. A reload would not see a replaced bind-mounted file."""
        self._check_configuration(outdated)
        primary = self.stack.nodes[0] if any(one.name in self.stack.postgres for one in outdated) else None
        for one in sorted(outdated, key=lambda one: one.name == primary):
            self.report(f"{one.name} reads its configuration files again")
            if one.name == primary:
                self.stack.failover()
            elif one.service == "prometheus":
                _wait_for_stale_markers(one)
            self.stack.restart(one.name)
        if any(one.service in SERVERS for one in outdated):
            for instance in (name for service in SERVICES for name in self.stack.instances(service)):
                self.stack.wait_ready(instance)

    @contextmanager
    def stand_in(self, one: Container) -> Iterator[None]:
        """Run a substitute instance beside `one` for the block, unless their images or settings would differ."""
        new = self._create(one.service)[one.service]
        if new.version != one.version:
            new.remove()
            self.report(
                f"warning: {one.service} is down meanwhile: its image or settings have changed since quicksand up"
            )
            yield
            return
        _start(new)
        yield  # after an error, the substitute stays and prevents downtime
        new.remove()

    def add(self, service: str) -> None:
        """Start one more instance and wait until it is ready. Fails if its image or settings would differ."""
        running = {one.version for one in self.stack.containers.values() if one.service == service}
        new = self._create(service)[service]
        if new.version not in running:
            new.remove()
            raise StackError(
                f"a new instance of {service} would have another image or other settings: first, quicksand up"
            )
        _start(new)

    def _build(self, skipped: Collection[str] = ()) -> None:
        """Build all images, except those that `skipped` names as `images.BUILT` does."""
        known = {f"{self.stack.name}-{name}" for name in skipped}
        names = [
            name for name, one in self.project["services"].items() if "build" in one and one.get("image") not in known
        ]
        build = partial(docker.show, "compose", *self.options, "build", environment=self.environment)
        # Rebuild `tools` explicitly: no active profile builds that image, and `parked replay` runs handlers from it.
        if (names and build(*names)) or (images.is_built(self.stack.name, "tools") and build("tools")):
            raise StackError("the images could not be built: see above; running instances continue")

    def _check_configuration(self, servers: Iterable[Container]) -> None:
        for service in sorted({one.service for one in servers} & CHECKS.keys()):
            check = ("run", "--rm", "--no-deps", "--no-TTY", "--entrypoint", CHECKS[service][0], service)
            if docker.show("compose", *self.options, *check, *CHECKS[service][1:], environment=self.environment):
                raise StackError(f"{service} keeps its configuration: correct the error above, then: quicksand up")

    def _replace_postgres(self) -> None:
        """Update the standby. If it was replaced, switch over, so that the old primary is replaced as a standby."""
        before = self.stack.containers
        if not all(node in before and before[node].ready for node in self.stack.postgres):
            return
        _, standby = self.stack.nodes
        self.up(*WAIT_OPTIONS, standby)
        if self.stack.find(standby).id != before[standby].id:
            self.stack.failover()

    def _prepare_new_services(self) -> None:
        """Bind new services' queues, then create their roles and databases (Postgres does so only at first start).

        The queues come first, because a new service must receive all events from its first migration on.
        """
        if {f"{service}_owner" for service in HOSTED} - {*self.stack.sql(LOGIN_ROLES).split()}:
            self._run_online_job("topology")
            self.stack.execute("psql", "-X", "-f", "/etc/quicksand/bootstrap.sql")
        elif SIDECARS:  # a sidecar's role is on another server, so any sidecar may be new
            self._run_online_job("topology")

    def _create_extensions(self) -> None:
        if any(service.extensions for service in HOSTED.values()):
            options = ("-Xq", "-v", "ON_ERROR_STOP=1", "-v", "keep_passwords=1")
            self.stack.execute("psql", *options, "-f", "/etc/quicksand/services.sql")

    def _replace_services(self) -> None:
        """Replace the instances that differ from a newly created container of their service.

        `docker compose config --hash` cannot be used for that comparison, because the hash omits `env_file`.
        """
        running = [one for one in self.stack.containers.values() if one.service in SERVICES and one.state == "running"]
        if not running:
            return
        made = self._create(*{one.service for one in running})
        outdated = [one for one in running if one.version != made[one.service].version]
        try:
            if outdated:
                self._run_online_job("topology")
            for reader in self.stack.rollout.late:
                self._run_online_job(f"migrate-{reader}", "--contracts-only")
            for service in self.stack.rollout.services:
                if old := [one for one in outdated if one.service == service]:
                    self._replace(service, old, made[service])
        finally:
            containers.remove_idle(self.stack.name)

    def _replace(self, service: str, old: Sequence[Container], first: Container) -> None:
        """Migrate, then remove each old instance once its successor is ready. `first` is the first successor."""
        # The job prints the name of a migration that the running instances would not survive.
        if migration := self._run_online_job(f"migrate-{service}", "--while-serving"):
            self.report(f"warning: {service} is down for migration {migration}, which only its new version knows")
            for one in old:
                one.run_docker("stop")
            return
        self._roll(service, old, first)

    def _roll(self, service: str, old: Sequence[Container], first: Container | None = None) -> None:
        for one in old:
            self.report(f"{one.name} is replaced: the new instance starts beside it")
            _start(first if first and one is old[0] else self._create(service)[service])
            one.remove()

    def _run_online_job(self, job: str, *options: str) -> str:
        """Run a job beside the running instances, and return its output."""
        declared = self.project["services"][job]
        command = (*declared["command"], *options)
        try:
            return self._compose("run", "--rm", "--no-deps", "--no-TTY", job, *command, seconds=JOB_SECONDS).strip()
        except StackError as error:
            raise StackError(
                f"{job} has failed, and running instances continue; correct it, then: quicksand up\n{error}"
            ) from None

    def _create(self, *services: str) -> dict[str, Container]:
        """Create one more container for each service from the current files, without starting it."""
        scale = [f"--scale={service}={len(self.stack.instances(service)) + 1}" for service in services]
        self._compose("create", "--no-recreate", *scale, *services)
        return {one.service: one for one in self.stack.containers.values() if one.service in services}  # the newest

    def _compose(self, *args: str, seconds: float = READY_SECONDS) -> str:
        return docker.run("compose", *self.options, *args, environment=self.environment, timeout_seconds=seconds)


def reload_edge(edge: Container) -> None:
    """Reload HAProxy: a new worker takes over the sockets. Raises `StackError` if the configuration is invalid."""
    try:
        edge.execute("haproxy", "-c", *EDGE_FILES)
    except StackError:
        output = docker.combined_output("exec", edge.id, "haproxy", "-c", *EDGE_FILES)
        raise StackError(f"the edge keeps its configuration, because infra/edge is wrong:\n{output.strip()}") from None
    before = {*edge.execute(*WORKERS).split()}
    edge.execute("bash", "-c", "kill -USR2 1")
    if not until(lambda: bool({*edge.execute(*WORKERS).split()} - before), READY_SECONDS):
        raise StackError("the edge has not reloaded its configuration: quicksand logs edge")


def _with_newer_image(found: Sequence[Container]) -> set[str]:
    """Return the services and jobs with a container whose image's name now stands for another image, or for none."""
    names = sorted({one.image for one in found})
    ids = docker.combined_output("image", "inspect", "--format", "{{.Id}}", *names).splitlines()
    current = dict(zip(names, ids, strict=False))  # a missing image shifts the later ones, which then count as newer
    return {one.service for one in found if one.version[0] != current.get(one.image)}


def _wait_for_stale_markers(prometheus: Container) -> None:
    """Wait until Prometheus has noticed which instances are gone.

    If it restarts before that, their last samples count as current for five minutes, and raise false alerts.
    """

    def query(expr: str) -> list[object]:
        return [*json.loads(prometheus.execute("wget", "-qO-", QUERY_URL + quote(expr)))["data"]["result"]]

    with suppress(StackError):  # a Prometheus that does not respond is restarted at once
        now, _ = query("time()")
        until(lambda: not query(f"{SCRAPED} == 0 or timestamp({SCRAPED}) < {now}"), STALE_SECONDS, poll_seconds=1)


def _start(new: Container) -> None:
    """Start an instance, and wait until it is ready. If it fails, remove it and raise `StackError`."""
    new.run_docker("start")

    def has_settled() -> bool:
        now = new.refreshed()
        return now.health != "starting" or now.state != "running" or now.restarts > 0

    until(has_settled, READY_SECONDS)
    if not new.refreshed().ready:
        output = containers.log_tail(new.id)
        new.run_docker("rm", "--force")
        raise StackError(
            f"a new instance of {new.service} does not start, and the old one keeps running; correct the error, then:"
            f" quicksand up\n{output}"
        )
