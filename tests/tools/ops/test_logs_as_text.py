"""`quicksand logs` prints text on a terminal, and leaves the JSON lines to a script."""

import json
import os
import pty
import subprocess
import sys
from contextlib import suppress

import pytest

from chassis.log_text import as_text

HEAD = {"time": "12:00", "level": "error", "service": "order", "event": "failed"}
LINE = json.dumps(HEAD | {"tries": 2, "why": "a b", "exception": "Traceback:\n  File x\nKeyError: 'é'"}) + "\n"
TEXT = "12:00 error   order: failed tries=2 why=\"a b\"\n    Traceback:\n      File x\n    KeyError: 'é'\n"
# Each process of the command takes a stack that has only a log for a running one.
SITE = """
from quicksand.runtimes.native import NativeStack
NativeStack.running = True
"""


@pytest.fixture
def logs(tmp_path):
    (tmp_path / "mine" / "logs").mkdir(parents=True)
    (tmp_path / "mine" / "logs" / "order.log").write_text(LINE)
    (tmp_path / "sitecustomize.py").write_text(SITE)
    env = os.environ | {"QUICKSAND_STATE": str(tmp_path), "PYTHONPATH": str(tmp_path), "RUNTIME": "native"}

    def run(*words, stdout=subprocess.PIPE):
        command = [sys.executable, "-m", "quicksand.ops.lifecycle", "logs", "--stack", "mine", *words]
        return subprocess.run(command, env=env, stdout=stdout, stderr=subprocess.PIPE, text=True, check=False)

    return run


def test_a_pipe_gets_json_unless_it_asks_for_text(logs):
    assert logs("order").stdout == LINE
    assert logs("order", "--format", "text").stdout == TEXT


def test_a_terminal_gets_text(logs):
    screen, terminal = pty.openpty()
    assert logs("order", stdout=terminal).returncode == 0
    os.close(terminal)
    shown = b""
    with suppress(OSError):  # a terminal's end
        while more := os.read(screen, 1000):
            shown += more
    os.close(screen)
    assert shown.decode().splitlines() == TEXT.splitlines()


def test_a_failure_keeps_its_message_and_status(logs):
    done = logs("nothing", "--format", "text")
    assert (done.returncode, done.stderr.count("there is no log of 'nothing'")) == (1, 1)


def test_the_prefix_of_a_runtime_stays():
    assert as_text(f"order-1  | {LINE}") == f"order-1  | {TEXT}"


@pytest.mark.parametrize("line", ["\n", "LOG: ready {1}\n", '{"level": "info"}\n', LINE[:40]])
def test_any_other_line_stays_as_it_is(line):
    assert as_text(line) == line


def test_control_characters_are_escaped():
    assert as_text(json.dumps(HEAD | {"event": "\x1b[2J\ud800"})).endswith("\\x1b[2J\\ud800\n")
