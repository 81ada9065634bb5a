"""The search and the replay of a history, for tests with the fixture `system`."""

from quicksand.explore import actions, report
from quicksand.explore.history import Player, play
from quicksand.explore.scheduler import AnyStep
from quicksand.explore.search import Search
from quicksand.system import System


async def explore(system: System, *, histories: int = 50, seed: int = 0) -> None:
    """Search `histories` random schedules, from `seed` on. Raises `AssertionError` with a shrunk failing history.

    Each history resets the databases and the fakes, so the test cannot use `system` before or afterwards.
    """
    __tracebackhide__ = True
    search = Search(seed, max_histories=histories)
    await search.run(Player(system.world.host, actions.load()))
    if not search.ok:
        raise AssertionError(report.text(search))
    print(report.text(search))


async def replay(system: System, *steps: AnyStep) -> None:
    """Run these steps, skipping impossible ones, and let all sagas end. Raises `AssertionError` at a violation.

    `quicksand explore` prints such a call as the regression test for each failure.
    """
    __tracebackhide__ = True
    history = await play(system, actions.load(), lambda *_: steps)
    if history.violation:
        raise AssertionError("\n".join(report.failure(history)))
