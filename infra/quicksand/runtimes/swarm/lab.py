"""The Swarm lab: three simulated machines on one host, each a network namespace with its own Docker engine.

A bridge connects the machines. The bridge has a namespace too, so that the host's firewall does not see the traffic.
"""

import os
import shutil
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor

from quicksand.base import programs
from quicksand.base.waiting import attempts
from quicksand.runtimes import docker
from quicksand.runtimes.swarm.clusters import MEMBERS
from quicksand.runtimes.swarm.machine import HOST_ADDRESS, Machine
from quicksand.stack import StackError

MACHINES = tuple(map(Machine, MEMBERS))
SWITCH = "quicksand-switch"  # the network namespace of the bridge
HOST_LINK = "qs-host"
POOL = "10.98.0.0/16"  # addresses for the stack's networks
NEEDED = ("ip", "iptables", "nsenter", "unshare", "dockerd")
ELECTION_SECONDS = 60.0
POLL_SECONDS = 1.0
PATH = f"{os.environ.get('PATH', '')}:/usr/sbin:/sbin"


def check_requirements() -> None:
    """Raise `StackError` if this host cannot run the lab."""
    if os.geteuid() != 0:
        raise StackError("three Docker engines on one host need root")
    if missing := [program for program in NEEDED if shutil.which(program, path=PATH) is None]:
        raise StackError(f"there is no {', '.join(missing)} here: infra/offline/engine start installs an engine")


def up() -> None:
    """Connect and start the machines, and join them into one swarm."""
    if not _namespace_exists(SWITCH):
        _wire()
    with ThreadPoolExecutor() as pool:
        list(pool.map(Machine.start, MACHINES))
    state = MACHINES[0].docker("info", "--format", "{{.Swarm.LocalNodeState}}")
    if state.strip() == "inactive":  # a restarted machine remembers its swarm
        _create_swarm()
    manager()  # wait until a manager has a quorum


def down() -> None:
    """Stop the machines, leaving no process, namespace, link or cgroup behind. Their data stays."""
    with ThreadPoolExecutor() as pool:
        list(pool.map(Machine.stop, MACHINES))
    if _namespace_exists(SWITCH):
        _ip("link", "delete", HOST_LINK)
    for name in (*(machine.namespace.name for machine in MACHINES), SWITCH):
        if _namespace_exists(name):
            _ip("netns", "delete", name)  # also deletes both ends of the namespace's links
    for machine in MACHINES:
        machine.sweep()


def cut(machine: Machine) -> None:
    """Partition a machine from the network. It keeps running."""
    _ip("-n", SWITCH, "link", "set", machine.name, "down")


def join(machine: Machine) -> None:
    """Reconnect a machine after `cut`."""
    _ip("-n", SWITCH, "link", "set", machine.name, "up")


def replace(machine: Machine) -> None:
    """Destroy a machine with its disk, and add an empty one of the same name to the swarm."""
    machine.kill()
    machine.forget()
    other = manager()
    docker.retry(*other.engine, "node", "demote", machine.name)
    docker.retry(*other.engine, "node", "rm", "--force", machine.name)
    machine.start()
    _add(machine, other)


def connected(machine: Machine) -> bool:
    """Whether a machine is running and not partitioned."""
    return machine.runs and ",UP" in _ip("-n", SWITCH, "-oneline", "link", "show", machine.name)


def manager() -> Machine:
    """Return a manager with a quorum, waiting for an election if a majority is connected. Raises `StackError`."""
    for _ in attempts(ELECTION_SECONDS, POLL_SECONDS):
        if len(online := list(filter(connected, MACHINES))) <= len(MACHINES) / 2:
            break
        if leader := next(filter(_has_quorum, online), None):
            return leader
    raise StackError("no Swarm manager of the lab responds: start it with: quicksand swarm up")


def _has_quorum(machine: Machine) -> bool:
    """Whether a machine belongs to a majority of the managers."""
    try:
        return bool(machine.docker("node", "ls", "--quiet", timeout_seconds=10))
    except StackError:
        return False


def _wire() -> None:
    """Create the namespaces and the bridge, and connect the host and each machine to the bridge."""
    for name in (SWITCH, *(machine.namespace.name for machine in MACHINES)):
        _ip("netns", "add", name)
    _ip("-n", SWITCH, "link", "add", "bridge", "type", "bridge")
    _ip("-n", SWITCH, "link", "set", "bridge", "up")
    _ip("link", "add", HOST_LINK, "type", "veth", "peer", "name", "host", "netns", SWITCH)
    _plug("host", HOST_ADDRESS, HOST_LINK, ())
    for machine in MACHINES:
        name = machine.namespace.name
        _ip("-n", name, "link", "add", "eth0", "type", "veth", "peer", "name", machine.name, "netns", SWITCH)
        _plug(machine.name, machine.address, "eth0", ("-n", name))


def _plug(port: str, address: str, link: str, inside: Iterable[str]) -> None:
    """Attach one end of a veth pair (`port`) to the bridge, and give the other end (`link`) its address."""
    _ip("-n", SWITCH, "link", "set", port, "master", "bridge", "up")
    _ip(*inside, "address", "add", f"{address}/24", "dev", link)
    _ip(*inside, "link", "set", link, "up")


def _create_swarm() -> None:
    """Create the swarm. All three machines are managers, so any one may fail. A node is down after 6 s of silence."""
    first, *others = MACHINES
    networks = ["--default-addr-pool", POOL, "--default-addr-pool-mask-length", "24"]
    first.docker("swarm", "init", "--advertise-addr", first.address, "--dispatcher-heartbeat", "2s", *networks)
    _label(first, first)
    for machine in others:
        _add(machine, first)


def _add(machine: Machine, manager: Machine) -> None:
    token = manager.docker("swarm", "join-token", "--quiet", "manager").strip()
    machine.docker("swarm", "join", "--advertise-addr", machine.address, "--token", token, manager.address)
    _label(machine, manager)


def _label(machine: Machine, manager: Machine) -> None:
    docker.retry(*manager.engine, "node", "update", "--label-add", f"quicksand={machine.number}", machine.name)


def _namespace_exists(name: str) -> bool:
    return name in _ip("netns", "list").split()


def _ip(*args: str) -> str:
    return programs.run(["ip", *args], name=f"ip {' '.join(args)}", env={"PATH": PATH}).stdout
