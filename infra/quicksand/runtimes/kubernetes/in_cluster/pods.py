"""Reads a pod's life-cycle state from its Kubernetes API object."""

from collections.abc import Iterable
from datetime import datetime, timedelta

from quicksand.runtimes.kubernetes.in_cluster.api import Resource

SELECTOR = "app.kubernetes.io/part-of=quicksand"  # selects every pod and workload of the chart
START_TIMEOUT = timedelta(minutes=5)  # how long a pod may take to be scheduled, pull its image and become ready


def of_workload(workload: Resource, pods: Iterable[Resource]) -> list[Resource]:
    """The pods of a Deployment or StatefulSet, without those whose containers have exited for good."""
    selector = workload["spec"]["selector"]["matchLabels"].items()
    return [
        pod
        for pod in pods
        if selector <= pod["metadata"]["labels"].items() and pod["status"].get("phase") not in {"Succeeded", "Failed"}
    ]


def is_new(resource: Resource, now: datetime) -> bool:
    """Whether the object was created within `START_TIMEOUT`."""
    return now - datetime.fromisoformat(resource["metadata"]["creationTimestamp"]) < START_TIMEOUT


def condition(resource: Resource, kind: str) -> Resource:
    """Return the status condition of this type, or an empty dict."""
    return next((one for one in resource["status"].get("conditions", []) if one["type"] == kind), {})


def is_starting(pod: Resource, now: datetime) -> bool:
    """Whether the pod is new, has never been ready, and has not crashed."""
    ready, containers = condition(pod, "Ready"), pod["status"].get("containerStatuses", [])
    if not is_new(pod, now) or ready.get("status") == "True" or any(one["restartCount"] for one in containers):
        return False
    started = [one["state"]["running"]["startedAt"] for one in containers if "running" in one["state"]]
    # If `Ready` last changed after the containers started, the pod has been ready before. ISO times compare as text.
    return not (started and ready.get("lastTransitionTime", "") > max(started))


def is_terminating(pod: Resource) -> bool:
    """Whether the pod has been deleted. On an unreachable node it stays terminating until the node is back."""
    return "deletionTimestamp" in pod["metadata"]


def is_shutting_down(pod: Resource, now: datetime) -> bool:
    """Whether the pod is terminating, and still within its grace period."""
    return is_terminating(pod) and now <= datetime.fromisoformat(pod["metadata"]["deletionTimestamp"])
