"""Runs drills one after another under one load. Each begins when the system has recovered from the last."""

import asyncio
import time
from collections.abc import Awaitable, Callable, Sequence
from contextlib import AbstractAsyncContextManager
from dataclasses import replace
from math import inf
from pathlib import Path

from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT
from quicksand.clients.history import record_fault
from quicksand.drill import results
from quicksand.drill.aftermath import follow
from quicksand.drill.declared import Drill
from quicksand.drill.extension import extension
from quicksand.drill.faults import Fault, gateway, is_all_ready
from quicksand.drill.monitor import POLL_SECONDS, Labels, Monitor, alert_name, seconds_until
from quicksand.drill.progress import ENDED, INJECTING, Kind, Outcomes, Reporter, Step, terminal_reporter
from quicksand.drill.recovery import Recovery, longest_pause
from quicksand.drill.results import Result, after, check_completion, check_minimum, tally
from quicksand.load.plan import Plan
from quicksand.load.record import TOLD
from quicksand.load.target import Target
from quicksand.load.verdict import Check
from quicksand.metrics.drill import Phase, publish, registry
from quicksand.ops.doctor.examination import ExaminedStack, examine

# An interactive fault lasts at least this long, because its symptom may already be visible from an earlier fault.
INTERACTIVE_SECONDS = 20.0
# A later fault can keep an earlier drill's alerts firing. So if those alerts still fire this long after their own fault
# has ended, no new fault starts until they resolve.
OVERLAP_SECONDS = 180.0

Inject = Callable[[str, Fault], AbstractAsyncContextManager[object]]  # given a drill's name and its fault


class Campaign:
    """Runs these drills, and collects their `results`. Setting `repaired` undoes the active fault at once.

    An `interactive` campaign, as in the control room, does not wait until an earlier fault's symptom and alerts are
    gone, and neither runs `quicksand doctor` nor checks service levels. `inject`, if given, injects each fault
    instead of `Fault.at_work`.
    """

    def __init__(
        self,
        target: Target,
        drills: Sequence[Drill],
        report: Reporter | None = None,
        *,
        interactive: bool = False,
        inject: Inject | None = None,
    ) -> None:
        self.drills = drills
        self.panels = [drill.symptom.shown()[1] for drill in drills]
        self.results: dict[str, Result] = {}
        self.checks: dict[str, list[Check]] = {}  # by drill name, once the drill has ended
        self.repaired = asyncio.Event()
        self._target = target
        self._reporter = report or terminal_reporter()
        self._interactive = interactive
        self._inject: Inject = inject or (lambda _, fault: fault.at_work(target.stack))
        self._monitor = Monitor(target.prometheus)
        self._unfinished: dict[str, Drill] = {}  # the drills that the dashboard shows as running

    async def act(self, plan: Plan) -> list[Check]:
        """Run the drills during a load test. The results go into the test's directory, even after an interruption."""
        load = f"{plan.profile.phases[0].per_second:.1f} {PROJECT.subjects} a second"
        try:
            return await self.run(plan.directory / TOLD, load, plan)
        except asyncio.CancelledError:
            if not plan.interrupted:
                raise
            return [check for checks in self.checks.values() for check in checks]
        finally:
            results.write(plan.directory, self.results)

    async def run(self, history: Path, load: str, plan: Plan | None = None) -> list[Check]:
        """Run the drills beside a load that writes this client history. `load` describes that load for the report.

        Raises `StackError` if the stack does not reach its steady state.
        """
        recovery = extension().recovery(history, self._target, plan)
        remaining, resolving = list(self.drills), []
        async with recovery.watching():
            await recovery.baseline()
            self._report("", "load on", f"the load is running: {load}")
            try:
                while remaining:
                    remaining.remove(drill := await self._next_drill(remaining))
                    record_fault(history, drill.name)
                    result, fired = await self._experiment(drill, recovery)
                    # Alerts take up to minutes to resolve: the next drill runs meanwhile.
                    resolving.append(asyncio.create_task(self._conclude(drill, result, fired)))
                return [check for checks in await asyncio.gather(*resolving) for check in checks]
            finally:
                for task in resolving:
                    task.cancel()
                for drill in list(self._unfinished.values()):
                    await self._push_phase(drill, "over")

    async def _next_drill(self, remaining: Sequence[Drill]) -> Drill:
        """Wait for the steady state. Returns the first drill whose symptom and alerts are not already present."""
        first, ready = remaining[0], None
        active: list[str] = []

        def steady() -> bool:
            nonlocal ready, active
            if any(time.time() > self.results[name].fault_ended_at + OVERLAP_SECONDS for name in [*self._unfinished]):
                return False
            if (active := self._monitor.active_drills()) or not is_all_ready(self._target.stack):
                return False
            ready = first if self._interactive else self._monitor.first_quiet(remaining)
            return ready is not None

        if await seconds_until(steady, time.time(), POLL_SECONDS) == inf:
            until = "every component is ready, and its symptom is absent"
            # Report the wait, unless Prometheus merely still shows our own last drill until its next scrape.
            if not (active and active[0] in self.results):
                until = f"the drill {active[0]} is over" if active else until
                self._report(first.name, "waiting", f"waits until {until}")
            await seconds_until(steady, time.time(), results.RESOLVE_SECONDS)
        if ready is None:
            raise StackError(
                f"{first.name} would prove nothing: its symptom or an alert is there already, or not every component"
                " serves: see quicksand status"
            )
        return ready

    async def _experiment(self, drill: Drill, recovery: Recovery) -> tuple[Result, set[Labels]]:
        """Keep the fault until its symptom and alerts were seen, undo it, and wait for the recovery.

        Returns the result, and the declared alerts that fired.
        """
        self._report(drill.name, "fault in", f"{INJECTING}: {drill.fault}")
        await self._push_phase(drill, "broken")
        result = self.results[drill.name] = Result(started_at=time.time())
        fired: set[Labels] = set()
        takeover = 0.0
        watching = asyncio.gather(self._watch_symptom(drill, result), self._watch_alerts(drill, result, fired))

        async def observe() -> None:
            nonlocal takeover
            if drill.stand_in:  # other components take over, so the system must recover during the fault
                takeover = await recovery.since(result.started_at, injected_at)
            await watching
            minimum = max(drill.fault.seconds, INTERACTIVE_SECONDS if self._interactive and drill.fault.lasts else 0.0)
            await asyncio.sleep(result.started_at + minimum - time.time())
            if not self._interactive:
                await self._diagnose(drill, result)

        try:
            async with self._inject(drill.name, drill.fault):
                injected_at = time.time()
                await self._unless_repaired(observe())
                result.fault_ended_at = time.time() if drill.fault.lasts else result.started_at
        finally:
            watching.cancel()
            await asyncio.gather(watching, return_exceptions=True)  # or asyncio logs an unretrieved exception
        self._report(drill.name, "fault out", ENDED)
        await self._push_phase(drill, "recovering")

        result.recovery = max(takeover, await recovery.since(result.fault_ended_at, injected_at))
        result.outcomes, last_steps = await follow(self._target.stack, result.started_at, result.fault_ended_at)
        result.recovery = max(result.recovery, last_steps)
        gap = longest_pause(recovery.accepted, result.started_at)
        message = f"recovered {after(result.recovery)}; the longest gap in accepted {PROJECT.subjects} was {gap:.1f} s"
        self._report(drill.name, "recovered", f"{message}; {tally(result.outcomes)}", result.recovery, result.outcomes)
        if not self._interactive:
            result.service_levels = await self._service_levels(drill, result, recovery)
        result.finished_at = time.time()
        await self._push_phase(drill, "alerts ending")
        return result, fired

    async def _watch_symptom(self, drill: Drill, result: Result) -> None:
        seconds = result.symptom = await seconds_until(
            lambda: self._monitor.shows_symptom(drill), result.started_at, results.SYMPTOM_SECONDS
        )
        self._report(drill.name, "symptom", f"symptom seen {after(seconds)}: {drill.symptom.panel}", seconds)

    async def _watch_alerts(self, drill: Drill, result: Result, fired: set[Labels]) -> None:
        def all_fired() -> bool:
            fired.update(labels for labels in self._monitor.firing() if alert_name(labels) in drill.alert_names)
            result.missing_alerts = drill.silent({*map(alert_name, fired)})
            return not result.missing_alerts

        seconds = result.alerts = await seconds_until(all_fired, result.started_at, results.ALERT_SECONDS)
        if drill.alerts:
            names = ", ".join(result.missing_alerts or drill.alerts)
            self._report(drill.name, "alerts", f"alerts firing {after(seconds)}: {names}", seconds)

    async def _diagnose(self, drill: Drill, result: Result) -> None:
        """Record the findings of `doctor`, as an operator would see them right after the alerts."""
        try:
            patient = await asyncio.to_thread(ExaminedStack.load, self._target.stack.name)
            result.diagnosis = (await examine(replace(patient, prometheus=self._target.prometheus))).findings
            message = next((f"{one.severity} {one.where}: {one.what}" for one in result.diagnosis), "no finding")
        except StackError as error:
            message = str(error)
        self._report(drill.name, "doctor", f"doctor: {message}")

    async def _service_levels(self, drill: Drill, result: Result, recovery: Recovery) -> list[Check]:
        """Check the service levels that the drill declares for the duration of its fault."""
        checks = []
        if drill.completes:
            completed = await recovery.completed(result.started_at, result.fault_ended_at)
            checks.append(check_completion(drill.name, drill.completes, completed))
        if drill.minimum:
            values = await asyncio.to_thread(self._monitor.values, drill.minimum.query, result.fault_ended_at)
            checks.append(check_minimum(drill.name, drill.minimum, values))
        return checks

    async def _conclude(self, drill: Drill, result: Result, fired: set[Labels]) -> list[Check]:
        """Wait until these alerts have resolved, and judge the drill."""
        result.resolved = await seconds_until(
            lambda: not fired & self._monitor.firing(), result.fault_ended_at, results.RESOLVE_SECONDS
        )
        if fired:
            self._report(drill.name, "alerts ended", f"alerts ended {after(result.resolved)}", result.resolved)
        await self._push_phase(drill, "over", None if self.repaired.is_set() else result)
        self.checks[drill.name] = list(result.checks(drill))
        return self.checks[drill.name]

    async def _unless_repaired(self, work: Awaitable[None]) -> None:
        """Await `work`, but cancel it as soon as `repaired` is set."""
        working, repaired = asyncio.ensure_future(work), asyncio.create_task(self.repaired.wait())
        try:
            await asyncio.wait({working, repaired}, return_when=asyncio.FIRST_COMPLETED)
            if working.done():
                working.result()
        finally:
            working.cancel()
            repaired.cancel()

    async def _push_phase(self, drill: Drill, phase: Phase, result: Result | None = None) -> None:
        """Push the drill's phase and result to the Pushgateway, for the dashboard "Drills"."""
        self._unfinished[drill.name] = drill
        if phase == "over":
            del self._unfinished[drill.name]
        passed = None if result is None else all(check.ok for check in result.checks(drill))
        metrics = registry(phase, result.durations(drill) if result else {}, passed=passed)
        await asyncio.to_thread(publish, gateway(self._target.stack), drill.name, metrics)

    def _report(self, drill: str, kind: Kind, message: str, seconds: float = inf, outcomes: Outcomes = None) -> None:
        self._reporter(Step(drill, kind, message, None if seconds == inf else seconds, outcomes))
