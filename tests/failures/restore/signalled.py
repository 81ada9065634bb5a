"""`quicksand restore --in-place` as a terminal's foreground job, which gets signals at the steps that it announces."""

import os
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager

from quicksand.base.checkout import PYTHON
from quicksand.stack import Stack


class Job:
    def __init__(self, process: subprocess.Popen[str]) -> None:
        self.process = process

    def reach(self, step: str) -> None:
        """Read its output up to the line that begins with this."""
        for line in self.process.stdout:
            print(line, end="")
            if line.startswith(step):
                return
        raise AssertionError(f"it has ended before '{step}'")

    def send(self, number: int) -> None:
        """To its subprocesses, too, as a terminal does."""
        os.killpg(self.process.pid, number)

    def end(self) -> tuple[int, str]:
        """Its exit status, and its last line."""
        print(said := self.process.stdout.read())
        return self.process.wait(), said.splitlines()[-1]


@contextmanager
def restoring(stack: Stack, moment: str) -> Iterator[Job]:
    restore = ["restore", "--stack", stack.name, "--to", moment, "--in-place", "--confirm", stack.name]
    command = ["env", "--default-signal", PYTHON.with_name("quicksand"), *restore]
    output = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "text": True}
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, start_new_session=True, **output) as process:
        try:
            yield Job(process)
        finally:
            process.kill()
