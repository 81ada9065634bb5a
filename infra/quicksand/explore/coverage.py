"""Tracks and reports which actions, handlers, effects, timers and state transitions a search has reached.

A history is one simulated execution. A path is a history without faults; single faults are tried only along paths.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence

from chassis.data import Verdict
from quicksand.base.checkout import located
from quicksand.base.services import SERVICES
from quicksand.explore.actions import Workload
from quicksand.explore.history import History
from quicksand.load.script import FILE, NO_SUCCESSFUL_END
from quicksand.system import transitions
from quicksand.system.host import Host
from quicksand.system.transitions import Transition
from quicksand.verify import project

SCRIPT_PAGE = located("docs/how-to/load-testing.md")


class Coverage:
    def __init__(self) -> None:
        self.unused: dict[str, str] = {}  # actions that never succeeded, with their last rejection
        self.emitted: set[str] = set()  # event types
        self._never_ran: set[tuple[str, str, str]] = set()  # (service, "handler" or "effect" or "timer", name)
        self._off_paths: set[tuple[str, str, str]] = set()  # likewise, for those that ran on no path
        self._has_ends = self._has_successful_end = True
        self._engines: set[str] = set()  # the services whose effects, timers and transitions the user has not written
        self._reached: set[Transition] = set()
        self._ended: set[tuple[str, str, str]] = set()  # (service, table, a row's final status)

    def declare(self, host: Host, workload: Workload) -> None:
        """Record all actions, handlers, effects and timers of the project as not reached yet."""
        self.unused = dict.fromkeys(workload.actions, "")
        self._engines = {service for service in workload.copies if SERVICES[service].engine}
        for service, each in host.instances.items():
            kinds = {"handler": [*each.contract.homes]}
            if service not in self._engines:
                kinds |= {"effect": [*each.performers], "timer": each.timer_kinds}
            self._never_ran |= {(service, kind, name) for kind, names in kinds.items() for name in names}
        self._off_paths = set(self._never_ran)
        self._has_ends = bool(workload.ends or project.invariants().pending)
        self._has_successful_end = bool(workload.successful_ends)

    def add(self, history: History, *, is_path: bool) -> None:
        if is_path:
            self._off_paths -= history.ran
        self.emitted |= history.emitted
        self._reached |= history.reached
        self._never_ran -= history.ran
        self._ended |= history.ended
        unused = (name for name in self.unused if name not in history.succeeded)
        self.unused = {name: history.rejections.get(name, self.unused[name]) for name in unused}

    def lines(self) -> Iterator[str]:
        if self._ended:
            yield from ("", "States at the end:")
            yield from _table((f"{service} {table}", status) for service, table, status in sorted(self._ended))
        if not self._has_ends:
            yield from ("", f"Final states were not checked: write ENDS into {FILE}.py, as in {SCRIPT_PAGE}.")
        if not self._has_successful_end:
            yield from ("", f"A search passes even if no saga succeeds: {NO_SUCCESSFUL_END}.")
        if self.unused:
            yield from ("", "Actions that never succeeded:")
            yield from (f"  {name}{rejection and f': {rejection}'}" for name, rejection in self.unused.items())
        yield from ("", "Never ran:" if self._never_ran else "Every handler, effect and timer of your own ran.")
        yield from _table((f"{service} {kind}s", name) for service, kind, name in sorted(self._never_ran))
        if unfaulted := sorted(self._off_paths - self._never_ran):
            yield from ("", "Ran on no path, so their own faults were not all tried:")
            yield from _table((f"{service} {kind}s", name) for service, kind, name in unfaulted)
        declared = sorted(transitions.declared(), key=lambda entry: entry.service in self._engines)
        for service, model in dict.fromkeys(entry[:2] for entry in declared):
            entries = [entry for entry in declared if entry[:2] == (service, model)]
            missed = [entry for entry in entries if entry not in self._reached]
            share = f"{len(entries) - len(missed)} of {len(entries)} transitions reached"
            if service in self._engines:
                yield from ("", f"{model}, in the engine of {service}: {share}")
            else:
                yield from ("", f"{model}: {share}{'. Never reached:' if missed else ''}", *_one_a_line(missed))


def _one_a_line(entries: Sequence[Transition]) -> Iterator[str]:
    width = max((len(entry.event) for entry in entries), default=0)
    for entry in entries:
        result = " (ignored)" if entry.result is Verdict.IGNORE else f" → {entry.result}"
        yield f"  {entry.event:<{width}}  {f'in {entry.state}' if entry.state else 'without a row'}{result}"


def _table(pairs: Iterable[tuple[str, str]]) -> Iterator[str]:
    rows = defaultdict[str, list[str]](list)
    for name, value in pairs:
        rows[name].append(value)
    yield from (f"  {name:<{max(map(len, rows))}}  {', '.join(values)}" for name, values in rows.items())
