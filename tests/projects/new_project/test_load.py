"""Load tests of projects without the shop: the starter's script, and no script at all."""

import json

import pytest

from new_project.conftest import NAME
from outside.checkout import python, run
from outside.project import made, quicksand, running

PROBE = """
import asyncio, sys
from quicksand.load.probe import Probe
from quicksand.load.target import Target
probe = Probe(Target.find(sys.argv[1]), None)
print(asyncio.run(probe.once(60)), asyncio.run(probe.once(0)))
"""
SECOND_ACTOR = """
START, ENDS, SUCCESSFUL_END = "POST /bookings", "booking.cancelled", "booking.cancelled"

def visit(user):
    requested = user.command("/bookings", {"slot": f"load-{user.id}"})
    if requested.ok:
        user.poll("/bookings/{id}", lambda booking: booking["status"] != "pending", id=requested.json["id"])
        user.other("stranger").post("/bookings/{id}/cancel", id=requested.json["id"])
        user.other(user.name).post("/bookings/{id}/cancel", id=requested.json["id"])
"""
# Gates that hold on a slow and busy machine: every count, but no SLO, alert or lateness of the generator.
PROFILE = "brief: {what: a test, phases: [[0.1, 5]], gates: {objectives: false, drops: true, backlog: 120}}\n"


def loaded(project, *options, run="brief"):
    """The results of a run with a profile of the project's own."""
    file = project / "loadtest" / "profiles.yml"
    file.parent.mkdir(exist_ok=True)
    file.write_text(PROFILE)
    try:
        quicksand(project, "load", "brief", "--id", run, *options)
    finally:
        file.unlink()
    return json.loads((project / "loadtest" / "runs" / run / "results.json").read_text())


def test_the_default_probe_follows_a_saga_to_its_end(hotel):
    assert python(hotel, "-c", PROBE, hotel.name).split() == ["True", "False"]


@pytest.mark.long
def test_a_calibrated_run_counts_the_projects_sagas(hotel):
    results = loaded(hotel)
    assert sum(results["outcomes"].values()) == results["by_name"]["POST /bookings"]["count"]
    assert results["outcomes"]["booking.confirmed"] > 0
    assert results["accepted_bookings_per_second"] > 0
    results["outcomes"]["booking.confirmed"] += 100  # on a slow host, the run is too light for an estimate
    results["system"]["idle_cores"] = dict.fromkeys(results["system"]["idle_cores"], 0.0)
    (hotel / "loadtest" / "runs" / "brief" / "results.json").write_text(json.dumps(results))
    assert "bookings a day" in quicksand(hotel, "capacity", "--bookings-per-day", "1e6", "--run", "brief")


@pytest.mark.long
def test_a_run_can_verify_only_its_own_window(hotel):
    results = loaded(hotel, "--rate", "3", "--verify-window", run="window")
    assert results["verdict"]["outcome"] == "passed"
    assert results["verify"]["unseen"]  # a live run names what it has not checked


@pytest.mark.long
def test_the_demo_and_a_load_test_play_the_steps_of_a_second_actor(hotel):
    scenarios = hotel / "loadtest" / "scenarios"
    (scenarios / "journeys.py").write_text(SECOND_ACTOR)
    (scenarios / "demo.py").unlink()
    try:
        assert " cancelled in " in quicksand(hotel, "demo")
        results = loaded(hotel, "--rate", "2", run="second")
    finally:
        run(hotel, "git", "checkout", "loadtest/scenarios")
    assert results["rejections"] == {"POST /bookings/{id}/cancel with 404": results["outcomes"]["booking.cancelled"]}


@pytest.mark.long
def test_a_project_without_a_script_gets_load_on_a_new_service(tmp_path):
    project = made(tmp_path / f"{NAME}-unscripted", empty=True)
    quicksand(project, "new-service", "room", "--emits", "room.held")
    with running(project):
        results = loaded(project, "--rate", "5")
    assert results["outcomes"] == {"room.held": results["by_name"]["POST /rooms"]["count"]}
