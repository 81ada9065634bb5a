"""The mutable state of one simulated run, and `World.step`, the context in which each step of the run executes."""

import asyncio
from collections import Counter
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from contextlib import asynccontextmanager
from datetime import datetime
from typing import Any
from uuid import UUID

from chassis.data import Verdict
from chassis.effects.results import Result
from chassis.messaging import Envelope
from chassis.messaging.publishing.message import Message
from chassis.runtime import BaseProcessSettings
from quicksand.clients.database import Node
from quicksand.system.broker import Broker
from quicksand.system.clock import TICK, Clock
from quicksand.system.errors import ViolationError
from quicksand.system.host import Host
from quicksand.system.journal import Entry, Note, differences, written
from quicksand.system.names import SAGA, Names
from quicksand.system.state import State
from quicksand.system.transitions import Transition
from quicksand.verify.row_security import see_all_rows

Key = tuple[str, str]  # a service, and the label of an effect or the name of a job


class World:
    step_seconds = 30.0  # the timeout of a step, in real time

    def __init__(self, host: Host) -> None:
        self.host = host
        self.instances = host.instances
        self.clock = Clock()
        self.names = Names()
        settings = (instance.shared.get(BaseProcessSettings) for instance in host.instances.values())
        by_partition = any(getattr(each, "partitioning", "hash") != "hash" for each in settings)
        self.broker = Broker((each.contract for each in host.instances.values()), by_partition=by_partition)
        self.states: dict[str, State] = {}
        self.row_times: dict[str, list[datetime]] = {}  # per service with periodic jobs: the timestamps in its rows
        self.paused: list[str] = []
        self.responses: dict[Key, Result] = {}  # delayed responses, whose results are not written yet
        self.delayed: dict[Key, Callable[[], Awaitable[Any]]] = {}  # requests that have timed out, and may still arrive
        self.ran_at = {(name, job): self.clock.now for name, each in host.instances.items() for job in each.jobs}
        self.failed_jobs: dict[Key, str] = {}  # the error of each job whose last run failed
        self.performer_bugs: dict[Key, str] = {}  # per service and effect kind: the first error that was not an outage
        self.server_errors: list[tuple[int, Entry]] = []
        self.journal: list[Entry] = []
        self.reached: set[Transition] = set()
        self.ran: set[tuple[str, str, str]] = set()  # what has run: (service, "handler"/"effect"/"timer", type or kind)
        self.idle_runs: Counter[Key] = Counter()  # per cron job: consecutive runs that changed nothing
        self.skips_idle_crons = False  # whether `advance` postpones cron jobs that keep changing nothing
        self.subjects: list[tuple[str, set[UUID]]] = []  # per request: method and path, and its events' aggregate ids
        self._entry: Entry | None = None
        self._lock = asyncio.Lock()

    async def reset(self) -> None:
        self.host.fakes.reset()
        for name, instance in self.instances.items():
            await instance.storage.reset()
            await self.read(name)

    async def read(self, service: str) -> None:
        """Read the service's state again, after a change to its database outside any step."""
        self._update_state(service, await self.instances[service].read())

    async def databases(self) -> Node:
        """Return a connection to each service's database. Each uses the virtual time, and sees all tenants' rows."""
        for instance in self.instances.values():
            await instance.storage.set_time(self.clock.now)
        databases = {name: instance.storage.connection for name, instance in self.instances.items()}
        if not self.host.sees_all_rows:
            await see_all_rows(databases)
            self.host.sees_all_rows = True
        return databases

    @asynccontextmanager
    async def step(self, service: str, text: str) -> AsyncIterator[Entry]:
        """Advance the clock by a tick, and run the block as a step of the service. Then record and publish the changes.

        Raises `StackError` if the block needed a missing fake, and `ViolationError` if the block times out.
        """
        async with self._lock:
            storage, outer = self.instances[service].storage, self.names.saga
            self.clock.move_to(self.clock.now + TICK)
            await storage.set_time(self.clock.now)
            entry = self._entry = Entry(self.clock.now, service, text)
            self.journal.append(entry)
            self.names.saga = outer or "".join(SAGA.findall(text)[:1])
            try:
                async with self._confined(entry):
                    yield entry
                before, after = self.states[service], await self.instances[service].read()
                entry.notes += differences(before, after, storage.watched, self.names)
                entry.notes = [Note(note.fact, self.names.within(note.detail)) for note in entry.notes]
                entry.written = written(before, after)
                self._update_state(service, after)
            finally:
                self._entry, self.names.saga = None, outer

    def note_transition(self, transition: Transition) -> None:
        self.reached.add(transition)
        if transition.result is Verdict.IGNORE:
            self._note(Note(f"ignores {transition.event} in state {transition.state}"))

    def note_error(self, error: str) -> None:
        self._note(Note("raises", f" {error}"))

    def note_warning(self, fields: Mapping[str, object]) -> None:
        """Keep it out of the journal: the chassis logs some warnings only once, so a replay would differ."""
        self.host.warnings.add(self._entry.service if self._entry else "a service", fields)

    def _note(self, note: Note) -> None:
        if self._entry and note not in self._entry.notes:  # skip duplicates: a split batch reruns its handlers
            self._entry.notes.append(note)

    @asynccontextmanager
    async def _confined(self, entry: Entry) -> AsyncIterator[None]:
        """Run the block with a timeout, without a network, and with repeatable random numbers."""
        try:
            async with asyncio.timeout(self.step_seconds):
                with self.host.offline(entry.service), self.clock.seeding():
                    yield
        except TimeoutError:
            raise ViolationError(f"A step of {entry.service} does not end", [entry.text]) from None
        self.host.fakes.check()

    def _update_state(self, service: str, state: State) -> None:
        instance, self.states[service] = self.instances[service], state
        has_jobs = instance.jobs or any(timer.is_cron for timer in state.timers)
        self.row_times[service] = sorted(state.times(instance.storage.watched)) if has_jobs else []
        for row in state.published:
            self.broker.publish(Envelope.parse(Message(service, [row]).body), self.names.label(row.type, row.subject))
