"""What needs a whole process: each file in `programs` is a service that checks one documented behaviour of itself."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

PROGRAMS = sorted(Path(__file__).with_name("programs").glob("*.py"))


@pytest.mark.slow
@pytest.mark.parametrize("program", PROGRAMS, ids=lambda each: each.stem)
def test_a_program_is_right(program, database_address, tmp_path):
    variables = os.environ | {"TEST_DATABASE_URL": database_address, "TMPDIR": str(tmp_path)}
    command = [sys.executable, program]
    done = subprocess.run(command, env=variables, capture_output=True, text=True, check=False, timeout=200)
    assert "the program is right" in done.stdout, done.stdout + done.stderr
