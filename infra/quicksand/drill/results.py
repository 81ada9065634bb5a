"""A drill's observations, the checks that judge them, and their file in a run's directory."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from math import inf
from pathlib import Path

from pydantic import BaseModel, ConfigDict, TypeAdapter, ValidationError

from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT
from quicksand.drill.declared import Drill, Minimum
from quicksand.load.verdict import Check
from quicksand.ops.doctor.findings import Finding

FILE = "drills.json"
SYMPTOM_SECONDS = 180.0  # the limit for a symptom to appear; a saga counts as overdue only after two minutes
ALERT_SECONDS = 300.0  # the limit for alerts to fire: twice what a short-window SLO alert needs on an idle host
RESOLVE_SECONDS = 600.0


class Result(BaseModel):
    """One drill's observations. The fields `.._at` are UNIX times. Durations are seconds, and infinite for never."""

    model_config = ConfigDict(ser_json_inf_nan="strings", extra="forbid")

    started_at: float
    fault_ended_at: float = inf
    finished_at: float = inf  # when the recovery was confirmed, or the wait for it timed out
    symptom: float = inf  # from the fault's start
    alerts: float = inf  # from the fault's start until the last declared alert fired
    resolved: float = inf  # from the fault's end until those alerts had resolved
    # From the fault's end. If other components take over (`Drill.stand_in`), this is the longer of that time and the
    # takeover time from the fault's start.
    recovery: float = inf
    outcomes: dict[str, int] | None = None  # of the sagas that began from the fault's start until the recovery
    missing_alerts: Sequence[str] = ()
    diagnosis: Sequence[Finding] = ()  # the findings of `quicksand doctor`, just before the fault was undone
    service_levels: Sequence[Check] = ()  # the checks of the drill's fields `completes` and `minimum`

    def durations(self, drill: Drill) -> dict[str, float]:
        alerts = {"alerts": self.alerts, "alerts' end": self.resolved} if drill.alerts else {}
        return {"symptom": self.symptom, **alerts, "recovered": self.recovery}

    def checks(self, drill: Drill) -> Iterator[Check]:
        """Compare the observations with the drill's declaration."""

        def within(what: str, limit: float, seconds: float) -> Check:
            return Check(f"{drill.name}: {what}", f"within {limit:g} s", after(seconds), seconds <= limit)

        yield within("its symptom is seen", SYMPTOM_SECONDS, self.symptom)
        if drill.alerts:
            names = ", ".join(self.missing_alerts or drill.alerts)
            yield within(f"its alerts fire ({names})", ALERT_SECONDS, self.alerts)
            yield within("its alerts end", RESOLVE_SECONDS, self.resolved)
        yield within("the system recovers", drill.recovery, self.recovery)
        yield from self.service_levels


def check_completion(drill: str, share: float, completed: Sequence[bool]) -> Check:
    """Check that at least this share of the sagas has completed. The check fails if there was no saga."""
    name, found = f"{drill}: healthy {PROJECT.subjects} complete", f"{sum(completed)} of {len(completed)}"
    return Check(name, f"at least {100 * share:g} %", found, sum(completed) >= share * len(completed) > 0)


def check_minimum(drill: str, minimum: Minimum, values: Sequence[float]) -> Check:
    """Check that all values reach the minimum. The check fails if there is no value."""
    found = ", ".join(f"{value:.3g}" for value in values) or "no data"
    holds = bool(values) and all(value >= minimum.value for value in values)
    return Check(f"{drill}: {minimum.shows}", f"at least {minimum.value:g}", found, holds)


def after(seconds: float) -> str:
    """Format a duration as "after 1.5 s", or as "never" if it is infinite."""
    return "never" if seconds == inf else f"after {seconds:.1f} s"


def tally(outcomes: Mapping[str, int] | None) -> str:
    """Format the outcomes of a drill's sagas, as in "12 confirmed, 3 cancelled (expired)"."""
    counts = ", ".join(f"{number:,} {outcome}" for outcome, number in (outcomes or {}).items())
    return f"{PROJECT.subjects} during the drill: {'unknown' if outcomes is None else counts or 'none'}"


def table(drills: Sequence[Drill], results: Mapping[str, Result], unfinished: Collection[str] = ()) -> Iterator[str]:
    """Yield the lines of a summary for the terminal. `unfinished` names the drills that were cut short."""
    rows = [("DRILL", "SYMPTOM", "ALERTS", "ENDED", "RECOVERED")]
    for drill in drills:
        if result := results.get(drill.name):
            symptom, fired, resolved, recovery = (
                "interrupted" if seconds == inf and drill.name in unfinished else after(seconds)
                for seconds in (result.symptom, result.alerts, result.resolved, result.recovery)
            )
            alerts = (fired, resolved) if drill.alerts else ("-", "-")
            rows.append((drill.name, symptom, *alerts, recovery))
    yield from (f"{name:<22}" + "".join(f"{cell:>15}" for cell in cells) for name, *cells in rows)
    yield from (f"{name}: {tally(result.outcomes)}" for name, result in results.items())
    yield from (f"{check.name}: {check.found}" for result in results.values() for check in result.service_levels)


_RECORD = TypeAdapter(dict[str, Result])


def write(run: Path, results: dict[str, Result]) -> None:
    (run / FILE).write_bytes(_RECORD.dump_json(results, indent=1) + b"\n")


def read(run: Path) -> dict[str, Result]:
    """Read a run's results by drill, in the order of the faults. Raises `StackError` if it has none."""
    try:
        return _RECORD.validate_json((run / FILE).read_bytes())
    except OSError, ValidationError:
        raise StackError(f"{run} has no readable {FILE}: name a run of quicksand drill") from None
