"""Waits for a release to become ready after an install or upgrade, and explains why it does not."""

import time
from collections.abc import Callable, Iterator
from contextlib import suppress

from quicksand.base.errors import StackError
from quicksand.runtimes.kubernetes.cluster import Cluster
from quicksand.runtimes.kubernetes.release import NAME, Pod, Release
from quicksand.stack import Report, probes

START_SECONDS = 600.0  # enough to start three brokers and three databases on two busy cores
POLL_SECONDS = 2.0
REPORT_SECONDS = 60.0
RESTARTS = 3  # a pod that restarts this often during the wait has failed
FATAL_STATES = {"InvalidImageName", "ErrImageNeverPull", "ImagePullBackOff", "CreateContainerConfigError"}
LOG_LINES = 8


def unfinished(release: Release) -> str:
    """Name the workloads that are not rolled out and the jobs that have not succeeded. Empty if there are none."""
    names = [name for name, workload in release.workloads.items() if not workload.rolled_out or workload.stopped]
    names += [
        job["spec"]["template"]["metadata"]["labels"][NAME]
        for job in release.jobs
        if not job["status"].get("succeeded")
    ]
    return f"{', '.join(names)} {'are' if len(names) > 1 else 'is'} not ready" if names else ""


def routes(metrics_port: int) -> bool:
    """Whether the edge can route to an instance of the first service."""
    return probes.http_ok(metrics_port, "/routes")


def wait(
    cluster: Cluster,
    read: Callable[[], Release],
    lacking: Callable[[Release], str],
    waiting: Callable[[str], str],
    report: Report,
) -> None:
    """Poll until `lacking`, which describes what is not ready, returns "". `waiting` gives a component's reason.

    Raises `StackError` at once for a failed job or a pod that cannot start, and otherwise after `START_SECONDS`.
    """
    started = last_report = time.monotonic()
    reported = ""
    restarts = {pod.name: pod.status.get("restartCount", 0) for pod in read().pods}
    while missing := lacking(release := read()):
        if failure := next(_failures(cluster, release, restarts), ""):
            raise StackError(failure)
        if time.monotonic() > last_report + REPORT_SECONDS:
            last_report = time.monotonic()
            unready = {name: pod for name, pod in release.components.items() if pod and not pod.ready}
            reasons = [
                f"{name}: {reason}" for name, pod in unready.items() if (reason := _unscheduled(pod) or waiting(name))
            ]
            if time.monotonic() > started + START_SECONDS:
                raise StackError(f"after {START_SECONDS:.0f} s, {'; '.join([missing, *reasons])}: see quicksand status")
            if (line := "; ".join([f"waiting: {missing}", *reasons])) != reported:
                report(reported := line)
        time.sleep(POLL_SECONDS)


def _failures(cluster: Cluster, release: Release, restarts: dict[str, int]) -> Iterator[str]:
    advice = "pods of an earlier version keep serving; correct this, then: quicksand up"
    for name in release.failed_jobs:
        yield f"the job {name} has failed; {advice}\n{_log(cluster, f'job/{name}')}"
    for pod in release.pods:
        if pod.state in FATAL_STATES:
            yield f"{pod.name} cannot start: {pod.status['state']['waiting'].get('message', pod.state)}; {advice}"
        elif not pod.ready and pod.status.get("restartCount", 0) >= restarts.get(pod.name, 0) + RESTARTS:
            yield f"{pod.name} keeps crashing; {advice}\n{_log(cluster, pod.name)}"


def _unscheduled(pod: Pod) -> str:
    """Return the scheduler's message on why the pod has no node, or an empty string."""
    conditions = pod.row["status"].get("conditions", [])
    return next((each.get("message", "") for each in conditions if each["type"] == "PodScheduled"), "")


def _log(cluster: Cluster, source: str) -> str:
    with suppress(StackError):
        return "\n".join(f"    {line}" for line in cluster.run("logs", source, f"--tail={LOG_LINES}").splitlines())
    return ""
