"""Carries violations over from one live run to the next, so that an alert lasts until its cause is checked again.

Each violation is stored at the Pushgateway with marks. A mark says what to check again, and its value is the start of
the window that had the violation.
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

# A mark is a subject's id, or one of these two.
NO_SUBJECT = "none"  # a violation without a subject: its check is repeated from the mark's time on
UNNAMED = "all"  # unnamed subjects: only a window from the mark's time on clears it; with 0, only a complete run
RETENTION = timedelta(days=KEPT_DAYS, minutes=1)  # the minute allows for the command's start-up
MAX_WIDENING_SECONDS = 3600
MAX_SUBJECTS = 1_000  # for each invariant, because each is a series in Prometheus
ALWAYS_CHECKED = (0, 6)  # every live run checks these invariants completely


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
    """Return the Unix time from which to run the checks without a subject. It is at most an hour before `start`."""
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
        if names and self.window.recorded and number not in ALWAYS_CHECKED:
            return {UNNAMED: 0}  # later runs lack this client history
        marks, before = {}, {} if number in self.window.timeless else self.earlier.marks.get(number, {})
        for name in names:
            # A finding from outside the batches may name a subject, and yet not follow from checking that subject.
            blamed = [*map(str, self.window.blamed.get(name, ()))]
            for mark in blamed or [*map(str, subjects_in(name, self.window.judged)), NO_SUBJECT]:
                marks[mark] = min(self.start, before.get(mark, self.start))
        return marks

    def _unchecked(self, number: int) -> dict[str, float]:
        if not self.earlier.violations.get(number):
            return {}
        # A complete run leaves no marks.
        marks = self.earlier.marks.get(number) or ({} if number in ALWAYS_CHECKED else {UNNAMED: 0})
        return {
            mark: at for mark, at in marks.items() if number not in self.results or not self._covers(number, mark, at)
        }

    def _covers(self, number: int, mark: str, at: float) -> bool:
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
