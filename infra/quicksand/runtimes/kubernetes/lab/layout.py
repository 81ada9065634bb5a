"""The names, addresses and directories of the lab, the local Kubernetes test cluster."""

from pathlib import Path

from quicksand.base.errors import StackError

CONTEXT = "quicksand-lab"  # the kubectl context; it also names the network namespaces and the cgroup
CONTROL = "control-plane"
NODES = ("node-1", "node-2", "node-3")
MACHINES = (CONTROL, *NODES)

HOME = Path("/var/lib/quicksand-lab")
STATE = HOME / "state"
PKI = STATE / "pki"
KUBECONFIG = STATE / "kubeconfig"

HOST_ADDRESS = "10.95.0.254"
API_PORT = 6443
API_SERVICE_ADDRESS = "10.93.0.1"
SERVICE_NETWORK = "10.93.0.0/24"
POD_NETWORK = "10.94.0.0/16"
PAUSE_IMAGE = "lab.invalid/pause:1"


def address(node: str) -> str:
    """The IPv4 address of a node, or of the control plane. Raises `StackError` for any other name."""
    return f"10.95.0.{_number(node)}"


def pod_network(node: str) -> str:
    """The node's part of `POD_NETWORK`."""
    return f"10.94.{_number(node)}.0/24"


def directory(machine: str) -> Path:
    """Return the directory that holds the machine's /var/lib as `lib` and its /var/log as `log`."""
    return STATE / known(machine)


def known(machine: str) -> str:
    """Validate and return a machine's name. Raises `StackError` if the lab has no such machine."""
    if machine not in MACHINES:
        raise StackError(f"the lab has no node {machine!r}: name one of {', '.join(NODES)}")
    return machine


def _number(machine: str) -> int:
    return 10 if known(machine) == CONTROL else NODES.index(machine) + 1
