"""Computes a run's results from its files alone, so that they can be recomputed later."""

import json
import re
from bisect import bisect_right
from collections.abc import Sequence
from itertools import accumulate, takewhile
from pathlib import Path
from typing import Any

from quicksand import metrics
from quicksand.load import objectives, record
from quicksand.load.arrivals import Phase
from quicksand.load.plan import Plan
from quicksand.load.record import Second
from quicksand.load.script import is_outcome
from quicksand.load.statistics import percentile, rank
from quicksand.load.tables import Tables, of_runs
from quicksand.load.words import SUBJECTS
from quicksand.metrics.load import Result
from quicksand.observe.slos import Objective

FILE = "results.json"
PAUSED = "paused_seconds"  # the key of the time for which the host stood still
PLACE = metrics.load.DEFAULT_START
OFFERED, ACCEPTED, FINISHED = (f"{what}_{SUBJECTS}_per_second" for what in ("offered", "accepted", "finished"))
SATURATED_CPU, SATURATED_LAG_SECONDS = 0.85, 0.5
SUSTAINED_SHARE = 0.9  # a step is sustained if this share of the offered rate is both accepted and finished


def figures(directory: Path) -> dict[str, Any]:
    """Compute the metrics for the verdict, the report and comparisons. Times are seconds, and shares are 0 to 1."""
    plan, seconds = Plan.read(directory / "plan.json"), record.seconds(directory)
    phases, error = plan.profile.phases, directory / record.SCRIPT_ERROR
    length = max(1.0, sum(phase.seconds for phase in phases))
    with of_runs(directory) as run:
        if (plan.profile.stops or plan.stop_file.exists()) and seconds:
            length = min(length, run.maximum("due", "requests") or length)
        steps = phases if len(phases) > 1 else ()
        if plan.interrupted:  # the rates of an unfinished step would be too low
            length = max(1.0, run.maximum("due", "requests") or 0.0)
            steps = steps[: bisect_right([*accumulate(phase.seconds for phase in steps)], length)]
        return {
            "seconds": length,
            "generator": _generator(seconds),
            "requests": run.count("requests"),
            OFFERED: run.count("placing") / length,
            ACCEPTED: run.count("accepted") / length,
            FINISHED: run.count("ended WHERE placed + seconds < ?", length) / length,
            "errors": _share(run, "requests", "failed", "timeout"),
            "refused": _share(run, "requests", "refused"),
            "rejected": _share(run, "placing", "rejected"),
            "rejected_later": _share(run, "later", "rejected"),
            "rejections": run.counts("name || ' with ' || status", "later WHERE result = 'rejected'"),
            "lost_reads": _lost_reads(run, plan.starts),
            "by_name": {name: _request_summary(run, name) for name in run.counts("name", "requests")},
            "late": {
                **{
                    slo.name: _late_share(run, slo, "accepted WHERE name = ?", name)
                    for slo, name in objectives.of_requests(plan.starts)
                },
                **{slo.name: _late_share(run, slo, "sagas") for slo in objectives.of_sagas()},
            },
            "place": run.percentiles("seconds", "placing"),
            "complete": run.percentiles("seconds", "ended"),
            "outcomes": run.counts("outcome", "sagas"),
            "successful_ends": plan.successful_ends,
            "succeeded": _succeeded(run, plan.successful_ends),
            "script_error": error.read_text() if error.exists() else "",
            "steps": _steps(steps, run, seconds),
        }


def read(directory: Path) -> dict[str, Any]:
    found: dict[str, Any] = json.loads((directory / FILE).read_bytes())
    return found


def write(directory: Path, results: dict[str, Any]) -> None:
    (directory / FILE).write_text(json.dumps(results, indent=2) + "\n")


def _share(run: Tables, rows: str, *results: Result) -> float:
    counts = run.counts("result", rows)
    return sum(counts.get(result, 0) for result in results) / max(1, sum(counts.values()))


def _succeeded(run: Tables, successful_ends: Sequence[str]) -> int:
    outcomes = run.counts("outcome", "ended").items()  # an outcome is "STATUS" or "STATUS (reason)"
    return sum(count for outcome, count in outcomes if is_outcome(outcome.partition(" (")[0], successful_ends))


def _lost_reads(run: Tables, starts: Sequence[str]) -> int:
    """Count the 404 responses to reads of what was just created: `GET /bookings/{id}` after `POST /bookings`."""
    reads = "|".join(rf"GET {re.escape(name.partition(' ')[2])}/\{{\w+\}}" for name in starts)
    return sum(
        count for name, count in run.counts("name", "requests WHERE status = 404").items() if re.fullmatch(reads, name)
    )


def _late_share(run: Tables, objective: Objective, rows: str, *arguments: object) -> float:
    """Return the share of these rows that exceeded the SLO's latency, or have not ended."""
    counts = run.counts("seconds IS NULL OR seconds > ?", rows, objective.seconds, *arguments)
    return counts.get(1, 0) / max(1, sum(counts.values()))


def _generator(seconds: list[Second]) -> dict[str, float | int]:
    """Summarize the generator's CPU usage and its lag, which is how late it started virtual users.

    Each row's lag is weighted by the virtual users that were due, because a long stall is recorded as a single row.
    """
    by_lag = sorted((second for second in seconds if second.due), key=lambda second: second.lag)
    users = list(accumulate(second.due for second in by_lag))
    busy = [second.cpu for second in seconds if second.due]
    return {
        "due": sum(second.due for second in seconds),
        "dropped": sum(second.dropped for second in seconds),
        "cpu": sum(busy) / max(1, len(busy)),
        "cpu_p95": percentile(busy, 95) if busy else 0.0,
        "lag_p95": by_lag[bisect_right(users, rank(users[-1], 95))].lag if by_lag else 0.0,
        "lag_worst": by_lag[-1].lag if by_lag else 0.0,
        "most_in_flight": max((second.in_flight for second in seconds), default=0),
    }


def saturated(generator: dict[str, float]) -> str:
    """Return why the generator was saturated, which makes its measurements unreliable; "" if it was not."""
    if generator["cpu_p95"] > SATURATED_CPU:
        return f"the generator used {generator['cpu_p95']:.0%} of a core (p95): lower the rate"
    if generator["lag_p95"] > SATURATED_LAG_SECONDS:
        return (
            f"the generator started virtual users {generator['lag_p95']:.2f} s late (p95): it had too little CPU time"
        )
    return ""


def _request_summary(run: Tables, name: str) -> dict[str, Any]:
    rows = "requests WHERE name = ?"
    statuses = run.counts("status", rows, name)
    return {
        "count": sum(statuses.values()),
        "answers": {str(status or "none"): count for status, count in statuses.items()},
        **run.percentiles("seconds", rows, name),
        "service_p50": run.percentiles("service", rows, name)["p50"],
    }


def _steps(phases: Sequence[Phase], run: Tables, seconds: list[Second]) -> list[dict[str, Any]]:
    """Return the throughput and latency of each phase, and whether its rate was sustained (`carried`).

    Sagas end some time after they start, so the window for a step's completions is shifted by the previous step's
    median latency. A step that dropped virtual users is not sustained, because their sagas were never even offered.
    """
    ends = list(accumulate(phase.seconds for phase in phases))
    rows: list[dict[str, Any]] = []
    previous_median: float | None = None
    for phase, end in zip(phases, ends, strict=True):
        if not phase.per_second:
            continue
        start = end - phase.seconds
        in_step = "placing WHERE due >= ? AND due < ?"
        if not (statuses := run.counts("status", in_step, start, end)):
            break
        accepted = run.count("accepted WHERE due >= ? AND due < ?", start, end) / phase.seconds
        median = run.percentiles("seconds", "ended WHERE placed >= ? AND placed < ?", start, end).get("p50", 0.0)
        shift = median if previous_median is None else previous_median
        ending = "ended WHERE placed + seconds >= ? AND placed + seconds < ?"
        finished = run.count(ending, start + shift, end + shift) / phase.seconds
        previous_median = median
        offered = sum(statuses.values()) / phase.seconds
        dropped = sum(second.dropped for second in seconds if start < second.at - 0.5 <= end)  # `at` ends the second
        rows.append(
            {
                "asked": phase.per_second,
                "offered": offered,
                "accepted": accepted,
                "finished": finished,
                "place": run.percentiles("seconds", in_step, start, end),
                "carried": not dropped and min(accepted, finished) >= SUSTAINED_SHARE * offered,
            }
        )
    return rows


def knee(steps: list[dict[str, Any]]) -> dict[str, Any] | None:
    """Return the last step before the first unsustained step; `None` if the very first step was not sustained."""
    carried = list(takewhile(lambda step: step["carried"], steps))
    return carried[-1] if carried else None


def knee_in_words(steps: list[dict[str, Any]]) -> str:
    found = knee(steps)
    if found is None:
        return "not even the first step was sustained"
    return f"the knee: {found['offered']:.1f} {SUBJECTS} a second is the highest sustained throughput"
