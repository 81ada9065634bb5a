"""Calls SQLAlchemy's synchronous API from a coroutine, as its `greenlet_spawn` does, but reuses the greenlets.

Python maps and unmaps memory for the frames of each new greenlet. A transaction needs three, which at a low load is a
noticeable part of its CPU time.
"""

from collections import deque
from collections.abc import Callable
from typing import Any, NoReturn, TypeVar

from greenlet import getcurrent, greenlet

MAX_IDLE = 16

T = TypeVar("T")


class _Worker(greenlet):  # type: ignore[misc]  # untyped library
    """Makes one call after another. An exception ends it, and is raised in its parent."""

    __sqlalchemy_greenlet_provider__ = True  # so SQLAlchemy passes what a call must await to the parent

    def __init__(self) -> None:
        super().__init__()
        self.calls: list[Callable[[], Any]] = []
        self.results: list[Any] = []

    def run(self) -> NoReturn:
        while True:  # no local variables, which would keep the last call's objects alive
            self.results.append(self.calls.pop()())
            self.parent.switch()


_idle: deque[_Worker] = deque(maxlen=MAX_IDLE)


def _worker_of(caller: greenlet) -> _Worker:
    try:
        worker = _idle.pop()
    except IndexError:
        return _Worker()
    return worker if worker.parent is caller else _Worker()  # a greenlet belongs to one thread


async def call_sync(call: Callable[[], T]) -> T:
    """Return the result of `call()`, which runs with the caller's context variables, and may use `await_only`."""
    caller = getcurrent()
    worker = _worker_of(caller)
    worker.gr_context = caller.gr_context
    worker.calls.append(call)
    awaitable = worker.switch()
    while not worker.results:
        try:
            value = await awaitable
        except BaseException as error:  # noqa: BLE001  raised again where the call waits
            awaitable = worker.throw(type(error), error, error.__traceback__)
        else:
            awaitable = worker.switch(value)
    result: T = worker.results.pop()
    worker.gr_context = None
    _idle.append(worker)
    return result
