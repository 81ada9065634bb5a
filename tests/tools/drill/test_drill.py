"""Drills say what will be seen, and fail where it is not; whatever happens, their fault is undone."""

import json
import os
import re
import shutil
import signal
import sys
import time
import urllib.request
from collections.abc import Callable, Iterator
from math import inf
from pathlib import Path
from threading import Thread
from types import SimpleNamespace
from typing import Any

import pytest
import yaml

from oncall.incidents import INCIDENTS
from outside import promql, rules
from quicksand.base.services import SERVICES
from quicksand.drill import files, pictures, published, results
from quicksand.drill.__main__ import main
from quicksand.drill.chaos import OTHERS, kinds, schedule
from quicksand.drill.declared import Drill, chosen, drills
from quicksand.drill.faults import resolve_targets
from quicksand.drill.recovery import longest_pause
from quicksand.drill.results import Result, check_completion, check_minimum
from quicksand.drill.running import gates
from quicksand.load.results import ACCEPTED, OFFERED
from quicksand.load.runs import RUNS, exclusive_run
from quicksand.load.verdict import judge
from quicksand.runtimes import compose
from quicksand.runtimes.native import NativeStack
from quicksand.runtimes.native.supervisor import Supervisor
from quicksand.stack import StackError
from quicksand.verify.checks import run as verify

RECORDED = {"queue:messages_ready:partition"}
PART = re.compile(r"_(bucket|sum|count)$")  # of a histogram
NAME = "test-drill"
PATIENCE_SECONDS = 60.0
# No drill fires these, for the reason that is given.
NOT_FIRED = {
    "BackupBehind",  # takes a day, or four minutes with a broken store
    "ChargeOverRefunded",  # lasts a day; tests/shop/gateways/test_disputes.py causes an excess
    "ChargesRejected",  # the load test sends no invalid charges
    "DatabaseDiskLow",  # the nodes may share the disk with the whole host
    "DeadLetters",  # takes two faults at once: a service that is away, and events that the broker gives up
    "DisputesUnknown",  # the simulator reports disputes
    "EffectsGivenUp",  # charge-hangs fires it, but does not wait the two minutes until it ends
    "EmailsFailing",  # so many failed emails break invariant 5, which no drill may
    "ErasurePending",  # takes a day
    "MonitoringWritesFailing",  # takes a compaction or a snapshot, which are 15 minutes or more apart
    "PoolExhausted",  # needs a wrong setting, as a pool has more connections than commands may use at once
    "RelayHung",  # needs a defect in our own relay
    "RepeatRejected",  # the shop's publishers repeat a request only unchanged
    "SidecarRestored",  # the shop has no sidecar; tests/projects/sidecar/test_year.py restores one
    "SnapshotHeld",  # takes five minutes; tests/failures/oncall/test_symptoms.py holds a snapshot for one
    "TimersOverdue",  # the shop has no timers; tests/projects/scaffold/test_timers.py lets one fail
    "TokenIssuerDown",  # the default stack has no issuer
}
PASSED = {"started_at": 0, "symptom": 4.0, "alerts": 50.0, "resolved": 60.0, "recovery": 3.0}
FIRED_BY_TESTS = {
    "InvariantViolated",  # tests/failures/campaign: no drill may break an invariant
    *(incident.alert for incident in INCIDENTS),  # tests/failures/oncall: what nobody expects from the list of drills
}
Call = Callable[..., tuple[object, str]]


@pytest.fixture
def drill(monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]) -> Iterator[Call]:
    """`python -m quicksand.drill ...` in this process: its exit status and what it said."""

    def call(*words: str) -> tuple[object, str]:
        monkeypatch.setattr(sys, "argv", ["drill", *words])
        with pytest.raises(SystemExit) as ended:
            main()
        return ended.value.code, "".join(capfd.readouterr())

    before = {number: signal.getsignal(number) for number in (signal.SIGINT, signal.SIGTERM)}
    yield call
    for number, handler in before.items():
        signal.signal(number, handler)


@pytest.mark.parametrize("found", drills().values(), ids=drills())
def test_a_drill_names_a_panel_and_alerts_and_metrics_that_there_are(found: Drill) -> None:
    found.symptom.shown()
    known = {f"{rule['alert']} (lab)" if "set" in rule["labels"] else rule["alert"] for rule in alerts()}
    assert found.alert_names <= known
    queries = [found.symptom.query, *([found.switch.query] if found.switch else [])]
    read = {PART.sub("", name) for query in queries for name in promql.names(query)}
    assert read <= promql.known() | RECORDED


def test_a_symptoms_panel_shows_a_metric_of_its_query() -> None:
    def metrics(*queries: str) -> set[str]:
        return {PART.sub("", name) for query in queries for name in promql.names(query)}

    def is_shown(drill: Drill) -> bool:
        queries = drill.symptom.shown()[1].queries
        shown = metrics(queries) if isinstance(queries, str) else metrics(*queries.values())
        return bool(metrics(drill.symptom.query) & shown)

    by_their_effect = {"broker-full", "cards-declined", "table-locked"}  # memory; compensations; errors at the edge
    assert {name for name, drill in drills().items() if not is_shown(drill)} == by_their_effect


def test_every_alert_is_fired_by_a_drill_or_is_known_not_to_be() -> None:
    fired = {name.partition(" ")[0] for found in drills().values() for name in found.alert_names}
    assert {rule["alert"] for rule in alerts()} - fired - FIRED_BY_TESTS == NOT_FIRED


def alerts() -> list[dict[str, Any]]:
    """The rules that can call somebody."""
    return [rule for rule in rules.read() if "alert" in rule and rule["alert"] != "Watchdog"]


@pytest.mark.parametrize(
    ("seen", "sentence"),
    [
        ({"symptom": inf}, "its symptom is seen: never"),
        ({"alerts": inf, "missing_alerts": ["EffectsStalled"]}, "its alerts fire (EffectsStalled): never"),
        ({"resolved": inf}, "its alerts end: never"),
        ({"recovery": 30.1}, "the system recovers: after 30.1 s"),
    ],
)
def test_each_expectation_that_is_not_met_fails_the_drill(seen: dict[str, object], sentence: str) -> None:
    checks = {words: judged(**(PASSED | more)) for words, more in (("good", {}), ("bad", seen))}
    assert checks == {"good": ("passed", []), "bad": ("failed", [f"provider-down: {sentence}"])}


def judged(**seen: object) -> tuple[str, list[str]]:
    """The verdict on a run beside which this was seen, and what failed."""
    checks = Result(**seen).checks(drills()["provider-down"])
    calm = {"generator": {"dropped": 0}, "requests": 1, OFFERED: 1, "alerts": [], "faults": [], "lost_reads": 0}
    calm |= {ACCEPTED: 1, "outcomes": {"confirmed": 1}, "system": {"cpu": {}, "seconds": 1, "cores": 2}}
    rest = {"successful_ends": (), "errors": 0.0, "backlog_seconds": 1.0, "beside": [vars(check) for check in checks]}
    verdict = judge(gates(), calm | rest, {"invariants": []})
    return verdict.outcome, [f"{check.name}: {check.found}" for check in verdict.checks if not check.ok]


def test_the_longest_pause_in_accepted_orders_counts_from_the_fault() -> None:
    accepted = [1.0, 90.0, 107.0, 102.5, 107.5]  # UNIX times, in the order in which several processes write them
    assert longest_pause(accepted, since=100.0) == 4.5
    assert longest_pause(accepted, since=107.0) == 0.5


def test_chaos_is_the_same_for_the_same_seed_and_has_every_kind_in_it() -> None:
    known = kinds({service: [service, f"{service}-2"] for service in SERVICES}, OTHERS)
    one, same, other = (schedule(seed, known) for seed in ("1", "1", "2"))
    drawn = [next(one) for _ in known]
    assert drawn == [next(same) for _ in known]
    assert drawn != [next(other) for _ in known]
    assert {strikes[0].kind for strikes in drawn} == set(known)


@pytest.mark.parametrize(
    ("words", "sentence"),
    [
        (("run", "storm"), "there is no drill 'storm': choose one of answers-lost"),
        (("run", "provider-down", "--stack", "never-was"), "'never-was' does not run: start it with"),
        (("run", "provider-down", "--rate", "0"), "'0' is not a number above 0"),
        (("chaos", "--scenario", "storm"), "there is no scenario 'storm': choose one of confirmations"),
        (("isolation", "storm"), "the isolation table has no row 'storm'"),
        (("pictures", "never-was"), "never-was has no drills to draw"),
        (("without", "order-killed"), "no setting switches off the pattern of 'order-killed': choose"),
    ],
)
def test_what_cannot_be_done_is_refused_in_a_sentence(words, sentence, drill, tmp_path, monkeypatch):
    monkeypatch.setattr("quicksand.load.runs.RUNS", tmp_path)  # parallel tests write to the checkout's
    monkeypatch.setattr("quicksand.drill.__main__.RUNS", tmp_path)
    status, said = drill(*words)
    assert (status, sentence in said) == (2, True), said
    assert list(tmp_path.iterdir()) == []


def test_down_means_gone_unless_there_is_such_a_drill() -> None:
    assert [found.name for found in chosen(["broker-down", "provider-down"])] == ["broker-gone", "provider-down"]


def test_a_file_amends_the_kits_drill_and_a_complete_one_replaces_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    declare(tmp_path, monkeypatch, fault={"action": "stop", "targets": ["redis"]})
    (tmp_path / f"{NAME}.yml").rename(tmp_path / "redis-gone.yml")
    (tmp_path / "event-poisoned.yml").write_text("roles: {subscriber: notification}\nrecovery: 7")
    replaced, amended, untouched = chosen(["redis-gone", "event-poisoned", "handler-hangs"])
    assert (replaced.title, replaced.alerts) == ("test", ())
    assert (amended.recovery, amended.alerts) == (7, ("EventsFailing",))
    assert str(amended.fault) == "notification: bug 'sql' in order.confirmed.v1 of one order"
    assert str(untouched.fault) == "payment: bug 'hang' in order.placed.v1 of one order"


@pytest.mark.parametrize(
    ("text", "sentence"),
    [
        ("roles: {subscriber: shipping}", r"poisoned\.yml: roles\.subscriber: there is no service 'shipping'"),
        ("roles: {event: order.lost.v1}", "a service must consume order.lost.v1 from order"),
        ("recovry: 3", r"poisoned\.yml: recovry: unknown field"),
    ],
)
def test_a_wrong_amendment_is_named(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, text: str, sentence: str) -> None:
    monkeypatch.setattr(files, "OWN", tmp_path)
    (tmp_path / "event-poisoned.yml").write_text(text)
    with pytest.raises(StackError, match=sentence):
        drills()


def test_a_services_pattern_hits_no_service_with_a_longer_name() -> None:
    stack = SimpleNamespace(names=lambda: ["order", "order-2", "orderbook"])
    assert resolve_targets(stack, ["order*"]) == ["order", "order-2"]


def test_a_clock_that_a_container_cannot_have_is_refused() -> None:
    with pytest.raises(StackError, match="use RUNTIME=native"):
        drills()["clock-off"].fault.check(compose.ComposeStack("contained"))


def test_one_drill_at_a_time_and_none_on_what_is_not_there(
    stack: NativeStack, drill: Call, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with exclusive_run(stack.name):
        status, said = drill("run", "payment-killed", "--stack", stack.name)
    assert (status, "is running" in said) == (2, True), said
    declare(tmp_path, monkeypatch, fault={"action": "kill", "targets": ["shipping"]})
    status, said = drill("run", NAME, "--stack", stack.name)
    assert (status, f"'{stack.name}' has no component 'shipping'" in said) == (2, True), said


@pytest.mark.long
def test_a_drill_on_a_stack_names_what_was_not_seen(
    stack: NativeStack, drill: Call, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    fault = {"simulator": "provider", "faults": {"latency_ms": 1}}
    declare(tmp_path, monkeypatch, fault=fault, alerts=["RelayHung"], recovery=0.001)
    monkeypatch.setattr(results, "SYMPTOM_SECONDS", 1.0)
    monkeypatch.setattr(results, "ALERT_SECONDS", 1.0)

    status, said = drill("run", NAME, "--stack", stack.name, "--rate", "5", "--id", NAME)

    assert status == 1, said
    report = (RUNS / NAME / "report.html").read_text()
    monkeypatch.setattr(pictures, "DIRECTORY", tmp_path)
    drawn, _ = drill("pictures", NAME)
    shutil.rmtree(RUNS / NAME)
    assert (drawn, (tmp_path / f"{NAME}.png").exists()) == (0, True)
    for sentence in ("its symptom is seen: never", "its alerts fire (RelayHung): never", "the system recovers: after "):
        assert f"{NAME}: {sentence}" in said, said
        assert sentence.partition(":")[0] in report
    assert faults(stack) == {}


@pytest.mark.long
def test_a_drill_waits_for_a_standby_that_restarts_when_verify_begins(stack, drill, tmp_path, monkeypatch):
    """A killed primary first returns as a standby, and then Patroni stops it again to rewind it."""
    declare(tmp_path, monkeypatch, fault={"simulator": "provider", "faults": {"latency_ms": 1}})
    monkeypatch.setattr(results, "SYMPTOM_SECONDS", 1.0)

    async def without_standby(*arguments, **options):
        monkeypatch.setattr("quicksand.verify.checks.run", verify)
        [standby] = resolve_targets(stack, ["standby"])
        stack.stop(standby)
        try:
            return await verify(*arguments, **options)
        finally:
            stack.start(standby)

    monkeypatch.setattr("quicksand.verify.checks.run", without_standby)

    _, said = drill("run", NAME, "--stack", stack.name, "--rate", "5", "--id", NAME)

    verified = json.loads((RUNS / NAME / "results.json").read_text())["verify"]
    shutil.rmtree(RUNS / NAME)
    assert "cannot read database" in said
    assert verified is not None, said
    assert [row["ok"] for row in verified["invariants"] if row["name"] == "replica"] == [True]


def test_a_fault_that_cannot_begin_is_refused_in_a_sentence(
    stack: NativeStack, drill: Call, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    declare(tmp_path, monkeypatch, fault={"server": "leader", "begin": ["-c", "SELECT nothing"], "end": ["-c", ""]})
    status, said = drill("run", NAME, "--stack", stack.name, "--rate", "5", "--id", NAME)
    shutil.rmtree(RUNS / NAME)
    assert (status, 'column "nothing" does not exist' in said, "Traceback" in said) == (2, True, False), said


@pytest.mark.parametrize("name", ["settlement-differs", "settlement-missed"])
async def test_a_drill_that_writes_rows_can_be_repeated(stack: NativeStack, name: str) -> None:
    for _ in range(2):
        async with drills()[name].fault.at_work(stack):
            pass


@pytest.mark.long
def test_a_pattern_is_off_for_a_while_by_a_setting_of_its_service(stack: NativeStack, monkeypatch) -> None:
    def read(supervisor, read=Supervisor.read):
        """As if order's code had been edited since the last `up`."""
        changes = read(supervisor)
        return changes._replace(changed=changes.changed | {"order"})

    monkeypatch.setattr(Supervisor, "read", read)
    order = stack.supervisor.process("order")["pid"]
    with stack.configured("notification", {"QS_EFFECT_CONCURRENCY": "77"}):
        assert mails_at_once(stack) == 77
    assert mails_at_once(stack) == 32
    assert stack.supervisor.process("order")["pid"] == order


def mails_at_once(stack: NativeStack) -> float:
    """The limit of the notification service's bulkhead."""
    text = read(f"http://127.0.0.1:{stack.ports.internal('notification')}/metrics")
    return float(text.partition('bulkhead_limit{dependency="smtp"} ')[2].split()[0])


def test_no_pattern_is_off_in_production(stack: NativeStack, drill: Call, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(NativeStack, "variables", lambda *_: {"ENVIRONMENT": "production"})
    status, said = drill("without", "payment-gone", "--stack", stack.name)
    assert (status, "in production" in said) == (2, True), said


def declare(directory: Path, monkeypatch: pytest.MonkeyPatch, **changes: object) -> None:
    """A drill of the test's own, whose symptom is never there."""
    words = dict.fromkeys(("title", "pattern", "question", "holds", "without"), "test")
    symptom = {"query": "vector(0) > 1", "panel": "Circuit breakers"}
    (directory / f"{NAME}.yml").write_text(yaml.safe_dump(words | {"symptom": symptom, "recovery": 30} | changes))
    monkeypatch.setattr(files, "OWN", directory)


def test_a_fault_without_a_drill_ends_by_itself(
    stack: NativeStack, drill: Call, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    declare(tmp_path, monkeypatch, fault={"simulator": "provider", "faults": {"latency_ms": 1}})
    seen: list[dict[str, object]] = []
    watching = Thread(target=lambda: seen.append(begun(stack)))
    watching.start()
    status, said = drill("fault", NAME, "--stack", stack.name, "--seconds", "2")
    watching.join()
    assert (status, "the fault has ended" in said, seen) == (0, True, [{"latency_ms": 1}]), said
    assert faults(stack) == {}


@pytest.mark.long
def test_an_interrupted_drill_undoes_its_fault(
    stack: NativeStack, drill: Call, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    declare(tmp_path, monkeypatch, fault={"simulator": "provider", "faults": {"latency_ms": 1}})

    def interrupt() -> None:
        begun(stack)
        os.kill(os.getpid(), signal.SIGTERM)

    interrupting = Thread(target=interrupt)
    interrupting.start()
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # as for a script's background job
    status, said = drill("run", NAME, "--stack", stack.name, "--rate", "5", "--id", NAME)
    interrupting.join()

    shutil.rmtree(RUNS / NAME)
    assert (status, "injecting the fault" in said, "has ended" in said) == (2, True, False), said
    assert faults(stack) == {}


def begun(stack: NativeStack) -> dict[str, object]:
    """The provider's faults as soon as there are any, or none if that takes too long."""
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not (found := faults(stack)) and time.monotonic() < deadline:
        time.sleep(0.1)
    return found


def faults(stack: NativeStack) -> dict[str, object]:
    """Those of the provider that are in force."""
    return {name: value for name, value in json.loads(read(f"{stack.url('provider')}/faults")).items() if value}


def read(url: str) -> str:
    """What is answered, past any proxy."""
    with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url) as answer:
        text: str = answer.read().decode()
    return text


@pytest.mark.parametrize(("good", "bad", "ok"), [(99, 1, True), (98, 2, False), (0, 0, False)])
def test_the_share_of_completed_sagas_is_judged(good, bad, ok):
    assert check_completion("x", 0.99, [True] * good + [False] * bad).ok is ok


@pytest.mark.parametrize(("values", "ok"), [([0.8], True), ([0.9, 0.7], False), ([], False), ([float("nan")], False)])
def test_a_minimum_is_judged(values, ok):
    check = check_minimum("x", drills()["provider-limited"].minimum, values)
    result = Result(**PASSED, service_levels=[check])
    assert all(each.ok for each in result.checks(drills()["provider-limited"])) is ok


def test_only_passed_drills_of_a_verified_run_are_published(tmp_path, monkeypatch):
    monkeypatch.setattr(published, "FILE", tmp_path / "published.json")
    monkeypatch.setattr(published, "describe", str)
    results.write(tmp_path, {"redis-gone": Result(**PASSED), "broker-gone": Result(started_at=0)})
    assert results.read(tmp_path)["broker-gone"].recovery == inf

    (tmp_path / "verify.json").write_text('{"invariants": [{"findings": ["a lost order"]}]}')
    with pytest.raises(StackError, match="verify did not pass"):
        published.update(tmp_path)
    (tmp_path / "verify.json").write_text('{"invariants": [{"findings": []}]}')
    assert published.update(tmp_path) == ["broker-gone"]
    results.write(tmp_path, {"redis-full": Result(**PASSED | {"recovery": 7.04})})
    assert published.update(tmp_path) == []
    assert {name: one.recovery for name, one in published.read().items()} == {"redis-full": 7, "redis-gone": 3}
