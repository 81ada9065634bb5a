"""What was seen of a drill, and whether that is what was said before."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from math import inf

from quicksand.base.project import PROJECT
from quicksand.drill.declared import Drill, Minimum
from quicksand.load.verdict import Check

SYMPTOM_SECONDS = 180.0  # a saga is overdue after two minutes
ALERT_SECONDS = 300.0  # twice what a lab alert needs on a quiet machine: a busy one may take its time
END_SECONDS = 600.0


@dataclass(frozen=True)
class Course:
    """What was seen of a drill, in seconds: symptom and alerts after the fault's begin, the rest after its end.

    With a stand-in, `recovered` is the longer of the times after both. Infinite: never. `silent`: alerts that did not
    fire. `service_levels`: the checks of `completes` and `minimum`.
    """

    drill: Drill
    symptom: float
    alerts: float
    silent: Sequence[str]
    ended: float
    recovered: float
    service_levels: Sequence[Check] = ()

    @property
    def seconds(self) -> dict[str, float]:
        alerts = {"alerts": self.alerts, "alerts' end": self.ended} if self.drill.alerts else {}
        return {"symptom": self.symptom, **alerts, "recovered": self.recovered}

    @property
    def row(self) -> list[str]:
        alerts = [shown(self.alerts), shown(self.ended)] if self.drill.alerts else ["-", "-"]
        return [self.drill.name, shown(self.symptom), *alerts, shown(self.recovered)]

    @property
    def checks(self) -> Iterator[Check]:
        yield self._check("its symptom is seen", SYMPTOM_SECONDS, self.symptom)
        if self.drill.alerts:
            yield self._check(
                f"its alerts fire ({', '.join(self.silent or self.drill.alerts)})", ALERT_SECONDS, self.alerts
            )
            yield self._check("its alerts end", END_SECONDS, self.ended)
        yield self._check("the system recovers", self.drill.recovery, self.recovered)
        yield from self.service_levels

    def _check(self, what: str, most: float, seconds: float) -> Check:
        return Check(f"{self.drill.name}: {what}", f"within {most:g} s", shown(seconds), seconds <= most)


def check_completion(drill: str, share: float, completed: Sequence[bool]) -> Check:
    """It fails if there was no saga to judge."""
    name, found = f"{drill}: healthy {PROJECT.subjects} complete", f"{sum(completed)} of {len(completed)}"
    return Check(name, f"at least {100 * share:g} %", found, sum(completed) >= share * len(completed) > 0)


def check_minimum(drill: str, minimum: Minimum, values: Sequence[float]) -> Check:
    """It fails if the query gave no value."""
    found = ", ".join(f"{value:.3g}" for value in values) or "no data"
    holds = bool(values) and all(value >= minimum.value for value in values)
    return Check(f"{drill}: {minimum.shows}", f"at least {minimum.value:g}", found, holds)


def shown(seconds: float) -> str:
    return "never" if seconds == inf else f"after {seconds:.1f} s"
