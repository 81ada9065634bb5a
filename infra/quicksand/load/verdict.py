"""Judges a run as passed, failed or invalid, by the profile's criteria, the invariants and the generator's health."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Literal

from quicksand.load.cpu import ELSEWHERE
from quicksand.load.profiles import Gates
from quicksand.load.results import ACCEPTED, OFFERED, PAUSED, saturated
from quicksand.load.sagas import NO_EVENT, NO_EVENTS, NONE_FOUND
from quicksand.load.script import FILE, NO_SUCCESSFUL_END
from quicksand.load.series import Alert
from quicksand.load.words import ONE, SUBJECT, SUBJECTS
from quicksand.observe.slos import OBJECTIVES

Outcome = Literal["passed", "failed", "interrupted", "invalid"]
EXIT: Mapping[Outcome, int] = {"passed": 0, "failed": 1, "interrupted": 2, "invalid": 3}
MAX_NAMED = 5  # how many items of a list a message shows
NOISY_SHARE = 0.25  # if other processes used more of the host's CPU time, they may have caused a failed check


@dataclass(frozen=True)
class Check:
    """One pass criterion, with its expected and its measured value as text."""

    name: str
    wanted: str
    found: str
    ok: bool

    def __str__(self) -> str:
        return f"{self.name}: {self.found}, wanted: {self.wanted}"


@dataclass(frozen=True)
class Verdict:
    """The result of a run, with its reasons. An `interrupted` run never passes."""

    checks: list[Check]
    doubts: list[str]  # why the run is invalid, whatever its checks say
    broken: list[str]  # violated invariants, which fail even an invalid run
    faults: list[str] = field(default_factory=list)  # the faults injected during the run, as "FAULT TARGET"
    noise: float = 0.0  # the share of the host's CPU time that other processes used
    interrupted: bool = False
    notes: list[str] = field(default_factory=list)  # remarks that do not change the outcome
    incomplete: list[int] = field(default_factory=list)  # the invariants that were not fully checked

    @property
    def outcome(self) -> Outcome:
        if self.broken:
            return "failed"
        if self.interrupted:
            return "interrupted"
        if self.doubts:
            return "invalid"
        return "passed" if all(check.ok for check in self.checks) else "failed"

    @property
    def summary(self) -> str:
        """One line: the outcome, its first reason, and the injected faults."""
        reasons = self.broken or self.doubts or [str(check) for check in self.checks if not check.ok]
        parts = [_abbreviated(reasons, 1) or "every criterion is met"]
        if not (self.broken or self.doubts):
            parts.append("every invariant holds" + " as far as it could be checked" * bool(self.incomplete))
        if self.broken and self.interrupted:
            parts.append("the run was interrupted")
        if self.faults:
            targets = [f"{target} ({fault})" for fault, _, target in (one.partition(" ") for one in self.faults)]
            parts.append(f"faults were injected into {_abbreviated(targets)}")
        if reasons and not self.broken and self.noise > NOISY_SHARE:
            parts.append(f"other processes used {self.noise:.0%} of the host's CPU time")
        return f"{self.outcome}: {'; '.join(parts)}"

    @property
    def lines(self) -> Iterator[str]:
        """A line for each check and finding, then the summary."""
        yield from self.notes
        for check in self.checks:
            yield f"{'ok  ' if check.ok else 'RED '}  {check.name:42}{check.found:>12}   wanted: {check.wanted}"
        yield from (f"RED   {message}" for message in self.broken)
        yield from (f"invalid: {doubt}" for doubt in self.doubts)
        if not self.broken and not self.doubts:
            gaps = ", ".join(map(str, self.incomplete))
            yield (
                f"part  every invariant holds, but {gaps} could not be fully checked"
                if gaps
                else "ok    every invariant holds"
            )
        yield self.summary

    @property
    def document(self) -> dict[str, Any]:
        checks = [vars(check) for check in self.checks]
        return {"outcome": self.outcome, "checks": checks, "doubts": self.doubts, "broken": self.broken}


def judge(gates: Gates, results: dict[str, Any], verified: dict[str, Any] | None) -> Verdict:
    """Judge a run's results against the pass criteria in `gates`.

    `verified` is the report of `verify --json`, or `None` if `verify` could not check the invariants.
    """
    interrupted = results.get("interrupted", False)
    doubts = [f"the load ran for {results['seconds']:.0f} s before the interruption"] if interrupted else []
    doubts += _generator_doubts(gates, results)
    if not results["requests"]:
        doubts.append("no request was sent")
    elif not results[OFFERED]:
        doubts.append(f"no request started a saga: see START in {FILE}")
    elif results[ACCEPTED] and not results["outcomes"]:
        doubts.append(NONE_FOUND)
    elif {*results["outcomes"]} == {NO_EVENT}:
        doubts.append(NO_EVENTS)
    if error := results.get("script_error"):
        doubts.append(error)
    if results["alerts"] is None:
        doubts.append("Prometheus did not respond, so it is unknown which alerts fired")
    if verified is None:
        doubts.append("verify could not check the invariants")
    used = results["system"]
    noise = used["cpu"].get(ELSEWHERE, 0.0) / used["seconds"] / (used["cores"] or 1)
    checks, broken = list(_checks(gates, results)), list(_violations(verified))
    notes = [*_notes(results), *(verified or {}).get("unseen", ())]
    rows = verified["invariants"] if verified else ()
    incomplete = [row["number"] for row in rows if row.get("unchecked") or not row.get("checked", True)]
    return Verdict(checks, doubts, broken, results["faults"], noise, interrupted, notes, incomplete)


def _generator_doubts(gates: Gates, results: dict[str, Any]) -> Iterator[str]:
    generator = results["generator"]
    if paused := results.get(PAUSED):  # that also explains late and dropped users
        yield f"the host or this command stood still for {paused:.0f} s, as in a sleep: keep it awake, and run again"
    elif not gates.drops:
        if generator["dropped"]:
            yield f"{generator['dropped']} virtual users were dropped: the generator could not keep up"
        if message := saturated(generator):
            yield message


def _notes(results: dict[str, Any]) -> Iterator[str]:
    outcomes = Counter(results["outcomes"])
    if total := outcomes.total():
        shares = (f"{count / total:.1%} {outcome}" for outcome, count in outcomes.most_common())
        yield f"outcomes of {total} {SUBJECTS}: {', '.join(shares)}"
    for request, count in results.get("rejections", {}).items():
        yield f"rejected: {request}, {count} of {results['by_name'][request.rpartition(' with ')[0]]['count']} times"
    if not results["successful_ends"]:
        yield f"WARNING: {NO_SUCCESSFUL_END}, so a run passes even if no {SUBJECT} succeeds"


def _checks(gates: Gates, results: dict[str, Any]) -> Iterator[Check]:
    """Yield a check for each pass criterion. After an injected fault, a run may pass without any successful saga."""
    if ends := results["successful_ends"]:
        found, excused = results["succeeded"], bool(results["faults"])
        shown = f"{found} of {sum(results['outcomes'].values())}"
        name = f"{SUBJECTS} that end with {' or '.join(ends)}"
        yield Check(name, "any" if excused else "at least 1", shown, excused or found > 0)
    yield _share_check("requests with 5xx or without a response", gates.errors, results["errors"])
    if gates.refused is not None:
        yield _share_check("requests shed (429, 503)", gates.refused, results["refused"])
    if gates.rejected is not None:
        yield _share_check(f"{SUBJECTS} rejected (4xx but 429)", gates.rejected, results["rejected"])
    if (later := results.get("rejected_later", 0.0)) or gates.rejected_later is not None:
        yield _share_check("other requests rejected (4xx but 429)", gates.rejected_later, later)
    for name, what, key, limit in (
        (f"placing {ONE}, p95", "place", "p95", gates.place_p95),
        (f"placing {ONE}, p99", "place", "p99", gates.place_p99),
        (f"completing {ONE}, p95", "complete", "p95", gates.complete_p95),
    ):
        if limit is not None:
            yield _duration_check(name, limit, results[what].get(key))
    yield _duration_check("until the backlog is gone", gates.backlog, results["backlog_seconds"])
    lost = results["lost_reads"]
    yield Check(f"own {SUBJECTS} not found after 202", "0", str(lost), lost == 0)
    for slo in OBJECTIVES if gates.objectives else ():
        if slo.name in results["late"]:
            yield _share_check(f"{slo.name}: not within {slo.seconds:g} s", 1 - slo.target, results["late"][slo.name])
    yield from _alerts(gates, results)
    yield from (Check(**row) for row in results.get("beside", ()))


def _alerts(gates: Gates, results: dict[str, Any]) -> Iterator[Check]:
    """Check that no alert began to fire. Alerts are allowed after an injected fault, and in an overload profile."""
    fired = [Alert(*row) for row in results["alerts"] or ()]
    new, old = (", ".join(str(alert) for alert in fired if alert.before == before) for before in (False, True))
    expected = not gates.objectives or bool(results["faults"])
    yield Check("alerts that began to fire", "any" if expected else "none", new or "none", expected or not new)
    if old:
        yield Check("alerts that fired before, too", "any", old, ok=True)


def _share_check(name: str, limit: float | None, found: float) -> Check:
    wanted = "any" if limit is None else f"at most {limit:.1%}"
    return Check(name, wanted, f"{found:.2%}", limit is None or found <= limit)


def _duration_check(name: str, limit: float, found: float | None) -> Check:
    shown = "never" if found is None else f"{found:.3f} s"
    return Check(name, f"at most {limit:g} s", shown, found is not None and found <= limit)


def _violations(verified: dict[str, Any] | None) -> Iterator[str]:
    for row in verified["invariants"] if verified else ():
        for finding in row["findings"]:
            yield f"invariant {row['number']} ({row['name']}): {finding['words']}: {_abbreviated(finding['names'])}"


def _abbreviated(items: Sequence[str], count: int = MAX_NAMED) -> str:
    return ", ".join(items[:count]) + (f" (and {len(items) - count} more)" if len(items) > count else "")
