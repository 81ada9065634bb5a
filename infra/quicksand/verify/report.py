"""The results of `verify`, with each invariant's counts and violations, and their output as text or JSON."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, Literal

NAMES_SHOWN = 10
INDENT = " " * 9
UUIDS = re.compile(r"\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b")

Status = Literal["violated", "unchecked", "warning", "partial", "ok"]
MARKS: dict[Status, str] = {"violated": "RED", "unchecked": "--", "warning": "!!", "partial": "part", "ok": "ok"}


class UncheckedError(Exception):
    """Raised by a service's check that cannot compare here. The message says what was not checked, and why.

    The service's invariant then shows as partly checked.
    """


@dataclass(frozen=True)
class Wording:
    """The printed form of a `Result`: `guarantee` replaces its name, and `labels` replace the keys of its counts."""

    guarantee: str
    labels: Mapping[str, str] = field(default_factory=dict)


@dataclass
class Result:
    """The result of one invariant. Results with the same `number` are added up.

    `counts` says how much was checked, and `remark` is printed after the counts. `findings` lists the violators under
    each message. Set `asked` to false if the invariant could not be checked. If only a part of it could not, name that
    part in `unchecked`. Set `loud` for a warning that is not a violation. `wording` changes the printed report, but not
    the JSON.
    """

    number: int
    name: str
    counts: dict[str, int] = field(default_factory=dict)
    findings: defaultdict[str, list[str]] = field(default_factory=lambda: defaultdict(list))
    asked: bool = True
    remark: str = ""
    loud: bool = False
    wording: Wording | None = None
    unchecked: set[str] = field(default_factory=set)

    def blame(self, words: str, names: Iterable[object]) -> int:
        """Record each of `names` as a violation with the message `words`.

        Returns the number of names, which may be 0.
        """
        if named := sorted(map(str, names)):
            self.findings[words] += named
        return len(named)

    def blame_each(self, found: Iterable[tuple[str, str]]) -> None:
        """Record violations, given as pairs of a message and a violator's name."""
        for message, name in sorted(set(found)):
            self.findings[message].append(name)

    def judge[T](self, each: Iterable[T], faults: Callable[[T], Iterable[str]], shown: Callable[[T], str]) -> None:
        """Check the items in `each`.

        `faults(item)` yields a message per violation, and `shown(item)` names the item.
        """
        self.blame_each((message, shown(one)) for one in each for message in faults(one))

    def include(self, part: Result) -> None:
        """Add the counts and findings of a partial result. Call `settle` after the last partial result."""
        for what, count in part.counts.items():
            self.counts[what] = self.counts.get(what, 0) + count
        for message, names in part.findings.items():
            self.findings[message] += names
        self.loud |= part.loud
        self.unchecked |= part.unchecked

    def settle(self) -> None:
        """Sort the findings and remove duplicates, so that the output does not depend on how the data was split."""
        self.findings = defaultdict(list, {key: sorted({*self.findings[key]}) for key in sorted(self.findings)})

    @property
    def ok(self) -> bool:
        """Whether no violation has been recorded."""
        return not self.findings

    @property
    def is_complete(self) -> bool:
        """Whether all that the invariant claims was checked."""
        return self.asked and not self.unchecked

    @property
    def status(self) -> Status:
        """The first that applies of `violated`, `unchecked`, `warning`, `partial` and `ok`."""
        if not self.ok:
            return "violated"
        if not self.asked:
            return "unchecked"
        return "warning" if self.loud else "partial" if self.unchecked else "ok"

    @property
    def _remark(self) -> str:
        gaps = self.unchecked and f"not checked: {'; '.join(sorted(self.unchecked))}"
        return "; ".join(part for part in (self.remark, gaps) if part)

    @property
    def _summary(self) -> str:
        wording = self.wording or Wording(self.name)
        counts = ", ".join(f"{count:,} {wording.labels.get(what, what)}" for what, count in self.counts.items())
        remark = f" ({self._remark})" if self._remark and counts else self._remark
        return f"{wording.guarantee}: {counts}{remark}"

    @property
    def lines(self) -> Iterator[str]:
        yield f"{MARKS[self.status]:4} {self.number:>2}  {self._summary}"
        for message, names in self.findings.items():
            yield f"{INDENT}{message}:"
            yield from (f"{INDENT}  {name}" for name in names[:NAMES_SHOWN])
            if more := names[NAMES_SHOWN:]:
                yield f"{INDENT}  +{len(more):,} more"

    @property
    def document(self) -> dict[str, Any]:
        return {
            "number": self.number,
            "name": self.name,
            "ok": self.ok,
            "checked": self.asked,
            "status": self.status,
            "unchecked": sorted(self.unchecked),
            "counts": self.counts,
            "remark": self._remark,
            **({"warning": self._summary} if self.status == "warning" else {}),
            "findings": [{"words": message, "names": names} for message, names in self.findings.items()],
        }


@dataclass(frozen=True)
class Report:
    """The results of one run of `verify`, which took `seconds`. The first result says whether work was in flight.

    If the system is unavailable, `closed` has the reason, which is printed after the heading `outage`. `unseen` has a
    message for each thing that could not be checked.
    """

    results: list[Result]
    seconds: float
    closed: str = ""
    unseen: tuple[str, ...] = ()
    outage: str = "a service is down"

    @property
    def ok(self) -> bool:
        """Whether no invariant is violated."""
        return all(result.ok for result in self.results)

    @property
    def violations(self) -> dict[int, int]:
        """The number of violations of each invariant."""
        return {result.number: sum(map(len, result.findings.values())) for result in self.results}

    @property
    def incomplete(self) -> list[int]:
        """The numbers of the invariants that were checked only in part, or not at all."""
        return [result.number for result in self.results if not result.is_complete]

    @property
    def lines(self) -> list[str]:
        red = [str(result.number) for result in self.results if not result.ok]
        green = "every invariant holds" + " as far as it could be checked" * bool(self.unseen or self.incomplete)
        verdict = f"RED: {', '.join(red)}" if red else green
        closed = (
            [f"!!       {self.outage}: {self.closed}; quicksand status says what is missing"] if self.closed else []
        )
        return [
            *(line for result in self.results for line in result.lines),
            *(f"--       {message}" for message in self.unseen),
            *closed,
            f"{verdict} ({self.seconds:.1f} s)",
        ]

    @property
    def document(self) -> dict[str, Any]:
        seconds = round(self.seconds, 3)
        invariants = [result.document for result in self.results]
        unseen = {"unseen": list(self.unseen)} if self.unseen else {}
        return {"ok": self.ok, "closed": self.closed, "seconds": seconds, "invariants": invariants, **unseen}

    def of(self, number: int) -> Result:
        """Return the result of the invariant with this number, which must exist."""
        return next(result for result in self.results if result.number == number)
