"""Calls `Performer.perform`: a coroutine function on the event loop, and a plain function in a thread."""

import asyncio
import inspect
from concurrent.futures import Future
from contextlib import suppress
from contextvars import copy_context
from threading import Thread
from typing import Any

from chassis.data import ParkError
from chassis.effects.effect import Attempt, Effect
from chassis.effects.performer import Performer


def is_blocking(performer: Performer[Any, Any]) -> bool:
    """Whether `perform` is a plain function, and not just a decorator's wrapper around a coroutine function."""
    return not inspect.iscoroutinefunction(inspect.unwrap(performer.perform, stop=inspect.iscoroutinefunction))


class Invocation:
    """One call of `perform`. A thread continues even if `run` is cancelled, and `join` waits for that thread."""

    def __init__(self, performer: Performer[Any, Any], attempt: Attempt, *, blocking: bool) -> None:
        self._performer = performer
        self._attempt = attempt
        self._blocking = blocking
        self.cancelled = self.has_thread = False

    async def run(self, effect: Effect) -> Any:
        """Call `perform`, and return its outcome or raise its error. A `ParkError` counts as an outcome."""
        try:
            outcome = (
                await self._in_thread(effect) if self._blocking else self._performer.perform(effect, self._attempt)
            )
            return await outcome if inspect.isawaitable(outcome) else outcome
        except ParkError as error:
            return error
        except asyncio.CancelledError:
            self.cancelled = True
            raise

    async def _in_thread(self, effect: Effect) -> Any:
        self._start_thread(effect)
        try:
            return await self.join()
        except RuntimeError as error:
            if type(error) is not RuntimeError:
                raise
            raise RuntimeError(f"{error} (a plain `perform` has no event loop: for one, write `async def`)") from error

    async def join(self) -> Any:
        """Wait for the thread, and return its outcome or raise its error."""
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

        # Use a daemon thread, because an executor's threads would keep the process from exiting while a call hangs.
        Thread(target=copy_context().run, args=(work,), name=f"effect {self._attempt.kind}", daemon=True).start()
        self.has_thread = True
