"""Forks a container's first process, so that a parent survives to report an out-of-memory kill of the command."""

import os
import signal
import sys

from quicksand.base import killed

FORWARDED = {signal.SIGHUP, signal.SIGINT, signal.SIGQUIT, signal.SIGTERM}


def continue_as_child(name: str) -> None:
    """Fork, and return in the child. The parent forwards signals, and exits with the child's status as a shell does."""
    awaited = {*FORWARDED, signal.SIGCHLD}
    before = signal.pthread_sigmask(signal.SIG_BLOCK, awaited)
    if not (child := os.fork()):
        signal.pthread_sigmask(signal.SIG_SETMASK, before)
        return
    while not (ended := os.waitpid(child, os.WNOHANG))[0]:
        received = signal.sigwaitinfo(awaited)
        # Forward only signals sent by a process (`si_code` <= 0). A terminal's Ctrl-C has already reached the child.
        if received.si_signo in FORWARDED and received.si_code <= 0:
            os.kill(child, received.si_signo)
    status = os.waitstatus_to_exitcode(ended[1])
    if status == killed.STATUS:
        print(killed.explained(name), file=sys.stderr)
    sys.exit(status if status >= 0 else 128 - status)
