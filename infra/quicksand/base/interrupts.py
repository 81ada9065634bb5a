"""Keeps Ctrl-C away from subprocesses while this process ignores it."""

import signal


def ignores_ctrl_c() -> bool:
    """Whether this process ignores SIGINT.

    If so, start `docker` and `kubectl` in a new session. They install their own signal handlers, so Ctrl-C would
    otherwise still stop them.
    """
    return signal.getsignal(signal.SIGINT) == signal.SIG_IGN
