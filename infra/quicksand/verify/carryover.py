"""Carries violations over between runs of `verify --live`, so that an alert lasts until its cause is checked again.

Each violation is stored at the Pushgateway with marks. A mark names what to check again, usually a subject (an
aggregate's id). The mark's value is the start of the time window in which the violation was found.
"""

import math
import time
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import timedelta
from uuid import UUID

from quicksand.clients.database import KEPT_DAYS
from quicksand.metrics.verdict import Verdict
from quicksand.verify.own import FIRST_NUMBER
from quicksand.verify.report import Result
from quicksand.verify.window import Window, subjects_in

# Besides subjects, there are two special marks.
NO_SUBJECT = "none"  # marks a violation that has no subject; the check is repeated from the mark's time on
# Marks violators that are not listed one by one. Only a window that starts by the mark's time clears this mark. If that
# time is 0, only a complete run (without `--live`) clears it.
UNNAMED = "all"
RETENTION = timedelta(days=KEPT_DAYS, minutes=1)  # the minute allows for the command's start-up
MAX_WIDENING_SECONDS = 3600
MAX_SUBJECTS = 1_000  # the most subjects marked per invariant, because each mark is a series in Prometheus
ALWAYS_CHECKED = (0, 6)  # the numbers of the invariants that every live run checks completely


def subjects(earlier: Verdict) -> set[UUID]:
    """Return the subjects of earlier violations. They are checked again, however old they are."""
    return {UUID(mark) for marks in earlier.marks.values() for mark in marks.keys() - {NO_SUBJECT, UNNAMED}}


def start(earlier: Verdict, wanted: float) -> float:
    """Return the window's start as a Unix time: `wanted`, or earlier if there were too many violators to mark each.

    The window is extended only once the marked subjects are repaired, and never beyond the events' retention.
    """
    unnamed = (marks[UNNAMED] for marks in earlier.marks.values() if marks.keys() - {NO_SUBJECT} == {UNNAMED})
    return min([wanted, *(at for at in unnamed if at >= time.time() - RETENTION.total_seconds())])


def since(earlier: Verdict, start: float) -> float:
    """Return the Unix time from which to run the checks that have no subject: `start`, or up to an hour earlier."""
    marked = (marks.get(NO_SUBJECT, start) for marks in earlier.marks.values())
    return min([start, *(at for at in marked if at >= start - MAX_WIDENING_SECONDS)])


@dataclass(frozen=True)
class Carryover:
    """Merges the `earlier` result with the `results` of a `window` that began at the Unix time `start`."""

    earlier: Verdict
    results: dict[int, Result]
    window: Window
    start: float

    @property
    def verdict(self) -> Verdict:
        verdict = Verdict({}, {})
        for number in sorted({*self.results, *self.earlier.violations}):
            findings = self.results[number].findings.values() if number in self.results else ()
            names, kept = [name for names in findings for name in names], self._unchecked(number)
            verdict.violations[number] = max(len(names), self.earlier.violations[number] if kept else 0)
            verdict.marks[number] = _merge_marks(self._marks(number, names), kept)
        return verdict

    @property
    def messages(self) -> Iterator[str]:
        """A message for each earlier violation that was not checked again. It says which run would check it."""
        for number in self.earlier.violations:
            if kept := self._unchecked(number):
                age_seconds = self.window.now.timestamp() - min(kept.values())
                remedy = "a later live run"
                if age_seconds > RETENTION.total_seconds():
                    remedy = "verify without --live"
                elif NO_SUBJECT in kept:
                    remedy = f"--since {math.ceil(age_seconds / 3600)}h"
                yield f"an earlier violation of invariant {number} was not checked again, and stays: {remedy} checks it"

    def _marks(self, number: int, names: list[str]) -> dict[str, float]:
        """Return the marks for an invariant's new findings, whose texts are `names`."""
        if names and self.window.recorded and number not in ALWAYS_CHECKED:
            return {UNNAMED: 0}  # only a complete run may clear this: later live runs lack this run's client history
        marks, before = {}, {} if number in self.window.timeless else self.earlier.marks.get(number, {})
        for name in names:
            # A finding that no check of a subject produced also gets `NO_SUBJECT`, even if its text names a subject.
            blamed = [*map(str, self.window.blamed.get(name, ()))]
            for mark in blamed or [*map(str, subjects_in(name, self.window.judged)), NO_SUBJECT]:
                marks[mark] = min(self.start, before.get(mark, self.start))
        return marks

    def _unchecked(self, number: int) -> dict[str, float]:
        """Return the invariant's earlier marks that this run has not checked again."""
        if not self.earlier.violations.get(number):
            return {}
        # A complete run stores violations without marks. Only another complete run can clear those.
        marks = self.earlier.marks.get(number) or ({} if number in ALWAYS_CHECKED else {UNNAMED: 0})
        return {
            mark: at for mark, at in marks.items() if number not in self.results or not self._covers(number, mark, at)
        }

    def _covers(self, number: int, mark: str, at: float) -> bool:
        """Whether this run has checked again what the mark names."""
        if mark == UNNAMED:
            return self.start <= at
        if mark != NO_SUBJECT:
            return UUID(mark) in self.window.judged
        is_undecided = number >= FIRST_NUMBER and self.results[number].loud
        return not is_undecided and (number in self.window.timeless or self.window.since.timestamp() <= at)


def _merge_marks(found: dict[str, float], kept: dict[str, float]) -> dict[str, float]:
    marks = {mark: min(found.get(mark, math.inf), kept.get(mark, math.inf)) for mark in found | kept}
    for mark in sorted(marks.keys() - {NO_SUBJECT, UNNAMED})[MAX_SUBJECTS:]:
        marks[UNNAMED] = min(marks.get(UNNAMED, math.inf), marks.pop(mark))
    return marks
