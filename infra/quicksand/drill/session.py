"""Drills one after another, beside one load: each begins when the system has recovered from the one before.

While the alerts of one are still on their way to their end, the next one may begin.
"""

import asyncio
import time
from collections.abc import Awaitable, Callable, Coroutine, Sequence
from contextlib import AbstractAsyncContextManager
from math import inf
from pathlib import Path
from typing import TypeVar

from quicksand.base.failures import Failures
from quicksand.base.project import PROJECT
from quicksand.clients.history import record_fault
from quicksand.clients.prometheus import Prometheus
from quicksand.drill import expectations
from quicksand.drill.declared import Drill
from quicksand.drill.expectations import Course, check_completion, check_minimum, shown
from quicksand.drill.extension import extension
from quicksand.drill.facts import Fact, Tell, What, as_words
from quicksand.drill.faults import Fault, gateway, whole
from quicksand.drill.recovery import Recovery, longest_pause
from quicksand.load.plan import Plan
from quicksand.load.record import TOLD
from quicksand.load.target import Target
from quicksand.load.verdict import Check
from quicksand.metrics.drill import AT_WORK, Phase, registry, show
from quicksand.observe.boards.kit import Panel
from quicksand.stack import StackError

POLL_SECONDS = 1.0
BRIEF_SECONDS = 20.0  # the least that a fault lasts whose symptom may be left from the time before
UNSEEN = 'up{job="services"} == 0'  # a process whose start Prometheus has not seen cannot be seen to start again

Labels = frozenset[tuple[str, str]]
Inject = Callable[[str, Fault], AbstractAsyncContextManager[object]]  # given a drill's name and its fault
T = TypeVar("T")


class Session:
    """`act` is what `quicksand.load` runs beside its load. `tell` hears what happens, on the terminal by default.

    Once `repaired` is set, a fault is undone although not everything was seen of it. A `brief` session does not wait
    until nothing is seen any more of an earlier fault. `inject` replaces `Fault.at_work`.
    """

    def __init__(
        self,
        target: Target,
        drills: Sequence[Drill],
        tell: Tell | None = None,
        *,
        brief: bool = False,
        inject: Inject | None = None,
    ) -> None:
        self._brief = brief
        self._inject: Inject = inject or (lambda _, fault: fault.at_work(target.stack))
        self.repaired = asyncio.Event()
        self._tell = tell
        self._target = target
        self.drills = drills
        self._prometheus = Prometheus(target.prometheus)
        self._began = time.time()
        self.panels: Sequence[Panel] = [drill.symptom.shown()[1] for drill in drills]
        self.courses: list[Course] = []
        self._unfinished: dict[str, Drill] = {}  # by name: those that the dashboard shows as under way

    async def act(self, plan: Plan) -> list[Check]:
        load = f"{plan.profile.phases[0].per_second:.1f} {PROJECT.subjects} a second"
        return await self.beside(plan.directory / TOLD, load, plan)

    async def beside(self, told: Path, load: str, plan: Plan | None = None) -> list[Check]:
        """Run them beside a load whose client history is in this file. `load` describes it."""
        self._began = time.time()
        self._tell = self._tell or as_words(self._began)
        recovery = extension().recovery(told, self._target, plan)
        async with recovery.watching():
            await recovery.baseline()
            self._say("", "load on", load)
            ending = []
            try:
                for drill in self.drills:
                    await self._quiet(drill)
                    record_fault(told, drill.name)
                    ending.append(asyncio.create_task(await self._play(drill, recovery)))
                self.courses = await asyncio.gather(*ending)
            finally:
                for drill in list(self._unfinished.values()):
                    await self._show(drill, "over")
        return [check for course in self.courses for check in course.checks]

    async def _play(self, drill: Drill, recovery: Recovery) -> Coroutine[None, None, Course]:
        """Break it until all is seen that should be, and undo it. Gives what is left: to wait for the alerts' end."""
        self._say(drill.name, "fault in", f"fault in: {drill.fault}")
        await self._show(drill, "broken")
        begun = time.time()
        watching = asyncio.gather(self._symptom(drill, begun), self._alerts(drill, begun))
        try:
            async with self._inject(drill.name, drill.fault):
                injected = time.time()
                during = await self._unless_repaired(recovery.since(begun, injected), 0.0) if drill.stand_in else 0.0
                symptom, (alerts, fired) = await self._unless_repaired(watching, (inf, (inf, set())))
                least = max(drill.fault.seconds, BRIEF_SECONDS if self._brief and drill.fault.lasts else 0.0)
                await self._unless_repaired(asyncio.sleep(begun + least - time.time()), None)
                over = time.time() if drill.fault.lasts else begun
        finally:
            watching.cancel()
            await asyncio.gather(watching, return_exceptions=True)  # or asyncio reports that nobody did
        self._say(drill.name, "fault out", "fault out")
        await self._show(drill, "recovering")
        recovered = max(during, await recovery.since(over, injected))
        paused = longest_pause(recovery.accepted, begun)
        words = f"recovered {shown(recovered)}; the longest gap in accepted {PROJECT.subjects} was {paused:.1f} s"
        self._say(drill.name, "recovered", words, recovered)
        silent = drill.silent({name(labels) for labels in fired})
        levels = [] if self._brief else await self._service_levels(drill, recovery, begun, over)

        await self._show(drill, "alerts ending")

        async def end() -> Course:
            ended = await self._until(lambda: not fired & self._firing(), over, expectations.END_SECONDS)
            if fired:
                self._say(drill.name, "alerts ended", f"alerts ended {shown(ended)}", ended)
            course = Course(drill, symptom, alerts, silent, ended, recovered, levels)
            await self._show(drill, "over", None if self.repaired.is_set() else course)
            return course

        return end()

    async def _service_levels(self, drill: Drill, recovery: Recovery, begun: float, over: float) -> list[Check]:
        """Check what the drill promises for the time of its fault."""
        checks = []
        if drill.completes:
            checks.append(check_completion(drill.name, drill.completes, await recovery.completed(begun, over)))
        if drill.minimum:
            found = await asyncio.to_thread(self._prometheus.at, drill.minimum.query, over)
            checks.append(check_minimum(drill.name, drill.minimum, [series.values[0] for series in found]))
        return checks

    async def _quiet(self, drill: Drill) -> None:
        """Wait until it would prove something. Raises `StackError` where that does not come."""

        others: list[str] = []

        def quiet() -> bool:
            others[:] = [series.labels["drill"] for series in self._prometheus.at(AT_WORK, time.time())]
            if others:
                return False
            if self._brief:
                return whole(self._target.stack)
            seen = self._shows(drill) or {name(labels) for labels in self._firing()} & drill.alert_names
            return not seen and whole(self._target.stack) and not self._prometheus.at(UNSEEN, time.time())

        if await self._until(quiet, time.time(), POLL_SECONDS) < inf:
            return
        until = f"the drill {others[0]} is over" if others else "every component is ready, and its symptom is absent"
        self._say(drill.name, "waiting", f"waits until {until}")
        if await self._until(quiet, time.time(), expectations.END_SECONDS) == inf:
            raise StackError(
                f"{drill.name} would prove nothing: its symptom or an alert is there already, or not every component"
                " serves: see quicksand status"
            )

    async def _symptom(self, drill: Drill, begun: float) -> float:
        after = await self._until(lambda: self._shows(drill), begun, expectations.SYMPTOM_SECONDS)
        self._say(drill.name, "symptom", f"symptom seen {shown(after)}: {drill.symptom.panel}", after)
        return after

    async def _alerts(self, drill: Drill, begun: float) -> tuple[float, set[Labels]]:
        """When the last of them fired, and those of all that did."""
        fired: set[Labels] = set()

        def all_fired() -> bool:
            fired.update(labels for labels in self._firing() if name(labels) in drill.alert_names)
            return not drill.silent({name(labels) for labels in fired})

        after = await self._until(all_fired, begun, expectations.ALERT_SECONDS)
        if drill.alerts:
            self._say(drill.name, "alerts", f"alerts firing {shown(after)}: {', '.join(drill.alerts)}", after)
        return after, fired

    async def _show(self, drill: Drill, phase: Phase, course: Course | None = None) -> None:
        """On the dashboard, if anybody listens."""
        self._unfinished[drill.name] = drill
        if phase == "over":
            del self._unfinished[drill.name]
        passed = None if course is None else all(check.ok for check in course.checks)
        metrics = registry(phase, course.seconds if course else {}, passed=passed)
        await asyncio.to_thread(show, gateway(self._target.stack), drill.name, metrics)

    def _shows(self, drill: Drill) -> bool:
        return bool(self._prometheus.at(drill.symptom.query, time.time()))

    def _firing(self) -> set[Labels]:
        return {frozenset(each["labels"].items()) for each in self._prometheus.alerts() if each["state"] == "firing"}

    @staticmethod
    async def _until(holds: Callable[[], bool], since: float, most: float) -> float:
        """Seconds from then until it held; infinite if it did not in time. A busy Prometheus is asked again."""
        failures = Failures()
        while time.time() < since + most:
            try:
                if await asyncio.to_thread(holds):
                    return time.time() - since
            except StackError as error:
                failures.report("Observing the drill", error)
            await asyncio.sleep(POLL_SECONDS)
        return inf

    async def _unless_repaired(self, work: Awaitable[T], otherwise: T) -> T:
        """What comes of it; or this, if somebody repairs the fault before."""
        doing, repaired = asyncio.ensure_future(work), asyncio.create_task(self.repaired.wait())
        try:
            await asyncio.wait({doing, repaired}, return_when=asyncio.FIRST_COMPLETED)
            return doing.result() if doing.done() else otherwise
        finally:
            for task in (doing, repaired):
                task.cancel()

    def _say(self, drill: str, what: What, words: str, seconds: float | None = None) -> None:
        assert self._tell is not None
        self._tell(Fact(drill, what, words, None if seconds == inf else seconds))


def name(alert: Labels) -> str:
    """The lab's alerts end after minutes, those of the same name for longer windows after hours."""
    labels = dict(alert)
    return f"{labels['alertname']} ({labels['set']})" if "set" in labels else labels["alertname"]
