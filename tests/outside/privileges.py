"""What only root may do. A test that needs it is marked `slow`, so that `make test` passes for every user."""

import os
import subprocess

import pytest


def require_root(purpose: str, *probe: str) -> None:
    """Fail the test with one sentence unless this process is root and may run the command `probe`."""
    advice = f"this test {purpose}: run it as root, on a host or in a privileged container, after make dev"
    if os.geteuid() != 0:
        pytest.fail(advice, pytrace=False)
    done = subprocess.run(["env", *probe], capture_output=True, text=True, check=False)
    if done.returncode:
        pytest.fail(f"{advice} ({done.stderr.strip()})", pytrace=False)
