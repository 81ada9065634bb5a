"""Keeps the context variables that a service's code sets, such as a tenant, from reaching the next handler."""

import types
from collections.abc import Awaitable, Callable, Generator
from contextvars import copy_context
from typing import Any, TypeVar

T = TypeVar("T")


@types.coroutine
def in_own_context(work: Awaitable[T]) -> Generator[Any, Any, T]:
    """Await `work` in a copy of the current context. A task would do the same, for two turns of the event loop."""
    context, steps = copy_context(), work.__await__()
    resume: Callable[[Any], Any] = steps.send
    value = None
    while True:
        try:
            future = context.run(resume, value)
        except StopIteration as end:
            result: T = end.value
            return result
        try:
            resume, value = steps.send, (yield future)
        except BaseException as error:  # noqa: BLE001  it is raised inside `work`
            resume, value = steps.throw, error
