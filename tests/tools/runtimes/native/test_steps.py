"""Doing things side by side: each after those it follows, and one failure ends them all."""

import threading
from concurrent.futures import wait
from itertools import count
from pathlib import Path

import pytest

from quicksand.base.services import SERVICES
from quicksand.runtimes.native import components, starting
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan
from quicksand.runtimes.native.starting import Start
from quicksand.runtimes.native.steps import Step, run_all


def test_a_step_runs_after_those_it_follows() -> None:
    done: list[str] = []
    steps = [
        Step("c", "", lambda _: done.append("c"), ("b",)),
        Step("b", "", lambda _: done.append("b"), ("a",)),
        Step("a", "", lambda _: done.append("a")),
    ]
    run_all(steps, lambda _: None)
    assert done == ["a", "b", "c"]


def test_steps_that_follow_nobody_run_side_by_side() -> None:
    both = threading.Barrier(2, timeout=10)

    def meet(_: threading.Event) -> None:
        both.wait()

    run_all([Step("a", "", meet), Step("b", "", meet)], lambda _: None)


def test_every_step_is_reported_with_what_it_waited_for() -> None:
    lines: list[str] = []
    run_all([Step("redis", "answers PING", lambda _: None)], lines.append)
    assert [line.split()[:3] for line in lines] == [["redis", "answers", "PING"]]


def test_a_slow_step_is_reported_once_and_when_it_ends(monkeypatch: pytest.MonkeyPatch) -> None:
    lines: list[str] = []
    released, polls = threading.Event(), count()

    def poll(futures, _seconds, until):
        if next(polls) < 5:
            return set(), futures
        released.set()
        return wait(futures, None, until)

    monkeypatch.setattr("quicksand.runtimes.native.steps.wait", poll)
    run_all([Step("redis", "responds", lambda _: released.wait())], lines.append)
    assert ["waiting" in line for line in lines] == [True, False]


def test_a_failure_reaches_the_caller_and_stops_the_others() -> None:
    done: list[str] = []

    def fail(_: threading.Event) -> None:
        raise ValueError("no")

    steps = [
        Step("bad", "", fail),
        Step("after", "", lambda _: done.append("after"), ("bad",)),
        Step("beside", "", lambda failed: done.append("told") if failed.wait(10) else None),
    ]
    with pytest.raises(ValueError, match="no"):
        run_all(steps, lambda _: None)
    assert done == ["told"]


def test_a_report_that_fails_does_not_hang() -> None:
    def broken(_: str) -> None:
        raise BrokenPipeError

    with pytest.raises(BrokenPipeError):
        run_all([Step("a", "", lambda _: None), Step("b", "", lambda _: None, ("a",))], broken)


def test_a_running_stack_binds_a_services_queues_before_its_migration():
    layout, plan = Layout(Path("/stack")), Plan(9000, patroni=False)
    steps = Start(layout, plan, components.programs(layout, plan), running=True).steps()

    assert {step.name for step in steps if "topology" in step.after} >= {f"migrate-{name}" for name in SERVICES}


def test_only_some_services_start_at_once(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(starting, "STARTING_AT_ONCE", 2)
    layout, plan = Layout(tmp_path), Plan(8080, patroni=False)
    steps = Start(layout, plan, components.programs(layout, plan), was_up=True, has_same_contracts=True).steps()
    waiting = {step.name for step in steps if "order" in step.after}
    assert waiting == {"migrate-notification", "notification-process", "notification", "edge"}
