"""Starts and locks a stack for a pytest run. `TEST_STACK` sets the stack's name, and `KEEP_STACK=1` keeps it up."""

import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager

import pytest

from quicksand.base import programs
from quicksand.base.checkout import PYTHON
from quicksand.base.locks import try_lock
from quicksand.base.ports import Ports
from quicksand.runtimes.native import NativeStack, free_base

DRAIN_SECONDS = 60


@contextmanager
def lock_stack(stack: NativeStack, variable: str) -> Iterator[None]:
    """Lock the stack's name for this run. If another run holds it, exit pytest with advice to set `variable`.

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
    """Yield a native stack that `up` starts on free ports. After the block, the test fails if `verify` does."""
    keep = "KEEP_STACK" in os.environ
    stack = NativeStack(os.environ.get("TEST_STACK", default_name))
    with lock_stack(stack, "TEST_STACK"):
        if not keep:
            stack.down(volumes=True)  # remove a stack that an interrupted run or KEEP_STACK has left
        ports = stack.ports if stack.running else Ports(free_base())
        stack = NativeStack(stack.name, base_port=ports.base)
        try:
            up(stack, ports)
            yield stack
            _verify(stack)
        finally:
            if "COVERAGE_PROCESS_START" in os.environ:
                # Stop gracefully first: a process writes its coverage at exit, and `volumes=True` would kill it.
                stack.down()
            if not keep:
                stack.down(volumes=True)


def _verify(stack: NativeStack) -> None:
    command = [str(PYTHON), "-m", "quicksand.verify", "--stack", stack.name, "--wait", str(DRAIN_SECONDS)]
    done = programs.run(command, check=False)
    if done.returncode:
        pytest.fail(f"after this run's tests, verify fails:\n{done.stdout}{done.stderr}", pytrace=False)
