"""The fixture `system` and `explore` show what the services log as a warning."""

import pytest

from chassis.data import ParkError
from chassis.telemetry import get_logger
from notification.mapping import KINDS
from quicksand.explore import action, report
from quicksand.explore.actions import Workload
from quicksand.explore.player import Player
from quicksand.explore.search import Search
from quicksand.system.logs import MAX_EXAMPLES, MAX_MESSAGES, Warnings
from shop.actions import place, prepare


@action()
async def buy(system):
    await place(system, "tok_ok")


async def searched(host, histories):
    search = Search(0, max_histories=histories)
    await search.run(Player(host, Workload({buy.name: buy}, prepare)))
    return report.text(search)


@pytest.fixture(autouse=True)
def _no_earlier_warnings(system_host, monkeypatch):
    monkeypatch.setattr(system_host, "warnings", Warnings())


@pytest.mark.parametrize(("fails", "result"), [(False, "INCONCLUSIVE"), (True, "FAILED")])
async def test_explore_shows_a_warning_that_was_logged_only_once(system_host, monkeypatch, fails, result):
    to_request, unwarned = KINDS[0].to_request, ["nightly"]

    def warn_once(event):
        if unwarned:
            get_logger().warning("a job has no tenant", job=unwarned.pop())
        if fails:
            raise ParkError("no rows")
        return to_request(event)

    monkeypatch.setattr(KINDS[0], "to_request", warn_once)
    text = await searched(system_host, 1)

    assert text.startswith(result)
    assert "not deterministic" not in text
    assert text.endswith("WARNING: notification has logged: a job has no tenant\n         job=nightly")


async def test_injected_faults_cause_no_warning(system_host):
    assert "has logged" not in await searched(system_host, 15)


def test_a_flood_of_warnings_is_cut_short():
    warnings = Warnings()
    for number in range(1000):
        warnings.add("order", {"event": "the same", "number": number})
        warnings.add("order", {"event": f"number {number}"})
    *shown, last = warnings.lines()
    assert len(shown) == MAX_MESSAGES + MAX_EXAMPLES
    assert "only the first" in last
