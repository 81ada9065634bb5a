"""Starts and kills the machines of the lab, the local Kubernetes test cluster.

A *machine* is a simulated node or the control plane. Each runs the script `infra/kubernetes/lab/machine`.
"""

import os
import signal
from contextlib import suppress
from pathlib import Path

from quicksand.base.checkout import KIT
from quicksand.base.errors import StackError
from quicksand.base.waiting import until
from quicksand.runtimes.kubernetes.lab import cgroups, containerd, host, layout, network, programs
from quicksand.runtimes.kubernetes.lab.layout import CONTROL, NODES, directory

BOOT = KIT / "infra" / "kubernetes" / "lab" / "boot"
START_SECONDS = 120.0


def is_up(node: str) -> bool:
    """Whether the node has processes. It may be partitioned, or not yet ready."""
    return bool(cgroups.processes(cgroups.of(node)))


def start(node: str) -> None:
    """Start a node that is down, and wait for its containerd. Kubernetes reports it as ready some seconds later."""
    host.require_root()
    if not is_up(layout.known(node)) and not is_up(CONTROL):
        raise StackError(f"the lab is down, so {node} cannot start: run quicksand lab up")
    boot(node)
    if node in NODES:
        if not until(lambda: containerd.responds(node), START_SECONDS):
            raise StackError(f"containerd did not start on {node}: see the logs in {directory(node) / 'log'}")
        containerd.add_pause_image(node)


def boot(machine: str) -> None:
    """Start the machine's programs unless it is up. Does not wait for them."""
    with host.locked(layout.known(machine)):
        if is_up(machine):
            return
        cgroups.remove(machine)
        network.attach(machine)
        for name in ("lib", "log"):
            (directory(machine) / name).mkdir(parents=True, exist_ok=True)
        (directory(machine) / "booted").touch()
        host.run(BOOT, environment=_environment(machine))


def booted_at(machine: str) -> float:
    """Return the UNIX time of the machine's last start."""
    return (directory(machine) / "booted").stat().st_mtime


def kill(node: str) -> None:
    """Simulate a power failure: all of the node's processes die at once, and no peer gets a FIN or a reset.

    The node stays down until `start` or `up`. Its volumes keep what was written, even without `fsync`.
    """
    with host.locked(layout.known(node)):
        network.detach(node)
        cgroups.kill(cgroups.of(node))
        cgroups.remove(node)


def freeze_api_server() -> None:
    """Suspend the API server: connections open, but no request gets a response. DNS keeps its last records."""
    if not _signal("kube-apiserver", signal.SIGSTOP):
        raise StackError("the lab's API server does not run: run quicksand lab up")


def resume_api_server() -> None:
    """Undo `freeze_api_server`. Does nothing if the API server is not frozen."""
    if _signal("kube-apiserver", 0, state="T"):
        # Restart the controller manager, as a lost lease would in a real cluster. Else it would declare all nodes lost.
        _signal("kube-controller", signal.SIGKILL)
        _signal("kube-apiserver", signal.SIGCONT)


def _signal(program: str, number: int, state: str = "") -> bool:
    """Signal the control plane's process of this name (15 characters at most) and state. False if there is none."""
    host.require_root()
    for pid in cgroups.processes(cgroups.of(CONTROL)):
        with suppress(OSError):
            if f" ({program}) {state}" in Path(f"/proc/{pid}/stat").read_text():
                os.kill(pid, number)
                return True
    return False


def _environment(machine: str) -> dict[str, str]:
    """Return the boot script's environment. No host variable is passed on: a proxy setting would break it."""
    return {
        "PATH": programs.search_path(),
        "MACHINE": machine,
        "ADDRESS": layout.address(machine),
        "CONTROL_ADDRESS": layout.address(CONTROL),
        "API_PORT": str(layout.API_PORT),
        "NETWORK_NAMESPACE": str(network.namespace(machine)),
        "CGROUP": f"{layout.CONTEXT}/{machine}",
        "LAB": str(layout.HOME),
        "DIRECTORY": str(directory(machine)),
        "PKI": str(layout.PKI),
        "CONTEXT": layout.CONTEXT,
        "PROGRAMS": str(programs.cache()),
        "CNI_PLUGINS": str(programs.debian() / "usr" / "lib" / "cni"),
        "SERVICE_NETWORK": layout.SERVICE_NETWORK,
        "POD_NETWORK": layout.POD_NETWORK,
        "NODE_POD_NETWORK": layout.pod_network(machine),
        "PAUSE_IMAGE": layout.PAUSE_IMAGE,
    }
