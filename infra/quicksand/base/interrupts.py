"""Keeps Ctrl-C away from subprocesses."""

import signal
import subprocess
from typing import Any

DETACHED: dict[str, Any] = {  # `Popen` options that keep the terminal's signals from the child
    "start_new_session": True,
    "creationflags": getattr(subprocess, "CREATE_NEW_PROCESS_GROUP", 0),  # the equivalent on Windows
}


def ignores_ctrl_c() -> bool:
    """Whether this process ignores SIGINT.

    If so, start `docker` and `kubectl` in a new session. They install their own signal handlers, so Ctrl-C would
    otherwise still stop them.
    """
    return signal.getsignal(signal.SIGINT) == signal.SIG_IGN
