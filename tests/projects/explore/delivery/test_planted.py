"""The bugs are real, whatever the search finds: scripted histories show them."""

import re
import shutil

import pytest

from explore.delivery import BUGS, HERE, build, planted
from outside.checkout import run

TESTS = "tests/test_histories.py"
PYTEST = (".venv/bin/python", "-m", "pytest", "-q")


@pytest.fixture(scope="module")
def project(tmp_path_factory):
    project = build(tmp_path_factory.mktemp("projects") / "delivery")
    shutil.copy(HERE / "histories.py", project / TESTS)
    return project


def test_the_correct_project_passes_every_history(project):
    assert f"{len(BUGS) + 2} passed" in run(project, *PYTEST, TESTS)


@pytest.mark.parametrize("bug", BUGS)
def test_a_bug_breaks_its_history_and_no_happy_path(project, bug):
    history = f"{TESTS}::test_history[{bug}]"
    with planted(project, bug):
        output = run(project, *PYTEST, f"{TESTS}::test_happy_path", history, status=1)
    assert f"FAILED {history}" in output, output
    assert "1 failed, 2 passed" in output, output
    violation = re.search(r"^E +\S*(Assertion|Violation)Error: (.*\n.*)", output, re.MULTILINE)
    assert violation, output
    print(f"{bug}: {violation[2]}")
