"""The compatibility rules, which find what breaks between two snapshots of the contracts.

A *payload* is an event, effect or timer. A reader must be able to read the payload's current schema and all earlier
ones (*transitive backward compatibility*). The reader's previous version must be able to read the current schema,
because that version still runs during the rollout (*forward compatibility*).
"""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field, replace
from enum import Enum
from functools import partial
from itertools import groupby

from chassis.contracts.reading import FORBIDDEN, Reading, paths, read
from chassis.contracts.schema import Schema
from chassis.contracts.snapshot import Payload, Raw, Snapshot

HEADING = "this change breaks the"


class Rule(Enum):
    """A kind of incompatibility, as (description, advice). A rule without advice only causes warnings."""

    CURRENT = (
        "{reader} cannot read what {writer} writes",
        "deploy a {reader} that reads both forms before {writer} changes, or add a new {version}",
    )
    BACKWARD = (
        "{reader} cannot read what {writer} wrote before",
        "give a new field a default, and keep accepting the old values; or add a new {version}",
    )
    FORWARD = (
        "the previous version of {reader} cannot read what {writer} writes during the rollout",
        "first deploy a {reader} that reads both forms, then change what is written; or add a new {version}",
    )
    DEFAULTED = (
        "{reader} would silently use a default",
        "keep the field's name in the JSON, or add a new {version}; remove a field from its readers first",
    )
    RENAMED = (
        "{reader} would silently use a default",
        "use one name in the JSON, or add a new {version}; if the fields are unrelated, commit and deploy one by one",
    )
    REMOVED = (
        "{reader} no longer has it",
        "keep it until no such {kind} is written or waiting, then accept its removal",
    )
    INTAKE = (
        "{reader} would block what its application emits today",
        "give a new field a default, and accept old values while the application emits them; or add a new {version}",
    )
    SUPERSEDED = (
        "{reader} gets nothing once {writer} emits only the newer version",
        "let {reader} consume both versions",
    )
    UNSUBSCRIBED = (
        "its last subscriber, {reader}, is gone",
        "let another service consume it, or accept that nothing reacts to it",
    )
    DELAYED = ("the previous version of {reader} retries it until the new version runs it", "")
    RENAMED_WRITER = ("{reader} now accepts it only from {writer}", "")
    UNWRITTEN = ("{reader} always uses a default", "")


@dataclass(frozen=True)
class Finding:
    """One problem of one reader with the payload `name`.

    A `harmless` finding breaks nothing that worked before, and only causes a warning.
    """

    name: str
    kind: str
    writer: str
    reader: str
    rule: Rule
    problem: str
    harmless: bool = field(default=False, compare=False)

    @property
    def key(self) -> str:
        """The finding's id. Users' contracts files store these ids, so the wording of a `problem` must never change."""
        return f"{self.name}, {self.reader}, {self.rule.name.lower()}: {self.problem}"

    def is_in(self, keys: Collection[str]) -> bool:
        """Whether `keys` lists this finding.

        A BACKWARD finding also matches its key from when the schema was CURRENT.
        """
        return self.key in keys or (self.rule is Rule.BACKWARD and replace(self, rule=Rule.CURRENT).key in keys)

    @property
    def is_silent(self) -> bool:
        """Whether the problem loses data without a dead letter. Its age then does not excuse it."""
        return self.rule in (Rule.DEFAULTED, Rule.SUPERSEDED)

    @property
    def advice(self) -> str:
        version = "version of the event" if self.kind == "event" else f"kind of {self.kind}"
        return self.rule.value[1].format(**vars(self), version=version)

    def __str__(self) -> str:
        return f"{self.name}: {self.rule.value[0].format(**vars(self))}: {self.problem}"


def findings(old: Snapshot, new: Snapshot) -> list[Finding]:
    """Return the problems within the `new` snapshot, and the problems of changing from `old` to `new`."""
    found = {*_superseded(new), *_unsubscribed(old, new), *_narrowed(old, new)}
    for name, payload in new.with_history([old]).payloads.items():
        for reader in payload.readers:
            for rule, problem, harmless in _problems(old.payloads.get(name), payload, reader):
                found.add(Finding(name, payload.kind, payload.writer, reader, rule, problem, harmless))
    kept = {each.key: each.writer for each in removals(new)}
    for each in (each for each in removals(old) - removals(new) if each.reader in new.services):
        if each.key in kept and each.writer not in new.services:
            problem = f"one that {each.writer} has queued would be dead-lettered"
            found.add(
                Finding(each.name, each.kind, kept[each.key], each.reader, Rule.RENAMED_WRITER, problem, harmless=True)
            )
        else:
            found.add(each)
    return sorted(found, key=lambda each: each.key)


def unaccepted(old: Snapshot, code: Snapshot, accept: Collection[str]) -> list[Finding]:
    """Like `findings`, without those that a snapshot accepts, or whose payload is named in `accept`."""
    # Ignore earlier acceptances of removals. A removal must be accepted for each stack anew, because this stack may
    # still have such payloads in its queues or tables.
    accepted = {*code.accepted, *old.accepted} - {each.key for each in removals(old)}
    return [each for each in findings(old, code) if each.name not in accept and not each.is_in(accepted)]


def breaks(old: Snapshot, found: list[Finding]) -> list[Finding]:
    """Return the findings that block the deployment: those that are neither harmless nor already present in `old`."""
    known = {each.key for each in findings(old, old)}  # comparing `old` with itself gives its own problems
    return [each for each in found if not (each.harmless or each.is_in(known))]


def readers_of_new_fields(old: Snapshot, new: Snapshot) -> dict[str, set[str]]:
    """Map each publisher whose events gain a field to the readers that gain it, too."""
    found: dict[str, set[str]] = {}
    for name in new.payloads.keys() & old.payloads.keys():
        payload, before = new.payloads[name], old.payloads[name]
        added = paths(payload.writes or {}) - paths(before.writes or {})
        for service in payload.readers.keys() & before.readers.keys() - {payload.writer}:
            if added & paths(payload.readers[service] or {}) - paths(before.readers[service] or {}):
                found.setdefault(payload.writer, set()).add(service)
    return found


def first_and_last_subscribers(old: Snapshot, new: Snapshot) -> Iterator[tuple[str, str]]:
    """Yield (publisher, subscriber) if a service of both snapshots becomes an event's first, or was its last."""
    for name in new.payloads.keys() & old.payloads.keys():
        before, payload = old.payloads[name].readers, new.payloads[name]
        if not (before and payload.readers):
            lasting = {*before, *payload.readers}.intersection(old.services, new.services) - {payload.writer}
            yield from ((payload.writer, service) for service in lasting)


def removals(snapshot: Snapshot) -> set[Finding]:
    """Returns what would break if each service dropped each of its payloads."""
    found = set()
    for name, payload in snapshot.payloads.items():
        removed = partial(Finding, name, payload.kind, payload.writer, rule=Rule.REMOVED)
        if payload.kind == "event":
            found |= {removed(each, problem="a queued event would be dead-lettered") for each in payload.readers}
            found.add(removed(payload.writer, problem="an event in its outbox would be rejected"))
        else:
            found.add(removed(payload.writer, problem=f"a stored {payload.kind} would never run"))
    return found


def _superseded(snapshot: Snapshot) -> Iterator[Finding]:
    """Yield a finding for each consumer of an event that does not consume the event's newest version."""
    events = {name: each for name, each in snapshot.payloads.items() if each.kind == "event"}
    newest = {name.rpartition(".")[0]: name for name in sorted(events, key=lambda name: (len(name), name))}
    for name, payload in events.items():
        successor = newest[name.rpartition(".")[0]]
        for reader in payload.readers.keys() - events[successor].readers.keys():
            problem = f"it does not consume {successor}"
            yield Finding(name, payload.kind, payload.writer, reader, Rule.SUPERSEDED, problem)


def _unsubscribed(old: Snapshot, new: Snapshot) -> Iterator[Finding]:
    """Yield a finding for each event whose last subscribers are removed services. `removals` covers the others."""
    for name in old.payloads.keys() & new.payloads.keys():
        payload, problem = new.payloads[name], "the broker would discard the event"
        for reader in () if payload.readers else old.payloads[name].readers.keys() - new.services:
            yield Finding(name, payload.kind, payload.writer, reader, Rule.UNSUBSCRIBED, problem)


def _narrowed(old: Snapshot, new: Snapshot) -> Iterator[Finding]:
    """Yield a finding wherever a sidecar accepts less than before: its application may still emit the old form."""
    for name in new.intake.keys() & old.payloads.keys():
        payload, reader = new.payloads[name], new.intake[name]
        # A snapshot from Quicksand 1.3 has no `intake` schemas, so compare what the sidecar writes instead.
        before, now = (old.intake[name], reader) if name in old.intake else (old.payloads[name].writes, payload.writes)
        if before and now:
            for problem in _read(before, reader).problems - _read(now, reader).problems:
                yield Finding(name, payload.kind, payload.writer, payload.writer, Rule.INTAKE, problem)


def _problems(old: Payload | None, new: Payload, service: str) -> Iterator[tuple[Rule, str, bool]]:
    """Yield (rule, problem, harmless) for each problem that `service` has with reading this payload."""
    reader, previous = new.readers[service], old.readers.get(service) if old else None
    # An external publisher has no schema: assume it writes anything that the old reader accepted.
    if new.writes is None:
        problems = _read(previous, reader).problems if previous and reader and previous != reader else ()
        yield from ((Rule.BACKWARD, each, True) for each in problems)
        return
    wrote, subscribed = (old.writes, service in old.readers) if old else (None, False)
    if reader is None:  # an external consumer has no schema: assume it needs everything that was written before
        problems = _read(new.writes, wrote).problems if wrote and subscribed else ()
        yield from ((Rule.CURRENT, each, False) for each in problems if not each.endswith(FORBIDDEN))
        return
    now = _read(new.writes, reader)
    earlier = [_read(each, reader) for each in new.earlier]
    gone = {name for each in earlier for name in now.defaulted & each.sources.keys() - each.defaulted}
    if new.kind == "event":  # only for events, because the chassis itself checks this for effects and timers
        yield from ((Rule.CURRENT, each, False) for each in now.problems)
        yield from ((Rule.UNWRITTEN, f"{each} is not written", True) for each in now.defaulted - gone)
    yield from ((Rule.DEFAULTED, f"{each} is no longer written", False) for each in gone)
    # A new subscriber meets the previous schema during the rollout, but older schemas only in a backfill. So its
    # problems with older schemas are harmless.
    in_rollout = _read(wrote, reader).problems if wrote else set()
    for problem in {problem for each in earlier for problem in each.problems} - now.problems:
        yield Rule.BACKWARD, problem, not subscribed and problem not in in_rollout
    if wrote and previous:
        before, during = _read(wrote, previous), _read(new.writes, previous)
        needed = _read(wrote, reader).sources.values()
        lost = {each for each in during.defaulted - before.defaulted - gone if before.sources.get(each) in needed}
        yield from ((Rule.FORWARD, f"{each} is not written", False) for each in lost)
        rule = Rule.FORWARD if new.kind == "event" else Rule.DELAYED
        yield from ((rule, each, rule is Rule.DELAYED) for each in during.problems - before.problems - now.problems)
        yield from ((Rule.RENAMED, each, False) for each in _renames(new.versions, previous, reader))
        # If a newly written field is not read while another field is read but not written, report a probable rename.
        if unread := ", ".join(sorted(_fields(new.writes) - _fields(wrote) - {*now.sources.values()})):
            for each in now.defaulted - during.defaulted - gone:
                yield Rule.RENAMED, f"{each} is not read from {unread}", False


def _fields(writer: Raw) -> set[str]:
    """Return the JSON paths of all fields of a schema, found by reading the schema with itself."""
    return {*_read(writer, writer).sources.values()}


def _renames(versions: Iterable[Raw], previous: Raw, reader: Raw) -> Iterator[str]:
    """Yield probable renames: the new reader drops one field, and falls back to a default for another."""
    for version in versions:
        before, after = _read(version, previous), _read(version, reader)
        if dropped := ", ".join(sorted({*before.sources.values()} - {*after.sources.values()})):
            yield from (f"{each} is not read from {dropped}" for each in after.defaulted - before.defaulted)


def _read(writer: Raw, reader: Raw) -> Reading:
    return read(Schema(writer, writer), Schema(reader, reader))


def explain(found: Iterable[Finding], baseline: str, page: str, acceptance: str) -> str:
    """List the breaks with their safe steps. `acceptance` says how to deploy them anyway."""
    lines = [f"{HEADING} {baseline} contracts:"]
    for advice, group in groupby(found, key=lambda each: each.advice):
        lines += [*(f"  {each}" for each in group), f"    safe: {advice}"]
    return "\n".join([*lines, f"see {page}; if the breaking change is intended: {acceptance}"])
