"""Keeps Ctrl-C away from subprocesses while this process ignores it."""

import signal


def ignores_ctrl_c() -> bool:
    """Whether SIGINT is ignored. If so, give `docker` and `kubectl` a new session: they reinstall handlers."""
    return signal.getsignal(signal.SIGINT) == signal.SIG_IGN
