"""Detects that the host stood still during a run, as a sleeping laptop or a paused VM does."""

import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from quicksand.clients.history import Fault, Recorder

TICK_SECONDS = 0.5
MIN_PAUSE_SECONDS = 5.0  # a busy host delays a thread for less


@contextmanager
def watching(history: Path) -> Iterator[list[float]]:
    """Yield a list that has the seconds of each pause, once the block has ended.

    The client history gets each pause as a fault, because deadlines and leases have expired during it.
    """
    pauses: list[float] = []
    ended = threading.Event()

    def watch(before: float) -> None:
        is_last = False
        while not is_last:
            is_last = ended.wait(TICK_SECONDS)
            now = time.time()  # the monotonic clock stops during a sleep
            if now - before > MIN_PAUSE_SECONDS:
                pauses.append(now - before)
                with Recorder(history) as recorder:
                    recorder.add(Fault(at=before, name="the host stood still"))
            before = now

    # A thread, because an experiment may block the event loop.
    thread = threading.Thread(target=watch, args=(time.time(),), daemon=True)
    thread.start()
    try:
        yield pauses
    finally:
        ended.set()
        thread.join()
