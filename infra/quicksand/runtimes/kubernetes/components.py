"""Stops, starts and injects faults into single components on Kubernetes.

Kubernetes restarts killed containers and replaces deleted pods. To keep a component down, this module lowers the
replica count, or for a Postgres member creates the file `hold` in its volume. An annotation on the workload lists the
stopped components. Freezing and network partitions need the lab (the local test cluster).
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from threading import Lock

from quicksand.base.errors import StackError
from quicksand.base.ports import instance
from quicksand.base.waiting import until
from quicksand.runtimes.kubernetes import lab
from quicksand.runtimes.kubernetes.cluster import Cluster
from quicksand.runtimes.kubernetes.lab import host
from quicksand.runtimes.kubernetes.release import CLUSTERED, REPLICAS, STOPPED, Pod, Release, Workload

HOLD = "/var/lib/postgresql/data/hold"
STOP_SECONDS = 300.0
_changing = Lock()  # one stop or start at a time, because instance names depend on which instances are stopped


class Components:
    """Actions on a release's components. Methods raise `StackError` for an unknown name or unsupported action."""

    def __init__(self, cluster: Cluster, read: Callable[[], Release]) -> None:
        self._cluster, self._read = cluster, read

    def pods(self, component: str, release: Release | None = None) -> list[Pod]:
        """Return a component's pod, or an empty list. The name `rabbitmq` selects all brokers."""
        release = release or self._read()
        if component == "rabbitmq" and component in release.workloads:
            return release.pods_of(component)
        if component not in release.components:
            raise StackError(f"there is no component '{component}': choose one of {', '.join(release.components)}")
        return [*filter(None, [release.components[component]])]

    def running(self, component: str) -> list[Pod]:
        if found := [pod for pod in self.pods(component) if pod.container_id]:
            return found
        raise StackError(f"{component} does not run: start it with: quicksand start {component}")

    def execute(self, pod: Pod, *command: str, stdin: str = "", timeout_seconds: float = 60) -> str:
        """Run a command in the pod's main container, and return its output."""
        args = ("exec", "--stdin", pod.name, f"--container={pod.container['name']}", "--", *command)
        return self._cluster.run(*args, stdin=stdin, timeout_seconds=timeout_seconds)

    def kill(self, component: str) -> None:
        """Kill a component. Outside the lab SIGKILL is not possible, so the pod is deleted with 1 s of grace."""
        for pod in (pods := self.running(component)):
            if self._cluster.is_lab:
                lab.kill_container(pod.node, pod.container_id)
            else:
                self._cluster.run("delete", "pod", pod.name, "--grace-period=1", "--wait=false")
        self._wait_ended(pods)

    def restart(self, component: str) -> None:
        pods = self.running(component)
        self._cluster.run("delete", "pod", *(pod.name for pod in pods), "--wait=false")
        self._wait_ended(pods)

    def stop(self, component: str, *, gracefully: bool = True) -> None:
        with _changing:
            release = self._read()
            pods, workload = self.pods(component, release), release.workload_of(component)
            if workload.name == "rabbitmq" != component:
                raise StackError("a StatefulSet cannot stop one member: stop rabbitmq, or its node")
            if workload.name == "postgres":  # repeat every step: an earlier call may have been interrupted
                self._record(workload, [*workload.stopped, component], workload.replicas)
                self._wait(lambda: self._try_in_member(component, "touch", HOLD), f"{component} does not run")
            elif component not in workload.stopped:
                self._scale_down(workload, component, pods, gracefully=gracefully)
        if workload.name != "postgres":
            self._wait_ended(pods)
        elif gracefully:
            self.restart(component)
        else:
            self.kill(component)

    def launch(self, component: str) -> None:
        """Undo `stop`, without waiting for readiness."""
        with _changing:
            release = self._read()
            self.pods(component, release)
            workload = release.workload_of(component)
            left = [name for name in workload.stopped if name != component]
            if workload.name == "postgres":
                self._wait(lambda: self._try_in_member(component, "rm", "-f", HOLD), f"{component} does not start")
                self._record(workload, left, workload.replicas)
            elif component in workload.stopped:
                self._record(workload, left, max(workload.replicas, workload.full_replicas - len(left)))

    def launch_all(self) -> bool:
        """Undo every `stop`, without waiting. Returns whether anything was stopped."""
        stopped = [workload for workload in self._read().workloads.values() if workload.stopped]
        for workload in stopped:
            self._record(workload, [], workload.full_replicas)
        return bool(stopped)

    def release_holds(self, release: Release) -> None:
        """Delete the file `hold` in unready Postgres members. The file may remain from an uninstalled release."""
        for pod in release.pods_of("postgres"):
            if pod.container_id and not pod.ready:
                with suppress(StackError):  # its container has ended
                    self.execute(pod, "rm", "-f", HOLD)

    def scale(self, wanted: Mapping[str, int]) -> None:
        """Scale services, and wait until all their pods are ready. With 0, the instances count as stopped."""
        workloads = self._read().workloads
        for service, replicas in wanted.items():
            all_ = [instance(service, number + 1) for number in range(workloads[service].full_replicas)]
            self._record(workloads[service], [] if replicas else all_, replicas)

        def is_scaled() -> bool:
            release = self._read()
            return all([pod.ready for pod in release.pods_of(name)] == [True] * count for name, count in wanted.items())

        self._wait(is_scaled, f"Kubernetes has not scaled {', '.join(wanted)}")

    def freeze(self, component: str) -> None:
        self.require_lab("freeze a container")
        for pod in self.running(component):
            lab.pause_container(pod.node, pod.container_id)

    def resume(self, component: str) -> None:
        self.require_lab("freeze a container")
        for pod in self.pods(component):
            lab.resume_container(pod.node, pod.container_id)

    @contextmanager
    def cut(self, component: str, servers: Iterable[str]) -> Iterator[None]:
        """Drop all packets between a component's pod and these servers' pods and Services for the block."""
        release, (pod,) = self._read(), self.running(component)
        others = [other for server in servers for other in self.pods(server, release)]
        names = {name for other in others for name in (other.name, other.workload)}
        services = [
            row["spec"]["clusterIP"] for row in self._cluster.get("services") if row["metadata"]["name"] in names
        ]
        addresses = ",".join([*services, *(other.address for other in others if other.address)])
        try:
            _iptables(pod, "--append", "OUTPUT", "--destination", addresses, "--jump", "DROP")
            _iptables(pod, "--append", "INPUT", "--source", addresses, "--jump", "DROP")
            yield
        finally:  # look the pod up again: the rules survive a restart of its container, but the container id changes
            for same in self._read().pods:
                if same.name == pod.name and same.container_id:
                    _iptables(same, "--flush")

    def require_lab(self, what: str) -> None:
        if not self._cluster.is_lab:
            raise StackError(f"Kubernetes cannot {what}: that needs the lab (quicksand lab up)")

    def _scale_down(self, workload: Workload, component: str, pods: list[Pod], *, gracefully: bool) -> None:
        for pod in pods:
            last = {"controller.kubernetes.io/pod-deletion-cost": "-1000"}  # a ReplicaSet deletes this pod first
            self._cluster.patch("pod", pod.name, {"metadata": {"annotations": last}})
        self._record(
            workload, [*workload.stopped, component], 0 if workload.name in CLUSTERED else workload.replicas - 1
        )
        names = {pod.name for pod in pods}
        for pod in () if gracefully else pods:
            if self._cluster.is_lab and pod.container_id:
                with suppress(StackError):  # the container may have ended
                    lab.kill_container(pod.node, pod.container_id)
            self._cluster.run("delete", "pod", pod.name, "--grace-period=1", "--wait=false", "--ignore-not-found")
        self._wait(
            lambda: all(pod.terminating for pod in self._read().pods if pod.name in names),
            f"Kubernetes has stopped another instance than {component}",
        )

    def _record(self, workload: Workload, stopped: list[str], replicas: int) -> None:
        """Scale the workload to `replicas`, and note the stopped components and the full count in its annotations."""
        noted = {STOPPED: ",".join(dict.fromkeys(stopped)), REPLICAS: str(workload.full_replicas)}
        metadata = {"annotations": noted if stopped else dict.fromkeys(noted)}
        self._cluster.patch(workload.kind, workload.name, {"metadata": metadata, "spec": {"replicas": replicas}})

    def _try_in_member(self, member: str, *command: str) -> bool:
        with suppress(StackError):  # its container is restarting
            self.execute(self.running(member)[0], *command)
            return True
        return False

    def _wait_ended(self, pods: list[Pod]) -> None:
        """Wait until Kubernetes has noticed that these containers ended. Until then, their pods count as ready."""
        ids = {pod.container_id for pod in pods} - {""}
        self._wait(lambda: not ids & {pod.container_id for pod in self._read().pods}, "a container does not stop")

    def _wait(self, holds: Callable[[], bool], otherwise: str) -> None:
        if not until(holds, STOP_SECONDS, poll_seconds=1):
            raise StackError(f"{otherwise}: see quicksand status")


def _iptables(pod: Pod, *args: str) -> None:
    target = lab.container_pid(pod.node, pod.container_id)
    host.run("nsenter", "--net", f"--target={target}", "iptables", "--wait", *args)
