"""The rules that every test run is under, tried on small tests in a folder with this repository's configuration."""

import os
import shutil
import subprocess
import sys
from xml.etree import ElementTree

import pytest

from quicksand.base.checkout import CHECKOUT
from quicksand.dev.stacks import lock_stack
from quicksand.runtimes.native import NativeStack, free_base

SKIPPED = {
    "a test": "import pytest\ndef test_it(): pytest.skip('no server')\n",
    "a module": "import pytest\npytest.importorskip('not_installed')\n",
}
MARKED = """
import pytest
@pytest.mark.slow
def test_slow(): pass
@pytest.mark.long
def test_long(request): assert request.node.get_closest_marker("timeout").args == (3600,)
"""
LEAKING = """
import asyncio, gc, pytest
from outside import leaks
leaks.GRACE_SECONDS = 0.1
@pytest.fixture(scope="module")
async def worker():
    task = asyncio.create_task(asyncio.Event().wait())
    yield task
    task.cancel()
async def test_leaks(worker):
    asyncio.create_task(asyncio.Event().wait(), name="forgotten")
    await asyncio.sleep(0)
    gc.collect()
async def test_next(worker):
    assert asyncio.all_tasks() == {asyncio.current_task(), worker}
"""


@pytest.fixture
def run(tmp_path):
    shutil.copy(CHECKOUT / "pyproject.toml", tmp_path)
    (tmp_path / "tests/runtimes/swarm").mkdir(parents=True)
    (tmp_path / "tests/runtimes/swarm" / "test_own_suite.py").write_text("def test_swarm(): pass\n")
    (tmp_path / "tests" / "test_core.py").write_text("def test_core(): pass\n")

    def run(text, *words, **variables):
        (tmp_path / "tests" / "test_more.py").write_text(text)
        plugins = ("-p", "outside.suites", "-p", "pytest_timeout", "-p", "pytest_asyncio.plugin")
        command = [sys.executable, "-m", "pytest", "--disable-plugin-autoload", *plugins, "-v", *words]
        environment = {"PATH": os.environ["PATH"], **variables}
        return subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)

    return run


@pytest.mark.parametrize("what", SKIPPED)
def test_a_skip_fails_in_ci_only(run, what):
    assert run(SKIPPED[what]).returncode == 0
    in_ci = run(SKIPPED[what], CI="true")
    assert in_ci.returncode == 1
    assert "CI accepts no skipped test" in in_ci.stdout


def test_plain_pytest_runs_the_core_and_a_named_path_runs_whole(run):
    plain = run(MARKED).stdout
    assert "timeout: 300.0s" in plain
    assert "1 passed, 2 deselected" in plain
    assert " 3 passed in " in run(MARKED, "tests/test_more.py", "tests/runtimes/swarm").stdout


def test_a_leaked_task_fails_the_test_that_leaks_it_and_no_other(run):
    output = run(LEAKING, "-p", "outside.leaks", "tests/test_more.py").stdout
    assert "ERROR at teardown of test_leaks" in output
    assert "name='forgotten'" in output
    assert "2 passed, 1 error" in output


def test_a_test_that_hangs_in_the_event_loop_fails_alone(run):
    hanging = "import asyncio\nasync def test_hangs(): await asyncio.Event().wait()\nasync def test_next(): pass\n"
    assert "1 failed, 2 passed" in run(hanging, "--timeout=2").stdout


def test_durations_are_reported_on_request(run, tmp_path):
    assert "slowest 15 durations" in run("", TEST_REPORTS=str(tmp_path / "reports")).stdout
    [report] = (tmp_path / "reports").iterdir()
    assert [case.get("name") for case in ElementTree.parse(report).iter("testcase")] == ["test_core"]  # noqa: S314  ours


def test_phases_order_a_folder_and_a_failure_is_printed_before_the_next_test(run, tmp_path):
    early = "import pytest\n@pytest.mark.phase('idle')\ndef test_early(): 1 / 0\n"
    output = run(early, TEST_REPORTS=str(tmp_path / "reports")).stdout
    assert output.index("ZeroDivisionError") < output.index("::test_core")


@pytest.mark.long
def test_a_stack_whose_fixture_fails_is_stopped():
    stack = NativeStack("abandoned", base_port=free_base())
    try:
        with pytest.raises(ZeroDivisionError), lock_stack(stack, "TEST_STACK"):
            stack.up(patroni=False)
            raise ZeroDivisionError
        assert not stack.running
        assert stack.layout.log("order").exists()
    finally:
        stack.down(volumes=True)
