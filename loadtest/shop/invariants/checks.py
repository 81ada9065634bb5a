"""Runs all of the shop's checks, on a database snapshot or on the recent time window of `verify --live`.

To bound memory, the orders are checked in slices (ranges of ids).
"""

from collections import Counter
from collections.abc import AsyncGenerator, AsyncIterator, Iterator, Sequence
from contextlib import aclosing
from dataclasses import dataclass, field
from datetime import datetime
from functools import partial
from uuid import UUID

from quicksand.base.errors import StackError
from quicksand.clients.addresses import Addresses
from quicksand.clients.database import Node
from quicksand.verify.progress import progress
from quicksand.verify.report import Result
from quicksand.verify.scope import Scoped
from quicksand.verify.snapshot import Snapshot
from quicksand.verify.window import Batch, Window
from quicksand_payment_ops.stripe_account import StripeAccount
from shop.invariants import (
    acknowledgements,
    asynchronous,
    coverage,
    emitted,
    endings,
    facts,
    live,
    lost,
    mails,
    money,
    stock,
)
from shop.invariants.failed_mails import FailedMails
from shop.invariants.liveness import Liveness, liveness
from shop.invariants.reads import check_reads
from shop.invariants.responses import check_responses
from shop.invariants.rows import Facts
from shop.invariants.statements import check_statements, count_statements
from shop.invariants.wording import WORDING

SLICE_CHECKS = (
    acknowledgements.check_acknowledged,
    endings.check_terminal,
    money.check_money,
    asynchronous.check_waiting,
    acknowledgements.check_indeterminate,
    emitted.check_versions,
    endings.check_endings,
    stock.check_prices,
    check_reads,
    check_responses,
    money.check_charges,
    count_statements,
    asynchronous.check_actions,
)
UNFINISHED = """
    SELECT id, CASE WHEN action IS NULL THEN created_at ELSE expires_at END
    FROM orders WHERE status = 'pending' AND (action IS NULL OR expires_at <= now())
"""
PENDING = f"SELECT count(*) FROM ({UNFINISHED}) AS unfinished"  # noqa: S608  a constant


async def pending(databases: Node) -> int:
    """Count the pending orders, except those that are waiting for their customer."""
    count: int = await databases["order"].fetchval(PENDING)
    return count


async def unfinished(databases: Node, subjects: Sequence[UUID] | None) -> dict[UUID, datetime]:
    """Return the orders that `pending` counts, each with the time at which it began to wait for the services."""
    return {row[0]: row[1] for row in await Scoped(databases["order"], subjects, {"orders": "id"}).fetch(UNFINISHED)}


def check(snapshot: Snapshot) -> AsyncIterator[Result]:
    """Check a snapshot. Raises `StackError` if the provider's address is not known."""
    return _with_labels(_check_all(snapshot), snapshot.addresses)


def check_live(window: Window) -> AsyncIterator[Result]:
    """Check the window of a live run. Raises `StackError` if the provider's address is not known."""
    return _with_labels(_check_window(window), window.addresses)


async def _with_labels(results: AsyncGenerator[Result], addresses: Addresses) -> AsyncIterator[Result]:
    if not (addresses.simulators["provider"] or StripeAccount.load()):
        raise StackError("the invariants cannot be checked without the provider's ledger: set PROVIDER_URL")
    async with aclosing(results):
        async for result in results:
            result.wording = WORDING.get(result.name)
            yield result


@dataclass
class Totals:
    """Accumulates the data for the checks that span all slices."""

    waits: Liveness
    paid: Counter[str] = field(default_factory=Counter)
    failed: FailedMails = field(default_factory=FailedMails)
    covered: Counter[str] = field(default_factory=Counter)

    def add(self, found: Facts) -> None:
        self.paid.update(stock.paid_for(found))
        self.failed.add(found)
        self.waits.add(found)
        self.covered.update(coverage.count(found))

    def results(self, *, at_stripe: bool) -> list[Result]:
        """Return the results that span all slices, and what was not checked. `waits` must still be open."""
        return [self.waits.result(), self.failed.result(), *coverage.gaps(self.covered, at_stripe=at_stripe)]


async def _check_all(snapshot: Snapshot) -> AsyncGenerator[Result]:
    async with facts.reading(snapshot) as reading:
        whole = reading.whole
        with liveness(snapshot.bounds, recorded=whole.recorded) as waits, progress("orders ", whole.orders) as advance:
            totals = Totals(waits)
            async for unfiltered in reading.slices():
                found, losses = lost.set_aside(unfiltered)
                for result in _check_slice(found, losses, snapshot.addresses):
                    yield result
                totals.add(found)
                advance(len(found.orders))
            yield stock.check_stock(whole, totals.paid)
            for result in totals.results(at_stripe=whole.at_stripe):
                yield result
    yield emitted.check_forgotten(whole)
    yield check_statements(whole)


async def _check_window(window: Window) -> AsyncGenerator[Result]:
    window.timeless.add(4)  # invariant 4 checks the current stock, whatever the time window
    async with live.reading(window) as reading:
        with liveness(window.bounds, recorded=window.recorded) as waits:
            totals = Totals(waits)

            async def check_batch(batch: Batch) -> list[Result]:
                found, losses = lost.set_aside(await reading.facts(batch))
                batch.once(partial(totals.add, found))
                results = _check_slice(found, losses, window.addresses)
                return [*results, emitted.check_forgotten(found.whole), check_statements(found.whole)]

            # Check an empty batch first, so that the report lists every invariant even if there are no orders.
            for result in await check_batch(empty_batch := await window.batch({}, window.now)):
                yield result
            async for result in window.judge(check_batch):
                yield result
            yield await reading.check_stock(empty_batch, totals.paid)
            if reading.mails:
                yield await reading.mails.check_orphans(window)
            for result in totals.results(at_stripe=reading.stripe is not None):
                yield result
        for result in await reading.check_unknown_keys():
            yield result


def _check_slice(found: Facts, losses: dict[str, int], addresses: Addresses) -> Iterator[Result]:
    for each in SLICE_CHECKS:
        yield each(found)
    if "mailsink" in addresses.simulators_in_use:
        yield mails.check_mails(found)
    else:
        yield Result(5, "mails", asked=False, remark="no mail server is configured")
    yield Result(1, "told", losses, loud=bool(losses))
