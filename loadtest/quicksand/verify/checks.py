"""One run: wait for rest, read everything, check it all; again if something moved meanwhile."""

import time
from collections.abc import Collection, Iterator
from contextlib import AsyncExitStack
from functools import partial

from quicksand.errors import StackError
from quicksand.meters import tell
from quicksand.verify import broker, closed, database, endings, facts, lost, mails, messages, money, promises, stock
from quicksand.verify.addresses import Addresses
from quicksand.verify.client_record import Record
from quicksand.verify.endings import COUNTED, Bounds
from quicksand.verify.own import check_own
from quicksand.verify.quiescence import say, take, wait
from quicksand.verify.reads import check_reads
from quicksand.verify.replication import check_replica
from quicksand.verify.report import Report, Result
from quicksand.verify.statements import check_statements

CHECKS = (
    promises.check_told,
    endings.check_terminal,
    money.check_money,
    stock.check_stock,
    mails.check_mails,
    messages.check_leftovers,
    messages.check_sequence,
    promises.check_indeterminate,
    messages.check_deliveries,
    endings.check_endings,
    stock.check_prices,
    check_reads,
    money.check_charges,
    check_statements,
)


async def run(
    addresses: Addresses,
    record: Record | None = None,
    *,
    wait_seconds: float = 60,
    explained: Collection[str] = (),
    bounds: Bounds = COUNTED,
) -> Report:
    """Check everything, and leave the result for the dashboards.

    `record` is what clients were told, `explained` the ids of what is as it is on purpose.
    """
    if not addresses.provider:
        raise StackError("the books cannot be checked without the provider's ledger: set PROVIDER_URL")
    started = time.monotonic()
    async with AsyncExitStack() as stack:
        databases = await stack.enter_async_context(database.connect(addresses))
        queues = await stack.enter_async_context(broker.connect(addresses))
        sampling = partial(take, databases.primary, queues, explained)
        while True:
            left = wait_seconds - (time.monotonic() - started)
            sample, rest = await wait(sampling, max(left, 0))
            found, losses = lost.set_aside(await facts.load(databases, queues, addresses, record, explained))
            results = [rest, *(check(found) for check in CHECKS), endings.check_liveness(found, bounds)]
            results.append(await check_replica(databases))
            results += await check_own(databases.primary)
            if not rest.ok or await sampling() == sample:
                break
            say("something moved while it was being checked: checking again")
    if not addresses.mailsink:
        unasked = Result(5, "mails", asked=False, remark="no mail server to ask")
        results = [unasked if result.name == unasked.name else result for result in results]
    results.sort(key=lambda result: result.number)
    if losses:
        told = next(result for result in results if result.name == "told")
        told.counts, told.loud = told.counts | losses, True
    seconds = time.monotonic() - started
    shut = await closed.reason(addresses.edge) if addresses.edge else ""
    report = Report(results, seconds, closed=shut, unseen=tuple(_unseen(addresses, databases)))
    if addresses.pushgateway and not tell(addresses.pushgateway, report.violations, report.seconds):
        say(f"nobody at {addresses.pushgateway}: dashboards will not show this result")
    return report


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
