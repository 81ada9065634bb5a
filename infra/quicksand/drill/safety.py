"""Safeguards for commands that inject faults: a confirmation in production, and an undo that survives Ctrl-C."""

from collections.abc import Awaitable

from quicksand.cli import guard
from quicksand.load.interruption import run_cancelling_once
from quicksand.stack import Stack

UNDOING = "\nundoing the faults; Ctrl-\\ ends at once, and leaves them active"


def confirm_production(stack: Stack) -> None:
    """Ask for confirmation on a production stack.

    The `quicksand` command asks too, but `python -m` and some project commands do not go through that check.
    """
    if stack.in_production:
        guard.confirm(stack.name, "disturbs")


def run_to_undo[T](work: Awaitable[T]) -> T:
    """Run `work` like `asyncio.run`, but ignore a second Ctrl-C, which would cancel the undoing of the faults."""
    return run_cancelling_once(work, UNDOING)
