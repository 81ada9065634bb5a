"""A stack whose parts are reached over the network, with the rights that development gives: RUNTIME=reached.

It is `remote`, and can break what breaks itself when it is asked to: services and Redis end or freeze, and Patroni
restarts a Postgres node or lets the other one lead. The control room breaks containers in this way, without their
engine.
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
from quicksand.stack import DEFAULT_STACK, Component, Report, StackError, internal

INTERNAL_PORT = 8081  # of every service's container
PATRONI_PORT = 8008
ANSWER_SECONDS = 3.0
RESTART_SECONDS = 120.0
PAUSE_MS = "1000"  # Redis cannot be woken from a pause, so it is frozen by many short ones
REDIS = "redis"
OTHERS = ("rabbitmq", *(one.container for one in SIMULATORS.values()), "edge")  # they offer nothing of this kind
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
        self._hosts: dict[str, str] = {}  # of the instances, when they were named last
        self._thaw: dict[str, Callable[[], None]] = {}  # what wakes a frozen component

    @property
    def places(self) -> dict[str, str]:
        """By the names of the ports, what has a URL."""
        known = self.addresses
        return {name: urlsplit(known[variable]).netloc for name, (variable, _) in URLS.items() if variable in known}

    @property
    def published(self) -> dict[str, int]:
        return {name: int(place.rpartition(":")[2]) for name, place in self.places.items()}

    @property
    def nodes(self) -> tuple[str, str]:
        """The primary and its synchronous standby. If a role is vacant, the first of the other nodes stands in."""
        names = self.postgres_nodes
        primary = next((name for name in names if _patroni(name).leads()), names[0])
        others = [name for name in names if name != primary]
        return primary, next((name for name in others[1:] if _patroni(name).follows_synchronously()), others[0])

    @property
    def postgres_nodes(self) -> tuple[str, ...]:
        return postgres.names(os.environ)

    def names(self) -> list[str]:
        return [
            *(name for service in SERVICES for name in self.instances(service)),
            REDIS,
            *self.postgres_nodes,
            *OTHERS,
        ]

    def components(self) -> list[Component]:
        """Those that can be asked."""
        names = [name for name in self.names() if name not in OTHERS]
        return [Component(name, "ready" if self.is_ready(name) else "away", 0, 0.0, ()) for name in names]

    def instances(self, service: str) -> list[str]:
        found = _instances(service)
        self._hosts |= found  # when one of them is killed, the others keep their names
        return list(found)

    def check(self, component: str) -> Callable[[], bool]:
        if component in self.postgres_nodes:
            return partial(self._serves, component)

        def serves() -> bool:
            with suppress(OSError, KeyError, StackError):
                if component == REDIS:
                    return self.control(REDIS, "PING") == "PONG"
                host = _instances(split_instance(component)[0])[component]
                return bool(_ask("GET", f"{host}:{INTERNAL_PORT}/readyz"))
            return False

        return serves

    def _serves(self, name: str) -> bool:
        """Only one standby is synchronous. Another one serves if it runs, and that role is taken."""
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
                client.ping()  # `shutdown` takes any connection error for success
                client.shutdown(nosave=True)
        else:
            self._harm(component, "/kill")

    def freeze(self, component: str) -> None:
        if component == REDIS:
            over = Event()
            Thread(target=self._pause_redis, args=(over,), daemon=True).start()
            self._thaw[component] = over.set
        else:
            place = self._hosts[component], json.loads(self._harm(component, "/freeze"))["port"]
            self._thaw[component] = socket.create_connection(place, ANSWER_SECONDS).close  # also when we are killed

    def resume(self, component: str) -> None:
        if thaw := self._thaw.pop(component, None):
            thaw()

    def restart(self, component: str) -> None:
        """A Postgres node's server, by its Patroni."""
        login = http.basic("patroni", self.secret("patroni"))
        try:
            _ask("POST", f"{component}:{PATRONI_PORT}/restart", login, RESTART_SECONDS)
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

    def control(self, server: str, *words: str, stdin: str = "") -> str:
        """What Redis answers; other servers take commands inside their containers only."""
        if server != REDIS or stdin:
            raise StackError(f"{server} takes such commands inside its container only: use quicksand drill")
        with self._redis() as client:
            response = client.execute_command(*words)
        return "\n".join(map(str, response)) if isinstance(response, list) else str(response)

    @contextmanager
    def _redis(self) -> Iterator[Any]:
        """A client with unparsed responses. Raises `StackError` if Redis is unreachable, or rejects a command."""
        import redis  # noqa: PLC0415  slow to import, and needed only for a fault

        url, password = f"redis://{os.environ['REDIS_ADDRESS']}?protocol=2", self.secret("redis")
        try:
            with redis.Redis.from_url(
                url, password=password, socket_timeout=ANSWER_SECONDS, decode_responses=True
            ) as client:
                client.response_callbacks.clear()
                yield client
        except redis.RedisError as error:
            raise StackError(f"a command to Redis has failed: {error}") from None

    def _pause_redis(self, over: Event) -> None:
        """Each command waits for the end of the pause before it, and is the first to be served then."""
        with self._redis() as client:
            while not over.is_set():
                client.execute_command("CLIENT", "PAUSE", PAUSE_MS)

    def _harm(self, component: str, path: str) -> bytes:
        token = Signer(self.signing_key).of(ADMIN, ADMIN)
        try:
            return _ask("POST", f"{self._hosts[component]}:{INTERNAL_PORT}{path}", f"Bearer {token}")
        except OSError as error:
            raise StackError(
                f"{component} does not let itself be broken ({error}): it does so with ENVIRONMENT=development only"
            ) from None


def _instances(service: str) -> dict[str, str]:
    """The addresses of a service's instances by their names, as the network knows them now."""
    name = service + os.environ.get("INSTANCES_SUFFIX", "")  # on Kubernetes, the plain name is one address for all
    try:
        found = socket.getaddrinfo(name, INTERNAL_PORT, socket.AF_INET, socket.SOCK_STREAM)
    except OSError:
        return {}
    hosts = sorted({str(place[4][0]) for place in found})
    return {instance(service, number): host for number, host in enumerate(hosts, start=1)}


def _patroni(node: str) -> Node:
    return Node(f"http://{node}:{PATRONI_PORT}")


def _ask(method: str, place: str, authorization: str = "", seconds: float = ANSWER_SECONDS) -> bytes:
    """What is answered there, past any proxy. Raises `OSError` where that is no success, or nothing."""
    headers = {"Authorization": authorization} if authorization else {}
    response = http.request(method, f"http://{place}", headers=headers, timeout_seconds=seconds)
    if not response.ok:
        raise OSError(f"HTTP {response.status} {response.reason}")
    return response.body
