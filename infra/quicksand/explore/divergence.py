"""Detects nondeterminism by comparing two runs of the same steps."""

from dataclasses import dataclass
from itertools import zip_longest

from quicksand.explore.history import History
from quicksand.system.journal import Entry


@dataclass(frozen=True)
class Divergence:
    """The common beginning of two runs, and the first entry of each that differs."""

    common: list[Entry]
    first: Entry | None
    second: Entry | None
    values: dict[int, list[str]]  # for the numbers of common steps, the columns and events whose values differ


def between(first: History, second: History) -> Divergence | None:
    """Return where two histories first behave differently, or `None`. Different values alone do not count."""
    values: dict[int, list[str]] = {}
    failed_alike = first.violation and second.violation and first.violation.invariant == second.violation.invariant
    for position, (one, other) in enumerate(zip_longest(first.entries, second.entries)):
        if failed_alike and not (one and other):  # an endless loop is cut off at another step
            return None
        if not (one and other and one.facts == other.facts):
            return Divergence(first.entries[:position], one, other, values)
        if different := one.written.items() ^ other.written.items():
            values[position + 1] = sorted({place for place, _ in different})
    if (first.violation and first.violation.invariant) != (second.violation and second.violation.invariant):
        return Divergence(first.entries, None, None, values)
    return None
