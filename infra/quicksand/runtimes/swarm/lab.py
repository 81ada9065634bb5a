"""Three machines on one: each a network namespace with an engine of its own, joined by a bridge, and in one swarm.

The bridge is in a namespace, too, so that no firewall rule of the host sees what the machines say to each other.
"""

import os
import shutil
import subprocess
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor

from quicksand.base.waiting import attempts
from quicksand.runtimes import docker
from quicksand.runtimes.swarm.clusters import MEMBERS
from quicksand.runtimes.swarm.machine import VISITOR, Machine
from quicksand.stack import StackError

MACHINES = tuple(map(Machine, MEMBERS))
SWITCH = "quicksand-switch"
HOST_LINK = "qs-host"
POOL = "10.98.0.0/16"  # of the stack's networks
NEEDED = ("ip", "iptables", "nsenter", "unshare", "dockerd")
ELECTION_SECONDS = 60.0
POLL_SECONDS = 1.0
PATH = f"{os.environ.get('PATH', '')}:/usr/sbin:/sbin"


def refuse_unfit() -> None:
    """Raises `StackError` naming what this machine lacks."""
    if os.geteuid() != 0:
        raise StackError("three Docker engines on one host need root")
    if missing := [program for program in NEEDED if shutil.which(program, path=PATH) is None]:
        raise StackError(f"there is no {', '.join(missing)} here: infra/offline/engine start installs an engine")


def up() -> None:
    """Join the machines by a bridge, switch them on, and make them one swarm."""
    if not _namespace(SWITCH):
        _wire()
    with ThreadPoolExecutor() as pool:
        list(pool.map(Machine.start, MACHINES))
    state = MACHINES[0].docker("info", "--format", "{{.Swarm.LocalNodeState}}")
    if state.strip() == "inactive":  # and was so before it was switched off
        _found()
    manager()  # waits for one


def down() -> None:
    """Switch the machines off; no process, namespace, link or control group is left. Their data stays."""
    with ThreadPoolExecutor() as pool:
        list(pool.map(Machine.stop, MACHINES))
    if _namespace(SWITCH):
        _ip("link", "delete", HOST_LINK)
    for name in (*(machine.namespace.name for machine in MACHINES), SWITCH):
        if _namespace(name):
            _ip("netns", "delete", name)  # and with it, both ends of its links
    for machine in MACHINES:
        machine.sweep()


def cut(machine: Machine) -> None:
    """Unplug its cable: it goes on, alone."""
    _ip("-n", SWITCH, "link", "set", machine.name, "down")


def join(machine: Machine) -> None:
    """Plug it in again."""
    _ip("-n", SWITCH, "link", "set", machine.name, "up")


def replace(machine: Machine) -> None:
    """It is lost with its disk, and an empty one of the same name takes its place in the swarm."""
    machine.kill()
    machine.forget()
    other = manager()
    docker.insist(*other.engine, "node", "demote", machine.name)
    docker.insist(*other.engine, "node", "rm", "--force", machine.name)
    machine.start()
    _add(machine, other)


def connected(machine: Machine) -> bool:
    """Whether it is on, and its cable plugged in."""
    return machine.runs and ",UP" in _ip("-n", SWITCH, "-oneline", "link", "show", machine.name)


def manager() -> Machine:
    """One that answers for the whole swarm. Waits while a majority is there and has no leader yet.

    Raises `StackError` where none answers.
    """
    for _ in attempts(ELECTION_SECONDS, POLL_SECONDS):
        if len(there := list(filter(connected, MACHINES))) <= len(MACHINES) / 2:
            break
        if leader := next(filter(_leads, there), None):
            return leader
    raise StackError("no Swarm manager of the lab responds: start it with: quicksand swarm up")


def _leads(machine: Machine) -> bool:
    """Whether it belongs to a majority of managers."""
    try:
        return bool(machine.docker("node", "ls", "--quiet", timeout_seconds=10))
    except StackError:
        return False


def _wire() -> None:
    for name in (SWITCH, *(machine.namespace.name for machine in MACHINES)):
        _ip("netns", "add", name)
    _ip("-n", SWITCH, "link", "add", "bridge", "type", "bridge")
    _ip("-n", SWITCH, "link", "set", "bridge", "up")
    _ip("link", "add", HOST_LINK, "type", "veth", "peer", "name", "host", "netns", SWITCH)
    _plug("host", VISITOR, HOST_LINK, ())
    for machine in MACHINES:
        name = machine.namespace.name
        _ip("-n", name, "link", "add", "eth0", "type", "veth", "peer", "name", machine.name, "netns", SWITCH)
        _plug(machine.name, machine.address, "eth0", ("-n", name))


def _plug(port: str, address: str, link: str, inside: Iterable[str]) -> None:
    _ip("-n", SWITCH, "link", "set", port, "master", "bridge", "up")
    _ip(*inside, "address", "add", f"{address}/24", "dev", link)
    _ip(*inside, "link", "set", link, "up")


def _found() -> None:
    """All three are managers, so that any of them may be lost. One that is silent for 6 s is taken for lost."""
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
    docker.insist(*manager.engine, "node", "update", "--label-add", f"quicksand={machine.number}", machine.name)


def _namespace(name: str) -> bool:
    return name in _ip("netns", "list").split()


def _ip(*words: str) -> str:
    done = subprocess.run(  # noqa: S603  words, not a shell's line
        ["ip", *words],  # noqa: S607  root's own
        env={"PATH": PATH},
        capture_output=True,
        text=True,
        check=False,
    )
    if done.returncode:
        raise StackError(f"ip {' '.join(words)} failed: {done.stderr.strip()}")
    return done.stdout
