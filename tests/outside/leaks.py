"""A pytest plugin: a test fails if it leaves an asyncio task pending.

All tests share one event loop. A leaked task would run during later tests, and the garbage collector would log its
destruction in the output of an arbitrary one.
"""

import asyncio
from collections.abc import AsyncIterator, Coroutine
from contextvars import ContextVar
from typing import Any

import pytest

GRACE_SECONDS = 3.0  # for a task that is already ending, such as a server's handler of a closed connection
# A task inherits its creator's context, so the tasks of a module's or the session's fixture belong to no test.
_tasks_of_test: ContextVar[set[asyncio.Task[Any]]] = ContextVar("tasks_of_test")


def _recorded(
    loop: asyncio.AbstractEventLoop, coroutine: Coroutine[Any, Any, Any], **options: Any
) -> asyncio.Task[Any]:
    task = asyncio.Task(coroutine, loop=loop, **options)
    if (tasks := _tasks_of_test.get(None)) is not None:
        tasks.add(task)  # the loop's own reference is weak
        task.add_done_callback(tasks.discard)
    return task


@pytest.fixture(autouse=True)
async def no_leaked_tasks() -> AsyncIterator[None]:
    """Cancel the tasks that the test and its fixtures have left pending, and fail the test because of them."""
    tasks: set[asyncio.Task[Any]] = set()
    asyncio.get_running_loop().set_task_factory(_recorded)
    _tasks_of_test.set(tasks)
    yield
    tasks.discard(asyncio.current_task())
    if tasks:
        await asyncio.wait(tasks, timeout=GRACE_SECONDS)
    if leaked := [task for task in tasks if not task.done()]:
        listed = "\n".join(sorted(map(repr, leaked)))
        for task in leaked:
            task.cancel()
        await asyncio.wait(leaked, timeout=GRACE_SECONDS)
        pytest.fail(f"the test has left tasks pending: await them, or cancel and await them\n{listed}", pytrace=False)
