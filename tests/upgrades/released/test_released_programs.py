"""Programs that are right on a release stay right. `make compatibility` compares names, and cannot see that.

Each file in `programs` is a service that checks itself. Its docstring names the first release on which it is right.
"""

import os
import re
import subprocess
from pathlib import Path

import pytest

from quicksand.base.checkout import PYTHON
from repo_tools.compatibility.release import RELEASES

PROGRAMS = sorted(Path(__file__).with_name("programs").glob("*.py"))
COMMITS = {"1.2.0": "d407c4c", "1.3.0": "9fb675e"}


def first_release(program):
    commit = COMMITS[re.match(r'"""Since ([\d.]+):', program.read_text())[1]]
    return next(each for each in RELEASES if each.commit.startswith(commit))


def assert_right(program, database_address, directory, path=""):
    variables = os.environ | {"TEST_DATABASE_URL": database_address, "TMPDIR": str(directory), "PYTHONPATH": path}
    done = subprocess.run([PYTHON, program], env=variables, capture_output=True, text=True, check=False, timeout=200)
    assert "the program is right" in done.stdout, done.stdout + done.stderr


@pytest.mark.slow
@pytest.mark.parametrize("program", PROGRAMS, ids=lambda each: each.stem)
def test_a_program_is_right_today(program, database_address, tmp_path):
    assert_right(program, database_address, tmp_path)


@pytest.mark.long
@pytest.mark.upgrade
@pytest.mark.parametrize(
    ("program", "release"),
    [pytest.param(each, first_release(each), id=each.stem) for each in PROGRAMS],
    indirect=["release"],
)
def test_a_program_was_right_on_its_release(program, release, database_address, tmp_path):
    assert_right(program, database_address, tmp_path, release.code("chassis"))
