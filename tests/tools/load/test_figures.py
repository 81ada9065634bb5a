"""Figures, verdicts and comparisons say no more than the records do."""

import tracemalloc
from pathlib import Path
from random import Random
from typing import Any

import pytest

from chassis.messaging.saga import SAGA_BUCKETS
from chassis.telemetry.metrics import HTTP_BUCKETS
from quicksand.base.errors import StackError
from quicksand.load import capacity, compare, results, series
from quicksand.load.arrivals import Phase
from quicksand.load.capacity import growth
from quicksand.load.compare import Side, critical, difference
from quicksand.load.ledger import GoodputFallen, Ledger
from quicksand.load.profiles import Gates
from quicksand.load.record import REQUESTS, SAGAS, Request, Saga, Second
from quicksand.load.report import page
from quicksand.load.report.charts import Chart, ticks
from quicksand.load.series import Alert
from quicksand.load.statistics import percentile
from quicksand.load.tables import tables
from quicksand.load.verdict import EXIT, judge
from quicksand.observe.plot import Plot, ceiling
from quicksand.observe.slos import OBJECTIVES, REQUEST_LATENCY, Objective
from tools.load.kit import HOLDS, placed, plan, run

STEADY = [placed(n / 10) for n in range(100)]


def test_a_line_stays_inside_its_plot():
    plot = Plot(left=0, top=10, width=20, height=100, start=0, end=2, high=2)
    assert 'd="M0.0,110.0 10.0,60.0 20.0,10.0"' in plot.line([(0, -3), (1, 1), (2, 5)], "c0")


def test_percentiles_are_values_that_were_measured() -> None:
    values = [float(n) for n in range(1, 101)]
    assert [percentile(values, q) for q in (0, 50, 95, 99, 100)] == [1, 50, 95, 99, 100]
    assert percentile([7.0], 99) == 7
    with pytest.raises(ValueError, match="nothing"):
        percentile([], 50)


def test_seconds_and_stretches_count_what_falls_into_them() -> None:
    with tables(map(placed, [0.1, 0.9, 2.5, 9, -0.5]), []) as run:
        assert run.per_interval("due", "placing", 1, 3) == [2, 0, 1]
    with tables([], [Saga(*times, "confirmed", "") for times in ((3.5, 2), (0.1, 5), (0.2, 1))]) as run:
        assert run.over_time("placed", "ended", 50) == [(0.5, 1), (3.5, 2)]


def test_ten_times_the_requests_need_no_more_memory(tmp_path: Path) -> None:
    directory, peaks = tmp_path / "run", []
    run(directory, STEADY)
    files = {file: file.read_text().splitlines(keepends=True) for file in (directory / REQUESTS, directory / SAGAS)}
    for times in (10, 100):
        for file, (names, *rows) in files.items():
            file.write_text(names + "".join(rows) * times)
        tracemalloc.start()
        assert results.figures(directory)["requests"] == times * len(STEADY)
        page.write(directory)
        peaks.append(tracemalloc.get_traced_memory()[1])
        tracemalloc.stop()
    assert peaks[1] < peaks[0] + 1e6  # to hold the rows takes 4 MB


def test_a_leak_is_a_slope_and_warming_up_is_none() -> None:
    def sample(at: float, memory: float) -> dict[str, Any]:
        return {"at": at, "memory": {"order": memory}, "connections": 30.0, "database_bytes": 0.0}

    warm = [sample(60 * n, 1e6 * n) for n in range(10)]
    leaking = [sample(60 * n, 1e8 + 1e6 * n) for n in range(10, 40)]
    rows = {row.name: row.per_hour for row in growth({"system": {"samples": warm + leaking}})}
    assert rows["memory of order, MB"] == pytest.approx(60)
    assert rows["database connections"] == 0
    assert growth({"system": {"samples": warm[:5]}}) == []


def test_the_time_of_a_request_begins_when_it_was_due(tmp_path: Path) -> None:
    found = run(tmp_path / "late", [placed(n / 10, seconds=2.0) for n in range(100)])
    assert found["place"]["p50"] == 2.0
    assert found["by_name"][results.PLACE]["service_p50"] == 1.0


@pytest.mark.parametrize(
    ("spoil", "last"),
    [
        ({}, "passed: every criterion is met; every invariant holds"),
        (
            {"late": {"orders-latency": 0.02}, "faults": ["failover postgres", "kill payment"]},
            (
                "failed: orders-latency: not within 0.3 s: 2.00%, wanted: at most 1.0%; every invariant holds;"
                " faults were injected into postgres (failover), payment (kill)"
            ),
        ),
        (
            {"requests": 0, "alerts": None, "system": {"seconds": 10, "cores": 2, "cpu": {"others on the machine": 8}}},
            "invalid: no request was sent (and 1 more); other processes used 40% of the host's CPU time",
        ),
    ],
)
def test_the_last_line_has_the_reason_and_the_faults(tmp_path, spoil, last):
    assert [*judge(Gates(), run(tmp_path / "run", STEADY) | spoil, HOLDS).lines][-1] == last


@pytest.mark.parametrize(
    ("ends", "faults", "outcome"),
    [
        (("order.confirmed",), [], "passed"),
        (("order.shipped", "order.confirmed.v1"), [], "passed"),
        (("order.shipped",), [], "failed"),
        (("order.shipped",), ["kill payment"], "passed"),
        ((), [], "passed"),
    ],
)
def test_a_run_without_faults_needs_a_successful_saga(tmp_path, ends, faults, outcome):
    verdict = judge(Gates(), run(tmp_path / "run", STEADY, successful_ends=ends) | {"faults": faults}, HOLDS)
    assert verdict.outcome == outcome
    assert verdict.notes[0] == "outcomes of 100 orders: 100.0% confirmed"
    assert any("names no SUCCESSFUL_END" in line for line in verdict.lines) == (not ends)


def test_a_good_run_passes(tmp_path: Path) -> None:
    verdict = run(tmp_path / "good", STEADY)["verdict"]
    assert verdict["outcome"] == "passed", verdict
    assert EXIT["passed"] == 0


@pytest.mark.parametrize(
    ("spoil", "named"),
    [
        ({"errors": 0.01}, "requests with 5xx or without a response"),
        ({"refused": 0.01}, "requests shed (429, 503)"),
        ({"rejected": 0.01}, "orders rejected (4xx but 429)"),
        ({"late": {"orders-latency": 0.02}}, "orders-latency: not within 0.3 s"),
        ({"late": {"sagas-in-time": 0.02}}, "sagas-in-time: not within 10 s"),
        ({"alerts": [Alert("SagaStuck", "page", before=False)]}, "alerts that began to fire"),
        ({"backlog_seconds": None}, "until the backlog is gone"),
        ({"lost_reads": 1}, "own orders not found after 202"),
    ],
)
def test_each_gate_fails_the_run(tmp_path: Path, spoil: dict[str, Any], named: str) -> None:
    verdict = judge(Gates(), run(tmp_path / "spoilt", STEADY) | spoil, HOLDS)
    assert verdict.outcome == "failed"
    assert named in [check.name for check in verdict.checks if not check.ok]


@pytest.mark.parametrize(
    ("spoil", "named"),
    [
        ({"place": {"p95": 3.0, "p99": 3.0}}, "placing an order, p95"),
        ({"complete": {}}, "completing an order, p95"),
    ],
)
def test_where_too_much_is_asked_on_purpose_bounds_stand_in_for_the_objectives(
    tmp_path: Path, spoil: dict[str, Any], named: str
) -> None:
    gates = Gates(objectives=False, place_p95=1, place_p99=5, complete_p95=5)
    missed = {"late": {"orders-latency": 0.5}, "alerts": [Alert("OrdersLatencyBurning", "page", before=False)]}
    found = run(tmp_path / "surge", STEADY) | missed
    assert judge(gates, found, HOLDS).outcome == "passed"
    verdict = judge(gates, found | spoil, HOLDS)
    assert [check.name for check in verdict.checks if not check.ok] == [named]


@pytest.mark.parametrize(("slow", "passed"), [(1, True), (2, False)])
def test_a_run_is_judged_by_the_shops_own_objectives(tmp_path: Path, slow: int, *, passed: bool) -> None:
    limit = REQUEST_LATENCY.seconds
    requests = [placed(n / 10, seconds=limit + 0.001 if n < slow else limit) for n in range(100)]
    refused = placed(9.95, seconds=9, status=429)._replace(visit=1000)  # not accepted: it is in no latency objective
    found = run(tmp_path / "slow", [*requests, refused])
    assert found["late"] == {"orders-latency": slow / 100, "sagas-in-time": 0}
    red = [check.name for check in judge(Gates(refused=None), found, HOLDS).checks if not check.ok]
    assert red == ([] if passed else ["orders-latency: not within 0.3 s"])


@pytest.mark.parametrize("slo", [slo for slo in OBJECTIVES if slo.seconds], ids=lambda slo: slo.name)
def test_an_objective_is_the_same_to_alerts_and_verdicts(slo: Objective) -> None:
    assert f'le="{slo.seconds}"' in slo.bad
    assert slo.seconds in (*HTTP_BUCKETS, *SAGA_BUCKETS)


def firing(name: str, *at: float, severity: str = "page", **labels: str) -> dict[str, Any]:
    return {"metric": {"alertname": name, "severity": severity, **labels}, "values": [(moment, "1") for moment in at]}


def test_an_alert_that_fired_before_the_run_is_none_of_its_own(tmp_path: Path) -> None:
    rows = [firing("Lasting", 95, 100, 105), firing("Over", 95), firing("New", 105), firing("Lab", 140, set="lab")]
    fired = series.alerts(rows, 100.0)
    assert [alert.name for alert in fired if not alert.before] == ["Lab", "New"]
    verdict = judge(Gates(), run(tmp_path / "paged", STEADY) | {"alerts": fired}, HOLDS)
    assert verdict.outcome == "failed"
    said = "\n".join(verdict.lines)
    assert "Lab (page, lab), New (page)   wanted: none" in said
    assert "Lasting (page), Over (page)   wanted: any" in said


def test_an_alert_is_no_fault_of_a_run_in_which_something_was_broken_on_purpose(tmp_path: Path) -> None:
    found = run(tmp_path / "drill", STEADY) | {"alerts": [Alert("InstanceGone", "page", before=False)]}
    assert judge(Gates(), found, HOLDS).outcome == "failed"
    assert judge(Gates(), found | {"faults": ["kill payment"]}, HOLDS).outcome == "passed"


def test_where_prometheus_does_not_answer_a_run_proves_nothing(tmp_path: Path) -> None:
    assert series.fired("http://127.0.0.1:9", 0, 10) is None
    assert judge(Gates(), run(tmp_path / "blind", STEADY) | {"alerts": None}, HOLDS).outcome == "invalid"


def test_orders_that_are_found_wrong_are_no_errors_and_no_refusals_but_count(tmp_path: Path) -> None:
    answers = [202, 202, 409, 422, 429, 503, 500, 0]
    found = run(tmp_path / "wrong", [placed(float(n), status=status) for n, status in enumerate(answers)])
    assert (found["rejected"], found["refused"], found["errors"]) == (0.25, 0.25, 0.25)


def test_a_rejected_step_after_the_first_is_counted_and_named(tmp_path: Path) -> None:
    steps = [Request(1, "POST /orders/{id}/ship", status, 0.1, 0.1, 1) for status in (200, 200, 200, 409)]
    found = run(tmp_path / "steps", [*STEADY, *steps, Request(1, "GET /products/{sku}", 404, 0.1, 0.1, 1)])
    verdict = judge(Gates(), found, HOLDS)
    assert "rejected: POST /orders/{id}/ship with 409, 1 of 4 times" in verdict.lines
    assert "other requests rejected (4xx but 429): 25.00%, wanted: any" in map(str, verdict.checks)
    assert (verdict.outcome, judge(Gates(rejected_later=0.2), found, HOLDS).outcome) == ("passed", "failed")


def test_lateness_is_that_of_visitors_however_few_seconds_were_written_down() -> None:
    busy = [Second(float(n), 10, 0, 3, 0.01, 0.2) for n in range(1, 21)]
    stalled = Second(36.0, 150, 0, 3, 15.0, 0.3)  # nobody was let in for fifteen seconds
    waiting = [Second(36.0 + n, 0, 0, 3, 0.0, 0.0) for n in range(1, 90)]  # until the last visitor has left
    assert results.saturated(results._generator(busy + waiting)) == ""
    found = results._generator([*busy, stalled, *waiting])
    assert "15.00 s late" in results.saturated(found)
    assert found["cpu"] == pytest.approx(0.2, abs=0.01)


@pytest.mark.parametrize("spoil", [{"dropped": 1}, {"cpu_p95": 0.95}, {"lag_p95": 1.0}])
def test_a_generator_that_could_not_keep_up_makes_the_run_invalid(tmp_path: Path, spoil: dict[str, float]) -> None:
    found = run(tmp_path / "weak", STEADY)
    found["generator"] |= spoil
    assert judge(Gates(), found, HOLDS).outcome == "invalid"
    assert judge(Gates(drops=True), found, HOLDS).outcome == "passed"


def test_a_broken_invariant_fails_even_an_invalid_run_and_is_named(tmp_path: Path) -> None:
    found = run(tmp_path / "broken", STEADY)
    found["generator"]["dropped"] = 1
    finding = {"words": "acknowledged (202), but there is no such order", "names": ["0193"]}
    broken = {"ok": False, "invariants": [{"number": 1, "name": "told", "findings": [finding]}]}
    verdict = judge(Gates(), found, broken)
    assert verdict.outcome == "failed"
    assert "invariant 1 (told): acknowledged (202), but there is no such order: 0193" in "\n".join(verdict.lines)


def test_an_alert_that_ended_and_fires_again_during_the_run_is_its_own() -> None:
    assert [alert.before for alert in series.alerts([firing("Again", 90, 95, 250, 255)], 100.0)] == [False]


def test_without_verify_nothing_is_proved(tmp_path: Path) -> None:
    assert judge(Gates(), run(tmp_path / "unchecked", STEADY), None).outcome == "invalid"


def test_the_knee_is_the_last_step_that_was_carried() -> None:
    steps = [{"offered": n, "carried": n not in (3, 4)} for n in range(1, 6)]
    assert results.knee(steps) == steps[1]
    assert results.knee([]) is None
    assert results.knee_in_words(steps) == "the knee: 2.0 orders a second is the highest sustained throughput"


def test_a_step_is_carried_when_its_orders_end_as_fast_as_they_came_however_long_each_takes() -> None:
    phases = tuple(Phase(rate, 10.0) for rate in (2, 4, 8))
    dues = [start + n / rate for start, rate in ((0, 2), (10, 4), (20, 8)) for n in range(10 * rate)]
    for last_takes, carried in ((4.0, [True, True, True]), (9.0, [True, True, False])):
        orders = [Saga(due, 4.0 if due < 20 else last_takes, "confirmed", "") for due in dues]
        with tables(map(placed, dues), orders) as run:
            steps = results._steps(phases, run, [])
        assert [step["carried"] for step in steps] == carried


def test_an_idle_phase_is_no_step_and_hides_none() -> None:
    phases = (Phase(0, 10.0), Phase(1, 10.0), Phase(0, 10.0), Phase(1, 10.0))
    dues = [float(start + n) for start in (10, 30) for n in range(10)]
    with tables(map(placed, dues), [Saga(due, 0.5, "confirmed", "") for due in dues]) as run:
        assert [step["carried"] for step in results._steps(phases, run, [])] == [True, True]


def test_a_step_for_which_visitors_were_dropped_is_not_carried() -> None:
    phases = (Phase(1, 10.0), Phase(1, 10.0))
    dues = [float(n) for n in range(20)]
    orders = [Saga(due, 0.5, "confirmed", "") for due in dues]
    for second, carried in ((10.01, [False, True]), (11.01, [True, False])):  # the tenth second, and the eleventh
        dropped = [Second(second, 2, 1, 3, 0.0, 0.1)]
        with tables(map(placed, dues), orders) as run:
            steps = results._steps(phases, run, dropped)
        assert [step["carried"] for step in steps] == carried


def test_what_is_inside_the_noise_is_called_no_difference() -> None:
    random = Random(1)  # noqa: S311  a sequence that can be repeated
    called = [
        difference([random.gauss(100, 10) for _ in range(4)], [random.gauss(100, 10) for _ in range(4)]).call
        for _ in range(1000)
    ]
    assert sum(call != "inside the noise" for call in called) <= 20


def test_what_is_outside_of_the_noise_is_called() -> None:
    assert difference([100, 101, 99], [120, 121, 119]).call == "higher"
    assert difference([120, 121, 119], [100, 101, 99]).call == "lower"
    assert difference([5, 5, 5], [5, 5, 5]).call == "inside the noise"
    assert difference([100, 101], [200, 201, 202]).call == "too few repeats"
    assert critical(4.9) == critical(4) > critical(100) > 2.5


def sides(directory: Path, change: float, **plan: Any) -> tuple[Side, Side]:
    found = []
    for side, seconds in (("a", 0.1), ("b", 0.1 + change)):
        names = [directory / f"{side}{repeat}" for repeat in range(3)]
        for repeat, name in enumerate(names):
            mine = [request._replace(seconds=seconds + repeat / 1000) for request in STEADY]
            run(name, mine, **(plan if side == "b" else {}))
        found.append(Side(side, tuple(names)))
    return found[0], found[1]


def test_a_slower_side_is_found_out_and_the_rest_is_not(tmp_path: Path) -> None:
    a, b = sides(tmp_path, change=0.2)
    rows = {row.name: row.found.call for row in compare.compare(a, b)}
    assert rows["place, p95"] == "higher"
    assert rows["CPU of an order, order"] == "inside the noise"
    assert "higher" in "\n".join(compare.lines(compare.compare(a, b), a, b))
    assert "<path" in compare.page(compare.compare(a, b), a, b)


def test_runs_of_different_profiles_are_not_compared(tmp_path: Path) -> None:
    with pytest.raises(StackError, match=r"different profiles \(steady, surge\)"):
        compare.compare(*sides(tmp_path, change=0, name="surge"))


@pytest.mark.parametrize("idle", [(), (Phase(0, 5),)], ids=["at once", "after an idle phase"])
def test_runs_at_different_rates_are_not_compared(tmp_path: Path, idle: tuple[Phase, ...]) -> None:
    with pytest.raises(StackError, match=r"begin with 10\.0 to 11\.0 orders a second, .*: measure both sides with"):
        compare.compare(*sides(tmp_path, change=0, phases=(*idle, Phase(11, 10))))


def test_the_report_shows_what_was_measured_and_nothing_raw(tmp_path: Path) -> None:
    requests = [*STEADY, Request(5.0, "GET /<script>", 200, 0.1, 0.1, 7)]
    run(tmp_path / "shown", requests, phases=((10, 5), (10, 5)))
    text = page.write(tmp_path / "shown").read_text()
    assert ">passed</span>" in text
    assert "placing, p95<b>50 ms</b>" in text
    assert "&lt;script&gt;" in text
    assert "<script" not in text
    assert text.count("<path") >= 8


def test_axes_are_round() -> None:
    assert [ceiling(value) for value in (0, 0.7, 1, 11, 24, 26, 510)] == [1, 1, 1, 20, 25, 50, 1000]
    assert ticks(30)[:3] == [0, 5, 10]
    flat = Chart("t", "", {"l": [(0, 1.0), (10, 1.0)]}, 10, [(2, 4, "freeze payment")]).svg
    assert "freeze payment" in flat


def test_capacity_multiplies_the_cost_of_an_order(tmp_path: Path) -> None:
    run(tmp_path / "costs", STEADY)
    said = "\n".join(capacity.lines(tmp_path / "costs", per_day=864_000, peak_factor=3))
    assert "30.0 a second at the peak" in said
    assert "order             0.50   (0.000 when idle + 10.00 ms an order, so 1 instance)" in said  # 30 x 10 ms / 60 %
    assert "disk in a month, if nothing is dropped: 129.6 GB" in said  # 5 KB x 864,000 x 30
    assert "saturated first: the host, with its 2 cores: 34 orders a second, enough" in said


def estimate(directory, orders, seconds):
    """For 30 orders/s, from a run in which each component uses 0.03 cores when idle, and 10 ms for an order."""
    found = run(directory, STEADY)
    names = found["system"]["cpu"]
    used = {"cpu": dict.fromkeys(names, 0.03 * seconds + 0.01 * orders), "idle_cores": dict.fromkeys(names, 0.03)}
    found["system"] |= used | {"seconds": seconds}
    results.write(directory, found | {"outcomes": {"confirmed": orders}, results.ACCEPTED: orders / seconds})
    return "\n".join(capacity.lines(directory, per_day=864_000, peak_factor=3))


@pytest.mark.parametrize(("rate", "notes"), [(4, ["too high"]), (30, []), (90, ["too low"])])
def test_capacity_counts_the_idle_cost_once_at_any_rate(tmp_path, rate, notes):
    said = estimate(tmp_path / "costs", 100 * rate, 100)
    assert "order             0.55   (0.030 when idle + 10.00 ms an order, so 1 instance)" in said
    assert "total             3.30" in said
    assert [note for note in ("too high", "too low") if note in said] == notes


@pytest.mark.parametrize(("orders", "seconds", "why"), [(0, 9, "has 0 orders"), (99, 9, "has 99"), (200, 100, "idle")])
def test_capacity_rejects_a_run_that_is_too_light(tmp_path, orders, seconds, why):
    with pytest.raises(StackError, match=f"too light .*{why}.*: measure with quicksand load steady"):
        estimate(tmp_path / "costs", orders, seconds)


def test_capacity_needs_the_cpu_of_the_services_but_not_of_external_servers(tmp_path):
    run(tmp_path / "costs", STEADY)
    found = results.read(tmp_path / "costs")
    del found["system"]["cpu"]["postgres"]
    results.write(tmp_path / "costs", found)
    assert "  postgres " not in "\n".join(capacity.lines(tmp_path / "costs", 1000, 1))
    del found["system"]["cpu"]["order"]
    results.write(tmp_path / "costs", found)
    with pytest.raises(StackError, match="has no CPU time of order: measure on the host"):
        next(capacity.lines(tmp_path / "costs", 1000, 1))


def test_a_ramp_ends_with_the_step_in_which_visitors_no_longer_get_what_they_came_for(tmp_path: Path) -> None:
    with Ledger(tmp_path) as ledger:
        steps = GoodputFallen(plan(tmp_path, phases=((10, 10), (20, 10), (30, 10)), stops=True), ledger)
        ledger.due, ledger.in_flight = 100, 5
        assert not steps.reached(9.9)
        assert not steps.reached(10.1)
        ledger.due, ledger.in_flight = 300, 40
        assert not steps.reached(20.1)  # 35 more inside, of 200: they may still get it
        ledger.due, ledger.responses["refused"] = 600, 150
        assert steps.reached(30.1)
