"""Ctrl-C ends a load test or a drill with a summary and a report."""

import os
import shutil
import signal
import subprocess

import pytest

from outside.terminal import CTRL_C, terminal
from quicksand.base.checkout import PYTHON
from quicksand.load import results
from quicksand.load.arrivals import Phase
from quicksand.load.profiles import Gates
from quicksand.load.runs import RUNS
from quicksand.load.verdict import judge
from tools.load.kit import HOLDS, REST, placed, plan, run

NAME = "test-interrupted"
SUMMARY = "interrupted: the load ran for"


@pytest.fixture
def command(stack):
    shutil.rmtree(RUNS / NAME, ignore_errors=True)
    yield lambda *words: [PYTHON, "-m", "quicksand", *words, "--stack", stack.name, "--rate", "2", "--id", NAME]
    shutil.rmtree(RUNS / NAME, ignore_errors=True)


def assert_reported():
    found = results.read(RUNS / NAME)
    assert (found["verdict"]["outcome"], found["verify"]["ok"], found["requests"] > 0) == ("interrupted", True, True)
    assert '"badge interrupted"' in (RUNS / NAME / "report.html").read_text()


def test_the_rates_are_those_of_the_time_that_was_run(tmp_path):
    directory = tmp_path / "ramp"
    run(directory, [placed(tenth / 10) for tenth in range(1, 101)], phases=(Phase(10, 8), Phase(10, 600)))
    plan(directory).interrupt()
    found = results.figures(directory) | REST | {"interrupted": True}
    assert (found[results.OFFERED], len(found["steps"])) == (10, 1)
    assert judge(Gates(), found, HOLDS).summary == f"{SUMMARY} 10 s before the interruption"
    lost = {"invariants": [{"number": 1, "name": "told", "findings": [{"words": "lost", "names": ["a"]}]}]}
    assert judge(Gates(), found, lost).summary == "failed: invariant 1 (told): lost: a; the run was interrupted"


@pytest.mark.long
def test_a_load_test_is_reported_even_after_a_second_ctrl_c(command):
    with terminal(*command("load", "steady", "--duration", "1h")) as load:
        load.expect(" ok")
        load.type(CTRL_C)
        load.expect("then writing the report")
        load.type(CTRL_C)
        assert "report.html" in load.expect(SUMMARY)
        assert load.process.wait() == 2
    assert_reported()


@pytest.mark.long
def test_the_report_is_written_if_a_signal_also_ends_the_generator_and_the_outputs_reader(command):
    words = command("load", "steady", "--duration", "1h")
    with subprocess.Popen(words, stdout=subprocess.PIPE, text=True, start_new_session=True) as process:
        assert any(" ok" in line for line in process.stdout)
        process.stdout.close()
        os.killpg(process.pid, signal.SIGTERM)
    assert_reported()


@pytest.mark.long
def test_a_drill_does_not_say_never_of_what_it_has_not_waited_for(command):
    with terminal(*command("drill", "provider-slow")) as drill:
        drill.expect("symptom seen")
        drill.type(CTRL_C)
        drill.expect(SUMMARY)
        drill.expect("provider-slow  ")
        assert drill.expect("\n").split()[-1] == "interrupted"
        assert drill.process.wait() == 2
    assert_reported()
