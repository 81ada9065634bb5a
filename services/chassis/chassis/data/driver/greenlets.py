"""Calls SQLAlchemy's synchronous API from a coroutine, as its `greenlet_spawn` does, but reuses the greenlets.

Python maps and unmaps memory for the frames of each new greenlet. A transaction needs three. With new ones, a small
transaction takes about 15 % more CPU time in this process.
"""

from collections.abc import Callable
from threading import current_thread, main_thread
from typing import Any, NoReturn

from greenlet import getcurrent, greenlet

MAX_IDLE = 16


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


# Only the main greenlet of the main thread reuses workers. A greenlet cannot change threads, and a suspended one is
# never garbage collected, so each worker that is not kept here must be ended.
_idle: list[_Worker] = []


async def call_sync[T](call: Callable[[], T]) -> T:
    """Return the result of `call()`, which runs with the caller's context variables, and may use `await_only`."""
    caller = getcurrent()
    reuses = caller.parent is None and current_thread() is main_thread()
    worker = _idle.pop() if reuses and _idle else _Worker()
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
    if reuses and len(_idle) < MAX_IDLE:
        _idle.append(worker)
    else:
        worker.throw()
    return result
