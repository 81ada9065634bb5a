"""When `autoscale` takes a step, and when it does not. tests/runtimes/docker_compose/live has it in a surge."""

from dataclasses import replace
from typing import Any

import pytest

from chassis.data.database import POOLS, RESERVE_CONNECTIONS
from chassis.data.settings import DatabaseSettings
from quicksand.base.checkout import INFRA
from quicksand.base.errors import StackError
from quicksand.dev.generate.sizing import SIZES
from quicksand.ops.autoscale import engines
from quicksand.ops.autoscale.__main__ import EDGE_SLOTS, parse
from quicksand.ops.autoscale.decision import Backlog, Decision, Policy, Reading, decide, has_spare_capacity
from quicksand.ops.autoscale.readings import Count, room
from quicksand.runtimes import native

POLICY = Policy(min_instances=1, max_instances=3, backlog_seconds=5, pause_seconds=30, calm_seconds=300)
QUIET = Reading(instances=2, ready=2, events=Backlog(), effects=Backlog(), busy=0.1, impaired=False, room=1)
LONG = Backlog(waiting=200, done_per_second=20)


def decided(since_step: float = 60, calm_for: float = 0, **changes: Any) -> Decision:
    return decide(POLICY, replace(QUIET, **changes), since_step_seconds=since_step, calm_for_seconds=calm_for)


@pytest.mark.parametrize("work", ["events", "effects"])
def test_a_backlog_that_would_take_too_long_gets_an_instance(work: str) -> None:
    long: dict[str, Any] = {work: LONG}
    assert decided(**long) == (1, "its backlog would take 10 s")


@pytest.mark.parametrize(
    ("changes", "reason"),
    [
        ({"effects": Backlog(200, 50)}, ""),
        ({"effects": Backlog(3, 0.1)}, ""),
        ({"since_step": 29}, ""),
        ({"effects": Backlog(200, 0), "events": Backlog(200, 20)}, "waits for a repair"),
        ({"impaired": True}, "waits for a repair"),
        ({"ready": 1}, "not all of them are ready"),
        ({"instances": 3, "ready": 3}, "at most 3"),
        ({"room": 0}, "max_connections"),
    ],
)
def test_none_is_added_that_would_not_help_or_may_not_run(changes: dict[str, Any], reason: str) -> None:
    decision = decided(**{"effects": LONG, **changes})
    assert decision.step == 0
    assert reason in decision.reason


def test_an_instance_goes_after_a_calm_time_but_never_the_last_one() -> None:
    assert decided(calm_for=299).step == 0
    assert decided(calm_for=300).step == -1
    assert decided(calm_for=300, ready=1).step == 0
    assert decided(calm_for=300, instances=1, ready=1).step == 0


@pytest.mark.parametrize("changes", [{"busy": 0.9}, {"impaired": True}, {"events": Backlog(60, 20)}])
def test_it_is_not_calm_while_the_instance_is_needed(changes: dict[str, Any]) -> None:
    assert has_spare_capacity(POLICY, QUIET)
    assert not has_spare_capacity(POLICY, replace(QUIET, **changes))


def test_a_number_outside_the_bounds_is_brought_back() -> None:
    assert decided(instances=4, ready=4, effects=LONG).step == -1
    assert decide(replace(POLICY, min_instances=3), QUIET, since_step_seconds=60, calm_for_seconds=0).step == 1


@pytest.mark.parametrize(("orders", "own_limit", "more"), [(1, 260, 5), (5, 260, 1), (6, 260, 0), (1, 70, 1)])
def test_all_services_share_the_servers_connections(orders: int, own_limit: int, more: int) -> None:
    counts = {"order": Count(orders, orders), "payment": Count(1, 1)}
    assert room("payment", counts, {"order": 31, "payment": 31}, {"order": 260, "payment": own_limit}) == more


def test_the_smallest_server_has_connections_for_the_instances_that_it_is_sized_for() -> None:
    needs = len(POOLS) * DatabaseSettings.model_fields["pool_size"].default + RESERVE_CONNECTIONS + 1
    instances, limit = SIZES[0]
    assert room("order", {"order": Count(1, 1)}, {"order": needs}, {"order": limit}) == instances - 1


def test_plain_processes_are_refused() -> None:
    with pytest.raises(StackError, match="autoscale needs Compose, Swarm or Kubernetes"):
        engines.for_stack(native.NativeStack("plain"), print)


@pytest.mark.parametrize(
    ("words", "sentence"),
    [
        ("paymnet", "there is no service 'paymnet'"),
        ("--min 0", "--min and --max"),
        ("--min 3 --max 2", "--min and --max"),
        ("--max 11", "--min and --max"),
        ("--calm nan", "argument --calm: 'nan' is not a duration"),
    ],
)
def test_a_mistake_is_one_sentence(words: str, sentence: str, capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit):
        parse(words.split())
    (line,) = capsys.readouterr().err.splitlines()
    assert line.startswith(sentence)


def test_the_edge_finds_as_many_instances_as_may_run() -> None:
    assert f"server-template order- {EDGE_SLOTS} " in (INFRA / "edge" / "compose.cfg").read_text()
