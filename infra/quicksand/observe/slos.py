"""Service level objectives: recording rules under Sloth's names, and burn-rate alerts over several windows.

After Beyer et al., *The Site Reliability Workbook* (2018), chapter 5. An alert needs errors in a long window, to be
significant, and in a short window, to end when the fault does. The alerts labelled `set: lab` are for experiments:
their windows are minutes long, so that a 15-minute drill can fire them, and they never page.
"""

import json
from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Annotated

from pydantic import BaseModel, ConfigDict, Field, StringConstraints, model_validator

from quicksand.base import declarations, yaml_files
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.base.project import FILE, PROJECT
from quicksand.base.services import SERVICES
from quicksand.metrics.metric import Metric
from quicksand.observe import alerts

PERIOD_DAYS = 7  # as long as Prometheus keeps its data
REQUESTS = "http_server_request_duration_seconds"
RESPONSES = "haproxy_frontend_http_responses_total"
EDGE = 'proxy="edge"'
# The edge counts a load balancer's health checks among its responses. Subtract them, or they would dilute the errors.
HEALTH_CHECKS = '(sum(rate(haproxy_backend_http_responses_total{proxy="edge.health",code="2xx"}[WINDOW])) or vector(0))'
Name = Annotated[str, StringConstraints(pattern=r"^[a-z][a-z0-9]*(-[a-z0-9]+)*$")]
Identifier = Annotated[str, StringConstraints(pattern=r"^[a-zA-Z_][a-zA-Z0-9_]*$")]


class Naming(BaseModel):
    """The table `[slos]` of quicksand.toml. `service` is Sloth's label for the whole system, and prefixes SLO ids."""

    model_config = ConfigDict(extra="forbid")
    service: Annotated[str, StringConstraints(pattern=r"^[\w-]+$")] = PROJECT.name


SYSTEM = declarations.validated(Naming, dict(PROJECT.tables["slos"]), CHECKOUT / FILE, within="slos").service


@dataclass(frozen=True)
class Objective:
    """An SLO. `bad` and `all` are PromQL rates with `WINDOW` for the range. `words` describes the good case.

    A latency SLO has the `histogram`, the labels that select its `series`, and the threshold in `seconds`. Other
    SLOs have 0 `seconds`. Load tests are judged by the SLOs, too (`load.verdict`).
    """

    name: str
    words: str
    target: float
    bad: str
    all: str
    seconds: float = 0.0
    histogram: str = ""
    series: Mapping[str, str] = field(default_factory=dict, hash=False)

    @property
    def labels(self) -> dict[str, str]:
        """The labels of its recorded series, named as in Sloth."""
        return {"sloth_service": SYSTEM, "sloth_slo": self.name, "sloth_id": f"{SYSTEM}-{self.name}"}

    @property
    def selector(self) -> str:
        return f'{{sloth_id="{self.labels["sloth_id"]}"}}'

    @property
    def alert(self) -> str:
        """The name of its burn-rate alerts."""
        return f"{self.name.title().replace('-', '')}Burning"


class Declared(BaseModel):
    """An entry of a service's `slos.yml`: a latency (`histogram`, `labels`, `seconds`), or any ratio (`bad`, `all`)."""

    model_config = ConfigDict(extra="forbid", coerce_numbers_to_str=True)
    name: Name
    words: str
    target: float = Field(gt=0, lt=1)
    histogram: Identifier | None = None
    labels: dict[Identifier, str] = {}
    seconds: float = Field(default=0.0, ge=0)
    bad: str = ""
    all: str = ""

    @model_validator(mode="after")
    def _is_of_one_kind(self) -> Declared:
        latency = self.histogram and self.seconds and not (self.bad or self.all)
        ratio = (
            "[WINDOW]" in self.bad and "[WINDOW]" in self.all and not (self.histogram or self.seconds or self.labels)
        )
        if not (latency or ratio):
            raise ValueError("write either histogram and seconds, or the queries bad and all, each with [WINDOW]")
        return self

    def objective(self) -> Objective:
        if not self.histogram:
            return Objective(self.name, self.words, self.target, self.bad, self.all)
        every = f"sum(rate({self.histogram}_count{selector(self.labels)}[WINDOW]))"
        fast = f"sum(rate({self.histogram}_bucket{selector(self.labels | {'le': str(self.seconds)})}[WINDOW]))"
        bad = f"{every} - {fast}"
        return Objective(self.name, self.words, self.target, bad, every, self.seconds, self.histogram, self.labels)


def selector(labels: Mapping[str, str]) -> str:
    """Return the PromQL selector of these labels; "" without labels."""
    return f"{{{','.join(f'{name}={json.dumps(value)}' for name, value in labels.items())}}}" if labels else ""


# Availability is measured at the edge: a service counts no requests while down, nor those that the edge rejects.
# The SLO covers all routes, because HAProxy counts them together. `code="other"` means that the client left early.
AVAILABILITY = Objective(
    name="availability",
    words="requests get a non-5xx response at the edge",
    target=0.999,
    bad=f'sum(rate({RESPONSES}{{{EDGE},code="5xx"}}[WINDOW]))',
    all=f'(sum(rate({RESPONSES}{{{EDGE},code!="other"}}[WINDOW])) - {HEALTH_CHECKS})',
)


def read(files: Iterable[Path]) -> tuple[Objective, ...]:
    """Return the availability SLO and those in the existing files. Raises `StackError` naming a wrong field."""
    objectives = [AVAILABILITY]
    for file in filter(yaml_files.exists, files):
        entries = declarations.validated(list[Declared], declarations.load(file) or [], file)
        objectives += [entry.objective() for entry in entries]
        if shared := [name for name, times in Counter(slo.name for slo in objectives).items() if times > 1]:
            raise StackError(f"{file}: there already is an SLO {shared[0]}: choose another name")
    return tuple(objectives)


OBJECTIVES = read(CHECKOUT / "services" / service / "slos.yml" for service in SERVICES)
REQUEST_LATENCY = next((slo for slo in OBJECTIVES if slo.histogram == REQUESTS), None)

SHORT_WINDOWS, LONG_WINDOWS = ("1m", "5m", "30m", "1h"), ("2h", "6h", "1d", "3d")
# A rule reads every sample of its window, so long windows are expensive. They change slowly, and are evaluated less
# often.
LONG_INTERVAL_SECONDS = 30
MINUTES = {"m": 1, "h": 60, "d": 24 * 60}
# Each entry has a burn rate, a short window and a long one. A rate of 1 uses up the error budget exactly in the period;
# 13.44 uses 8 % of a week's budget in an hour.
Burns = tuple[tuple[float, str, str], ...]
FAST: Burns = ((13.44, "5m", "1h"), (3.5, "30m", "6h"))
SLOW: Burns = ((1.4, "2h", "1d"), (0.98, "6h", "3d"))
LAB: Burns = ((13.44, "1m", "5m"),)
# Keyed by rule file: the labels of each alert that every SLO gets, and the burn rates at which it fires.
ALERTS: dict[str, list[tuple[dict[str, str], Burns]]] = {
    "burn-rates": [({"severity": "page"}, FAST), ({"severity": "ticket"}, SLOW)],
    "lab": [({"severity": "ticket", "set": "lab"}, LAB)],
}
# True while other programs saturate the host's CPUs. The request latency SLO does not page then, because the page would
# fire constantly and be ignored. The SLO's ticket alerts still fire.
HOST_SATURATED = (
    '(max(avg_over_time(machine_pressure_ratio{resource="cpu"}[5m])) > 0.5'
    ' and sum(rate(process_cpu_seconds_total{job="services"}[5m])) < 0.5)'
)


def check(objectives: Iterable[Objective], metrics: Iterable[Metric]) -> None:
    """Raise `StackError` for a latency SLO that selects no series of its histogram, and so could never be missed.

    A histogram that is not among the `metrics` may be another program's, and is not checked.
    """
    known = {metric.name: metric for metric in metrics}
    for slo in objectives:
        if not (metric := known.get(slo.histogram)):
            continue
        if not metric.buckets:
            raise StackError(f"the SLO {slo.name}: {metric.name} is no histogram: write the queries bad and all")
        if slo.seconds not in metric.buckets:
            buckets = ", ".join(f"{bucket:g}" for bucket in metric.buckets)
            raise StackError(f"the SLO {slo.name}: seconds must be a bucket of {metric.name}: choose from {buckets}")
        labels = (*metric.labels, "job", "service", "instance")
        if unknown := sorted(slo.series.keys() - labels):
            raise StackError(f"the SLO {slo.name}: there is no label {unknown[0]}: choose from {', '.join(labels)}")


def files() -> dict[str, str]:
    """Return the text of each rule file, by name."""
    groups = {"slos": [group for slo in OBJECTIVES for group in _recorded(slo)]}
    for name, kinds in ALERTS.items():
        groups[name] = [_alerting(name, labels, burns) for labels, burns in kinds]
    return {name: alerts.rule_file(group, "services/*/slos.yml") for name, group in groups.items()}


def _alerting(name: str, labels: dict[str, str], burns: Burns) -> dict[str, object]:
    """Build a group with one alert for each SLO. A group with only long windows is evaluated less often."""
    rules = [_alert(slo, labels, burns) for slo in OBJECTIVES]
    if all(short in LONG_WINDOWS for _, short, _ in burns):
        return {"name": f"{name}-long", "interval": f"{LONG_INTERVAL_SECONDS}s", "rules": rules}
    return {"name": name, "rules": rules}


def _recorded(slo: Objective) -> list[dict[str, object]]:
    short, long = [*_errors(slo, SHORT_WINDOWS), *_metadata(slo)], [*_errors(slo, LONG_WINDOWS), *_period(slo)]
    return [
        {"name": f"slo-{slo.name}", "rules": short},
        {"name": f"slo-{slo.name}-long", "interval": f"{LONG_INTERVAL_SECONDS}s", "rules": long},
    ]


def _errors(slo: Objective, windows: tuple[str, ...]) -> list[dict[str, object]]:
    rules: list[dict[str, object]] = []
    for window in windows:
        # Record 0 if there were no requests. Otherwise an idle hour would be a gap, and a gap ends an alert.
        ratio = f"({slo.bad}) / ({slo.all} > 0) or vector(0)".replace("WINDOW", window)
        labels = {**slo.labels, "sloth_window": window}
        rules.append({"record": f"slo:sli_error:ratio_rate{window}", "expr": ratio, "labels": labels})
    return rules


def _metadata(slo: Objective) -> list[dict[str, object]]:
    expressions = {
        "slo:objective:ratio": f"vector({slo.target:g})",
        "slo:error_budget:ratio": f"vector(1 - {slo.target:g})",
        "slo:time_period:days": f"vector({PERIOD_DAYS})",
        "slo:current_burn_rate:ratio": _burn_rate(slo, f"slo:sli_error:ratio_rate5m{slo.selector}"),
    }
    return [{"record": name, "expr": expr, "labels": slo.labels} for name, expr in expressions.items()]


def _period(slo: Objective) -> list[dict[str, object]]:
    errors = f"avg_over_time(slo:sli_error:ratio_rate5m{slo.selector}[{PERIOD_DAYS}d])"
    burn = f"slo:period_burn_rate:ratio{slo.selector}"
    # Scale by the share of the period that has data. Otherwise a new stack's one bad minute would count as a bad week.
    known = f"count_over_time({burn}[{PERIOD_DAYS}d]) / {PERIOD_DAYS * 86_400 // LONG_INTERVAL_SECONDS}"
    expressions = {
        "slo:period_burn_rate:ratio": _burn_rate(slo, errors),
        "slo:period_error_budget_remaining:ratio": f"1 - {burn} * {known}",
    }
    return [{"record": name, "expr": expr, "labels": slo.labels} for name, expr in expressions.items()]


def _burn_rate(slo: Objective, errors: str) -> str:
    budget = f"slo:error_budget:ratio{slo.selector}"
    return f"sum by (sloth_service, sloth_slo, sloth_id) ({errors}) / on (sloth_id) group_left () {budget}"


def _known_share(window: str, selector: str) -> str:
    """Return the PromQL for the share of this window that Prometheus has data for, from 0 to 1."""
    minutes = int(window[:-1]) * MINUTES[window[-1]]
    return f"max(count_over_time(slo:objective:ratio{selector}[{window}:1m])) / {minutes}"


def _alert(slo: Objective, labels: dict[str, str], burns: Burns) -> dict[str, object]:
    budget = f"{1 - slo.target:.6g}"

    def errors(window: str) -> str:
        return f"max(slo:sli_error:ratio_rate{window}{slo.selector})"

    def burning(factor: float, short: str, long: str) -> str:
        # Scale by the share of the window that has data, so that a new stack's few errors do not count as bad days.
        spent = errors(long) if burns is LAB else f"{errors(long)} * {_known_share(long, slo.selector)}"
        return f"({errors(short)} > {factor:g} * {budget} and {spent} > {factor:g} * {budget})"

    expr = " or ".join(burning(*burn) for burn in burns)
    if slo.histogram == REQUESTS and labels["severity"] == "page":
        expr = f"({expr}) unless {HOST_SATURATED}"
    allowed = f"{100 * (1 - slo.target):.4g}%"
    summary = f"too few {slo.words}: {{{{ $value | humanizePercentage }}}} miss the SLO, which allows {allowed}"
    return {
        "alert": slo.alert,
        "expr": expr,
        "labels": labels | {"component": "system"},
        "annotations": {"summary": summary, **alerts.links(slo.alert, "slo")},
    }
