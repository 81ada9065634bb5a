"""The base class of stacks on a swarm, simulated or external: scales services, and rotates secrets without downtime.

A container's secrets are immutable, so a rotation replaces the containers. Services are replaced one instance at a
time. Only one member of a cluster is down at a time, and the Postgres primary switches over first.
"""

from abc import abstractmethod
from collections import Counter
from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from functools import partial

from quicksand.base import passwords
from quicksand.base.services import SERVICES
from quicksand.runtimes import docker
from quicksand.runtimes.docker import container_stack
from quicksand.runtimes.docker.container_stack import CLIENT_SECONDS
from quicksand.runtimes.docker.containers import Container
from quicksand.runtimes.docker.preflight import PRODUCTION, TOKEN_KEYS
from quicksand.runtimes.swarm import jobs
from quicksand.runtimes.swarm.clusters import MEMBERS
from quicksand.runtimes.swarm.retries import CONFLICT_SECONDS, retry
from quicksand.runtimes.swarm.tasks import JOBS
from quicksand.stack import StackError, rotation
lazy from quicksand.runtimes.swarm.handover import Handover  # needs PyYAML, which only deploying installs

BROKERS = tuple(f"rabbitmq-{member}" for member in MEMBERS)
STANDBY = "SELECT application_name FROM pg_stat_replication WHERE sync_state IN ('sync', 'quorum')"
STANDBYS = "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming'"
REPLICAS = ("service", "inspect", "--format", "{{.Spec.Mode.Replicated.Replicas}}")
MIN_REPLICAS = 2
LISTENS = ("bash", "-c", ": <> /dev/tcp/127.0.0.1/5672")  # a broker listens only after it has joined the cluster


class DeployedStack(container_stack.ContainerStack):
    postgres = tuple(f"postgres-{member}" for member in MEMBERS)

    @property
    @abstractmethod
    def manager(self) -> Sequence[str]:
        """The options of `docker` that select a manager's engine."""

    @property
    def in_production(self) -> bool:
        variables = "{{range .Spec.TaskTemplate.ContainerSpec.Env}}{{println .}}{{end}}"
        printed = docker.run(*self.manager, "service", "inspect", "--format", variables, f"{self.name}_edge")
        return f"ENVIRONMENT={PRODUCTION}" in printed.splitlines()

    def server(self, name: str) -> Container:
        serving = self._brokers() if name == "rabbitmq" else self.containers
        for one in serving.values():
            if one.ready and one.service in {name, *(f"{name}-{member}" for member in MEMBERS)}:
                return one
        raise StackError(f"{name} is not ready: see docker stack ps {self.name}")

    @property
    def nodes(self) -> tuple[str, str]:
        """The primary and its synchronous standby."""
        leader = self.primary
        if standby := self.control(leader, "-Atc", STANDBY).strip():
            return leader, standby
        raise StackError(f"{leader} has no synchronous standby now")

    def reopening(self) -> Callable[[], None]:
        """Return a function that scales all services back to their current number of instances."""
        wanted = {service: int(docker.run(*self.manager, *REPLICAS, f"{self.name}_{service}")) for service in SERVICES}
        # An interrupted restore leaves a count of 0. The earlier count is unknown, so use the minimum.
        return partial(self._scale, {service: count or MIN_REPLICAS for service, count in wanted.items()})

    def close(self) -> Callable[[], None]:
        """Scale all services to zero, and return a function that scales them back."""
        reopen = self.reopening()
        self._scale(dict.fromkeys(SERVICES, 0))
        return reopen

    def migrate(self, service: str) -> None:
        jobs.run_again(self.manager, f"{self.name}_migrate-{service}")

    def stop_node(self, node: str) -> None:
        self._scale({node: 0})

    def launch(self, component: str) -> None:
        self._scale({component: 1})

    def _scale(self, wanted: Mapping[str, int]) -> None:
        """Scale services, and wait until each has exactly that many running containers, all ready."""
        counts = [f"{self.name}_{service}={count}" for service, count in wanted.items()]
        retry(partial(docker.run, *self.manager, "service", "scale", "--detach", *counts), CONFLICT_SECONDS)

        def require_scaled() -> None:
            running = [one for one in self.containers.values() if one.service in wanted and one.runs]
            if Counter(one.service for one in running) != +Counter(wanted) or not all(one.ready for one in running):
                raise StackError(f"Swarm has not scaled {', '.join(wanted)}: see docker stack ps {self.name}")

        retry(require_scaled)

    def _check_can_rotate(self) -> None:
        states = docker.run(*self.manager, "node", "ls", "--format", "{{.Status}} {{.Availability}}").splitlines()
        if states.count("Ready Active") < len(MEMBERS):
            raise StackError("secrets are rotated node by node, and one is down or drained: see docker node ls")
        if not rotation.is_current(self.secrets, self._secrets_in_use()):
            raise StackError(f"'{self.name}' does not use the secrets in SECRETS={self.secrets}")

    def _secrets_in_use(self) -> dict[str, str]:
        """Read a sample secret of each kind, keyed by relative path.

        One suffices, because a kind is rotated as a whole.
        """
        primary = self.find(self.primary)
        files = {passwords.FILES[user]: (primary, f"/run/secrets/{user}") for user in ("replicator", "patroni")}
        if instance := next((one for one in self.containers.values() if one.service in SERVICES and one.runs), None):
            files[TOKEN_KEYS] = instance, f"/{TOKEN_KEYS}"
            for name, user in passwords.of_service(instance.service).items():
                files[passwords.FILES[user]] = instance, f"/run/secrets/{name}"
        return {place: container.execute("cat", file) for place, (container, file) in files.items()}

    def tell_services(self) -> None:
        """Replace the services' instances with instances that have both the new and the old passwords."""
        self._replace(self._handover(newest=False), *SERVICES)

    def tell_servers(self, kinds: Collection[str]) -> None:
        """Replace the servers of these kinds with containers that have only the new passwords."""
        handover = self._handover(newest=True)
        if {"postgres", "patroni"} & {*kinds}:
            self._replace_postgres(handover)
        if "rabbitmq" in kinds:
            self._replace_brokers(handover)
        if "redis" in kinds:
            self._replace(handover, "redis")  # the services keep working while Redis is down

    def tell_exporters(self, kinds: Collection[str]) -> None:
        """Replace the exporters and all other Swarm services that still have old secrets. Replaced jobs run again."""
        handover = self._handover(newest=True)
        servers = (*SERVICES, *self.postgres, *BROKERS, "redis")
        self._replace(handover, *(name for name in handover.services if name not in servers))

    def _handover(self, *, newest: bool) -> Handover:
        """Return the object that updates Swarm services' secrets. With `newest`, it omits the old passwords."""
        return Handover(self.name, self.manager, self.secrets, newest=newest)

    def _replace(self, handover: Handover, *services: str) -> None:
        """Give these services new instances with the new secrets, and wait for each service that is not a job."""
        if outdated := [service for service in services if handover.outdated(service)]:
            self._report(f"replacing {', '.join(outdated)}")
        for service in outdated:
            retry(partial(handover.begin, service), CONFLICT_SECONDS)
        for service in services:
            if not service.startswith(JOBS) and not retry(partial(handover.succeeded, service)):
                raise StackError(
                    f"{service} did not become healthy with its new secrets, and Swarm rolled back: see docker service"
                    f" logs {self.name}_{service}, then repeat the command"
                )

    def _replace_postgres(self, handover: Handover) -> None:
        """Replace the Postgres nodes: first any that an interrupted rotation left unhealthy, the primary last."""
        leader, standbys = retry(lambda: (self.primary, self._standbys()))
        for node in sorted(self.postgres, key=lambda node: (node == leader, node in standbys)):
            retry(partial(self._demote, node))
            self._replace(handover, node)
            retry(partial(self._require_replicating, node))
        retry(lambda: self.nodes)  # wait for a synchronous standby

    def _standbys(self) -> list[str]:
        return self.sql(STANDBYS).split()

    def _demote(self, node: str) -> None:
        if self.primary == node:
            self.failover()

    def _require_replicating(self, node: str) -> None:
        if node != self.primary and node not in self._standbys():
            raise StackError(f"{node} does not replicate from the primary: see docker service logs {self.name}_{node}")

    def _replace_brokers(self, handover: Handover) -> None:
        """Replace the brokers, starting with any that is down.

        Each broker's peers learn its new Erlang cookie first.
        """
        running = self._brokers()
        for member in sorted(BROKERS, key=lambda member: member in running):
            retry(partial(self._announce_cookie, member, handover.cookie))
            self._replace(handover, member)
            retry(partial(self._require_joined, member))

    def _brokers(self) -> dict[str, Container]:
        """Return the brokers that accept connections."""
        found, serving = self.containers, {}
        for member in BROKERS:
            with suppress(StackError, KeyError):
                found[member].execute(*LISTENS)
                serving[member] = found[member]
        return serving

    def _announce_cookie(self, member: str, cookie: str) -> None:
        """Give the other brokers this member's new cookie. Raises `StackError` if a queue's quorum needs the member."""
        others = self._brokers()
        if leaving := others.pop(member, None):
            if missing := {*BROKERS} - {member, *others}:
                raise StackError(f"{missing.pop()} is down: see docker stack ps {self.name}")
            leaving.execute("rabbitmq-queues", "check_if_node_is_quorum_critical", timeout_seconds=CLIENT_SECONDS)
        expecting = f"erlang:set_cookie('rabbit@{member}', '{cookie}').\n"
        for other in others.values():
            other.execute("rabbitmqctl", "eval", stdin=expecting, timeout_seconds=CLIENT_SECONDS)

    def _require_joined(self, member: str) -> None:
        if member not in self._brokers():
            raise StackError(f"{member} has not joined the cluster: see docker service logs {self.name}_{member}")
