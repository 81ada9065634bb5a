"""A remote stack that injects container faults through `hands`, the fault-injection agent."""

import json
import os
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, suppress
from typing import Any

from quicksand import stack
from quicksand.base import http
from quicksand.base.ports import split_instance
from quicksand.runtimes.docker import ATTEMPTS, BACKOFF_SECONDS
from quicksand.runtimes.remote import network_faults
from quicksand.stack import Component, StackError

TIMEOUT_SECONDS = 100.0
ENGINE_ACTIONS = frozenset({"kill", "lose", "freeze", "stop", "restart"})


def with_agent(found: stack.Stack) -> stack.Stack:
    """Return the stack with the agent's additional faults, if an agent responds at HANDS_URL."""
    if isinstance(found, network_faults.ReachedStack) and os.environ.get("HANDS_URL"):
        with suppress(StackError):
            _request("GET", "/containers")
            return AgentStack(found.name)
    return found


class AgentStack(network_faults.ReachedStack):
    def components(self) -> list[Component]:
        return [Component(name, state, 0, 0.0, ()) for name, state in _request("GET", "/containers").items()]

    def names(self) -> list[str]:
        return [one.name for one in self.components()]

    def instances(self, service: str) -> list[str]:
        return [name for name in self.names() if split_instance(name)[0] == service]

    def check(self, component: str) -> Callable[[], bool]:
        return lambda: _request("GET", "/containers").get(component) == "ready"

    def actions(self, component: str) -> frozenset[str]:
        return super().actions(component) | ENGINE_ACTIONS

    def kill(self, component: str) -> None:
        """Kill a container and start it again, because Docker's restart policy does not apply after a kill."""
        self.lose(component)
        _request("POST", f"/containers/{component}/start")

    def lose(self, component: str) -> None:
        _request("POST", f"/containers/{component}/kill")

    def freeze(self, component: str) -> None:
        """Pause a container. Retries, because the engine rejects a pause while the container is starting a process."""
        for _ in range(ATTEMPTS - 1):
            with suppress(StackError):
                _request("POST", f"/containers/{component}/pause")
                return
            time.sleep(BACKOFF_SECONDS)
        _request("POST", f"/containers/{component}/pause")

    def resume(self, component: str) -> None:
        if _request("GET", "/containers").get(component) == "frozen":  # the engine rejects `unpause` otherwise
            _request("POST", f"/containers/{component}/unpause")

    def stop(self, component: str) -> None:
        _request("POST", f"/containers/{component}/stop")

    def start(self, component: str) -> None:
        _request("POST", f"/containers/{component}/start")
        self.wait_ready(component)

    def restart(self, component: str) -> None:
        self.stop(component)
        self.start(component)

    @contextmanager
    def cut(self, instance: str, servers: Iterable[str]) -> Iterator[None]:
        try:
            for server in servers:
                _request("PUT", f"/cuts/{instance}/{server}")
            yield
        finally:
            _request("DELETE", f"/cuts/{instance}")


def _request(method: str, path: str) -> Any:
    """Send a request to the agent, and return its JSON. Raises `StackError` with the agent's error message."""
    try:
        response = http.request(method, os.environ["HANDS_URL"] + path, timeout_seconds=TIMEOUT_SECONDS)
    except OSError as error:
        raise StackError(f"the fault-injection agent is unreachable ({error}): see docker compose logs hands") from None
    if not response.ok:
        raise StackError(response.text)
    return json.loads(response.body)
