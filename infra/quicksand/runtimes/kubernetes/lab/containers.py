"""Fault injection and measurements for one container in the lab, the local Kubernetes test cluster.

Unless documented otherwise, each function raises `StackError` if that container is not running.
"""

from contextlib import suppress
from pathlib import Path

from quicksand.base.errors import StackError
from quicksand.runtimes.kubernetes.lab import cgroups, host

START_TIME = 19  # the index of `starttime` in /proc/PID/stat, counted from the field after the command's name


def kill_container(node: str, container: str) -> None:
    """SIGKILL all of a container's processes, even if paused. The pod's restart policy then applies."""
    host.require_root()
    cgroups.kill(_group(node, container))


def pause_container(node: str, container: str) -> None:
    """Suspend all of a container's processes. Its connections stay open, and its probes fail."""
    host.require_root()
    if not cgroups.freeze(group := _group(node, container)):
        cgroups.thaw(group)
        raise StackError(f"container {container[:12]} on {node} could not be paused: try again")


def resume_container(node: str, container: str) -> None:
    """Undo `pause_container`. Does nothing if the container is gone, as after a failed liveness probe."""
    host.require_root()
    if group := _find(node, container):
        cgroups.thaw(group)


def is_paused(node: str, container: str) -> bool:
    """Whether the container is paused. False if it is gone."""
    group = _find(node, container)
    return group is not None and cgroups.is_frozen(group)


def container_pid(node: str, container: str) -> int:
    """Return the host pid of the container's first process, for `nsenter --target`."""
    started = []
    for pid in cgroups.processes(_group(node, container)):
        with suppress(OSError):
            fields = Path(f"/proc/{pid}/stat").read_bytes().rpartition(b")")[2].split()
            started.append((int(fields[START_TIME]), pid))
    if not started:
        raise _not_running(node, container)
    return min(started)[1]


def container_cpu_seconds(node: str, container: str) -> float:
    """Return the user and system time of the container's processes since its start."""
    try:
        return cgroups.cpu_seconds(_group(node, container))
    except OSError:
        raise _not_running(node, container) from None


def _find(node: str, container: str) -> Path | None:
    groups = cgroups.below(cgroups.of(node) / "kubepods")
    return next((each for each in groups if each.name == container and each.parent.name.startswith("pod")), None)


def _group(node: str, container: str) -> Path:
    if group := _find(node, container):
        return group
    raise _not_running(node, container)


def _not_running(node: str, container: str) -> StackError:
    return StackError(f"no container {container[:12]} runs on {node}: read its id from the pod's status again")
