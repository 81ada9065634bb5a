"""A complete run of `verify`: wait for quiescence, check all invariants, and retry if the system changed meanwhile."""

import time
from collections.abc import AsyncIterator, Collection, Iterable, Iterator
from contextlib import AsyncExitStack
from functools import partial
from itertools import count

from quicksand.base.errors import StackError
from quicksand.base.services import EXTERNAL
from quicksand.clients import broker, database
from quicksand.clients.addresses import Addresses
from quicksand.clients.history import Line
from quicksand.metrics import tell
from quicksand.verify import commands, messages, outage, project, quiescence, sidecars
from quicksand.verify.bounds import UNBOUNDED, Bounds
from quicksand.verify.history import History, history
from quicksand.verify.own import FIRST_NUMBER, check_own
from quicksand.verify.progress import progress
from quicksand.verify.quiescence import Sample, say, take_sample, wait
from quicksand.verify.replication import check_replica
from quicksand.verify.report import Report, Result
from quicksand.verify.row_security import see_all_rows
from quicksand.verify.snapshot import Snapshot, open_snapshot
from quicksand.verify.wording import BUILT_IN

NO_HISTORY = (
    "harm that leaves no trace in any server, such as a request that was acknowledged and never stored, shows only in"
    " a client history: give one with --told FILE"
)
MIN_ATTEMPTS = 3  # without a timeout, a changing system is read at least this many times


async def run(
    addresses: Addresses,
    record: Iterable[Line] | History | None = None,
    *,
    wait_seconds: float | None = None,
    explained: Collection[str] = (),
    bounds: Bounds = UNBOUNDED,
) -> Report:
    """Check all invariants, and push the result to the Pushgateway. Raises `StackError` if they cannot be checked.

    `record` is the client history, and `explained` has the ids given with `--explained`. Without `wait_seconds`, the
    run waits for quiescence as long as the backlog shrinks. Once `wait_seconds` have passed, a change during the check
    no longer causes a retry.
    """
    started = time.monotonic()
    async with AsyncExitStack() as stack:
        stored = record if isinstance(record, History) else stack.enter_context(history(record or (), project.store))
        databases = await stack.enter_async_context(database.connect(addresses))
        await see_all_rows(databases.primary)
        await see_all_rows(databases.replica)
        queues = await stack.enter_async_context(broker.connect(addresses))
        sampling = partial(take_sample, databases.primary, queues, explained)
        observe = partial(quiescence.observe, databases.primary, queues)
        snapshot_of_system = partial(open_snapshot, databases.primary, queues, addresses, stored)
        take_snapshot = partial(snapshot_of_system, recorded=record is not None, explained=explained, bounds=bounds)
        unseen, seconds_left = [*_unchecked(addresses, databases)], wait_seconds
        unseen += [NO_HISTORY] * (record is None)
        for reading in count(1):
            sample, rest = await wait(sampling, seconds_left)
            waiting = await observe() if sample.undelivered and not rest.ok else None
            if not sample.is_working:
                async with take_snapshot(backlog=waiting) as snapshot:
                    results = await merge_results(_check(snapshot))
                # Number 10 is the invariant about deliveries, to which the sidecars' check belongs.
                [deliveries] = (result for result in results if result.number == 10)
                deliveries.include(await sidecars.check_sidecars(databases.primary))
                results += [rest, await check_replica(databases)]
                first = max(FIRST_NUMBER, *(result.number + 1 for result in results))
                results += await check_own(databases.primary, first=first, addresses=addresses)
                after = await sampling()
                is_stuck = not rest.ok and after.progress == sample.progress and not snapshot.deliveries.queued
                if is_stuck or (rest.ok and after == sample):
                    break
                limit = quiescence.DEFAULT_TIMEOUT_SECONDS if wait_seconds is None else wait_seconds
                seconds_left = max(0, limit - (time.monotonic() - started))
                if rest.ok and (seconds_left or (wait_seconds is None and reading < MIN_ATTEMPTS)):
                    say("the system changed during the check: checking again")
                    continue
                # Only invariants 7 (event order) and 10 can be checked under load. If both hold, rereading would not
                # help.
                if all(result.ok for result in results if result.number in (7, 10)):
                    raise _undecided(sample.waiting_for if not rest.ok else "the system changed during the check")
            of_sidecars = await sidecars.check_sidecars(databases.primary)
            async with take_snapshot(backlog=waiting or await observe()) as snapshot:
                results = [rest, *await _check_in_flight(snapshot, sample, of_sidecars)]
            unseen.append("the other invariants were not checked, because work is still in flight")
            break
    report = await build_report(results, time.monotonic() - started, unseen, addresses)
    gateway = addresses.pushgateway
    if gateway and not tell(gateway, report.violations, report.seconds, incomplete=report.incomplete):
        warn_unpublished(gateway)
    return report


async def build_report(results: list[Result], seconds: float, unseen: Iterable[str], addresses: Addresses) -> Report:
    """Build the report of these results, and add whether the services are available now."""
    for result in results:
        result.wording = result.wording or BUILT_IN.get((result.number, result.name))
        if result.number in (0, 6) and not addresses.management:
            result.unchecked.add("what only the broker's management API shows")
        if result.number == 10:
            result.unchecked.update(f"the events of the external service {name}" for name in EXTERNAL)
    report = Report(sorted(results, key=lambda result: result.number), seconds, unseen=tuple(unseen))
    with project.reporting_errors("conclude"):
        return await (project.invariants().conclude or outage.conclude)(report, addresses)


def warn_unpublished(gateway: str) -> None:
    say(f"no Pushgateway responds at {gateway}: dashboards will not show this result")


async def _check(snapshot: Snapshot) -> AsyncIterator[Result]:
    """Yield all results. The project's results come first, because an invariant's first result sets its wording."""
    if check := project.invariants().check:
        async for result in project.results("check", check, snapshot):
            yield result
    await _read_events(snapshot)
    yield await commands.check_commands(snapshot)
    for result in await messages.check_events(snapshot):
        yield result
    yield commands.check_liveness(snapshot)


async def _read_events(snapshot: Snapshot) -> None:
    """Read the slices of events that the project's check has left unread, so that all deliveries are compared."""
    if not snapshot.exhausted:
        with progress("events") as advance:
            async for events in snapshot.slices():
                advance(sum(map(len, events.published.values())))


async def _check_in_flight(snapshot: Snapshot, sample: Sample, of_sidecars: Result) -> list[Result]:
    """Check the invariants that hold without quiescence. Raises `StackError` (undecided) unless one is violated."""
    await _read_events(snapshot)
    sequence, deliveries = await messages.check_sequence(snapshot), snapshot.deliveries.losses
    deliveries.include(await messages.check_duplicates(snapshot))
    deliveries.include(of_sidecars)
    if sequence.ok and deliveries.ok:
        raise _undecided("the system changed during the check" if sample.quiet else sample.waiting_for)
    return [sequence, deliveries]


def _undecided(work: str) -> StackError:
    return StackError(
        f"verify cannot decide yet, because work is still in flight ({work}): quicksand verify --live --since 1h checks"
        " a system under load, and quicksand doctor explains a backlog that does not shrink"
    )


async def merge_results(parts: AsyncIterator[Result]) -> list[Result]:
    """Merge each invariant's partial results. There is a partial result for each slice of the data."""
    results: dict[int, Result] = {}
    async for part in parts:
        if results.setdefault(part.number, part) is not part:
            results[part.number].include(part)
    for result in results.values():
        result.settle()
    return list(results.values())


def _unchecked(addresses: Addresses, databases: database.Databases) -> Iterator[str]:
    """Yield a message for each thing that could not be checked."""
    if without_replica := [service for service in databases.primary if service not in databases.replica]:
        yield f"no replica was compared for {', '.join(without_replica)}, because QS_DATABASE_HOSTS names none"
    if databases.others:
        yield f"one primary and one replica were read, and not {', '.join(databases.others)}"
    yield from unchecked_at_broker(addresses)


def unchecked_at_broker(addresses: Addresses) -> Iterator[str]:
    if not addresses.management:
        yield "messages that consumers hold, and undeclared queues, were not counted, because MANAGEMENT_URL is not set"
    for service in EXTERNAL:
        yield f"only the queues of {service} were checked, because an external service has no inbox and no outbox"
