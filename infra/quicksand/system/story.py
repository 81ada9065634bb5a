"""Formats the journal of a simulated run for a reader: as numbered steps, and as a sequence diagram."""

from collections.abc import Iterator, Sequence
from datetime import timedelta

from quicksand.base.services import SERVICES
from quicksand.system.clock import EPOCH
from quicksand.system.journal import OUTSIDE, Entry

MAX_STEPS = 60  # later steps are not shown
MAX_NOTES = 10
UNITS = (("d", 86_400), ("h", 3600), ("min", 60), ("s", 1))


def steps(entries: Sequence[Entry]) -> Iterator[str]:
    width, before = max((len(entry.service) for entry in entries), default=0), EPOCH
    margin = " " * (width + 7)
    for number, entry in enumerate(entries[:MAX_STEPS], 1):
        if waited := duration(entry.at - before):
            yield f"{margin}.. {waited} later .."
        before = entry.at
        times = f", {entry.times} times" if entry.times > 1 else ""
        yield f"{number:>3}  {entry.service:<{width}}  {entry.text}{times}"
        yield from (f"{margin}  {note.fact}{note.detail}".partition("\n")[0] for note in entry.notes[:MAX_NOTES])
        if hidden := entry.notes[MAX_NOTES:]:
            yield f"{margin}  and {len(hidden)} more changes"
    if more := entries[MAX_STEPS:]:
        yield f"{margin}.. and {len(more)} more steps"


def duration(length: timedelta) -> str:
    """Format a duration in its two largest units. Returns an empty string for less than half a second."""
    seconds, parts = round(length.total_seconds()), []
    for unit, size in UNITS:
        if seconds >= size:
            parts.append(f"{seconds // size} {unit}")
        seconds %= size
    return " ".join(parts[:2])


def diagram(entries: Sequence[Entry]) -> Iterator[str]:
    """Yield the lines of a sequence diagram: a lifeline for each party, and an arrow where a message is received."""
    arrows = [(number, *arrow) for number, entry in enumerate(entries[:MAX_STEPS], 1) for arrow in entry.arrows]
    involved = dict.fromkeys(party for _, source, target, _ in arrows for party in (source, target))
    ranks = {name: rank for rank, name in enumerate([*SERVICES, OUTSIDE], 1)}
    parties = sorted(involved, key=lambda party: ranks.get(party, 0))
    width = max([8, *map(len, parties)]) + 2
    columns = {party: number * width + width // 2 for number, party in enumerate(parties)}
    lifelines = "".join("│" if column in columns.values() else " " for column in range(width * len(parties)))
    yield f"    {''.join(party.center(width) for party in parties)}".rstrip()
    for number, source, target, label in arrows:
        left, right = sorted((columns[source], columns[target]))
        shaft = "─" * (right - left - 2)
        arrow = "●" if left == right else f"├{shaft}►│" if columns[source] == left else f"│◄{shaft}┤"
        yield f"{number:>3} {lifelines[:left]}{arrow}{lifelines[right + 1 :]}{label}"
