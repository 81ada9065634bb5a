"""All of the shop's checks on one snapshot."""

from collections import Counter
from collections.abc import AsyncGenerator, AsyncIterator
from contextlib import aclosing

from quicksand.base.errors import StackError
from quicksand.clients.database import Node
from quicksand.verify.progress import progress
from quicksand.verify.report import Result
from quicksand.verify.snapshot import Snapshot
from shop.invariants import asynchronous, emitted, endings, facts, lost, mails, money, promises, stock
from shop.invariants.failed_mails import FailedMails
from shop.invariants.liveness import liveness
from shop.invariants.reads import check_reads
from shop.invariants.responses import check_responses
from shop.invariants.statements import check_statements, count_statements
from shop.invariants.stripe_account import StripeAccount, qualified
from shop.invariants.wording import WORDING

OF_EACH_SLICE = (
    promises.check_told,
    endings.check_terminal,
    money.check_money,
    asynchronous.check_waiting,
    promises.check_indeterminate,
    emitted.check_versions,
    endings.check_endings,
    stock.check_prices,
    check_reads,
    check_responses,
    money.check_charges,
    count_statements,
    asynchronous.check_actions,
)
PENDING = "SELECT count(*) FROM orders WHERE status = 'pending' AND (action IS NULL OR expires_at <= now())"


async def pending(databases: Node) -> int:
    """How many orders are neither confirmed nor cancelled, and do not wait for their customer."""
    count: int = await databases["order"].fetchval(PENDING)
    return count


async def check(snapshot: Snapshot) -> AsyncIterator[Result]:
    """Raises `StackError` if the provider's address is not known."""
    async with aclosing(_results(snapshot)) as results:
        async for result in results:
            result.wording = WORDING.get(result.name)
            yield result


async def _results(snapshot: Snapshot) -> AsyncGenerator[Result]:
    simulators = snapshot.addresses.simulators
    if not (simulators["provider"] or StripeAccount.load()):
        raise StackError("the invariants cannot be checked without the provider's ledger: set PROVIDER_URL")
    unmailed = Result(5, "mails", asked=False, remark="no mail server is configured")
    paid: Counter[str] = Counter()
    failed = FailedMails()
    async with facts.reading(snapshot) as reading:
        whole = reading.whole
        with liveness(snapshot.bounds, recorded=whole.recorded) as waits, progress("orders ", whole.orders) as advance:
            async for everything in reading.slices():
                found, losses = lost.set_aside(everything)
                for each in OF_EACH_SLICE:
                    yield qualified(each(found)) if whole.at_stripe else each(found)
                yield mails.check_mails(found) if "mailsink" in snapshot.addresses.simulators_in_use else unmailed
                yield Result(1, "told", losses, loud=bool(losses))
                paid.update(stock.paid_for(found))
                failed.add(found)
                waits.add(found)
                advance(len(found.orders))
            yield waits.result()
    yield failed.result()
    yield emitted.check_forgotten(whole)
    yield check_statements(whole)
    yield stock.check_stock(whole, paid)
