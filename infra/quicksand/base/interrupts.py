"""Ctrl-C and subprocesses."""

import signal


def ignores_ctrl_c() -> bool:
    """If so, a subprocess needs its own session: `docker` and `kubectl` install handlers, whatever they inherit."""
    return signal.getsignal(signal.SIGINT) == signal.SIG_IGN
