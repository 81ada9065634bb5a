"""Lets a test with the fixture `system` search histories (simulated executions), or replay a single one."""

from collections import deque

from quicksand.explore import actions, report
from quicksand.explore.clients import AnyStep
from quicksand.explore.history import Plan
from quicksand.explore.player import Playback, Player
from quicksand.explore.search import Search
from quicksand.system import System


async def explore(system: System, *, histories: int = 50, seed: int = 0, further: int | None = None) -> None:
    """Search as `quicksand explore` does, in this process. Raises `AssertionError` with a shrunk failing history.

    The search tries all single faults, and then `further` more histories, chosen by `seed`. `further` defaults to
    `histories`.

    Each history resets the databases and the fakes, so the test cannot use `system` before or afterwards.
    """
    __tracebackhide__ = True
    search = Search(seed, max_further=histories if further is None else further)
    await search.run(Player(system.world.host, actions.load()))
    if not search.ok:
        raise AssertionError(report.text(search))
    print(report.text(search))


async def replay(system: System, *steps: AnyStep) -> None:
    """Run these steps, skipping impossible ones, and let all sagas end. Raises `AssertionError` at a violation.

    `quicksand explore` prints such a call as the regression test for each failure.
    """
    __tracebackhide__ = True
    history = await Playback(system, actions.load()).play(deque([Plan(steps)]))
    for step in history.skipped:
        print(f"skipped, because it was not possible: {step}")
    if history.violation:
        raise AssertionError("\n".join(report.failure(history)))
