"""The metrics of the Deployments and StatefulSets on Kubernetes."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from prometheus_client import CollectorRegistry, Gauge


@dataclass(frozen=True)
class Workload:
    """A Deployment or StatefulSet. `in_transition` maps each pod's name to whether the pod is starting or stopping."""

    name: str
    wanted: int
    ready: int
    updating: bool
    in_transition: Mapping[str, bool]


def registry(workloads: Iterable[Workload]) -> CollectorRegistry:
    metrics = CollectorRegistry()

    def gauge(name: str, meaning: str, *labels: str) -> Gauge:
        return Gauge(name, meaning, ("workload", *labels), registry=metrics)

    wanted = gauge("workload_wanted_instances", "Desired pods of a Deployment or StatefulSet.")
    ready = gauge("workload_ready_instances", "Ready pods of a Deployment or StatefulSet.")
    updating = gauge("workload_updating", "1 while its first start or a rollout makes progress.")
    in_transition = gauge(
        "workload_pod_in_transition", "1 while a pod terminates, or starts for at most five minutes.", "pod"
    )
    for workload in workloads:
        wanted.labels(workload.name).set(workload.wanted)
        ready.labels(workload.name).set(workload.ready)
        updating.labels(workload.name).set(workload.updating)
        for pod, value in workload.in_transition.items():
            in_transition.labels(workload.name, pod).set(value)
    return metrics
