"""One run: wait for rest, read everything, check it all; again if something moved meanwhile."""

import time
from collections import Counter
from collections.abc import Collection, Iterator
from contextlib import AsyncExitStack
from functools import partial

from quicksand.errors import StackError
from quicksand.meters import tell
from quicksand.verify import broker, closed, database, endings, facts, lost, mails, messages, money, promises, stock
from quicksand.verify.addresses import Addresses
from quicksand.verify.client_record import Record
from quicksand.verify.endings import COUNTED, Bounds
from quicksand.verify.history import History, history
from quicksand.verify.liveness import liveness
from quicksand.verify.own import check_own
from quicksand.verify.progress import progress
from quicksand.verify.quiescence import say, take, wait
from quicksand.verify.reads import check_reads
from quicksand.verify.replication import check_replica
from quicksand.verify.report import Report, Result
from quicksand.verify.responses import check_responses
from quicksand.verify.statements import check_statements, count_statements

# Results with the same number are added up.
OF_EACH_SLICE = (
    promises.check_told,
    endings.check_terminal,
    money.check_money,
    mails.check_mails,
    messages.count_handled,
    promises.check_indeterminate,
    messages.check_deliveries,
    endings.check_endings,
    stock.check_prices,
    check_reads,
    check_responses,
    money.check_charges,
    count_statements,
)
OF_THE_WHOLE = (messages.check_leftovers, messages.check_sequence, messages.check_forgotten, check_statements)


async def run(
    addresses: Addresses,
    record: Record | History | None = None,
    *,
    wait_seconds: float = 60,
    explained: Collection[str] = (),
    bounds: Bounds = COUNTED,
) -> Report:
    """Check everything, and leave the result for the dashboards.

    `record` is what clients were told, in memory or on disk; `explained` the ids of what is as it is on purpose.
    """
    if not addresses.provider:
        raise StackError("the books cannot be checked without the provider's ledger: set PROVIDER_URL")
    started = time.monotonic()
    async with AsyncExitStack() as stack:
        told = record if isinstance(record, History) else stack.enter_context(history(record.lines if record else ()))
        databases = await stack.enter_async_context(database.connect(addresses))
        queues = await stack.enter_async_context(broker.connect(addresses))
        sampling = partial(take, databases.primary, queues, explained)
        read = partial(facts.reading, databases.primary, queues, addresses, told, explained, recorded=bool(record))
        while True:
            left = wait_seconds - (time.monotonic() - started)
            sample, rest = await wait(sampling, max(left, 0))
            async with read() as reading:
                results = [rest, *await _check(reading, bounds)]
            results.append(await check_replica(databases))
            results += await check_own(databases.primary)
            if not rest.ok or await sampling() == sample:
                break
            say("something moved while it was being checked: checking again")
    if not addresses.mailsink:
        unasked = Result(5, "mails", asked=False, remark="no mail server to ask")
        results = [unasked if result.name == unasked.name else result for result in results]
    results.sort(key=lambda result: result.number)
    seconds = time.monotonic() - started
    shut = await closed.reason(addresses.edge) if addresses.edge else ""
    report = Report(results, seconds, closed=shut, unseen=tuple(_unseen(addresses, databases)))
    if addresses.pushgateway and not tell(addresses.pushgateway, report.violations, report.seconds):
        say(f"nobody at {addresses.pushgateway}: dashboards will not show this result")
    return report


async def _check(reading: facts.Reading, bounds: Bounds) -> list[Result]:
    """Between two slices only counts and findings are kept."""
    whole = reading.whole
    results: dict[int, Result] = {}
    paid: Counter[str] = Counter()

    def include(*parts: Result) -> None:
        for part in parts:
            if results.setdefault(part.number, part) is not part:
                results[part.number].include(part)

    with liveness(bounds, recorded=whole.recorded) as progressed, progress("orders ", whole.orders) as advance:
        async for everything in reading.slices():
            found, losses = lost.set_aside(everything)
            include(*(check(found) for check in OF_EACH_SLICE), Result(1, "told", losses, loud=bool(losses)))
            paid.update(stock.paid_for(found))
            progressed.add(found)
            advance(len(found.orders))
        include(*(check(whole) for check in OF_THE_WHOLE), stock.check_stock(whole, paid), progressed.result())
    for result in results.values():
        result.settle()
    return list(results.values())


def _unseen(addresses: Addresses, databases: database.Databases) -> Iterator[str]:
    """What could not be looked at. On our servers there is nothing of the kind."""
    if alone := [service for service in databases.primary if service not in databases.replica]:
        yield f"no replica was compared for {', '.join(alone)}, because QS_DATABASE_HOSTS names none"
    if databases.others:
        yield f"one primary and one replica were read, and not {', '.join(databases.others)}"
    if not addresses.management:
        yield "messages that consumers hold, and undeclared queues, were not counted, because MANAGEMENT_URL is not set"
    if not addresses.mailsink:
        yield "the mails were not checked, because MAILSINK_URL is not set"
    if not addresses.edge:
        yield "whether the shop takes orders was not tried, because EDGE_URL is not set"
