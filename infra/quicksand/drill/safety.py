"""What every command that injects faults does first and last: it asks in production, and finishes its undo."""

from collections.abc import Awaitable
from typing import TypeVar

from quicksand.cli import guard
from quicksand.load.interruption import run_cancelling_once
from quicksand.stack import Stack

T = TypeVar("T")

UNDOING = "\nundoing the faults; Ctrl-\\ ends at once, and leaves them active"


def confirm_production(stack: Stack) -> None:
    """The dispatcher's guard, for `python -m` and for a project's command that declares no impact."""
    if stack.in_production:
        guard.confirm(stack.name, "disturbs")


def run_to_undo(work: Awaitable[T]) -> T:
    """As `asyncio.run`, but only the first Ctrl-C counts: a second one would cancel the undo."""
    return run_cancelling_once(work, UNDOING)
