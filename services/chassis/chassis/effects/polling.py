"""Polls the table for effects that no commit has passed to the runner in memory, leases them, and starts the calls.

A dependency's effects are divided into lanes (`leases.Lane`), such as first attempts and retries. Each lane has its own
slots, so work that keeps failing cannot delay healthy work. Lanes compete only when a half-open circuit breaker or a
rate limit admits few calls, and are then served in a fixed order of priority.
"""

import time
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from functools import partial

from sqlalchemy import text

from chassis.data import Database
from chassis.data.driver.access import DriverAccess
from chassis.effects.calls import Calls
from chassis.effects.dependency import Dependency
from chassis.effects.effect import Attempt
from chassis.effects.leases import Lane, Selection, Sequels, Waiting, lease, make_due, waiting
from chassis.effects.results import RETRY_CAP_SECONDS, Result, Results
from chassis.messaging.new_fields import NEW_FIELDS, NewerVersionError, require_all
from chassis.resilience import State
from chassis.runtime import Loop

POLL_SECONDS = 0.5
PACED_POLL_SECONDS = 0.1  # the shorter poll interval while effects wait for a rate limit
FEW_PENDING = 8  # up to this many pending effects, each retry gets its own poll; beyond, retries share the regular one
GIVEN_UP_PER_POLL = 50
LIMITED_TENANTS_PER_POLL = 8  # bounded, because each rate-limited tenant costs one statement
ROWS_READ_PER_SECOND = 50_000  # the budget for scans of pending effects, so that a large backlog is scanned less often
FIELDS = text(f"SELECT {NEW_FIELDS}")


@dataclass(frozen=True)
class Turn:
    """A lane's share of one poll: lease effects of these kinds until the lane has `slots` calls in flight."""

    lane: Lane
    kinds: Sequence[str]
    slots: int
    newest_first: bool = False


class Polling:
    """Leases only as many effects as can be called now. Expired effects need no call, so they wait for no slot."""

    backoff_seconds = RETRY_CAP_SECONDS  # when a dependency recovers, backoffs up to this long are cut short

    def __init__(
        self,
        database: Database,
        dependencies: Collection[Dependency],
        calls: Calls,
        results: Results,
        lease_seconds: float,
    ) -> None:
        self._database = database
        self._dependencies = dependencies
        self._calls = calls
        self._results = results
        self._lease_seconds = lease_seconds
        self._starting = True
        self._recovered: set[Dependency] = set()
        self._limited_first = dict.fromkeys(dependencies, False)
        # For each lane that had more effects than free slots: lease more when its calls in flight drop to this number.
        self._backlogs: dict[tuple[Dependency, Lane], int] = {}
        self._waiting = Waiting()
        self._read_at = 0.0
        self._exhausted: set[tuple[Dependency, Lane | str]] = set()  # lanes and tenants found empty since `_read_at`
        self._swept_to: dict[Dependency, int] = {}
        self._stopping = False
        self.loop = Loop("effect poll", self.step, POLL_SECONDS)
        for dependency in dependencies:
            dependency.guard.breaker.listeners.append(partial(self._breaker_changed, dependency))
        calls.listeners.append(self._refill)
        results.listeners.append(self._after_results)

    def expect_more(self) -> None:
        """Write the next results at once, and then poll again, because some effects could not be started yet."""
        self._results.is_awaited = True
        self._results.loop.wake(urgent=True)

    def find_requested(self) -> None:
        """Look for effects that a commit could not hand over. In a backlog, `_refill` decides when to poll."""
        self.expect_more()
        if not self._backlogs:
            self.loop.wake()  # the result that they waited for may have been written during that commit

    def follow(self, sequels: Sequels) -> None:
        """Poll for what a commit's results have left to do. Another instance may have requested the next effect."""
        if sequels.has_next or (sequels.has_retry and self._waiting.pending <= FEW_PENDING):
            self.loop.wake()

    def has_backlog(self, dependency: Dependency) -> bool:
        """Whether healthy effects wait in the table for their first attempt."""
        return (dependency, Lane.NEW) in self._backlogs

    async def stop(self) -> None:
        self._stopping = True
        await self.loop.end()

    async def step(self) -> None:
        if self._starting:
            await self._take_over()
            self._starting = False
        await self._make_due()
        await self._read_waiting()
        for dependency in self._dependencies:
            kinds = [kind for kind in dependency.kinds if not self._results.blocks(kind)]
            expired = [kind for kind in kinds if kind in self._waiting.expired]
            await self._lease(dependency, Turn(Lane.EXPIRED, expired, GIVEN_UP_PER_POLL), GIVEN_UP_PER_POLL)
            turns = self._turns(dependency, kinds)
            room = dependency.room(sum(turn.slots for turn in turns))
            if room:  # under the dependency's own rate limit, limited tenants alternate with all other work
                self._limited_first[dependency] = dependency.is_closed and not self._limited_first[dependency]
            if limited_first := self._limited_first[dependency]:
                room -= await self._lease_limited(dependency, kinds, room)
            for turn in turns:
                room -= await self._lease(dependency, turn, room)
            if not limited_first:
                await self._lease_limited(dependency, kinds, room)
        if any(dependency.throttle.active or lane is Lane.LIMITED for dependency, lane in self._backlogs):
            self.loop.wake_within(PACED_POLL_SECONDS)

    async def _take_over(self) -> None:
        """Lease long jobs that a shutdown has interrupted. Only new instances do so, as old ones may stop next."""
        for dependency in self._dependencies:
            if kinds := [kind for kind in dependency.kinds if self._calls.timeouts[kind].is_long]:
                room = dependency.room(dependency.guard.policy.concurrency)
                await self._start(Lane.INTERRUPTED, kinds, room, Selection(Lane.INTERRUPTED))

    async def _read_waiting(self) -> None:
        """Find out which kinds have due effects. The query reads all pending effects, so it runs less in a backlog."""
        interval_seconds = self.loop.interval_seconds / 2 if self._backlogs else 0
        due_at = self._read_at + max(interval_seconds, self._waiting.pending / ROWS_READ_PER_SECOND)
        if time.monotonic() >= due_at:
            self._read_at = time.monotonic()
            self._waiting = await waiting(self._database)
            self._exhausted.clear()
            if self._waiting.pending <= FEW_PENDING:
                self.loop.wake_within(self._waiting.next_retry_seconds)
        else:
            self.loop.wake_within(due_at - time.monotonic())

    def _turns(self, dependency: Dependency, kinds: Sequence[str]) -> list[Turn]:
        """Return what to lease from each lane, highest priority first."""
        failing, found, slots = dependency.failing, self._waiting, dependency.lane_slots
        healthy = {kind for kind in kinds if not failing.has(kind)}
        of_failing_tenants = {kind for kind, _ in failing.tenants} & (found.new | found.background)

        def turn(lane: Lane, wanted: Collection[str], slots: int, *, newest_first: bool = True) -> Turn:
            room = budget.room(slots) if (budget := dependency.budgets.get(lane)) else slots
            return Turn(lane, [kind for kind in kinds if kind in wanted], room, newest_first)

        # Lanes with failing work take the newest effects first, because the oldest are the likeliest to fail again.
        new = turn(Lane.NEW, found.new & healthy, dependency.guard.policy.concurrency, newest_first=failing.recovering)
        failing_kinds = turn(Lane.FAILING_KIND, found.new - healthy, slots)
        retries = turn(Lane.RETRY, found.retries & healthy, slots)
        sweep = turn(Lane.SWEEP, found.retries | of_failing_tenants, slots)
        background = turn(Lane.BACKGROUND, found.background, slots, newest_first=False)
        if dependency.is_closed:  # retries go first, because they have waited longest; a budget limits failing ones
            return [retries, sweep, new, failing_kinds, background]
        return [new, failing_kinds, retries, background, sweep]

    async def _lease(self, dependency: Dependency, turn: Turn, room: int) -> int:
        """Start up to `room` calls. Returns their number."""
        key = dependency, turn.lane
        if self._stopping or not turn.kinds or key in self._exhausted:
            self._backlogs.pop(key, None)
            return 0
        wanted = min(room, turn.slots - self._calls.in_flight(*key))
        if wanted <= 0:
            self._backlogs[key] = min(turn.slots // 2, self._calls.in_flight(*key) - 1)
            return 0
        found = await self._start(turn.lane, turn.kinds, wanted, self._selection(dependency, turn))
        if len(found) == wanted:
            self._backlogs[key] = self._calls.in_flight(*key) - (wanted + 1) // 2
            if turn.lane is Lane.SWEEP:
                self._swept_to[dependency] = min(attempt.seq for attempt in found)
        else:
            self._backlogs.pop(key, None)
            self._exhausted.add(key)
            if self._calls.running:
                self.expect_more()  # effects may be waiting behind a running call for the same aggregate
        return len(found)

    async def _lease_limited(self, dependency: Dependency, kinds: Sequence[str], room: int) -> int:
        """Start up to `room` calls of rate-limited tenants, in turns and oldest first. Returns their number."""
        key, tenants = (dependency, Lane.LIMITED), dependency.tenants
        self._backlogs.pop(key, None)
        limited = [tenant for tenant in tenants.limited if (dependency, tenant) not in self._exhausted]
        if not limited or (self._waiting.new | self._waiting.background | self._waiting.retries).isdisjoint(kinds):
            return 0
        started, free = 0, dependency.lane_slots - self._calls.in_flight(*key)
        for tenant in [tenant for tenant in limited if tenants.room(tenant, 1)][:LIMITED_TENANTS_PER_POLL]:
            if self._stopping or started >= min(room, free):
                break
            wanted = tenants.room(tenant, min(room, free) - started)
            selection = Selection(Lane.LIMITED, tenant=tenant, without_ids=self._calls.unfinished)
            found = len(await self._start(Lane.LIMITED, kinds, wanted, selection))
            started += found
            tenants.end_turn(tenant)
            if found < wanted:
                self._exhausted.add((dependency, tenant))
        # If the slots are full, poll again when half are free. Otherwise (-1) the rate limit binds, so wait for the
        # timer.
        self._backlogs[key] = dependency.lane_slots // 2 if started >= free else -1
        return started

    async def _start(self, lane: Lane, kinds: Sequence[str], room: int, selection: Selection) -> Sequence[Attempt]:
        access = DriverAccess(self._database.engine("primary"), autocommit=True)
        try:
            await access.connect()  # connect first, so that a wait for the pool does not shorten the lease
            found = await lease(access, kinds, room, self._lease_seconds, selection, performers=self._calls.performers)
            new_fields = (await access.fetch(FIELDS, {}))[0].new_fields if found else []
        finally:
            await access.close()
        for attempt in found:
            effect = self._calls.performers[attempt.kind].effect
            try:  # only here, because an effect that is handed over in memory comes from this version
                require_all(() if attempt.expired else new_fields, f"effect.{attempt.kind}", effect, attempt.payload)
            except NewerVersionError as error:
                self._results.add(Result(attempt, later=str(error)))
            else:
                self._calls.start(attempt, lane)
        return found

    def _selection(self, dependency: Dependency, turn: Turn) -> Selection:
        """Build a lane's filter. A sweep resumes where it stopped, newest first, so new effects cannot stall it."""
        if turn.lane is Lane.EXPIRED:
            return Selection(turn.lane)
        before = self._swept_to.pop(dependency, Selection.before) if turn.lane is Lane.SWEEP else Selection.before
        rate_is_needed = dependency.throttle.active and self.has_backlog(dependency)
        return Selection(
            turn.lane,
            turn.newest_first,
            before,
            not rate_is_needed,
            dependency.failing.tenants,
            without_tenants=dependency.tenants.limited,
            without_ids=self._calls.unfinished,
        )

    def _after_results(self) -> None:
        """Poll again if needed after results were written, because later effects may be due now."""
        if self._results.was_awaited:
            self.loop.wake()
        self._refill()

    def _refill(self) -> None:
        """Lease a lane's next effects when half of those that were leased together have ended.

        So neither a slow call nor the writing of results delays the next effects, unless unwritten results pile up.
        """
        if not self._results.behind and any(self._calls.in_flight(*key) <= few for key, few in self._backlogs.items()):
            self.loop.wake()

    def _breaker_changed(self, dependency: Dependency, state: State) -> None:
        if state is State.CLOSED:
            self._recovered.add(dependency)
            self.loop.wake()

    async def _make_due(self) -> None:
        """End the backoff of effects whose dependency has recovered."""
        if recovered := set(self._recovered):
            async with self._database.transaction("lease", serializable=False) as transaction:
                kinds = [kind for dependency in recovered for kind in dependency.kinds]
                await make_due(transaction, kinds, self.backoff_seconds)
            self._recovered -= recovered
