"""The demo's progress while the stack starts."""

import sys

import pytest

from quicksand.demo.status import CLEAR, status_line

MESSAGES = ["native", "  redis    responds", "warning: two lines\n  of advice", f"  edge {'x' * 500}"]


@pytest.mark.parametrize(("terminal", "kept"), [(True, MESSAGES[::2]), (False, MESSAGES)])
def test_only_a_terminal_overwrites_the_steps(capsys, monkeypatch, terminal, kept):
    monkeypatch.setattr(sys.stdout, "isatty", lambda: terminal)
    with status_line() as report:
        for message in MESSAGES:
            report(message)
    written = capsys.readouterr().out
    assert "redis" in written
    assert "\n".join(line.rpartition(CLEAR)[2] for line in written.split("\n")) == "\n".join([*kept, ""])
