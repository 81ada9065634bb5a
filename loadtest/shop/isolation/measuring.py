"""Measures the fault-isolation table, whose rows each inject one fault and check that unaffected orders still complete.

All rows share one load test: first a fault-free (calm) phase, then each fault and its recovery.
"""

import asyncio
import re
import time
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from uuid import UUID

from quicksand.base.failures import Failures
from quicksand.base.services import SERVICES
from quicksand.clients.history import record_fault
from quicksand.clients.prometheus import Prometheus
from quicksand.drill.faults import is_all_ready
from quicksand.drill.gray import Buggy
from quicksand.drill.monitor import Labels, alert_name
from quicksand.drill.recovery import requests_since
from quicksand.load.manifest import describe
from quicksand.load.plan import Plan
from quicksand.load.record import TOLD
from quicksand.load.sagas import OUTAGES
from quicksand.load.statistics import percentile
from quicksand.load.target import Target
from quicksand.load.verdict import Check, Verdict
from quicksand.ops.doctor.__main__ import lines
from quicksand.ops.doctor.examination import ExaminedStack, Report, examine
from quicksand.ops.doctor.findings import Finding, Severity
from quicksand.stack import StackError
from shop.faults.customer import Customer
from shop.faults.outcomes import Orders, latencies
from shop.faults.recovery import OrderRecovery
from shop.history.lines import Placed
from shop.isolation import table
from shop.isolation.table import Result, Row

RATE = 20.0
# Use no slow cards, because they would dominate every p99. Declines and cancel requests cancel one order in eight.
MIX = {"mix": {"cards": {"tok_ok": 92, "tok_declined": 8}}}
WARM_SECONDS, CALM_SECONDS = 10.0, 50.0
RECOVERY_SECONDS = 90.0
QUIET_SECONDS = 20.0  # the longest that a row waits for the previous row's alerts to end
POLL_SECONDS = 1.0
IN_FLIGHT_SECONDS = 2.0  # an outage also hits the orders that were placed just before it


def first_line(report: Report, before: Report) -> str:
    """Return the first line of `doctor`'s report, ignoring the warnings that were already in `before`.

    `doctor` reads two minutes of logs and metrics, so it would otherwise report the previous row's fault.
    """

    def identity(finding: Finding) -> tuple[str, str]:
        return finding.where, re.sub(r"[\d.]+", "", finding.what)

    old = {identity(finding) for finding in before.findings if finding.severity is Severity.WARNING}
    new = replace(report, findings=[finding for finding in report.findings if identity(finding) not in old])
    return " ".join(next(lines(new, everything=True)).split())


@dataclass
class Injection:
    """The timeline of one fault, in Unix times.

    `victims` are the orders that the fault targets. Other orders sent in the period `healthy` should be unaffected.
    """

    begun: float
    over: float = 0.0
    healthy: tuple[float, float] = (0.0, 0.0)
    victims: set[UUID] = field(default_factory=set)
    pids: dict[str, int] = field(default_factory=dict)  # by instance: its process id once the fault was active
    doctor: str = ""  # the first line of `quicksand doctor` during the fault


class Measuring:
    """Measures the rows. `act` runs during the load and stores each result; `conclude` adds the result of `verify`.

    Raises `StackError` if one of the faults cannot be injected into this stack.
    """

    def __init__(self, target: Target, rows: Sequence[Row]) -> None:
        for row in rows:
            try:
                row.injected.check(target.stack)
            except StackError as error:
                raise StackError(
                    f"{row.name} cannot be measured (the table needs quicksand up --replicas 2): {error}"
                ) from None
        self._target, self._rows = target, rows
        self._patient = ExaminedStack.load(target.stack.name)
        self._prometheus = Prometheus(target.prometheus)
        self._failures = Failures()
        self._results: dict[str, Result] = {}

    async def act(self, plan: Plan) -> list[Check]:
        self._history_file, self._run = plan.directory / TOLD, describe(plan.directory)
        self._recovery = OrderRecovery(self._history_file, self._target)
        async with self._recovery.watching():
            calm = await self._measure_baseline()
            print(f"calm: p99 {calm:.2f} s", flush=True)
            return [await self._check_row(row, calm) for row in self._rows]

    def conclude(self, verdict: Verdict) -> None:
        """Store with each result whether the invariants held, unless the run was inconclusive."""
        if verdict.broken or not verdict.doubts:
            verified = {"verified": not verdict.broken}
            table.store({row: result.model_copy(update=verified) for row, result in self._results.items()})

    async def _measure_baseline(self) -> float:
        """Measure the p99 latency without a fault."""
        await self._recovery.baseline()
        await asyncio.sleep(WARM_SECONDS)
        offset, begun = self._history_file.stat().st_size, time.time()
        await asyncio.sleep(CALM_SECONDS)
        placed = self._placed(offset, begun, time.time())
        await self._wait_until_settled(_ids(placed))
        return percentile(await self._latencies(placed), 99)

    async def _check_row(self, row: Row, calm: float) -> Check:
        """Measure a row and compare it with its targets. An exception fails this row, and the other rows still run."""
        print(f"{row.name}: {row.injected}", flush=True)
        try:
            result = self._results[row.name] = await self._measure(row, calm)
        except Exception as error:  # noqa: BLE001  it is reported, and fails the run
            self._failures.report(f"Measuring {row.name}", error, *OUTAGES)
            return Check(row.name, "a measurement", repr(error), ok=False)
        table.store({row.name: result})
        found = f"misses: {', '.join(result.misses)}" if result.misses else "meets its targets"
        print(
            f"  {result.victims} victims; {result.share} healthy orders completed, p99 {result.latency};"
            f" recovery: {result.recovered}; alerts: {', '.join(result.alerts) or 'none'}\n"
            f"  doctor: {result.doctor}\n  {found}",
            flush=True,
        )
        return Check(row.name, "every target, or a known reason", found, not result.misses or bool(row.reason))

    async def _measure(self, row: Row, calm: float) -> Result:
        await self._wait_for_alerts_to_end()
        before = await examine(self._patient)
        record_fault(self._history_file, row.name)
        offset = self._history_file.stat().st_size
        await asyncio.sleep(IN_FLIGHT_SECONDS)
        alerts: set[str] = set()
        collecting = asyncio.create_task(self._collect_alerts(alerts, await asyncio.to_thread(self._firing)))
        try:
            injection = await self._inject(row, before)
            hit = self._placed(offset, injection.begun - IN_FLIGHT_SECONDS, injection.over)
            recovery = await self._recovery_seconds(injection.over, _ids(hit) | injection.victims)
            await asyncio.sleep(injection.healthy[1] + IN_FLIGHT_SECONDS - time.time())
        finally:
            collecting.cancel()
        placed = self._placed(offset, *injection.healthy)
        healthy = [one for one in placed if one.order_id not in injection.victims and row.sku not in one.items]
        await self._wait_until_settled(_ids(healthy), RECOVERY_SECONDS if recovery is not None else POLL_SECONDS)
        seconds, pids = await self._latencies(healthy), await asyncio.to_thread(self._pids)
        victims = len(injection.victims) + sum(row.sku in one.items for one in placed)
        if row.afterwards:
            victims = len(self._placed(offset, injection.begun, injection.over))
        if not victims and (row.sku or isinstance(row.injected, Buggy | Customer)):
            raise StackError("the fault has hit no order, so the row would prove nothing")
        return Result(
            victims=victims,
            healthy=len(healthy),
            completed=len(seconds),
            p99=round(percentile(seconds, 99), 3) if seconds else None,
            calm_p99=round(calm, 3),
            errors=sum(line.status == 500 for line in requests_since(self._history_file, injection.begun, offset)),
            exits=[instance for instance, pid in injection.pids.items() if pids.get(instance) != pid],
            alerts=sorted(alerts),
            doctor=injection.doctor,
            recovery=recovery,
            run=self._run,
        )

    async def _inject(self, row: Row, before: Report) -> Injection:
        injection, stack = Injection(time.time()), self._target.stack
        async with row.injected.at_work(stack) as victims:
            active = time.time()
            injection.victims = set() if victims is None else victims
            doctor = asyncio.create_task(self._doctor(row.doctor if row.afterwards else row.seconds, before))
            # In a task, so that it does not prolong a short fault.
            pids = asyncio.create_task(asyncio.to_thread(self._pids))
            await asyncio.sleep(active + row.seconds - time.time())
            injection.healthy = active, time.time()
            if not row.afterwards:  # keep the fault active for `doctor`, which starts late because it uses much CPU
                await doctor
            injection.over = time.time()
        if row.afterwards:  # an outage lasts until the fault is fully removed
            injection.over = time.time()
            injection.healthy = injection.over, injection.over + row.afterwards
        injection.doctor, injection.pids = await doctor, await pids
        return injection

    async def _doctor(self, after: float, before: Report) -> str:
        await asyncio.sleep(after)
        return first_line(await examine(self._patient), before)

    async def _recovery_seconds(self, over: float, orders: set[UUID]) -> float | None:
        """Return the seconds from `over` until the shop has recovered, or `None` on a timeout.

        The shop has recovered once these orders have settled, all components are ready, and new orders complete.
        """
        with suppress(TimeoutError):
            async with asyncio.timeout(over + RECOVERY_SECONDS - time.time()):
                if await self._wait_until_settled(orders):
                    seconds = time.time() - over
                    while not await asyncio.to_thread(is_all_ready, self._target.stack):
                        await asyncio.sleep(POLL_SECONDS)
                        seconds = time.time() - over
                    return round(max(seconds, await self._recovery.since(over)), 1)
        return None

    async def _wait_until_settled(self, ids: set[UUID], timeout_seconds: float = RECOVERY_SECONDS) -> bool:
        """Wait until these orders are settled. Return False on a timeout."""
        deadline = time.time() + timeout_seconds
        while ids and time.time() < deadline:
            with self._failures.attempt("Reading the orders"), suppress(*OUTAGES):  # the fault's outage is expected
                async with Orders(self._target.stack) as orders:
                    while (ids := await orders.unsettled(ids)) and time.time() < deadline:  # noqa: ASYNC110  polls a server
                        await asyncio.sleep(POLL_SECONDS / 2)
            await asyncio.sleep(POLL_SECONDS if ids else 0)
        return not ids

    async def _latencies(self, placed: Sequence[Placed]) -> list[float]:
        async with Orders(self._target.stack) as orders:
            return latencies(placed, await orders.ends(_ids(placed)))

    def _placed(self, offset: int, begin: float, end: float) -> list[Placed]:
        requests = requests_since(self._history_file, begin, offset)
        return [line for line in requests if isinstance(line, Placed) and line.sent < end]

    def _pids(self) -> dict[str, int]:
        stack = self._target.stack
        instances = {instance for service in SERVICES for instance in stack.instances(service)}
        return {one.name: one.pid for one in stack.components() if one.name in instances and one.pid}

    def _firing(self) -> set[tuple[Labels, str]]:
        """Return the firing alerts, each with its start time, which distinguishes a new alert from a continuing one."""
        firing = (each for each in self._prometheus.alerts() if each["state"] == "firing")
        return {(frozenset(each["labels"].items()), each["activeAt"]) for each in firing}

    async def _wait_for_alerts_to_end(self) -> None:
        """Wait for the alerts to end, except error-budget alerts, which last for minutes."""
        deadline = time.time() + QUIET_SECONDS
        while time.time() < deadline:
            # Only the error-budget alerts have the label `set`.
            if all("set" in dict(labels) for labels, _ in await asyncio.to_thread(self._firing)):
                return
            await asyncio.sleep(POLL_SECONDS)

    async def _collect_alerts(self, alerts: set[str], before: set[tuple[Labels, str]]) -> None:
        while True:
            with self._failures.attempt("Reading the alerts", StackError):
                alerts.update(alert_name(labels) for labels, _ in await asyncio.to_thread(self._firing) - before)
            await asyncio.sleep(POLL_SECONDS)


def _ids(placed: Iterable[Placed]) -> set[UUID]:
    return {one.order_id for one in placed if one.order_id}
