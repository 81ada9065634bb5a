"""A run during which the host stood still proves nothing. test_run.py suspends a real one."""

from itertools import chain, repeat
from types import SimpleNamespace

from quicksand.clients.history import Fault, stream
from quicksand.load import pauses, results
from quicksand.load.profiles import Gates
from quicksand.load.verdict import judge
from tools.load.kit import HOLDS, placed, run


def test_a_jump_of_the_wall_clock_is_a_pause_and_a_fault(tmp_path, monkeypatch):
    clock = chain([100.0], repeat(140.0))
    monkeypatch.setattr(pauses, "time", SimpleNamespace(time=lambda: next(clock)))
    with pauses.watching(tmp_path / "told.jsonl") as paused:
        pass
    assert paused == [40]
    assert [*stream(tmp_path / "told.jsonl")] == [Fault(at=100, name="the host stood still")]


def test_a_short_delay_is_no_pause(tmp_path, monkeypatch):
    clock = chain([100.0], repeat(103.0))
    monkeypatch.setattr(pauses, "time", SimpleNamespace(time=lambda: next(clock)))
    with pauses.watching(tmp_path / "told.jsonl") as paused:
        pass
    assert (paused, [*tmp_path.iterdir()]) == ([], [])


def test_a_pause_is_the_only_reason_given_for_late_users(tmp_path):
    found = run(tmp_path / "run", [placed(1)]) | {results.PAUSED: 40.2}
    found["generator"] |= {"lag_p95": 30, "dropped": 5}
    for gates in (Gates(), Gates(drops=True)):
        verdict = judge(gates, found, HOLDS)
        [doubt] = verdict.doubts
        assert (verdict.outcome, "stood still for 40 s" in doubt) == ("invalid", True)
