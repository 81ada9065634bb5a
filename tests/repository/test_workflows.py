"""The GitHub workflows have no mistake that actionlint or ShellCheck knows."""

import subprocess

import pytest

from outside.conda import program
from quicksand.base.checkout import CHECKOUT


@pytest.mark.slow
def test_the_workflows_pass_actionlint():
    workflows = sorted(CHECKOUT.glob(".github/workflows/*.yml"))
    assert workflows
    command = [
        program("actionlint", "1.7.12"),
        f"-shellcheck={program('shellcheck', '0.11.0')}",
        "-pyflakes=",
        *workflows,
    ]
    done = subprocess.run(command, cwd=CHECKOUT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
