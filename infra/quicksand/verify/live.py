"""`verify --live`: under load, check the sagas of a time window that are quiescent, and count the sagas in flight."""

import asyncio
import time
from collections import defaultdict
from collections.abc import AsyncIterator, Collection, Iterable, Iterator
from contextlib import AsyncExitStack
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial

from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT
from quicksand.clients import broker, database, primary
from quicksand.clients.addresses import Addresses
from quicksand.clients.database import KEPT_DAYS, from_each
from quicksand.clients.history import Line
from quicksand.metrics import verdict
from quicksand.verify import carryover, checks, commands, messages, own, project, quiescence, sagas, sidecars
from quicksand.verify.bounds import UNBOUNDED, Bounds
from quicksand.verify.history import History, history
from quicksand.verify.report import Report, Result, Wording
from quicksand.verify.row_security import see_all_rows
from quicksand.verify.snapshot import PARKED, snapshots
from quicksand.verify.window import Batch, Window

STATEMENT_SECONDS = 30
SETTINGS = {
    "application_name": "verify",
    "statement_timeout": f"{STATEMENT_SECONDS}s",
    "idle_in_transaction_session_timeout": "2min",  # ends a snapshot if an external system hangs
    "max_parallel_workers_per_gather": "0",
    "jit": "off",
    # Force index scans for `$1 IS NULL OR id = ANY($1)`, even while the statistics say that the table is empty.
    "plan_cache_mode": "force_custom_plan",
    "enable_seqscan": "off",
}
LARGE_HISTORY = 200_000  # the number of events above which a complete run takes minutes
EVENTS = """
    SELECT coalesce(sum(greatest(reltuples, 0)), 0) FROM pg_class
    WHERE oid IN (SELECT inhrelid FROM pg_inherits WHERE inhparent = 'outbox'::regclass)
"""
# Temporary numbers for the services' checks start here; `_number_services` assigns the final ones.
UNNUMBERED = 1_000_000

Checks = dict[str, list[own.Check]]


async def run(
    addresses: Addresses,
    record: Iterable[Line] | History | None = None,
    *,
    since: datetime,
    wait_seconds: float | None = 0,
    overdue_seconds: float = quiescence.DEFAULT_TIMEOUT_SECONDS,
    explained: Collection[str] = (),
    bounds: Bounds = UNBOUNDED,
) -> Report:
    """Check each saga that has an event after `since` or is unfinished. Raises `StackError` if the check cannot run.

    The run first waits for those sagas: for `wait_seconds`, or with `None` while their number shrinks. Work that has
    waited for `overdue_seconds` counts as stuck. The other parameters are as in `checks.run`.
    """
    started = time.monotonic()
    if since < datetime.now(UTC) - carryover.RETENTION:
        raise StackError(f"the window is longer than the events' retention: use --since {KEPT_DAYS}d or less")
    earlier = (verdict.last(addresses.pushgateway) if addresses.pushgateway else None) or verdict.Verdict({}, {})
    since = datetime.fromtimestamp(carryover.start(earlier, since.timestamp()), UTC)
    async with AsyncExitStack() as stack:
        stored = record if isinstance(record, History) else stack.enter_context(history(record or (), project.store))
        databases = await stack.enter_async_context(primary.primary(addresses, SETTINGS, STATEMENT_SECONDS + 5))
        await see_all_rows(databases)
        now, services = datetime.now(UTC), own.load(databases)
        widened = datetime.fromtimestamp(carryover.since(earlier, since.timestamp()), UTC)
        until = await sagas.window_end(databases, now)
        outside = {"addresses": addresses, "since": widened}
        window = Window(
            databases=databases,
            addresses=addresses,
            history=stored,
            recorded=record is not None,
            explained=frozenset(explained),
            bounds=bounds,
            since=widened,
            until=until,
            now=now,
            broker=await stack.enter_async_context(broker.connect(addresses)),
            overdue=timedelta(seconds=overdue_seconds),
            subjects=await sagas.in_window(databases, since, until) | carryover.subjects(earlier),
            services_checks=partial(_check_subjects, services, outside),
            reader=sagas.Reader(
                databases, await database.kept_since(databases), await database.joined(databases), explained
            ),
        )
        await window.drain(wait_seconds)
        results = await checks.merge_results(_check(window, services, outside))
    _number_services(results)
    unseen = [*_unchecked(since, services), *window.unseen, *checks.unchecked_at_broker(addresses)]
    unseen += [checks.NO_HISTORY] * (record is None)
    report = await checks.build_report(results, time.monotonic() - started, unseen, addresses)
    return _publish(report, window, since)


async def is_history_large(addresses: Addresses) -> bool:
    """Whether a complete run would take minutes, by the planner's row estimates. False if those cannot be read."""
    try:
        async with primary.primary(addresses) as databases:
            return bool(sum(row[0] for [row] in (await from_each(databases, EVENTS)).values()) > LARGE_HISTORY)
    except (StackError, *primary.FAILURES):
        return False


async def _check(window: Window, services: Checks, outside: dict[str, object]) -> AsyncIterator[Result]:
    labels = {"judged": f"{PROJECT.subjects} checked"}
    yield Result(0, "rest", {"judged": 0}, wording=Wording("Nothing overdue", labels))
    if project.invariants().pending and not project.invariants().unfinished:
        yield Result(0, "rest", unchecked={f"whether the {PROJECT.subjects} have ended"})
    if check := project.invariants().check_live:
        async for result in project.results("check_live", check, window):
            yield result
    if not window.is_judged:
        async for result in window.judge():
            yield result
    yield Result(0, "rest", {"in flight": len(window.subjects - window.judged)})
    yield await sidecars.check_sidecars(window.databases, window.since)
    yield Result(8, "replica", asked=False, remark="not compared in a live run")
    async with snapshots(window.databases) as now:
        parked = await from_each(window.databases, f"{PARKED} WHERE subject IS NULL")
        rest = replace(await window.batch({}, now), parked=parked, ready=await window.broker.ready())
        results = [*await messages.check_events(rest), await commands.check_commands(rest, window.since)]
    for result in (*results, commands.check_liveness(rest)):
        yield result
    for number, (service, found) in enumerate(services.items(), UNNUMBERED):
        live = [check for check in found if check.is_live]
        yield Result(number, service, {"checks": len(live)}, asked=bool(live), unchecked={*_not_live(found)})
        for each in live:
            if "subjects" not in each.needs:
                yield await _check_twice(window, each, outside, number)


async def _check_subjects(services: Checks, outside: dict[str, object], batch: Batch) -> list[Result]:
    results = []
    for number, (service, found) in enumerate(services.items(), UNNUMBERED):
        results.append(Result(number, service))
        for check in found:
            if check.is_live and "subjects" in check.needs:
                await check.run(batch.databases, outside | {"subjects": batch.subjects}, results[-1])
    return results


async def _check_twice(window: Window, check: own.Check, outside: dict[str, object], number: int) -> Result:
    """Run a check that is not limited to given sagas. A finding is a violation only if a second call repeats it."""
    first, second = Result(number, ""), Result(number, "")
    for result, pause_seconds in ((first, 0), (second, quiescence.INTERVAL_SECONDS)):
        await asyncio.sleep(pause_seconds)
        async with AsyncExitStack() as stack:
            for connection in window.databases.values():
                await stack.enter_async_context(database.snapshot(connection))
            await check.run(window.databases, outside, result)
        if result.ok:
            return result
    both = {message: [*{*names} & {*first.findings[message]}] for message, names in second.findings.items()}
    if not any(both.values()):
        window.unseen.append(f"{check.name} is undecided, because its two calls found different violations")
        return Result(number, "", loud=True, unchecked={check.name})
    return replace(second, findings=defaultdict(list, {message: names for message, names in both.items() if names}))


def _number_services(results: list[Result]) -> None:
    """Renumber the services' results, so that they follow the built-in and the project's invariants."""
    first = max(own.FIRST_NUMBER, *(result.number + 1 for result in results if result.number < UNNUMBERED))
    for result in results:
        if result.number >= UNNUMBERED:
            result.number += first - UNNUMBERED


def _unchecked(since: datetime, services: Checks) -> Iterator[str]:
    start = f"{since.astimezone(UTC):%Y-%m-%d %H:%M:%S} UTC"
    yield f"{PROJECT.subjects} that ended before {start} were not checked, nor the delivery of older events"
    invariants = project.invariants()
    for complete, live in (("check", "check_live"), ("pending", "unfinished")):
        if getattr(invariants, complete) and not getattr(invariants, live):
            yield f"{complete} in {project.MODULE} was not run, because it assumes quiescence: add {live}"
    for service, found in services.items():
        if names := _not_live(found):
            yield f"not run, because they take neither subjects nor since: {', '.join(names)} of {service}"


def _not_live(found: list[own.Check]) -> list[str]:
    """Return the names of the checks that only a complete run makes."""
    return [check.name for check in found if not check.is_live and "fake" not in check.needs]


def _publish(report: Report, window: Window, since: datetime) -> Report:
    """Push the report, merged with the last stored result.

    That result is reread, because another run may have ended.
    """
    if not (gateway := window.addresses.pushgateway):
        return report
    if (earlier := verdict.last(gateway)) is None:
        checks.warn_unpublished(gateway)
        return report
    merged = carryover.Carryover(earlier, {each.number: each for each in report.results}, window, since.timestamp())
    new = merged.verdict
    for result in report.results:
        if result.ok and new.violations[result.number]:
            result.unchecked.add("an earlier violation")
    if not verdict.tell(gateway, new.violations, report.seconds, new.marks, report.incomplete):
        checks.warn_unpublished(gateway)
    return replace(report, unseen=(*report.unseen, *merged.messages))
