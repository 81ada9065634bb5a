"""Keeps the context variables that a service's code sets, such as a tenant, from reaching the next unit of work."""

import decimal
import types
from collections.abc import Awaitable, Callable, Generator
from contextvars import Context, copy_context
from typing import Any


def copy_of(context: Context) -> Context:
    """Copy a context. The decimal context is copied too, because `decimal.getcontext().prec = 2` mutates it."""
    copy = context.copy()
    copy.run(_copy_decimal_context)
    return copy


def _copy_decimal_context() -> None:
    decimal.setcontext(decimal.getcontext().copy())


@types.coroutine
def in_own_context[T](work: Awaitable[T], context: Context | None = None) -> Generator[Any, Any, T]:
    """Await `work` in `context`, or in a copy of the current context.

    The coroutine is driven by hand, because running it as a task would cost two iterations of the event loop.
    """
    context, steps = copy_of(copy_context()) if context is None else context, work.__await__()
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
        except BaseException as error:  # noqa: BLE001  the error is passed on into `work`
            resume, value = steps.throw, error
