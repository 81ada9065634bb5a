"""A remote stack with fault injection over the network, for development only: RUNTIME=reached.

It uses the faults that components offer themselves: services and Redis exit or freeze on request, and Patroni restarts
a Postgres node or switches over. The control room injects faults this way without access to the container engine.
"""

import json
import os
import socket
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager, suppress
from functools import partial
from threading import Event, Thread
from typing import Any
from urllib.parse import urlsplit

from quicksand.base import http
from quicksand.base.addresses import URLS
from quicksand.base.ports import instance, split_instance
from quicksand.base.services import SERVICES
from quicksand.base.simulators import SIMULATORS
from quicksand.base.tokens import ADMIN, Signer
from quicksand.failover import FailoverError, Node, switch_over
from quicksand.runtimes.remote import nodes as postgres
from quicksand.runtimes.remote import stack
from quicksand.stack import DEFAULT_STACK, Component, Report, StackError, internal, lock
from quicksand.stack.stack import LockSite
lazy import redis

INTERNAL_PORT = 8081  # the same in every service's container
PATRONI_PORT = 8008
KEEPER_PORT = 8009
TIMEOUT_SECONDS = 3.0
RESTART_SECONDS = 120.0
PAUSE_MS = "1000"  # a pause of Redis cannot be ended early, so a freeze consists of many pauses of this length
REDIS = "redis"
OTHERS = ("rabbitmq", *(one.container for one in SIMULATORS.values()), "edge")  # components that offer no faults
NODE_ACTIONS = frozenset({"restart", "failover"})
ACTIONS = {
    **dict.fromkeys(SERVICES, frozenset({"kill", "freeze"})),
    REDIS: frozenset({"kill", "freeze", "control"}),
}


class ReachedStack(stack.RemoteStack):
    runtime = "reached"

    def __init__(
        self, name: str = DEFAULT_STACK, *, base_port: int | None = None, report: Report = lambda _: None
    ) -> None:
        super().__init__(name, base_port=base_port, report=report)
        self._hosts: dict[str, str] = {}  # each instance's address when it was last listed
        self._thaw: dict[str, Callable[[], None]] = {}  # for each frozen component, the function that resumes it

    @property
    def places(self) -> dict[str, str]:
        """The `host:port` of each component that has a URL, by port name."""
        known = self.addresses
        return {name: urlsplit(known[variable]).netloc for name, (variable, _) in URLS.items() if variable in known}

    @property
    def published(self) -> dict[str, int]:
        return {name: int(address.rpartition(":")[2]) for name, address in self.places.items()}

    @property
    def nodes(self) -> tuple[str, str]:
        """The primary and its synchronous standby.

        If no node has a role, the first remaining node is returned for it.
        """
        names = self.postgres_nodes
        primary = next((name for name in names if _patroni(name).leads()), names[0])
        others = [name for name in names if name != primary]
        return primary, next((name for name in others[1:] if _patroni(name).follows_synchronously()), others[0])

    @property
    def postgres_nodes(self) -> tuple[str, ...]:
        return postgres.names(os.environ)

    def lock_sites(self, *, exclusive: bool) -> list[LockSite]:
        """The lock cannot be held from here. Raises `BusyError` if a Postgres node reports an operation."""
        for node in self.postgres_nodes:
            with suppress(OSError):
                state = http.request("GET", f"http://{node}:{KEEPER_PORT}/operation", timeout_seconds=TIMEOUT_SECONDS)
                if state.text.startswith(lock.BUSY):
                    raise lock.BusyError(self.name, state.text.removeprefix(lock.BUSY))
        return []

    def names(self) -> list[str]:
        return [
            *(name for service in SERVICES for name in self.instances(service)),
            REDIS,
            *self.postgres_nodes,
            *OTHERS,
        ]

    def components(self) -> list[Component]:
        """Return the components whose readiness can be probed."""
        names = [name for name in self.names() if name not in OTHERS]
        return [Component(name, "ready" if self.is_ready(name) else "away", 0, 0.0, ()) for name in names]

    def instances(self, service: str) -> list[str]:
        found = _instances(service)
        self._hosts |= found  # remember the addresses, so that killing one instance does not rename the others
        return list(found)

    def check(self, component: str) -> Callable[[], bool]:
        if component in self.postgres_nodes:
            return partial(self._serves, component)

        def serves() -> bool:
            with suppress(OSError, KeyError, StackError):
                if component == REDIS:
                    return self.control(REDIS, "PING") == "PONG"
                host = _instances(split_instance(component)[0])[component]
                return bool(_request("GET", f"{host}:{INTERNAL_PORT}/readyz"))
            return False

        return serves

    def _serves(self, name: str) -> bool:
        """Whether a Postgres node is healthy. An asynchronous standby counts only if another standby is synchronous."""
        node, others = _patroni(name), (_patroni(other) for other in self.postgres_nodes if other != name)
        if node.leads() or node.follows_synchronously():
            return True
        return node.is_standby() and any(other.follows_synchronously() for other in others)

    def actions(self, component: str) -> frozenset[str]:
        if component in self.postgres_nodes:
            return NODE_ACTIONS
        return ACTIONS.get(component) or ACTIONS.get(split_instance(component)[0], frozenset())

    def kill(self, component: str) -> None:
        if component == REDIS:
            with self._redis() as client:
                client.ping()  # fail here if Redis is unreachable: `shutdown` treats any connection error as success
                client.shutdown(nosave=True)
        else:
            self._inject_fault(component, "/kill")

    def freeze(self, component: str) -> None:
        if component == REDIS:
            over = Event()
            Thread(target=self._pause_redis, args=(over,), daemon=True).start()
            self._thaw[component] = over.set
        else:
            address = self._hosts[component], json.loads(self._inject_fault(component, "/freeze"))["port"]
            # The service stays frozen while this connection is open, so it also resumes if this process is killed.
            self._thaw[component] = socket.create_connection(address, TIMEOUT_SECONDS).close

    def resume(self, component: str) -> None:
        if thaw := self._thaw.pop(component, None):
            thaw()

    def restart(self, component: str) -> None:
        """Restart a Postgres node's server through its Patroni."""
        login = http.basic("patroni", self.secret("patroni"))
        try:
            _request("POST", f"{component}:{PATRONI_PORT}/restart", login, RESTART_SECONDS)
        except OSError as error:
            raise StackError(f"Patroni has not restarted {component} ({error}): see its log") from None
        self.wait_ready(component)

    def failover(self) -> None:
        try:
            switch_over([_patroni(node) for node in self.postgres_nodes], self.secret("patroni"), self._report)
        except FailoverError as error:
            raise StackError(str(error)) from None

    def cut(self, instance: str, servers: Iterable[str]) -> AbstractContextManager[None]:
        raise StackError(f"only the container engine can cut {instance} off: use the profile hands, or make")

    def post_internal(self, instance: str, path: str, token: str, body: str) -> str:
        host = self._find(instance, _instances(split_instance(instance)[0]))
        return internal.post(f"{host}:{INTERNAL_PORT}", path, token, body)

    def configured(self, service: str, settings: Mapping[str, str]) -> AbstractContextManager[None]:
        raise StackError(f"{service} needs new containers for other settings: use quicksand drill")

    def control(self, server: str, *args: str, stdin: str = "") -> str:
        """Run a Redis command. Other servers accept such commands only inside their containers."""
        if server != REDIS or stdin:
            raise StackError(f"{server} takes such commands inside its container only: use quicksand drill")
        with self._redis() as client:
            response = client.execute_command(*args)
        return "\n".join(map(str, response)) if isinstance(response, list) else str(response)

    @contextmanager
    def _redis(self) -> Iterator[Any]:
        """Yield a client that returns raw responses.

        Raises `StackError` if Redis is unreachable or rejects a command.
        """
        url, password = f"redis://{os.environ['REDIS_ADDRESS']}?protocol=2", self.secret("redis")
        try:
            with redis.Redis.from_url(
                url, password=password, socket_timeout=TIMEOUT_SECONDS, decode_responses=True
            ) as client:
                client.response_callbacks.clear()
                yield client
        except redis.RedisError as error:
            raise StackError(f"a command to Redis has failed: {error}") from None

    def _pause_redis(self, over: Event) -> None:
        """Pause Redis until `over` is set.

        Each PAUSE waits for the previous pause to end, and runs before other clients.
        """
        with self._redis() as client:
            while not over.is_set():
                client.execute_command("CLIENT", "PAUSE", PAUSE_MS)

    def _inject_fault(self, component: str, path: str) -> bytes:
        token = Signer(self.signing_key).of(ADMIN, ADMIN)
        try:
            return _request(
                "POST", f"{self._hosts[component]}:{INTERNAL_PORT}{path}", {"Authorization": f"Bearer {token}"}
            )
        except OSError as error:
            raise StackError(
                f"{component} does not let itself be broken ({error}): it does so with ENVIRONMENT=development only"
            ) from None


def _instances(service: str) -> dict[str, str]:
    """Resolve a service's instances in DNS, and return their addresses by component name."""
    # On Kubernetes the plain name resolves to one virtual address. The suffix selects a name that lists the instances.
    name = service + os.environ.get("INSTANCES_SUFFIX", "")
    try:
        found = socket.getaddrinfo(name, INTERNAL_PORT, socket.AF_INET, socket.SOCK_STREAM)
    except OSError:
        return {}
    hosts = sorted({str(address[4][0]) for address in found})
    return {instance(service, number): host for number, host in enumerate(hosts, start=1)}


def _patroni(node: str) -> Node:
    return Node(f"http://{node}:{PATRONI_PORT}")


def _request(
    method: str, address: str, headers: dict[str, str] | None = None, seconds: float = TIMEOUT_SECONDS
) -> bytes:
    """Send a request without a proxy, and return the body. Raises `OSError` unless it succeeds."""
    response = http.request(method, f"http://{address}", headers=headers, timeout_seconds=seconds)
    if not response.ok:
        raise OSError(f"HTTP {response.status} {response.reason}")
    return response.body
