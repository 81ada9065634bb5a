"""A command on a pseudo-terminal, as a person uses it."""

import os
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

CTRL_C = "\x03"


class Terminal:
    def __init__(self, process: subprocess.Popen[bytes], descriptor: int) -> None:
        self.process = process
        self._descriptor = descriptor
        self._unread = ""

    def type(self, keys: str) -> None:
        os.write(self._descriptor, keys.encode())

    def expect(self, text: str) -> str:
        """Wait for this text. Returns the output between the previous one and it."""
        while text not in self._unread:
            try:
                self._unread += os.read(self._descriptor, 4096).decode(errors="replace")
            except OSError:
                raise AssertionError(f"the command ended without {text!r}:\n{self._unread}") from None
        before, _, self._unread = self._unread.partition(text)
        return before


@contextmanager
def terminal(*command: str | Path) -> Iterator[Terminal]:
    ours, theirs = os.openpty()
    words = ["env", "--default-signal=INT,HUP", "TERM=xterm", "setsid", "--ctty", "--wait", *command]
    with subprocess.Popen(words, stdin=theirs, stdout=theirs, stderr=theirs) as process:
        os.close(theirs)
        try:
            yield Terminal(process, ours)
        finally:
            os.close(ours)  # a hangup, if it still runs
