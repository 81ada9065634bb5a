"""Error messages name the command `quicksand`. These hints tell users of make or the `tools` container what to type."""

import os
import shlex
import sys
from collections.abc import Iterator
from contextlib import contextmanager

from quicksand.base.checkout import PYTHON
from quicksand.base.errors import StackError
from quicksand.base.parser import EXIT_CANNOT_RUN, FORWARDED, UsageError

PROGRAM, CONTAINER = "quicksand", "docker compose run --rm tools"
# What to type on the host for the commands that cannot run in the container.
BESIDE_CONTAINER = {"up": "docker compose up --wait", "status": "docker compose ps", "logs": "docker compose logs"}
BESIDE_CONTAINER["explore"] = "docker compose run --rm --build explore-sagas"
WITH_DOCKER = f"hint: for `quicksand COMMAND`, type `{CONTAINER} COMMAND`, or `docker compose up --wait`, `ps`, `logs`"
BY_MAKE = "QUICKSAND_MAKE"  # the Makefile sets this variable
FAILED = (1, EXIT_CANNOT_RUN)


def for_container() -> str:
    """Return a hint for a user with Docker alone. One whose `quicksand` has started the container needs none."""
    return "" if os.environ.get(FORWARDED) else WITH_DOCKER


def for_make() -> str:
    """Return a hint if make started this process and `quicksand` is not on the PATH. Child processes print no hint."""
    if not os.environ.pop(BY_MAKE, ""):
        return ""
    from shutil import which  # noqa: PLC0415  only needed under make

    return "" if which(PROGRAM) else f"hint: the command `quicksand` is {shlex.quote(str(PYTHON.with_name(PROGRAM)))}"


@contextmanager
def shown_on_exit(hint: str, *, always: bool = False) -> Iterator[None]:
    """Print the hint to standard error if the block fails; with `always`, also if it succeeds."""
    if not hint:
        yield
        return
    try:
        yield
    except UsageError:  # the message already names the command as the user typed it
        raise
    except StackError as error:
        raise StackError(f"{error}\n{hint}") from None
    except SystemExit as exit_error:
        if isinstance(exit_error.code, str):
            sys.exit(f"{exit_error.code}\n{hint}")
        if exit_error.code in FAILED or (always and not exit_error.code):
            _print_hint(hint)
        raise
    if always:
        _print_hint(hint)


def _print_hint(hint: str) -> None:
    sys.stdout.flush()
    print(hint, file=sys.stderr)
