"""The effect runner: performs a limited number of effects at a time, and writes their results in batches.

Effects that this process' transactions request are handed over in memory, already leased. All other effects are found
by polling. Polled effects have separate slots, because under constant load new effects would otherwise starve old ones.
Serving strictly the oldest first is no alternative, because a backlog would then make every effect late.
"""

import asyncio
from collections.abc import Callable
from contextvars import Context

from chassis.data import Changes, Database
from chassis.data.aggregate import Aggregate
from chassis.effects.calls import Calls
from chassis.effects.dependency import dependencies
from chassis.effects.effect import Attempt
from chassis.effects.leases import Sequels
from chassis.effects.performer import EffectSettings, Performers
from chassis.effects.polling import Polling
from chassis.effects.renewals import Renewals
from chassis.effects.requests import HandOver, Requests
from chassis.effects.results import Results
from chassis.effects.timeouts import Timeout
from chassis.telemetry import log_failure

WAITING_PER_CALL = 4  # effects that may wait in memory per bulkhead slot


class Runner:
    write_seconds = 5.0  # how long a stopping service may take to write the last results

    def __init__(
        self,
        database: Database,
        performers: Performers,
        aggregate: type[Aggregate],
        settings: EffectSettings,
        new_context: Callable[[], Context] = Context,
    ) -> None:
        by_kind = {performer.kind: performer for performer in performers}
        lease_seconds = settings.lease_seconds
        self._dependencies = dependencies(performers)
        self._stopping = False
        self.results = Results(database, by_kind, aggregate)
        self.renewals = Renewals(database, lease_seconds, self.results)
        timeouts = {performer.kind: Timeout(performer) for performer in performers}
        self.handed_over, self.polled = (
            Calls(by_kind, self._dependencies, timeouts, self.results, self.renewals, new_context=new_context)
            for _ in range(2)
        )
        each_once = dict.fromkeys(self._dependencies.values())
        self.polling = Polling(database.upkeep, each_once, self.polled, self.results, lease_seconds)
        self.loops = (self.polling.loop, self.results.loop, self.renewals.loop)
        deadlines = {performer.kind: performer.give_up_seconds for performer in performers}
        database.shared[HandOver] = HandOver(self._room, lease_seconds, deadlines)
        database.listeners.append(self._take)  # `Transaction.commit` calls it after each commit
        database.watch.wakeups.listeners.append(self.polling.loop.wake)

    def _room(self, attempt: Attempt) -> int:
        """Return how many more effects like this one may be handed over in memory. Polling finds the rest."""
        dependency = self._dependencies[attempt.kind]
        if self._stopping or self.results.blocks(attempt.kind):
            return 0
        if (
            not dependency.is_closed
            or dependency.failing.includes(attempt)
            or dependency.tenants.limits(attempt.tenant)
        ):
            return 0
        # Under a rate limit, a new effect must not overtake the backlog. Load shedding watches the latency of the
        # fastest work, and would not notice the backlog.
        if dependency.throttle.active and (attempt.background or self.polling.has_backlog(dependency)):
            return 0
        slots = dependency.guard.policy.concurrency * (1 if attempt.background else WAITING_PER_CALL)
        return dependency.room(max(0, slots - self.handed_over.in_flight(dependency)))

    def _take(self, changes: Changes) -> None:
        """After a commit, start the effects that the transaction has leased for this process."""
        requests = changes.state(Requests)
        leased, requests.leased = requests.leased, []  # clear the list, as a transaction may commit again
        for attempt in leased:
            self.handed_over.start(attempt)
        if len(leased) < len(requests.all):
            self.polling.find_requested()
        self.polling.follow(changes.state(Sequels))

    async def stop(self, seconds: float) -> None:
        """Stop starting calls, wait up to `seconds` for running ones, write results, and release the other leases.

        If the database is unavailable, the leases expire, and other processes perform these effects.
        """
        self._stopping = self.handed_over.stopping = self.polled.stopping = True
        await self.polling.stop()
        running = self.handed_over.running | self.polled.running
        if running:
            await asyncio.wait(running, timeout=seconds)
        self.renewals.loop.stop()
        unfinished = [attempt for task, attempt in running.items() if not task.done()]
        for task in running:
            task.cancel()
        try:
            async with asyncio.timeout(self.write_seconds):
                if running:
                    await asyncio.wait(running)
                await self.results.finish(unfinished)
        except Exception as error:  # noqa: BLE001  the process stops anyway
            log_failure("leases could not be released", error)
