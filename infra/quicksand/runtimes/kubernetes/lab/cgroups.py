"""Manages the cgroups (version 1 or 2) of the lab, the local test cluster.

A *machine* is a simulated node or the control plane. All its processes are in the machine's group or below it.
A group is given by its directory: in the freezer's hierarchy for version 1, in the only hierarchy for version 2.
See the kernel's Documentation/admin-guide/cgroup-v2.rst and cgroup-v1/freezer-subsystem.rst.
"""

import os
import signal
from contextlib import suppress
from pathlib import Path

from quicksand.base.errors import StackError
from quicksand.base.waiting import until
from quicksand.runtimes.kubernetes.lab.layout import CONTEXT, HOME, known

ROOT = Path("/sys/fs/cgroup")
CONTROLLERS = ("cpu", "cpuset", "memory", "pids")  # the version 2 controllers that the kubelet needs
ENABLED = HOME / "enabled-controllers"  # a file listing the controllers that the lab enabled in the host's root group
FREEZE_SECONDS = 10.0
EXIT_SECONDS = 60.0
POLL_SECONDS = 0.02


def of(machine: str) -> Path:
    """The machine's group, whether or not it exists."""
    return _base() / known(machine)


def below(group: Path) -> list[Path]:
    """The group and its descendants, children first. Groups may disappear meanwhile."""
    return [Path(path) for path, _, _ in os.walk(group, topdown=False)]


def processes(group: Path) -> list[int]:
    """The host's ids of the processes in the group and its descendants."""
    return [int(pid) for each in below(group) for pid in _read(each / "cgroup.procs").split() if pid != "0"]


def prepare() -> None:
    """In version 2, create the lab's group and pass the controllers down to the machines."""
    if not _unified():
        if not (ROOT / "freezer").is_dir():
            raise StackError(f"the lab needs cgroup v2, or v1 with the freezer: mount one of them at {ROOT}")
        return
    control = ROOT / "cgroup.subtree_control"
    try:
        for controller in CONTROLLERS:
            if controller not in control.read_text().split():
                ENABLED.write_text(f"{_read(ENABLED)} {controller}")
                control.write_text(f"+{controller}")
        _base().mkdir(exist_ok=True)
        (_base() / control.name).write_text(" ".join(f"+{controller}" for controller in CONTROLLERS))
    except OSError as error:
        raise StackError(
            f"the lab cannot enable the cgroup controllers {', '.join(CONTROLLERS)} in {ROOT} ({error.strerror}): "
            "run it on a host or a virtual machine, not in a container"
        ) from None


def remove(machine: str = "") -> None:
    """Remove the empty groups of one machine from every hierarchy. Without a name, undo `prepare` as well."""

    def removed() -> bool:
        tops = [ROOT / CONTEXT] if _unified() else list(ROOT.glob(f"*/{CONTEXT}"))
        for group in (group for top in tops for group in below(top / machine)):
            with suppress(OSError):  # busy until its last process has exited
                group.rmdir()
        return not any((top / machine).exists() for top in tops)

    if not until(removed, EXIT_SECONDS):
        raise StackError(f"the cgroup {Path(CONTEXT, machine)} is still in use: see what runs in it below {ROOT}")
    if not machine:
        for controller in _read(ENABLED).split():
            with suppress(OSError):  # another program now uses the controller
                (ROOT / "cgroup.subtree_control").write_text(f"-{controller}")
        ENABLED.unlink(missing_ok=True)


def freeze(group: Path) -> bool:
    """Suspend the group's processes, without a signal. Returns whether all are suspended."""

    def frozen() -> bool:
        _set_frozen(group, frozen=True)  # version 1 may need the request again
        return is_frozen(group) or not group.exists()

    return until(frozen, FREEZE_SECONDS, POLL_SECONDS) and group.exists()


def thaw(group: Path) -> None:
    """Resume the group and its descendants."""
    for each in below(group):
        _set_frozen(each, frozen=False)


def is_frozen(group: Path) -> bool:
    """Whether the group is frozen. False if it does not exist."""
    if _unified():
        return "frozen 1" in _read(group / "cgroup.events")
    return _read(group / "freezer.state").strip() == "FROZEN"


def kill(group: Path) -> None:
    """Freeze and SIGKILL the group's processes, so that none sees another die. Waits until they have exited."""

    def gone() -> bool:
        found = processes(group)
        for pid in found:
            with suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
        thaw(group)  # in version 1 a frozen process does not die
        return not found

    try:
        freeze(group)
    finally:
        ended = until(gone, EXIT_SECONDS, POLL_SECONDS)
    if not ended:
        raise StackError(f"the processes {processes(group)} of {group} survive SIGKILL: see dmesg")


def cpu_seconds(group: Path) -> float:
    """User and system time since the group was created. Raises `OSError` if it does not exist."""
    if _unified():
        fields = dict(line.split() for line in (group / "cpu.stat").read_text().splitlines())
        return int(fields["usage_usec"]) / 1e6
    return int((ROOT / "cpuacct" / group.relative_to(ROOT / "freezer") / "cpuacct.usage").read_text()) / 1e9


def _unified() -> bool:
    return (ROOT / "cgroup.controllers").exists()


def _base() -> Path:
    return ROOT / CONTEXT if _unified() else ROOT / "freezer" / CONTEXT


def _set_frozen(group: Path, *, frozen: bool) -> None:
    with suppress(OSError):  # the group is gone
        if _unified():
            (group / "cgroup.freeze").write_text("1" if frozen else "0")
        else:
            (group / "freezer.state").write_text("FROZEN" if frozen else "THAWED")


def _read(file: Path) -> str:
    try:
        return file.read_text()
    except OSError:
        return ""
