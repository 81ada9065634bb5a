"""A tool that is killed for memory cannot say so. Whoever has started it does."""

import signal
import subprocess
import sys

import pytest

from quicksand.base import killed
from quicksand.control_room.children import failure

CHILD = """
import os, signal, sys
from quicksand.cli.watching import continue_as_child
continue_as_child("verify")
"""


@pytest.mark.parametrize(
    ("end", "status", "words"),
    [("os.kill(os.getpid(), 9)", 137, "verify was killed"), ("sys.exit(1)", 1, ""), ("", 0, "")],
)
def test_the_container_keeps_the_status_and_explains_a_kill(end, status, words):
    done = subprocess.run([sys.executable, "-c", CHILD + end], capture_output=True, text=True, check=False)
    assert (done.returncode, done.stderr[: len("verify was killed")]) == (status, words)


def test_a_signal_to_the_container_reaches_the_command():
    # Not a handler: Python runs none for a signal that arrives just before a blocking call, until that call returns.
    waits = "signal.pthread_sigmask(signal.SIG_BLOCK, {15}); print(flush=True); signal.sigwait({15}); sys.exit(7)"
    with subprocess.Popen([sys.executable, "-c", CHILD + waits], stdout=subprocess.PIPE) as parent:
        parent.stdout.readline()
        parent.send_signal(signal.SIGTERM)
        assert parent.wait() == 7


@pytest.mark.parametrize(("events", "limit"), killed.FILES)
def test_the_limit_is_named_only_if_the_kernel_has_killed_for_it(tmp_path, events, limit):
    (tmp_path / "memory").mkdir()
    (tmp_path / limit).write_text(f"{512 << 20}\n")
    for kills in (0, 1):
        (tmp_path / events).write_text(f"oom_kill_disable 0\noom_kill {kills}\n")
        assert ("limit of 512 MiB" in killed.explained("verify", tmp_path)) == bool(kills)


def test_the_control_room_does_not_take_the_last_progress_line_for_the_reason():
    assert "was killed" in str(failure(b"waiting for rest: pending orders: 3\n", killed.STATUS))
