"""The `Stack` for a Helm release. In the lab (the local test cluster), nodes are components too: `lose("node-2")`."""

import json
import os
import re
import time
from collections.abc import Callable, Collection, Iterable, Mapping
from contextlib import AbstractContextManager, suppress
from functools import cached_property, partial
from pathlib import Path
from typing import NoReturn

from quicksand import stack
from quicksand.base import addresses, passwords
from quicksand.base.services import SERVICES
from quicksand.base.waiting import until
from quicksand.runtimes.docker import container_stack, engine, production
from quicksand.runtimes.kubernetes import forwarder, lab, one_off, readiness, rotation, secret, target
from quicksand.runtimes.kubernetes.cluster import Cluster, Row
from quicksand.runtimes.kubernetes.components import Components
from quicksand.runtimes.kubernetes.lab.layout import CONTROL
from quicksand.runtimes.kubernetes.nodes import Nodes
from quicksand.runtimes.kubernetes.release import INSTANCE, Pod, Release
from quicksand.stack import Client, Component, Settings, StackError, remembered
from quicksand.stack.probes import parse_waiting
from quicksand.stack.stack import LockSite
lazy from quicksand.runtimes.kubernetes.install import install, uninstall  # only these need PyYAML

SUPERUSER = ("env", "PGUSER=postgres", "PGHOST=/run/postgresql")
# A script that runs in a service's container, and prints why the service is not ready.
REASON = """
import http.client
connection = http.client.HTTPConnection("127.0.0.1", 8081, timeout=5)
connection.request("GET", "/readyz")
print(connection.getresponse().read().decode())
"""


class KubernetesStack(stack.Stack):
    runtime = "kubernetes"

    @cached_property
    def target(self) -> target.Target:
        return target.find(self.name)

    @cached_property
    def cluster(self) -> Cluster:
        return Cluster(self.target.context, self.target.namespace)

    def release(self) -> Release:
        return Release(self.cluster, self.name)

    @cached_property
    def _components(self) -> Components:
        return Components(self.cluster, self.release)

    @cached_property
    def _nodes(self) -> Nodes:
        return Nodes(self.cluster)

    # -- up and down

    def check_requirements(self) -> str:
        return f"{engine.check_requirements()} are available"

    def prepare(self) -> None:
        """Nothing has to be installed."""

    def up(self, *, replicas: int | None = None, settings: Settings | None = None) -> bool:
        started = time.monotonic()
        self._report(f"{self.name}: in the namespace {self.cluster.namespace} of {self.cluster.context}")
        changed = install(
            self.name,
            self.target,
            base_port=self._base_port,
            replicas=replicas,
            settings=settings or {},
            report=self._report,
        )
        del self.target
        self.__dict__.pop("_services", None)
        stopped = self._components.launch_all()
        readiness.wait(self.cluster, self.release, self._poll_release, self.waiting, self._report)
        if changed or stopped:
            self._report(f"{self.name} is up after {time.monotonic() - started:.1f} s")
        return changed or stopped

    def _poll_release(self, release: Release) -> str:
        """Let the Postgres pods that a stop has put on hold start, then describe what is not ready."""
        self._components.release_holds(release)
        return self.lacking(release)

    def lacking(self, release: Release | None = None) -> str:
        """Describe briefly what is not ready. Empty if everything is."""
        try:
            release = release or self.release()
            if unfinished := readiness.unfinished(release):
                return unfinished
            if "postgres" in release.workloads:
                _ = self.nodes  # raises unless Postgres has a primary and a synchronous standby
        except StackError as error:
            return str(error)
        return "" if readiness.routes(self.published["edge-metrics"]) else "the edge does not route yet"

    def down(self, *, volumes: bool = False) -> None:
        self._report(f"{self.name}: in the namespace {self.cluster.namespace} of {self.cluster.context}")
        uninstall(self.name, self.target, volumes=volumes, confirmed=os.environ.get("CONFIRM", ""))

    @property
    def running(self) -> bool:
        """Whether the release has workloads. Raises `StackError` if the cluster is down or has only other releases."""
        release = self.release()
        if release.others and not release.workloads:
            other = release.others[0]
            raise StackError(f"the namespace {self.cluster.namespace} has the release '{other}': add --stack {other}")
        return bool(release.workloads)

    @property
    def exists(self) -> bool:
        return bool(self.cluster.get("deployments,persistentvolumeclaims", f"--selector={INSTANCE}={self.name}"))

    def lock_sites(self, *, exclusive: bool) -> list[LockSite]:
        """Lock the edges, which a restore keeps running, and the Postgres nodes, in case the edges are down."""
        pods = (pod for pod in self.release().pods if pod.workload in {"edge", "postgres"} and pod.container_id)
        shells = (("exec", "--stdin", pod.name, f"--container={pod.container['name']}", "--", "sh") for pod in pods)
        return [LockSite(self.cluster.kubectl(*shell)) for shell in shells]

    @property
    def environments(self) -> Settings:
        return {
            pod.workload: {each["name"]: each.get("value", "") for each in pod.container.get("env", ())}
            for pod in self.release().pods  # the newest pod of each workload comes last, and wins
        }

    @property
    def in_production(self) -> bool:
        return bool(self._values["environment"] == "production")

    # -- one component, or a node of the lab

    def _actor(self, component: str) -> Components | Nodes:
        """Return the object that acts on this component: `Nodes` for a node, `Components` for a pod."""
        return self._nodes if component in self._nodes.names else self._components

    def _freezer(self, component: str) -> Components | Nodes:
        """Like `_actor`, but in the lab `Nodes` also handles `control-plane`, which can only be frozen."""
        return self._nodes if self.cluster.is_lab and component == CONTROL else self._actor(component)

    def actions(self, component: str) -> frozenset[str]:
        missing = set() if self.cluster.is_lab else {"freeze"}
        return stack.ACTIONS - missing - ({"stop", "lose"} if component.startswith("rabbitmq-") else set())

    def kill(self, component: str) -> None:
        self._actor(component).kill(component)

    def lose(self, component: str) -> None:
        self._actor(component).stop(component, gracefully=False)

    def freeze(self, component: str) -> None:
        """Freeze a container. A node is partitioned instead; for `control-plane`, the API server is frozen."""
        self._freezer(component).freeze(component)

    def resume(self, component: str) -> None:
        self._freezer(component).resume(component)

    def stop(self, component: str) -> None:
        """Stop a component, or drain a node."""
        self._actor(component).stop(component)

    def launch(self, component: str) -> None:
        self._actor(component).launch(component)

    def start(self, component: str) -> None:
        self.launch(component)
        self.wait_ready(component)

    def restart(self, component: str) -> None:
        self._actor(component).restart(component)
        self.wait_ready(component)

    def check(self, component: str) -> Callable[[], bool]:
        """Return a readiness probe. For a Deployment it checks all pods, because a restart renames the instances."""
        if component in self._nodes.names:
            return partial(self._nodes.is_ready, component)
        self._components.pods(component)  # raises for an unknown component

        def is_ready() -> bool:
            release = self.release()
            workload, own = release.workload_of(component), release.components.get(component)
            if component in workload.stopped:
                return False
            if workload.kind == "StatefulSet" and own:
                return own.ready
            return sum(pod.ready for pod in release.pods_of(workload.name)) >= workload.replicas

        return is_ready

    def wait_ready(self, component: str) -> None:
        if not until(self.check(component), stack.READY_SECONDS, poll_seconds=1):  # each poll runs `kubectl`
            advice = self.waiting(component) or f"quicksand logs {component}"
            raise StackError(f"{component} is not ready after {stack.READY_SECONDS:.0f} s: {advice}")

    def waiting(self, component: str) -> str:
        if component.partition("-")[0] in SERVICES:
            with suppress(StackError):
                return parse_waiting(self._execute(component, "python", "-c", REASON)).reason
        return ""

    def cut(self, instance: str, servers: Iterable[str]) -> AbstractContextManager[None]:
        self._components.require_lab("cut a pod off")
        return self._components.cut(instance, servers)

    def post_internal(self, instance: str, path: str, token: str, body: str) -> str:
        return self._execute(instance, "python", "-c", container_stack.POST, stdin=json.dumps([path, token, body]))

    def _reject_settings(self, *_: object, **__: object) -> NoReturn:
        raise StackError("a Deployment has no instance with settings of its own: use RUNTIME=compose or RUNTIME=native")

    start_extra = configured = _reject_settings

    # -- inspection

    def components(self) -> list[Component]:
        release = self.release()
        stopped = {name for workload in release.workloads.values() for name in workload.stopped}
        nodes = [Component(name, state, 0, 0.0, ()) for name, state in self._nodes.states().items()]
        return nodes + [self._status(name, pod, is_stopped=name in stopped) for name, pod in release.components.items()]

    def _status(self, name: str, pod: Pod | None, *, is_stopped: bool) -> Component:
        if is_stopped or pod is None:
            return Component(name, "stopped" if is_stopped else "missing", 0, 0.0, ())
        state = pod.state
        if self.cluster.is_lab and pod.container_id:
            state = "frozen" if lab.is_paused(pod.node, pod.container_id) else state if lab.is_up(pod.node) else "lost"
        ports = [port for key, port in self.published.items() if forwarder.SERVICES[key][0] in {name, pod.workload}]
        return Component(name, state, 0, pod.started, tuple(ports), node=pod.node)

    def names(self) -> list[str]:
        release = self.release()
        # The name for all brokers at once.
        together = {"rabbitmq"} & release.workloads.keys() - release.components.keys()
        return [*self._nodes.names, *release.components, *together]

    def instances(self, service: str) -> list[str]:
        release = self.release()
        return [name for name in release.components if release.workload_of(name).name == service]

    @cached_property
    def _services(self) -> set[str]:
        return {row["metadata"]["name"] for row in self.cluster.get("services", f"--selector={INSTANCE}={self.name}")}

    @property
    def published(self) -> Mapping[str, int]:
        """The forwarded ports. Starts the forwarder if it is not running."""
        opened = forwarder.ports(self.cluster, otherwise=remembered.base_port(self.name)) if self._services else {}
        return {name: port for name, port in opened.items() if forwarder.SERVICES[name][0] in self._services}

    @property
    def addresses(self) -> dict[str, str]:
        """The stack's address variables. Postgres members whose role is unknown are assigned in numerical order."""
        places = self.places
        found = {"QUICKSAND_STACK": self.name, "QUICKSAND_SECRETS": str(self.secrets)} | addresses.variables(places)
        if "postgres-1" not in places:
            return found
        nodes = [name for name in places if re.fullmatch(r"postgres-\d+", name)]
        with suppress(StackError):
            nodes = [*dict.fromkeys([*filter(places.__contains__, self._roles()), *nodes])]
        return found | {"POSTGRES_PRIMARY": places[nodes[0]], "POSTGRES_REPLICA": places[nodes[:2][-1]]}

    def variables(self, component: str) -> NoReturn:
        command = " ".join(self.cluster.kubectl("exec", self._components.running(component)[0].name, "--", "env"))
        raise StackError(f"the variables are in the container: {command}")

    def show_log(self, component: str | None, *, lines: int, follow: bool) -> None:
        options = [f"--tail={lines}", *(["--follow"] if follow else [])]
        pods = self._components.pods(component) if component else []
        if len(pods) == 1:
            self.cluster.show("logs", pods[0].name, f"--container={pods[0].container['name']}", *options)
        else:
            only = f",app.kubernetes.io/name={component}" if component else ""
            several = ("--prefix", "--all-containers", "--ignore-errors", "--max-log-requests=100")
            self.cluster.show("logs", f"--selector={INSTANCE}={self.name}{only}", *several, *options)

    def cpu_seconds(self) -> dict[str, float]:
        """Return each component's CPU time. It can be measured only in the lab."""
        found = {}
        for name, pod in self.release().components.items() if self.cluster.is_lab else ():
            if pod and pod.container_id:
                with suppress(StackError):
                    found[name] = lab.container_cpu_seconds(pod.node, pod.container_id)
        return found

    def client(self, server: str, *args: str, terminal: bool) -> Client:
        program, pod = self._program(server), self._pod(server)
        options = ["--stdin", *(["--tty"] if terminal else []), f"--container={pod.container['name']}"]
        return Client(self.cluster.kubectl("exec", *options, pod.name, "--", *program, *args))

    def control(self, server: str, *args: str, stdin: str = "") -> str:
        quiet = ["--quiet"] if server == "rabbitmq" and not stdin else []  # given an option, rabbitmqctl ignores stdin
        return self._execute(server, *self._program(server), *quiet, *args, stdin=stdin)

    def _program(self, server: str) -> tuple[str, ...]:
        if server.startswith("postgres-"):
            return (*SUPERUSER, *container_stack.PSQL)
        if server not in container_stack.CLIENTS:
            known = ", ".join([*container_stack.CLIENTS, *self.postgres_nodes])
            raise StackError(f"{server} has no client of its own: choose one of {known}")
        return container_stack.CLIENTS[server]

    def _pod(self, component: str) -> Pod:
        return max(self._components.running(component), key=lambda pod: pod.ready)

    def _execute(self, component: str, *command: str, stdin: str = "") -> str:
        pod = self._pod(component)
        return self._components.execute(pod, *command, stdin=stdin, timeout_seconds=container_stack.CLIENT_SECONDS)

    # -- secrets

    @property
    def secrets(self) -> Path:
        return self.target.directory

    @cached_property
    def _values(self) -> Row:
        found: Row = json.loads(self.cluster.helm("get", "values", self.name, "--all", "--output=json"))
        return found

    @property
    def own_secrets(self) -> Path:
        """Return the secrets directory for a rotation. Raises `StackError` if the secrets cannot be rotated now."""
        production.reject_committed(self.secrets)
        # Require running pods, not ready ones: a standby that restarted during an interrupted rotation becomes ready
        # only after the next rotation.
        if down := [name for name, pod in self.release().components.items() if not (pod and pod.container_id)]:
            raise StackError(f"secrets are rotated only while everything runs: start {down[0]} first")
        if not {"postgres", "rabbitmq", "redis"} <= self.release().workloads.keys():
            raise StackError("the passwords of external servers are changed there: see docs/how-to/external-servers.md")
        if not secret.is_current(secret.stored(self.cluster, self._values["existingSecret"]), self.secrets):
            raise StackError(f"'{self.name}' does not use the secrets in SECRETS={self.secrets}")
        return self.secrets

    def rotate_key(self, tell_services: Callable[[], None] | None = None) -> None:
        production.rotate_key(self.secrets, tell_services or self.tell_services)
        self.tell_services()  # of the previous key's expiry; the tools in the cluster get the new signing key

    def tell_services(self) -> None:
        """Update the Secret, but only the files that a rotation changes: this shell may lack the other files' paths."""
        name, places = self._values["existingSecret"], (*passwords.FILES.values(), *secret.KEYS)
        data = {
            secret.key(place): (self.secrets / place).read_bytes()
            for place in places
            if (self.secrets / place).exists()
        }
        rotation.publish(self.cluster, self.release, name, data)

    def tell_servers(self, kinds: Collection[str]) -> None:
        """Make the running Postgres nodes reload their passwords."""
        if {"postgres", "patroni"} & {*kinds}:
            for node in self.postgres_nodes:
                self._execute(node, "sh", "-c", "sh /etc/quicksand/passwords.sh && kill -HUP 1")

    def tell_exporters(self, kinds: Collection[str]) -> None:
        rotation.restart_exporters(self.cluster, self.release(), kinds)

    # -- Postgres

    def _roles(self) -> tuple[str, str]:
        """Return the primary and its synchronous standby as Patroni has recorded them. The standby may be ""."""
        rows = self.cluster.get("configmaps", "quicksand-leader", "quicksand-sync")
        found = {row["metadata"]["name"]: row["metadata"].get("annotations", {}) for row in rows}
        if not (primary := found.get("quicksand-leader", {}).get("leader")):
            raise StackError("no Postgres node is the primary: see quicksand status, and quicksand logs postgres-1")
        sync = found.get("quicksand-sync", {})
        return primary, sync.get("sync_standby", "").partition(",")[0] if sync.get("leader") == primary else ""

    @property
    def nodes(self) -> tuple[str, str]:
        """The primary and its synchronous standby. Raises `StackError` while either is missing."""
        primary, standby = self._roles()
        if not standby:
            raise StackError(f"{primary} has no synchronous standby now")
        return primary, standby

    @property
    def primary(self) -> str:
        return self._roles()[0]

    @property
    def postgres_nodes(self) -> tuple[str, ...]:
        if found := self.instances("postgres"):
            return tuple(found)
        raise StackError(f"'{self.name}' uses an external Postgres: use that server's own tools")

    def execute(self, program: str, *arguments: str, stdin: str = "") -> str:
        return self._execute(self._roles()[0], *SUPERUSER, program, *arguments, stdin=stdin)

    def failover(self) -> None:
        ready = [pod.name for pod in self.release().pods_of("postgres") if pod.ready]
        nodes = [f"--node=http://{node}:8008" for node in ready]
        for line in self._execute(
            self._roles()[0], "/opt/patroni/bin/python", "-m", "quicksand.failover", *nodes
        ).splitlines():
            self._report(line)

    # -- backups

    def archive(self, node: str, command: str) -> list[str]:
        (pod,) = self._components.running(node)
        return self.cluster.kubectl(
            "exec", "--stdin", pod.name, "--container=postgres", "--", *container_stack.ARCHIVE, command
        )

    def reopening(self) -> Callable[[], None]:
        """Return a function that scales all services back to their current number of instances."""
        workloads = self.release().workloads
        wanted = {service: workloads[service].full_replicas or self.declared_replicas(service) for service in SERVICES}
        return partial(self.scale, wanted)

    def close(self) -> Callable[[], None]:
        """Scale all services to zero, and return a function that scales them back."""
        reopen = self.reopening()
        self.scale(dict.fromkeys(SERVICES, 0))
        return reopen

    def migrate(self, service: str) -> None:
        if one_off.run(self.cluster, f"migrate-{service}", ["python", "-m", "chassis", "migrate", service]):
            raise StackError("its migration has failed: see above")

    # -- scaling

    def declared_replicas(self, service: str) -> int:
        """Return the number of replicas that the release's values specify."""
        own = self._values["services"].get(service, {})
        least = own.get("minReplicas", self._values["service"]["minReplicas"])
        return int(own.get("replicas", max(least, SERVICES[service].replicas)))

    def scale(self, wanted: Mapping[str, int]) -> None:
        """Scale services, and wait until all their pods are ready. Raises `StackError`."""
        self._components.scale(wanted)
