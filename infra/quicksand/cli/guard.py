"""Guards a stack against a command: asks before test data or faults in production, and holds the stack's lock."""

import argparse
import os
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress

from quicksand.base import login
from quicksand.base.errors import StackError
from quicksand.cli.table import GUARDED, Command

_confirmed: set[str] = set()  # the stacks already confirmed, so that a command asks only once


def before(impact: str, arguments: Sequence[str]) -> None:
    """Call `confirm` if the command targets a production stack, and its `impact` (from commands.toml) is risky."""
    if impact in GUARDED and not {"--help", "-h"} & {*arguments} and (name := _production_stack(arguments)):
        confirm(name, impact)


@contextmanager
def locked(command: Command, arguments: Sequence[str]) -> Iterator[None]:
    """Share the stack's lock during the block, if the command needs it. Raises `StackError` during an operation."""
    stack = None
    if command.shares_lock and not {"--help", "-h"} & {*arguments}:
        from quicksand.runtimes import select  # noqa: PLC0415  `--help` must work without libraries
        from quicksand.stack import lock  # noqa: PLC0415  likewise

        name = _stack_name([*command.runs.split(), *arguments])
        with suppress(StackError):  # the command reports a wrong name or runtime itself
            stack = select.implementation(select.for_down(name))(name)  # finds a stack that an upgrade has stopped, too
    if stack is None:
        yield
        return
    with lock.held(stack):
        before, os.environ[lock.INHERITED] = os.environ.get(lock.INHERITED, ""), stack.name
        try:
            yield
        finally:
            os.environ[lock.INHERITED] = before


def confirm(stack: str, impact: str) -> None:
    """Raise `StackError` unless the user types the stack's name at a terminal, or CONFIRM has it."""
    if os.environ.get("CONFIRM") == stack or stack in _confirmed:
        return
    risk, outcome = GUARDED[impact]
    warning = f"'{stack}' is in production: {risk}"
    if not (sys.stdin and sys.stdin.isatty()):
        raise StackError(f"{warning}; {outcome}: to run it without a terminal, set CONFIRM={stack}")
    if _ask(f"{warning}. To continue, type {stack}: ") != stack:
        raise StackError(f"{outcome}: type the stack's name, or set CONFIRM={stack}")
    _confirmed.add(stack)


def _ask(prompt: str) -> str:
    print(prompt, end="", file=sys.stderr, flush=True)  # prompt on stderr, because stdout may go to a file
    with suppress(EOFError, KeyboardInterrupt):
        return input("").strip()
    return ""


def _stack_name(arguments: Sequence[str]) -> str:
    """Return the name of the stack that the command line selects, and export its `--runtime`."""
    from quicksand.runtimes import select  # noqa: PLC0415  `--help` must work without libraries
    from quicksand.stack import remembered  # noqa: PLC0415  likewise

    parser = argparse.ArgumentParser(add_help=False)
    for option in ("--stack", "--runtime"):
        parser.add_argument(option, nargs="?")
    given, _ = parser.parse_known_args(arguments)
    if given.runtime in select.RUNTIMES:
        os.environ["RUNTIME"] = given.runtime
    return given.stack or remembered.name_or_default()


def _production_stack(arguments: Sequence[str]) -> str | None:
    from quicksand.runtimes import select  # noqa: PLC0415  `--help` must work without libraries

    name = _stack_name(arguments)
    try:
        stack = select.running(name)
    except StackError:  # the stack is not running here: the command may start it, or the stack is remote
        return name if login.is_production() else None
    return name if stack.in_production else None
