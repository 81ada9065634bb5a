"""The journal of a simulated run: an entry for each step, with the step's trigger and the changes that it made."""

import json
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from itertools import groupby
from operator import attrgetter
from typing import Any, NamedTuple

from quicksand.system.names import ID, Names
from quicksand.system.state import State, Table

OUTSIDE = "outside"  # stands for external systems, in place of a service's name
MAX_COLUMNS = 4  # the most columns shown for a changed row
MAX_VALUE = 24  # the most characters shown for a value


class Note(NamedTuple):
    """One change by a step. `fact` is the same in every run; `detail` may contain values that differ between runs."""

    fact: str
    detail: str = ""


@dataclass
class Entry:
    at: datetime
    service: str
    text: str
    arrows: list[tuple[str, str, str]] = field(default_factory=list)  # for the diagram: from, to, label
    notes: list[Note] = field(default_factory=list)
    is_idle: bool = False  # true for a run of a periodic job that changed nothing visible
    times: int = 1
    fact: str = ""  # replaces `text` in comparisons, for steps whose text differs between runs
    calls: int = 0  # the number of calls to external systems in this step
    written: dict[str, str] = field(default_factory=dict)  # new values, keyed by column or by event type

    @property
    def facts(self) -> tuple[str, ...]:
        return (self.service, self.fact or self.text, *sorted(note.fact for note in self.notes))


def condensed(entries: Iterable[Entry]) -> list[Entry]:
    """Drop idle entries, and merge consecutive repeats of a step that have the same result."""
    runs = groupby((entry for entry in entries if not entry.is_idle), key=attrgetter("service", "text", "notes"))
    return [replace(first, times=1 + len(others)) for _, (first, *others) in runs]


def summarized(entries: Iterable[Entry], since: datetime) -> list[Entry]:
    """Shorten a long journal for a reader.

    A step that only ignores or postpones an event is merged into the previous step, if the previous step emitted the
    event. After `since`, a step that recurs with the same facts is shown once, with a count.
    """
    kept: list[Entry] = []
    firsts: dict[frozenset[str], Entry] = {}
    for entry in (replace(each) for each in entries):
        if kept and _is_ignored_event(entry, kept[-1]):
            notes = entry.notes or [Note(f"{entry.text}, and changes nothing")]
            kept[-1].notes = [*kept[-1].notes, *(Note(f"then {entry.service} {fact}", more) for fact, more in notes)]
            kept[-1].arrows = kept[-1].arrows + entry.arrows
        elif entry.at > since and (first := firsts.setdefault(frozenset(entry.facts), entry)) is not entry:
            first.times += entry.times
        else:
            kept.append(entry)
    return kept


def _is_ignored_event(entry: Entry, before: Entry) -> bool:
    """Whether the entry only ignores or postpones an event that the previous entry has emitted."""
    emitted = entry.text.partition(" (")[0].replace("receives", "emits", 1)
    verbs = {note.fact.partition(" ")[0] for note in entry.notes}
    return emitted in before.facts and verbs in (set(), {"ignores"}, {"postpones"})


def differences(before: State, after: State, tables: Mapping[str, Table], names: Names) -> list[Note]:
    """Return a step's changes as notes.

    Events, effects and timers are labelled before rows, so that their aggregate gets the short name: `#1`, not `#1.1`.
    """
    work = [
        Note(f"emits {names.label(event.type, event.subject)}", names.origin(event.id, event.subject))
        for event in after.published
    ]
    known = {effect.seq for effect in before.effects}
    work += [
        Note(f"requests {names.label(each.kind, each.subject)}") for each in after.effects if each.seq not in known
    ]
    timers = [each for each in after.timers if each not in before.timers and (each.error or not each.is_cron)]
    for timer in sorted(timers, key=lambda each: () if each.is_cron else names.rank(each.aggregate_id)):
        label = names.label(timer.kind, timer.aggregate_id)
        work.append(Note(f"timer {label} fails", f": {timer.error}") if timer.error else Note(f"sets timer {label}"))
    for item in after.parked:
        if item not in before.parked:
            verb = "dead-letters" if item.state == "dead" else "postpones"
            work.append(
                Note(f"{verb} {names.label(item.type, item.subject)}", f": {item.reason.removeprefix('retrying: ')}")
            )
    return [*(note for table in tables.values() for note in _rows(table, before, after, names)), *work]


def written(before: State, after: State) -> dict[str, str]:
    """Return the values that a step has stored or emitted, by column or event type."""
    values = defaultdict[str, str](str)
    for table, rows in after.tables.items():
        for key, row in rows.items():
            if (old := before.tables[table].get(key, {})) != row:
                for column in (column for column in row if old.get(column) != row[column]):
                    values[f"{table}.{column}"] += f" {row[column]}"
    for event in after.published:
        values[event.type] += f" {event.data}"
    return values


def _rows(table: Table, before: State, after: State, names: Names) -> Iterator[Note]:
    olds, news = before.tables.get(table.name, {}), after.tables[table.name]
    changed = [key for key in {**olds, **news} if olds.get(key) != news.get(key)]
    for key in sorted(changed, key=lambda key: names.rank(key) if ID.fullmatch(key) else ()):
        old, new = olds.get(key), news.get(key)
        row = f" {names.of(key) if ID.fullmatch(key) else _shown(names.within(key))}: "
        if new is None:
            yield Note(table.name, f"{row}deleted")
        elif old is None:
            yield (
                Note(f"{table.name}{row}new, {new['status']}")
                if _has_status(key, new)
                else Note(table.name, f"{row}new")
            )
        elif changes := _changes(table, old, new):
            if _has_status(key, new) and "status" in changes:
                status = changes.pop("status").removeprefix("status ")
                yield Note(f"{table.name}{row}{status}", "".join(f", {each}" for each in changes.values()))
            else:
                yield Note(table.name, row + ", ".join(changes.values()))


def _has_status(key: str, row: Mapping[str, Any]) -> bool:
    return "status" in row and bool(ID.fullmatch(key))


def _changes(table: Table, old: Mapping[str, Any], new: Mapping[str, Any]) -> dict[str, str]:
    changed = [name for name in new if old[name] != new[name] and name != "version"]
    shown = {}
    for name in sorted(changed, key=lambda name: (name != "status", name in table.times, name))[:MAX_COLUMNS]:
        if name in table.times or isinstance(new[name] or old[name], dict | list):
            shown[name] = f"{name} {'cleared' if new[name] is None else 'set'}"
        else:
            was = "=" if old[name] is None else f"{_shown(old[name])} →"
            shown[name] = f"{name} {was} {_shown(new[name])}"
    return shown


def _shown(value: object) -> str:
    text = value if isinstance(value, str) else json.dumps(value)
    return text if len(text) <= MAX_VALUE else f"{text[: MAX_VALUE - 2]}.."
