"""One run: wait for quiescence, read everything, check it all; again if something changed meanwhile."""

import time
from collections.abc import AsyncIterator, Collection, Iterable, Iterator
from contextlib import AsyncExitStack
from functools import partial

from quicksand.base.services import EXTERNAL
from quicksand.clients import broker, database
from quicksand.clients.addresses import Addresses
from quicksand.clients.history import Line
from quicksand.metrics import tell
from quicksand.verify import commands, messages, outage, project
from quicksand.verify.bounds import COUNTED, Bounds
from quicksand.verify.history import History, history
from quicksand.verify.own import FIRST_NUMBER, check_own
from quicksand.verify.progress import progress
from quicksand.verify.quiescence import say, take, wait
from quicksand.verify.replication import check_replica
from quicksand.verify.report import Report, Result
from quicksand.verify.row_security import see_all_rows
from quicksand.verify.snapshot import Snapshot, taken
from quicksand.verify.wording import BUILT_IN


async def run(
    addresses: Addresses,
    record: Iterable[Line] | History | None = None,
    *,
    wait_seconds: float = 60,
    explained: Collection[str] = (),
    bounds: Bounds = COUNTED,
) -> Report:
    """Check everything, and leave the result for the dashboards. Raises `StackError` if it cannot check.

    `record` is the client history; `explained` has the ids of what is as it is on purpose.
    """
    started = time.monotonic()
    async with AsyncExitStack() as stack:
        told = record if isinstance(record, History) else stack.enter_context(history(record or (), project.store))
        databases = await stack.enter_async_context(database.connect(addresses))
        await see_all_rows(databases.primary)
        await see_all_rows(databases.replica)
        queues = await stack.enter_async_context(broker.connect(addresses))
        sampling = partial(take, databases.primary, queues, explained)
        take_snapshot = partial(taken, databases.primary, queues, addresses, told, explained=explained, bounds=bounds)
        while True:
            left = wait_seconds - (time.monotonic() - started)
            sample, rest = await wait(sampling, max(left, 0))
            async with take_snapshot(recorded=record is not None) as snapshot:
                results = await _added_up(_check(snapshot))
            results += [rest, await check_replica(databases)]
            first = max(FIRST_NUMBER, *(result.number + 1 for result in results))
            results += await check_own(databases.primary, first=first)
            if not rest.ok or await sampling() == sample:
                break
            say("the system changed during the check: checking again")
    results.sort(key=lambda result: result.number)
    for result in results:
        result.wording = result.wording or BUILT_IN.get((result.number, result.name))
    report = Report(results, time.monotonic() - started, unseen=tuple(_unseen(addresses, databases)))
    with project.running("conclude"):
        report = await (project.invariants().conclude or outage.conclude)(report, addresses)
    if addresses.pushgateway and not tell(addresses.pushgateway, report.violations, report.seconds):
        say(f"no Pushgateway responds at {addresses.pushgateway}: dashboards will not show this result")
    return report


async def _check(snapshot: Snapshot) -> AsyncIterator[Result]:
    """The project's results come first: an invariant has the name, wording and remark of its first result."""
    if check := project.invariants().check:
        with project.running("check"):
            async for result in check(snapshot):
                if result.number in (0, 8):
                    raise ValueError(f"the number {result.number} is taken: choose one of 2 to 5, 9, or from 12 on")
                yield result
    if not snapshot.exhausted:
        with progress("events") as advance:
            async for events in snapshot.slices():
                advance(sum(map(len, events.published.values())))
    yield await commands.check_commands(snapshot)
    yield await messages.check_leftovers(snapshot)
    yield Result(7, "sequence", {"events handled": snapshot.deliveries.handled})
    yield await messages.check_sequence(snapshot)
    yield snapshot.deliveries.result
    yield await messages.check_duplicates(snapshot)
    yield commands.check_liveness(snapshot)


async def _added_up(parts: AsyncIterator[Result]) -> list[Result]:
    """Between two slices only counts and findings are kept."""
    results: dict[int, Result] = {}
    async for part in parts:
        if results.setdefault(part.number, part) is not part:
            results[part.number].include(part)
    for result in results.values():
        result.settle()
    return list(results.values())


def _unseen(addresses: Addresses, databases: database.Databases) -> Iterator[str]:
    """What could not be looked at."""
    if alone := [service for service in databases.primary if service not in databases.replica]:
        yield f"no replica was compared for {', '.join(alone)}, because QS_DATABASE_HOSTS names none"
    if databases.others:
        yield f"one primary and one replica were read, and not {', '.join(databases.others)}"
    if not addresses.management:
        yield "messages that consumers hold, and undeclared queues, were not counted, because MANAGEMENT_URL is not set"
    for service in EXTERNAL:
        yield f"only the queues of {service} were checked, because an external service has no inbox and no outbox"
