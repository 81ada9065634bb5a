"""Selects the drills and records them once. A test that takes `drill` or `result` runs for each of them."""

import os

import pytest

from campaign.recorder import record
from campaign.recording import Recording
from quicksand.dev.stacks import lock_stack
from quicksand.drill import results
from quicksand.drill.declared import Drill, chosen, drills
from quicksand.drill.running import LONGEST_SECONDS
from quicksand.load.runs import RUNS
from quicksand.runtimes.native import NativeStack, free_base


def selected() -> list[Drill]:
    """Those of RECORDING, or DRILLS, or the PART (such as 1/3) of all that run on one host."""
    if run := os.environ.get("RECORDING"):
        return chosen(results.read(RUNS / run))
    if names := os.environ.get("DRILLS"):
        return chosen(names.split())
    part, parts = map(int, os.environ.get("PART", "1/1").split("/"))
    native = [drill for name, drill in drills().items() if not name.startswith("machine-")]
    # Any outage fires the SLOs' alerts for minutes, which a drill that declares one would have to wait for.
    native.sort(key=lambda drill: not any("Burning" in alert for alert in drill.alerts))
    return native[part - 1 :: parts]


SELECTED = {drill.name: drill for drill in selected()}


@pytest.fixture(scope="session")
async def recording(tmp_path_factory: pytest.TempPathFactory) -> Recording:
    """CAMPAIGN_STACK gives its stack another name."""
    if run := os.environ.get("RECORDING"):
        return Recording(RUNS / run)
    stack = NativeStack(os.environ.get("CAMPAIGN_STACK", "campaign"))
    with lock_stack(stack, "CAMPAIGN_STACK"):
        stack.down(volumes=True)  # what an interrupted run has left
        stack = NativeStack(stack.name, base_port=free_base())
        try:
            stack.up()
            return Recording(await record(stack, list(SELECTED), tmp_path_factory.mktemp("browser")))
        finally:
            stack.down(volumes=True)


@pytest.fixture(params=SELECTED)
def drill(request: pytest.FixtureRequest) -> Drill:
    return SELECTED[request.param]


@pytest.fixture
def result(recording: Recording, drill: Drill) -> results.Result:
    assert drill.name in recording.results, "the campaign ended before this drill: see its output"
    return recording.results[drill.name]


def pytest_itemcollected(item: pytest.Item) -> None:
    item.add_marker(pytest.mark.timeout(LONGEST_SECONDS + 600))  # whichever test comes first waits for the recording
