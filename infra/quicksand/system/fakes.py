"""Redirects the calls of the services' clients to fakes, and injects the faults of a network into them.

A fake is a subclass of its client's class. The client object stays, because performers and routes hold it.
"""

import inspect
from collections.abc import Awaitable, Callable, Iterator
from functools import partial
from importlib import import_module
from importlib.util import find_spec
from typing import Any, Literal

from chassis.effects import RetryableError
from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT
from quicksand.base.services import SERVICES

NetworkFault = Literal["request lost", "response lost", "request delayed"]


class Fakes:
    """The outside world. `fault` hits the next call, and `delayed` is that call if its request is still in flight."""

    def __init__(self) -> None:
        self._kinds: dict[type, None] = {}  # of the clients
        self._declared = [*_declared()]
        self._fakes: list[object] = []
        self.fault: NetworkFault | None = None
        self.delayed: Callable[[], Awaitable[Any]] | None = None
        self.missing = ""  # a sentence; it is kept here because the services catch what a client raises

    def redirect(self, service: str, client: object) -> None:
        """From now on, the client's public methods are those of its fake."""
        kind = type(client)
        self._kinds[kind] = None
        for name, method in inspect.getmembers(kind, inspect.isfunction):
            if not name.startswith("_") and hasattr(client, "__dict__"):
                forward = self._send if inspect.iscoroutinefunction(method) else self._call
                vars(client)[name] = partial(forward, service, kind, name)

    def reset(self) -> None:
        """Create the declared fakes anew. Raises `StackError`."""
        self._fakes, self.fault, self.missing = [], None, ""
        for kind in self._declared:
            try:
                if issubclass(kind, tuple(self._kinds)):
                    self._fakes.append(kind())
            except TypeError as error:
                advice = "give it an __init__ without arguments"
                raise StackError(
                    f"{kind.__name__} in {kind.__module__} cannot be created ({error}): {advice}"
                ) from None

    def add(self, fake: object) -> None:
        if not isinstance(fake, tuple(self._kinds)):
            known = ", ".join(kind.__name__ for kind in self._kinds) or "there are none"
            raise StackError(f"{type(fake).__name__} fakes nothing: derive it from a class in `Clients(..)` ({known})")
        self._fakes.insert(0, fake)

    def find(self, kind: type) -> Any:
        return next((fake for fake in self._fakes if isinstance(fake, kind)), None)

    def refuse_connection(self, service: str, address: str) -> None:
        self.missing = (
            f"{service} has tried to connect to {address}, and nothing was sent:"
            f" make the call in a client of `Clients(..)`, and fake that in {_place(service)}"
        )

    def _call(self, service: str, kind: type, name: str, /, *arguments: Any, **options: Any) -> Any:
        if (fake := self.find(kind)) is None:
            self.missing = (
                f"{service} has called {kind.__name__}.{name}, which has no fake, and nothing was sent:"
                f" write a subclass of {kind.__name__} in {_place(service)}, or give one to `system.use`"
            )
            raise StackError(self.missing)
        return getattr(fake, name)(*arguments, **options)

    async def _send(self, /, *arguments: Any, **options: Any) -> Any:
        call = partial(self._call, *arguments, **options)
        fault, self.fault = self.fault, None
        if fault is None:
            return await call()
        if fault == "response lost":
            await unheard(call)
        elif fault == "request delayed":
            self.delayed = call
        raise RetryableError("timeout")


async def unheard(call: Callable[[], Awaitable[Any]]) -> None:
    """Make a call whose response nobody receives."""
    try:
        await call()
    except Exception:  # noqa: BLE001  a rejection is a response, too
        return


def _declared() -> Iterator[type]:
    """The classes in the project's `fakes.py`, then those in each service's."""
    own = (import_module(name) for service in SERVICES if find_spec(name := f"{service}.fakes"))
    for module in filter(None, [PROJECT.module("fakes"), *own]):
        yield from (
            each for each in vars(module).values() if isinstance(each, type) and each.__module__ == module.__name__
        )


def _place(service: str) -> str:
    return f"services/{service}/{service}/fakes.py"
