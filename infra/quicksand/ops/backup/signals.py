"""Signals during a restore: they cancel it where that is safe, and are deferred everywhere else."""

import os
import signal
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress

HANDLED = [getattr(signal, name) for name in ("SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT") if hasattr(signal, name)]
STDERR = 2
DEFERRED = b"this step cannot be interrupted: the command ends as soon as the services are up\n"


class Cancelled(BaseException):
    """A signal has arrived. Like `KeyboardInterrupt`, this is not caught by `except Exception`."""


class Signals:
    """Counts the signals that arrive. A signal raises `Cancelled` only inside `cancellable`."""

    def __init__(self) -> None:
        self._received = 0
        self._cancellable = False

    @contextmanager
    def handled(self) -> Iterator[None]:
        """Install the handlers. A signal that is ignored, as under `nohup`, stays ignored."""
        active = (number for number in HANDLED if signal.getsignal(number) != signal.SIG_IGN)
        before = {number: signal.signal(number, self._receive) for number in active}
        try:
            yield
        finally:
            for number, handler in before.items():
                signal.signal(number, handler)

    @contextmanager
    def cancellable(self) -> Iterator[None]:
        """Raise `Cancelled` once: at the first signal inside the block, or at its start for an earlier signal."""
        try:
            self._cancellable = True
            if self._received:
                raise Cancelled
            yield
        finally:
            self._cancellable = False

    def complete[T](self, step: Callable[..., T], *arguments: object) -> T:
        """Run an idempotent step, and repeat it if a signal arrived meanwhile.

        Deferring is not enough, because a signal from the terminal also kills the step's subprocesses.
        """
        while True:
            before = self._received
            try:
                result = step(*arguments)
            except Exception:
                if self._received == before:
                    raise
            else:
                if self._received == before:
                    return result

    def _receive(self, *_: object) -> None:
        self._received += 1
        if self._cancellable:
            self._cancellable = False
            raise Cancelled
        with suppress(OSError):  # the terminal may be gone
            os.write(STDERR, DEFERRED)  # `print` is not reentrant
