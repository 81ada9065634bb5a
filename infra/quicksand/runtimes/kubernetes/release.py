"""A snapshot of a Helm release's workloads, jobs and pods, mapped to the component names of `quicksand`."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from itertools import count

from quicksand.base.ports import instance
from quicksand.runtimes.kubernetes.cluster import Cluster, Row

NAME, INSTANCE = "app.kubernetes.io/name", "app.kubernetes.io/instance"
OURS = "app.kubernetes.io/part-of=quicksand"
STOPPED = "quicksand/stopped"  # workload annotation: the stopped components, separated by commas
REPLICAS = "quicksand/replicas"  # workload annotation: the number of replicas before any component was stopped
CLUSTERED = ("postgres", "rabbitmq")  # workloads whose pods have fixed names, such as postgres-1


@dataclass(frozen=True)
class Pod:
    row: Row

    @property
    def name(self) -> str:
        return str(self.row["metadata"]["name"])

    @property
    def workload(self) -> str:
        return str(self.row["metadata"]["labels"][NAME])

    @property
    def node(self) -> str:
        return str(self.row["spec"].get("nodeName", ""))

    @property
    def address(self) -> str:
        return str(self.row["status"].get("podIP", ""))

    @property
    def container(self) -> Row:
        """The main container's spec."""
        main: Row = self.row["spec"]["containers"][0]
        return main

    @property
    def status(self) -> Row:
        """The main container's status. Empty before the pod is scheduled."""
        statuses: list[Row] = self.row["status"].get("containerStatuses", [])
        return next((each for each in statuses if each["name"] == self.container["name"]), {})

    @property
    def container_id(self) -> str:
        """The main container's id. Empty unless it is running."""
        return str(self.status["containerID"].partition("//")[2]) if self.started else ""

    @property
    def started(self) -> float:
        """The UNIX time of the main container's start. 0 unless it is running."""
        running = self.status.get("state", {}).get("running")
        return datetime.fromisoformat(running["startedAt"]).timestamp() if running else 0.0

    @property
    def terminating(self) -> bool:
        return "deletionTimestamp" in self.row["metadata"]

    @property
    def ready(self) -> bool:
        conditions = self.row["status"].get("conditions", [])
        return not self.terminating and any(each["type"] == "Ready" and each["status"] == "True" for each in conditions)

    @property
    def state(self) -> str:
        """`ready`, `starting`, `stopping`, or Kubernetes' reason why the pod is not running."""
        if self.terminating or self.ready:
            return "ready" if self.ready else "stopping"
        reasons = (each.get("reason") for each in self.status.get("state", {}).values())
        return "starting" if self.started else str(next(filter(None, reasons), "Pending"))


@dataclass(frozen=True)
class Workload:
    """A Deployment or a StatefulSet."""

    row: Row

    @property
    def kind(self) -> str:
        return str(self.row["kind"])

    @property
    def name(self) -> str:
        return str(self.row["metadata"]["name"])

    @property
    def replicas(self) -> int:
        return int(self.row["spec"]["replicas"])

    @property
    def full_replicas(self) -> int:
        """The replica count before any stop, or the current count if an upgrade has since raised it above that."""
        return max(self.replicas, int(self.row["metadata"].get("annotations", {}).get(REPLICAS, 0)))

    @property
    def ready_replicas(self) -> int:
        return int(self.row["status"].get("readyReplicas", 0))

    @property
    def stopped(self) -> list[str]:
        return [name for name in self.row["metadata"].get("annotations", {}).get(STOPPED, "").split(",") if name]

    @property
    def rolled_out(self) -> bool:
        """Whether the workload has the desired number of pods, all up to date and available."""
        status = self.row["status"]
        counts = {status.get(each, 0) for each in ("replicas", "updatedReplicas", "availableReplicas")}
        return status.get("observedGeneration") == self.row["metadata"]["generation"] and counts == {self.replicas}


class Release:
    """A snapshot of a release, from one call of `kubectl`. The constructor raises `StackError` if the call fails."""

    def __init__(self, cluster: Cluster, name: str) -> None:
        everything = cluster.get("deployments,statefulsets,jobs,pods", f"--selector={OURS}")
        self.others = sorted({row["metadata"]["labels"][INSTANCE] for row in everything} - {name})  # other releases
        rows = [row for row in everything if row["metadata"]["labels"][INSTANCE] == name]
        rows.sort(key=lambda row: (row["metadata"]["creationTimestamp"], row["metadata"]["name"]))
        workloads = (Workload(row) for row in rows if row["kind"] in {"Deployment", "StatefulSet"})
        self.workloads = {one.name: one for one in sorted(workloads, key=lambda one: one.name)}
        self.jobs = [row for row in rows if row["kind"] == "Job"]
        self.pods = [Pod(row) for row in rows if row["kind"] == "Pod"]

    @property
    def failed_jobs(self) -> list[str]:
        """The names of the jobs that have failed and are no longer retried."""
        return [
            job["metadata"]["name"]
            for job in self.jobs
            if any(
                each["type"] == "Failed" and each["status"] == "True" for each in job["status"].get("conditions", [])
            )
        ]

    def pods_of(self, workload: str) -> list[Pod]:
        """Return a workload's pods, the oldest first. Terminating pods are included; evicted ones are not."""
        return [pod for pod in self.pods if pod.workload == workload and pod.row["status"]["phase"] != "Failed"]

    @cached_property
    def components(self) -> dict[str, Pod | None]:
        """Pods by component name; `None` if stopped or not created yet. Instances are numbered oldest first."""
        return {name: pod for workload in self.workloads.values() for name, pod in sorted(self._named(workload))}

    def _named(self, workload: Workload) -> Iterator[tuple[str, Pod | None]]:
        """Yield the name and the pod of each of the workload's components."""
        pods = self.pods_of(workload.name)
        if workload.name in CLUSTERED:
            by_name = {pod.name: pod for pod in pods}
            members = [f"{workload.name}-{number}" for number in range(1, workload.replicas + 1)]
            yield from ((name, by_name.get(name)) for name in members or workload.stopped)
            return
        present: list[Pod | None] = [pod for pod in pods if not pod.terminating]
        names = (name for number in count(1) if (name := instance(workload.name, number)) not in workload.stopped)
        yield from zip(names, present + [None] * (workload.replicas - len(present)), strict=False)
        yield from ((name, None) for name in workload.stopped)

    def workload_of(self, component: str) -> Workload:
        """Return the workload that a component belongs to. Raises `KeyError` if there is none."""
        return self.workloads.get(component) or self.workloads[component.rpartition("-")[0]]
