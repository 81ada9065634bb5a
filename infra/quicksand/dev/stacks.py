"""Stacks for a pytest run. `TEST_STACK` names one, and `KEEP_STACK=1` leaves it running for the next run."""

import os
import subprocess
from collections.abc import Callable, Iterator
from contextlib import contextmanager

import pytest

from quicksand.base.checkout import PYTHON
from quicksand.base.locks import try_lock
from quicksand.base.ports import Ports
from quicksand.runtimes.native import NativeStack, free_base

DRAIN_SECONDS = 60


@contextmanager
def alone(stack: NativeStack, variable: str) -> Iterator[None]:
    """Holds a lock on the stack's name. If another run has it, the run ends with a sentence that names the variable.

    If the block raises, as after a failed `up`, the stack is stopped so that it cannot slow later tests. Its logs stay.
    """
    states = stack.layout.root.parent
    states.mkdir(parents=True, exist_ok=True)
    with try_lock(states / f".{stack.name}.suite") as held:
        if not held:
            pytest.exit(
                f"another test run uses the stack '{stack.name}': wait for it, or set {variable} to another name"
            )
        try:
            yield
        except BaseException:
            if "KEEP_STACK" not in os.environ and stack.running:
                stack.down()
            raise


@contextmanager
def verified_stack(default_name: str, up: Callable[[NativeStack, Ports], object]) -> Iterator[NativeStack]:
    """A native stack on free ports, which `up` starts. After the block, the test fails if `verify` does."""
    keep = "KEEP_STACK" in os.environ
    stack = NativeStack(os.environ.get("TEST_STACK", default_name))
    with alone(stack, "TEST_STACK"):
        if not keep:
            stack.down(volumes=True)  # what a run that was broken off, or one that kept it, has left
        ports = stack.ports if stack.running else Ports(free_base())
        stack = NativeStack(stack.name, base_port=ports.base)
        try:
            up(stack, ports)
            yield stack
            _verify(stack)
        finally:
            if "COVERAGE_PROCESS_START" in os.environ:
                stack.down()  # a process writes its coverage at its exit, and `volumes` kills it
            if not keep:
                stack.down(volumes=True)


def _verify(stack: NativeStack) -> None:
    command = [str(PYTHON), "-m", "quicksand.verify", "--stack", stack.name, "--wait", str(DRAIN_SECONDS)]
    done = subprocess.run(command, capture_output=True, text=True, check=False)  # noqa: S603  our own command
    if done.returncode:
        pytest.fail(f"after this run's tests, verify fails:\n{done.stdout}{done.stderr}", pytrace=False)
