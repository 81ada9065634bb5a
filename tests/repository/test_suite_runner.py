"""The program behind `tests/run`, in a small repository with its own manifest and tests."""

import os
import re
import signal
import subprocess
import sys
from contextlib import suppress

import pytest

from outside.checkout import copy_code
from quicksand.base.checkout import CHECKOUT
from quicksand.base.waiting import until

MANIFEST = """
[needs]
[suites.test]
about = "two lanes"
tier = "core"
budget_minutes = 1
coverage = true
markers = "not slow"
lanes = [["test_first.py"], ["LANE=second test_second.py"]]
"""
PYPROJECT = """
[tool.pytest.ini_options]
addopts = "--disable-plugin-autoload -p outside.suites"
markers = ["slow", "timed"]
[tool.coverage.run]
parallel = true
source = ["services"]
"""
HEAD = """
import os, pathlib, signal, time, pytest
from quicksand.base.waiting import until
def touch(name): pathlib.Path(name).touch()
def wait(name):
    if not until(pathlib.Path(name).exists, 120): raise TimeoutError
"""
PASSING = "def test_it(): pass\n"
# Python drops a KeyboardInterrupt that is raised in a finalizer, and imports run many. This test loses some.
HANGING = """
def test_it():
    lane = os.environ.get("LANE", "first")
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGINT])
    pathlib.Path(f"{lane}.group").write_text(str(os.getpgrp()))
    for number in range(%d + 1):
        touch(f"{lane}.lost{number}")
        signal.sigtimedwait([signal.SIGINT], 600)
    touch(f"{lane}.ended")
"""


@pytest.fixture
def start(tmp_path):
    copy_code(CHECKOUT / "tests" / "outside", tmp_path / "tests" / "outside")
    (tmp_path / "pyproject.toml").write_text(PYPROJECT)
    (tmp_path / ".ci").mkdir()
    (tmp_path / ".ci" / "revision").write_text("#!/bin/sh\necho ${REVISION:-one}\n")
    (tmp_path / ".ci" / "revision").chmod(0o755)

    def start(first, second, *words, manifest=MANIFEST, **variables):
        (tmp_path / "tests" / "suites.toml").write_text(manifest)
        (tmp_path / "test_first.py").write_text(HEAD + first)
        (tmp_path / "test_second.py").write_text(HEAD + second)
        command = ["env", "--default-signal", sys.executable, "-m", "outside.runner", *words]
        variables |= {"PATH": os.environ["PATH"], "PYTHONPATH": str(tmp_path / "tests")}
        return subprocess.Popen(command, cwd=tmp_path, env=variables, stdout=subprocess.PIPE, text=True)

    return start


def outcome(process):
    output = process.communicate()[0]
    return process.returncode, re.sub(r" in \d+ s", "", output).splitlines()


def test_one_total_counts_every_lane_and_a_failed_teardown(start):
    second = "def test_it(request): request.addfinalizer(lambda: 1 / 0)\n@pytest.mark.slow\ndef test_slow(): pass\n"
    status, lines = outcome(start(PASSING, second))
    assert (status, lines[-1]) == (1, "core: 1 passed, 1 failed of 2 tests: FAILED")
    assert "FAILED test_second.py::test_it" in lines


@pytest.mark.parametrize(
    ("words", "status", "said"),
    [
        ((), 1, "1 passed, 1 failed"),
        (("--length=short",), 0, "1 passed"),
        (("--tests=test_second.py",), 1, "1 failed"),
        (("--length=medium",), 1, ""),
    ],
)
def test_a_length_or_named_tests_select_a_part(start, words, status, said):
    short = 'lengths.short = { budget_minutes = 1, lanes = [["test_first.py"]] }'
    code, lines = outcome(start(PASSING, "def test_it(): 1 / 0", *words, manifest=MANIFEST + short))
    assert code == status
    assert said in "".join(lines[-1:])


def test_a_need_that_fails_runs_no_test(start):
    manifest = MANIFEST.replace("[needs]", '[needs]\nengine = "exit 3"') + 'needs = ["engine"]'
    assert outcome(start(PASSING, PASSING, manifest=manifest)) == (3, [])


@pytest.mark.slow
def test_a_failures_details_are_printed_while_its_process_still_runs(start, tmp_path):
    first = "def test_it(request):\n    request.addfinalizer(lambda: wait('seen'))\n    1 / 0\n"
    with start(first, PASSING) as process:
        assert any("ZeroDivisionError" in line for line in process.stdout)
        (tmp_path / "seen").touch()
        assert not [line for line in process.stdout if "TimeoutError" in line]


@pytest.mark.slow
def test_lanes_divide_the_shared_files_and_a_late_lane_finds_none(start, tmp_path):
    (tmp_path / "shared").mkdir()
    for own, other in ("ab", "ba"):  # they pass only side by side
        tests = f"def test_meets(): os.mkdir('{own}'); wait('{other}')\n{PASSING}"
        (tmp_path / "shared" / f"test_{own}.py").write_text(HEAD + tests)
    manifest = MANIFEST.partition("lanes = ")[0] + 'lanes = [[], [], ["test_first.py"]]\nshared = ["shared"]'
    status, lines = outcome(start("def test_it(): wait('a'); wait('b')", "", manifest=manifest))
    assert (status, lines[-1]) == (0, "core: 5 passed of 5 tests: ok")


@pytest.mark.slow
@pytest.mark.parametrize("second", ["import missing", "def test_it(): 1 / 0", "# no test"])
def test_a_shared_step_can_fail(start, second):
    manifest = MANIFEST.partition("lanes = ")[0] + 'lanes = [[]]\nshared = ["test_second.py"]'
    assert outcome(start("", second, manifest=manifest))[0] == 1


@pytest.mark.slow
@pytest.mark.parametrize("second", ["import missing", "def test_it(): os.kill(os.getpid(), 9)", "# no test"])
def test_a_lane_that_does_not_finish_its_tests_fails_the_suite(start, second):
    status, lines = outcome(start(PASSING, second))
    assert (status, lines[-1].split()[-1]) == (1, "FAILED")


@pytest.mark.slow
def test_a_timed_test_runs_once_and_after_all_lanes(start):
    first = f"{PASSING}@pytest.mark.timed\ndef test_timed(): os.remove('second.ended')\n"
    second = "def test_it(): touch('second.ended')\n"
    status, lines = outcome(start(first, second, manifest=f'{MANIFEST}timed = "test_first.py"'))
    assert (status, lines[-1]) == (0, "core: 3 passed of 3 tests: ok")


@pytest.mark.slow
def test_coverage_runs_a_suite_again_only_on_other_files(start, tmp_path):
    (tmp_path / "services").mkdir()
    (tmp_path / "services" / "code.py").write_text("def a():\n    pass\ndef b():\n    pass\n")
    tests = [f"from services import code\ndef test_it(): code.{name}()\n" for name in "ab"]
    assert outcome(start(*tests, TEST_COVERAGE="1"))[0] == 0
    report = (tmp_path / ".reports" / "coverage.txt").read_text()
    assert "100%" in report
    assert outcome(start(*tests, "--coverage")) == (0, report.splitlines())
    assert "core: 2 passed of 2 tests: ok" in outcome(start(*tests, "--coverage", REVISION="two"))[1]


@pytest.mark.parametrize("number", [signal.SIGINT, pytest.param(signal.SIGTERM, marks=pytest.mark.slow)])
def test_every_interrupt_reaches_every_lane_and_none_is_left_running(start, tmp_path, number):
    def reached(*states):
        return until(lambda: all((tmp_path / state).exists() for state in states), 120)

    with start(HANGING % 0, HANGING % 1) as process:
        try:
            assert reached("first.lost0", "second.lost0")
            process.send_signal(number)
            assert reached("first.ended", "second.lost1")
            process.send_signal(signal.SIGINT)
            assert outcome(process)[0] == 130
            assert (tmp_path / "second.ended").exists()
        except BaseException:
            for file in tmp_path.glob("*.group"):
                with suppress(ProcessLookupError):
                    os.killpg(int(file.read_text()), signal.SIGKILL)
            process.kill()
            raise
