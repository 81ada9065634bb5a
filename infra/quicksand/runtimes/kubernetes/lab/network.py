"""The network of the lab, the local Kubernetes test cluster.

Each machine (a node or the control plane) has a network namespace without a default route. A bridge joins the machines
and the host. The bridge has its own namespace, `SWITCH`, so that the host's firewall does not see the traffic between
machines. Neighbour entries are permanent, because a failed ARP lookup would report a partition as "no route to host".
"""

import json
from collections.abc import Iterable
from pathlib import Path

from quicksand.base.errors import StackError
from quicksand.runtimes.kubernetes.lab import host
from quicksand.runtimes.kubernetes.lab.layout import (
    CONTEXT,
    HOST_ADDRESS,
    MACHINES,
    NODES,
    SERVICE_NETWORK,
    address,
    known,
    pod_network,
)

NAMESPACES = Path("/run/netns")
SWITCH = NAMESPACES / f"{CONTEXT}-switch"
HOST_LINK = "quicksand-lab"


def namespace(machine: str) -> Path:
    """The file of the machine's network namespace."""
    return NAMESPACES / f"{CONTEXT}-{known(machine)}"


def create() -> None:
    """Create the bridge and the host's link to it, replacing any leftovers of an interrupted run."""
    remove()
    _ip(None, f"netns add {SWITCH.name}", f"link add {HOST_LINK} type veth peer name host netns {SWITCH.name}")
    _ip(SWITCH, "link add bridge up type bridge", "link set host master bridge up")
    _ip(None, *_configuration(HOST_LINK, HOST_ADDRESS))
    _route_services()


def remove() -> None:
    """Delete all namespaces and links. Deleting the host's link also deletes the host's routes to the lab."""
    if Path("/sys/class/net", HOST_LINK).exists():
        _ip(None, f"link delete {HOST_LINK}")
    for each in (*map(namespace, MACHINES), SWITCH):
        if each.exists():
            _ip(None, f"netns delete {each.name}")


def attach(machine: str) -> None:
    """Give the machine a new namespace, without the addresses, rules and connections of its last run."""
    detach(machine)
    inside = namespace(machine)
    _ip(None, f"netns add {inside.name}")
    _ip(SWITCH, f"link add {machine} up master bridge type veth peer name eth0 netns {inside.name}")
    # A packet for a Service needs some route before kube-proxy's rules see it.
    _ip(inside, "link set lo up", *_configuration("eth0", address(machine)), f"route add {SERVICE_NETWORK} dev eth0")
    _route_services()


def detach(machine: str) -> None:
    """Delete the machine's link and namespace, if it has them."""
    if machine in _ports():
        _ip(SWITCH, f"link delete {machine}")
        _route_services()
    if namespace(machine).exists():
        _ip(None, f"netns delete {namespace(machine).name}")


def partition(node: str) -> None:
    """Silently drop every packet between the node and anything else, the host included. The node keeps running.

    Lasts until `heal`, `kill` or `up`. Raises `StackError` if the node is down.
    """
    host.require_root()
    if known(node) not in _ports():
        raise StackError(f"{node} is down, so it cannot be partitioned: start it with quicksand lab up")
    _ip(SWITCH, f"link set {node} nomaster")  # the link keeps its carrier, so the node gets no error
    _route_services()


def heal(node: str) -> None:
    """End the node's partition, if it has one."""
    if is_partitioned(node):
        _ip(SWITCH, f"link set {node} master bridge")
        _route_services()


def is_partitioned(node: str) -> bool:
    """Whether the node is partitioned. False if it is down. Needs root."""
    host.require_root()
    return not _ports().get(known(node), True)


def _ports() -> dict[str, bool]:
    """For each link of the switch, whether it is on the bridge."""
    if not Path(SWITCH).is_mount():
        return {}
    links = json.loads(host.run("ip", "-netns", SWITCH.name, "-json", "link", "show"))
    return {link["ifname"]: "master" in link for link in links}


def _route_services() -> None:
    """Route the host's ClusterIP traffic through a connected node's kube-proxy, never via the default route.

    The route keeps its current node if possible: another node would not know the open connections, and may be booting.
    """
    hops = {route.get("gateway") for route in json.loads(host.run("ip", "-json", "route", "show", SERVICE_NETWORK))}
    connected = filter(_ports().get, reversed(NODES))  # prefer the last node, which drills break least often
    node = max(connected, key=lambda each: address(each) in hops, default=NODES[-1])
    _ip(None, f"route replace {SERVICE_NETWORK} via {address(node)} dev {HOST_LINK}")


def _configuration(link: str, own: str) -> Iterable[str]:
    yield f"link set {link} address {_mac(own)} up"
    yield f"address add {own}/24 dev {link}"
    for other in {HOST_ADDRESS, *map(address, MACHINES)} - {own}:
        yield f"neighbour replace {other} lladdr {_mac(other)} dev {link} nud permanent"
    for node in NODES:
        if address(node) != own:
            yield f"route add {pod_network(node)} via {address(node)} dev {link}"


def _mac(ipv4: str) -> str:
    return "02:00:" + ":".join(f"{int(part):02x}" for part in ipv4.split("."))


def _ip(inside: Path | None, *commands: str) -> None:
    host.run(
        "ip", *(("-netns", inside.name) if inside else ()), "-batch", "-", stdin="\n".join([*commands, ""]).encode()
    )
