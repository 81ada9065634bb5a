"""Runs a graph of steps concurrently: each starts in its own thread as soon as its dependencies are done."""

import threading
import time
from collections.abc import Callable, Iterable
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from dataclasses import dataclass
from graphlib import TopologicalSorter

from quicksand.stack import Report

SLOW_SECONDS = 5.0


@dataclass(frozen=True)
class Step:
    """One step. `what` describes its goal in progress messages. `run` gets an event that is set if any step fails."""

    name: str
    what: str
    run: Callable[[threading.Event], None]
    after: tuple[str, ...] = ()


def run_all(steps: Iterable[Step], report: Report) -> None:
    """Run the steps, and report each one when it finishes, and once if it is slow. Raises the first error."""
    todo = {step.name: step for step in steps}
    sorter = TopologicalSorter({step.name: step.after for step in todo.values()})
    sorter.prepare()
    started: dict[Future[None], tuple[Step, float]] = {}
    failed, slow = threading.Event(), set[str]()
    with ThreadPoolExecutor(max(1, len(todo))) as pool:
        try:
            while sorter.is_active():
                for name in sorter.get_ready():
                    started[pool.submit(todo[name].run, failed)] = todo[name], time.monotonic()
                done, _ = wait(started, SLOW_SECONDS, FIRST_COMPLETED)
                for future in done:
                    future.result()
                    step, since = started.pop(future)
                    sorter.done(step.name)
                    report(_line(step, since))
                for step, since in () if done else started.values():
                    if step.name not in slow:
                        slow.add(step.name)
                        report(_line(step, since, " ... waiting"))
        except BaseException:  # including Ctrl-C: the other steps must stop waiting
            failed.set()
            raise


def _line(step: Step, since: float, remark: str = "") -> str:
    return f"  {step.name:<22}{step.what + remark:<36}{time.monotonic() - since:5.1f} s"
