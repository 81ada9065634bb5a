"""Redirects the services' calls to external systems to fakes, and injects network faults into those calls.

A fake is a subclass of a client's class. The client object is patched in place, because routes and performers (the
functions that run effects) already hold references to it.
"""

import asyncio
import inspect
import pickle
import threading
from collections.abc import Awaitable, Callable, Iterator
from contextlib import suppress
from functools import partial
from typing import Any, Literal

from chassis import engines
from chassis.effects import RetryableError
from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT
from quicksand.base.services import SERVICES
from quicksand.system.logs import described

NetworkFault = Literal["request lost", "response lost", "request delayed"]


class Fakes:
    """Holds the fakes.

    `fault` is injected into the `nth` call from now. `delayed` holds a call that a fault delayed.
    """

    def __init__(self) -> None:
        self._kinds: dict[type, None] = {}  # the clients' classes, as an ordered set
        self._declared: list[type] = []
        self._fakes: list[object] = []
        self.fault: NetworkFault | None = None
        self.nth = 1
        self._loop_thread = threading.current_thread()
        self.delayed: Callable[[], Awaitable[Any]] | None = None
        # A setup error, such as a missing fake; stored, because the services catch a client's exceptions.
        self.missing = ""

    def load(self) -> None:
        """Import the declared fakes. Raises `StackError`."""
        try:
            self._declared = [*_declared()]
        except Exception as error:
            raise StackError(f"a fakes.py cannot be imported: {described(error)}") from error

    def redirect(self, service: str, client: object) -> None:
        """Make the client's public methods and attributes resolve to those of its fake."""
        # Another service may have patched this client already.
        kind: type = getattr(type(client), "__faked__", type(client))
        self._kinds[kind] = None
        members = {
            "__slots__": (),
            "__faked__": kind,
            "__getattribute__": lambda _, name: self._attribute(service, client, kind, name),
        }
        if callable(client):
            members["__call__"] = staticmethod(self._method(service, kind, "__call__"))
        object.__setattr__(client, "__class__", type(kind.__name__, (kind,), members))

    def check(self) -> None:
        """Raise `StackError` if a fake was missing since the last check."""
        missing, self.missing = self.missing, ""
        if missing:
            raise StackError(missing)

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

    def snapshot(self) -> object:
        """Return a value that equals an earlier snapshot only if no fake has changed in between."""
        try:
            return pickle.dumps(self._fakes)
        except Exception:  # noqa: BLE001  a fake may hold anything, and then counts as changed
            return object()

    def note_connection(self, service: str | None, address: str) -> None:
        """Record a blocked connection attempt as an error, which `check` raises."""
        self.missing = (
            f"{service or 'a test or a thread'} has tried to connect to {address}, and nothing was sent:"
            f" make the call in a client of `Clients(..)`, and fake that in {_fakes_file(service or 'NAME')}"
        )

    def _attribute(self, service: str, client: object, kind: type, name: str) -> Any:
        if not name.startswith("_"):
            if inspect.isfunction(getattr(kind, name, None)):
                return self._method(service, kind, name)
            with suppress(AttributeError):
                return getattr(self.find(kind), name)
        elif not name.startswith("__"):  # only the real client's code reads a private attribute
            self.missing = (
                f"{service} has bypassed the fake of {kind.__name__} to read `{name}`, and nothing was sent:"
                " in app.py pass the client instead of its method, and give the fake each property that is used"
            )
        return object.__getattribute__(client, name)

    def _method(self, service: str, kind: type, name: str) -> Callable[..., Any]:
        is_async = inspect.iscoroutinefunction(getattr(kind, name))
        return partial(self._send if is_async else self._send_blocking, service, kind, name)

    def _call(self, service: str, kind: type, name: str, /, *arguments: Any, **options: Any) -> Any:
        if (fake := self.find(kind)) is None:
            self.missing = (
                f"{service} has called {kind.__name__}.{name}, which has no fake, and nothing was sent:"
                f" write a subclass of {kind.__name__} in {_fakes_file(service)}, or give one to `system.use`"
            )
            raise StackError(self.missing)
        return getattr(fake, name)(*arguments, **options)

    async def _send(self, /, *arguments: Any, **options: Any) -> Any:
        call = partial(self._call, *arguments, **options)
        if (fault := self._next_fault()) is None:
            return await call()
        if fault == "response lost":
            await call_and_discard(call)
        elif fault == "request delayed":
            self.delayed = call
        raise RetryableError("timeout")

    def _send_blocking(self, /, *arguments: Any, **options: Any) -> Any:
        """Call a synchronous method.

        Faults are injected only into calls from worker threads, not from the event loop.
        """
        call = partial(self._call, *arguments, **options)
        if threading.current_thread() is self._loop_thread or (fault := self._next_fault()) is None:
            return call()
        if fault == "response lost":
            with suppress(Exception):  # an exception is also a response, and is lost too
                call()
        elif fault == "request delayed":
            self.delayed = partial(asyncio.to_thread, call)
        raise RetryableError("timeout")

    def _next_fault(self) -> NetworkFault | None:
        self.nth -= 1
        if self.nth:
            return None
        fault, self.fault = self.fault, None
        return fault


async def call_and_discard(call: Callable[[], Awaitable[Any]]) -> None:
    """Make a call, and discard its result or exception, as if the response was lost."""
    with suppress(Exception):  # an exception is also a response, and is lost too
        await call()


def _declared() -> Iterator[type]:
    """Yield the classes in the project's `fakes.py`, then the classes in that of each service, and of its engine."""
    own = (module for service in SERVICES for module in reversed(engines.modules(service, "fakes")))
    for module in filter(None, [PROJECT.module("fakes"), *own]):
        yield from (
            each for each in vars(module).values() if isinstance(each, type) and each.__module__ == module.__name__
        )


def _fakes_file(service: str) -> str:
    return f"services/{service}/{service}/fakes.py"
