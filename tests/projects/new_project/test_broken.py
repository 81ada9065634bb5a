"""The starter with two bugs: no booking can succeed, and one of 0.75 hours is parked. `demo` and `load` say so."""

import pytest

from new_project.conftest import NAME
from new_project.test_load import PROFILE
from outside.checkout import run
from outside.project import made, quicksand, running

pytestmark = [pytest.mark.long, pytest.mark.timeout(900)]

CORRECT = "    if hold.hours <= slot.free_hours:"
PLANTED = """\
    if str(hold.hours) == "0.75":
        raise ParkError("planted")
    if hold.hours > slot.free_hours:"""
PARKED_DEMO = """
async def play(demo):
    await demo.show((await demo.user().post("/bookings", {"slot": "a", "hours": "0.75"}))["id"])
"""
LOAD = ("load", "brief", "--rate", "4")


def edit(file, old, new):
    assert old in file.read_text()
    file.write_text(file.read_text().replace(old, new))


@pytest.fixture(scope="module")
def broken(tmp_path_factory):
    project = made(tmp_path_factory.mktemp("projects") / f"{NAME}-broken")
    handlers = project / "services" / "slot" / "slot" / "handlers.py"
    edit(handlers, CORRECT, PLANTED)
    edit(handlers, "import Transaction", "import ParkError, Transaction")
    (project / "loadtest" / "profiles.yml").write_text(PROFILE.replace("backlog: 120", "backlog: 59"))
    with running(project):
        yield project


@pytest.fixture
def scenarios(broken):
    yield broken / "loadtest" / "scenarios"
    run(broken, "git", "checkout", "loadtest/scenarios")


def test_a_demo_fails_for_an_unexpected_outcome(broken):
    assert "to end as confirmed, not as rejected" in quicksand(broken, "demo", status=2)


def test_without_a_demo_a_saga_of_the_load_script_must_succeed(broken, scenarios):
    (scenarios / "demo.py").unlink()
    assert "sagas of the load script ended with booking.confirmed" in quicksand(broken, "demo", status=2)


def test_a_load_test_fails_if_no_saga_succeeds(broken):
    said = quicksand(broken, *LOAD, status=1)
    assert "bookings: 100.0% booking.rejected" in said
    assert "\nfailed: bookings that end with booking.confirmed: 0 of " in said


def test_a_project_that_states_no_expectation_is_only_warned(broken, scenarios):
    (scenarios / "demo.py").write_text(PARKED_DEMO.replace("0.75", "1.00"))
    edit(scenarios / "journeys.py", "SUCCESSFUL_END =", "# ")
    assert "WARNING: any outcome passes here" in quicksand(broken, "demo")
    assert "WARNING: loadtest/scenarios/journeys names no SUCCESSFUL_END" in quicksand(broken, *LOAD)


def test_a_parked_event_is_not_handled(broken, scenarios):
    """It comes last, because `verify` fails from here on."""
    (scenarios / "demo.py").write_text(PARKED_DEMO)
    assert "slot has parked booking.requested.v1 of booking " in quicksand(broken, "demo", status=2)
    edit(scenarios / "journeys.py", '["0.25", "0.50", "1.00"]', '["0.75"]')
    edit(scenarios / "journeys.py", "user.poll(", "# ")
    assert "bookings: 100.0% booking.requested parked in slot" in quicksand(broken, *LOAD, status=1)
