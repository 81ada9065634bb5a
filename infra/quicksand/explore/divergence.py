"""Detects nondeterminism by comparing two runs of the same steps."""

from dataclasses import dataclass
from itertools import zip_longest

from quicksand.explore.history import History
from quicksand.system.journal import Entry


@dataclass(frozen=True)
class Divergence:
    """The log entries that two runs share, and the first entry of each run that differs."""

    common: list[Entry]
    first: Entry | None
    second: Entry | None
    values: dict[int, list[str]]  # by step number: the columns and events to which the runs wrote different values


def between(first: History, second: History) -> Divergence | None:
    """Return where two runs first behave differently, or `None`. Different written values alone do not count."""
    values: dict[int, list[str]] = {}
    failed_alike = first.violation and second.violation and first.violation.invariant == second.violation.invariant
    for position, (one, other) in enumerate(zip_longest(first.entries, second.entries)):
        if failed_alike and not (one and other):  # two runs of the same endless loop may be cut off at different steps
            return None
        if not (one and other and one.facts == other.facts):
            return Divergence(first.entries[:position], one, other, values)
        if different := one.written.items() ^ other.written.items():
            values[position + 1] = sorted({place for place, _ in different})
    if (first.violation and first.violation.invariant) != (second.violation and second.violation.invariant):
        return Divergence(first.entries, None, None, values)
    return None
