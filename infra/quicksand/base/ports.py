"""A stack's port block: each component listens at a fixed offset from the base port, on which the edge listens.

The block has 100 ports, and grows by hundreds to include the highest offset that the project declares.
"""

import errno
import socket
import sys
from collections.abc import Collection, Iterable

from quicksand.base import simulators
from quicksand.base.errors import StackError
from quicksand.base.services import ROOM, SERVICES

DEFAULT_BASE = 8080
STEP = 100
_DECLARED = (*(one.port_offset for one in SERVICES.values()), *(port.offset for port in simulators.PORTS))
BLOCK = STEP * (max(_DECLARED, default=0) // STEP + 1)
SPARE_BASE = 30_000  # where to look for a free port without taking one from a stack that is still starting
HOST = "127.0.0.1"
LOOPBACKS = {HOST: socket.AF_INET, "::1": socket.AF_INET6}  # `localhost` may resolve to either address
ABSENT = {errno.EAFNOSUPPORT, errno.EADDRNOTAVAIL}  # errors on a host without IPv6
MAX_REPLICAS = 5  # ten ports per service, two per instance

OFFSETS = {
    "edge": 0,
    "edge-metrics": 1,
    "prometheus": 2,
    "redis": 3,
    "postgres-1": 4,
    "postgres-2": 5,
    "rabbitmq": 6,
    "rabbitmq-management": 7,
    "rabbitmq-metrics": 8,
    "rabbitmq-distribution": 9,
    "epmd": 10,
    **{port.name: port.offset for port in simulators.PORTS},
    "grafana": 14,  # in containers only
    "alertmanager": 15,
    "pushgateway": 16,
    "redis-exporter": 17,
    "load": 18,
    "loadtest": 19,  # in containers only
    "postgres-1-api": 50,
    "postgres-2-api": 51,
    "etcd": 52,
    "etcd-peers": 53,
    "collector": 54,  # receives traces, in tests only
    ROOM: 55,  # the control room
    "postgres-1-backups": 56,
    "postgres-2-backups": 57,
}
# Aliases for fixed roles, when Patroni is off.
PLAIN_PAIR = {"postgres-primary": "postgres-1", "postgres-replica": "postgres-2"}
NATIVE_ONLY = {"edge-internal": "grafana"}  # the block is full, so the native runtime's edge reuses Grafana's port


def split_instance(component: str) -> tuple[str, int]:
    """Split a component's name: `slot` is ("slot", 1), and `slot-2` is ("slot", 2)."""
    service, _, number = component.partition("-")
    return service, int(number) if number.isdigit() else 1


def instance(service: str, number: int) -> str:
    """Return an instance's component name. The first instance is named like the service."""
    return service if number == 1 else f"{service}-{number}"


class Ports:
    """Looks up ports by name: `ports["rabbitmq"]`, `ports["slot-2"]` (its API), `ports.internal("slot-2")`."""

    def __init__(self, base: int = DEFAULT_BASE) -> None:
        if not 1024 <= base <= 65535 - BLOCK:
            raise StackError(f"BASE_PORT={base} is out of range: choose one from 1024 to {65535 - BLOCK}")
        self.base = base

    def __getitem__(self, name: str) -> int:
        name = PLAIN_PAIR.get(name) or NATIVE_ONLY.get(name, name)
        if name in OFFSETS:
            return self.base + OFFSETS[name]
        return self._service_port(name)

    def internal(self, component: str) -> int:
        """Return the port on which a service instance serves /healthz, /readyz and /metrics."""
        return self._service_port(component) + 1

    def _service_port(self, component: str) -> int:
        service, number = split_instance(component)
        if service not in SERVICES or not 1 <= number <= MAX_REPLICAS:
            raise KeyError(component)
        return self.base + SERVICES[service].port_offset + 2 * (number - 1)


def parse_base(text: str | None) -> int | None:
    """Parse a base port from the command line or BASE_PORT. Raises `StackError` if it is not a number."""
    if text is not None and not text.isdigit():
        raise StackError(f"BASE_PORT={text} is no port: write a number, as in BASE_PORT={DEFAULT_BASE + BLOCK}")
    return int(text) if text else None


def require_free(wanted: Iterable[tuple[str, int]], hosts: Collection[str] = tuple(LOOPBACKS)) -> None:
    """Raise `StackError` naming the first component whose port is in use on one of these loopback addresses."""
    for component, port in wanted:
        if any(_taken(host, port) for host in hosts):
            raise StackError(
                f"port {port}, wanted by {component}, is taken by another program: stop that program, "
                f"or choose another block of {BLOCK} ports, for example: quicksand up --base-port {free_base()}"
            )


def taken(port: int) -> bool:
    """Whether the port is in use on the IPv4 or the IPv6 loopback address."""
    return any(_taken(host, port) for host in LOOPBACKS)


def _taken(host: str, port: int) -> bool:
    try:
        with socket.socket(LOOPBACKS[host]) as probe:
            if sys.platform != "win32":  # on Windows, the option would allow binding a port that is in use
                probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            probe.bind((host, port))
    except OSError as error:
        return error.errno not in ABSENT
    return False


def free_base(start: int = DEFAULT_BASE + BLOCK) -> int:
    """Return the first base port from `start` whose whole block is free, below the ephemeral ports (32768).

    On Linux the block stays reserved until this process exits, so concurrent callers get different blocks.
    """
    for base in range(start, 32768 - BLOCK, STEP):
        hundreds = range(base, base + BLOCK, STEP)  # reserve each hundred, as other projects have other block sizes
        if not any(taken(port) for port in range(base, base + BLOCK)) and all(map(_reserve, hundreds)):
            return base
    raise StackError(f"no block of {BLOCK} ports is free below 32768: stop another stack first")


def _reserve(base: int) -> bool:
    """Try to reserve 100 ports by binding an abstract Unix socket, which the kernel frees when the process exits."""
    if sys.platform == "linux":  # only Linux has abstract sockets
        name = socket.socket(socket.AF_UNIX)
        try:
            name.bind(f"\0quicksand-ports-{base}")
        except OSError:
            name.close()
            return False
        name.detach()  # keep the socket open until the process exits
    return True
