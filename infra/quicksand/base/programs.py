"""Runs another program to its end, and captures its output."""

import subprocess
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from quicksand.base.errors import StackError


class ProgramError(StackError):
    """A program has exited with an error. `stderr` is what it has written there, without surrounding whitespace."""

    def __init__(self, name: str, status: int, stderr: str) -> None:
        self.stderr = stderr.strip()
        super().__init__(f"{name} failed: {self.stderr or f'exit status {status}'}")


def run(
    command: Sequence[str | Path],
    *,
    name: str = "",
    stdin: str = "",
    check: bool = True,
    advice: str = "try again",
    **options: Any,
) -> subprocess.CompletedProcess[str]:
    """Run a program with the `options` of `subprocess.run`. Its input and output are UTF-8. Errors call it `name`.

    Raises `StackError` with `advice` if it cannot be started or times out. With `check`, raises `ProgramError` if it
    fails.
    """
    name, options = name or Path(command[0]).name, {"encoding": "utf-8", "errors": "replace", **options}
    try:
        done = subprocess.run(command, input=stdin, capture_output=True, check=False, **options)  # noqa: S603  no shell
    except subprocess.TimeoutExpired as error:
        raise StackError(f"{name} did not end within {error.timeout:.0f} s: {advice}") from None
    except OSError as error:
        raise StackError(f"{name} cannot be started ({error.strerror}): {advice}") from None
    if check and done.returncode:
        raise ProgramError(name, done.returncode, done.stderr)
    return done
