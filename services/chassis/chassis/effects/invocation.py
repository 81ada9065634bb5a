"""Calls `Performer.perform`: a coroutine function on the event loop, and a plain function in a thread."""

import asyncio
import inspect
from concurrent.futures import Future
from contextlib import suppress
from contextvars import copy_context
from threading import Thread
from typing import Any

from chassis.effects.effect import Attempt, Effect
from chassis.effects.performer import Performer


def is_blocking(performer: Performer[Any, Any]) -> bool:
    """Whether its `perform` is a plain function, and not just a decorator's wrapper around a coroutine function."""
    return not inspect.iscoroutinefunction(inspect.unwrap(performer.perform, stop=inspect.iscoroutinefunction))


class Invocation:
    """One call of `perform`. If `run` is cancelled, a thread goes on, and `join` waits for it."""

    def __init__(self, performer: Performer[Any, Any], attempt: Attempt, *, blocking: bool) -> None:
        self._performer = performer
        self._attempt = attempt
        self._blocking = blocking
        self.cancelled = self.has_thread = False

    async def run(self, effect: Effect) -> Any:
        """Return or raise what `perform` does."""
        try:
            if not self._blocking:
                return await self._performer.perform(effect, self._attempt)
            self._start_thread(effect)
            outcome = await self.join()
            return await outcome if inspect.isawaitable(outcome) else outcome
        except asyncio.CancelledError:
            self.cancelled = True
            raise

    async def join(self) -> Any:
        """Wait for the thread, and return or raise what it did."""
        await self._ended.wait()
        self.has_thread = False
        return self._result.result()

    def _start_thread(self, effect: Effect) -> None:
        loop = asyncio.get_running_loop()
        self._ended, self._result = asyncio.Event(), Future[Any]()

        def work() -> None:
            try:
                self._result.set_result(self._performer.perform(effect, self._attempt))
            except BaseException as error:  # noqa: BLE001  `join` raises it
                self._result.set_exception(error)
            with suppress(RuntimeError):  # the event loop has closed
                loop.call_soon_threadsafe(self._ended.set)

        # An executor's threads would keep the process from exiting while a call hangs.
        Thread(target=copy_context().run, args=(work,), name=f"effect {self._attempt.kind}", daemon=True).start()
        self.has_thread = True
