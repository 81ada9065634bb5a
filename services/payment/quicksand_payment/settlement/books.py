"""The daily settlement: compares our captures and refunds with the provider's ledger, one by one.

Both ledgers are read in step, a page at a time, and matching entries are discarded. Each unmatched entry is then looked
up in the other ledger, which may have booked it on another day, because the two clocks differ around midnight.

No transaction is open during a call to the provider. A day's result is one row, which one transaction replaces, so the
settlement may be killed or repeated.
"""

import re
from collections import defaultdict
from collections.abc import AsyncIterator, Iterable
from contextlib import asynccontextmanager
from datetime import UTC, date, datetime, time, timedelta
from typing import Any
from uuid import UUID

from sqlalchemy import Row, func, text
from sqlalchemy.dialects.postgresql import insert
from sqlalchemy.ext.asyncio import AsyncConnection

from chassis.data import Database
from quicksand_payment.core.controller import follow
from quicksand_payment.core.decision import Recheck
from quicksand_payment.gateways.interface import GIVEN_BACK, PAID, Gateway, LedgerEntry
from quicksand_payment.models import Payment, Settlement

DAY = timedelta(days=1)
KINDS = ("capture", "refund")
CHECKED_KINDS = ("dispute", "chargeback", "refund_pending", "refund_failed")

TRY_LOCK = text("SELECT pg_try_advisory_lock(hashtext('settlement'))")
UNLOCK = text("SELECT pg_advisory_unlock(hashtext('settlement'))")
# A partial refund is compared by itself, under the key PAYMENT/REFUND. A full refund covers the remaining amount, less
# what has gone back without a refund.
REST = """payments.amount_cents - payments.repaid_cents - payments.charged_back_cents + payments.excess_cents - (
    SELECT CAST(coalesce(sum(amount_cents), 0) AS bigint) FROM partial_refunds
    WHERE payment_id = payments.id AND status = 'succeeded')"""
BOOKED = text(f"""
    SELECT CAST(id AS text) AS key, 'capture' AS kind, amount_cents, currency FROM payments
    WHERE captured_at >= :since AND captured_at < :until
    UNION ALL
    SELECT CAST(id AS text), 'refund', {REST}, currency FROM payments
    WHERE refunded_at >= :since AND refunded_at < :until
    UNION ALL
    SELECT concat(payment_id, '/', id), 'refund', amount_cents, (SELECT currency FROM payments WHERE id = payment_id)
    FROM partial_refunds WHERE refunded_at >= :since AND refunded_at < :until
""")  # noqa: S608  our own constant
KNOWN = text(f"""
    SELECT CAST(id AS text) AS key, id, provider_id, status, amount_cents, {REST} AS refund_cents, currency,
           captured_at, refunded_at, CAST(NULL AS uuid) AS part, repaid_cents + charged_back_cents AS otherwise_cents,
           external_cents
    FROM payments WHERE id = ANY(CAST(:ids AS uuid[]))
    UNION ALL
    SELECT concat(payment_id, '/', part.id), payment_id, provider_id, 'refunding', 0, part.amount_cents, currency,
           NULL, part.refunded_at, part.id, 0, 0
    FROM partial_refunds AS part JOIN payments ON payments.id = payment_id
    WHERE payment_id = ANY(CAST(:ids AS uuid[]))
""")  # noqa: S608  our own constant
# The payments that wait without a poll: an instance of 1.4.0 ends the polls that it does not know. Each has had a call
# on or after the day `since`. One with a dead letter is left to its operator, also if that was dropped. A call's
# id has the time of its first cause, which may be weeks earlier.
UNPOLLED = text("""
    SELECT id FROM payments
    WHERE id = ANY(ARRAY(SELECT subject FROM effects WHERE id >= day_floor(CAST(:since AS date) - 35)
        AND created_at >= CAST(:since AS date) AND kind <> 'charge'))
    AND (status = 'refunding' OR external_pending_cents > 0 OR disputes = '[]' OR disputes @> '[{"status": "open"}]')
    AND NOT EXISTS (SELECT FROM timers WHERE aggregate_id = payments.id)
    AND NOT EXISTS (SELECT FROM effects WHERE subject = payments.id AND (done_at IS NULL OR outcome = 'parked'))
    ORDER BY id
""")
# Matches our keys; other programs may use the same provider account.
ID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")

ENDED_UNPAID = ("voided", "declined", "expired")
# The provider must have refunded whatever it has captured for a payment in one of these statuses.
CLEARED = ("voiding", *ENDED_UNPAID)
UNDECIDED = ("pending", "requires_action", "authorized")
# A payment in any other status has a call or frequent polls, or has taken no money.
CHECKED = ("authorized", "captured", *GIVEN_BACK)
CHECKS_PER_TRANSACTION = 100


Entry = tuple[str, str]  # a key, and the kind: `capture` or `refund`
Money = tuple[int, str | None]  # an amount in minor units, and its currency
Entries = dict[Entry, Money]


class Books:
    """Both ledgers of one day while they are read: the entries without a match so far, totals, and differences."""

    def __init__(self) -> None:
        self.ours: Entries = {}
        self.theirs: Entries = {}
        self.differences: list[dict[str, Any]] = []
        self.to_check: set[str] = set()  # the keys of the day's disputes, and of pending or failed refunds
        self.open: dict[str, Money] = {}  # the charges and holds that can still take money, by key
        self._totals: defaultdict[tuple[str, str, str], list[int]] = defaultdict(lambda: [0, 0])

    def add(self, ours: Entries, theirs: Entries) -> None:
        """Add the next entries of both ledgers, and compare those that both have."""
        for book, entries in (("ours", ours), ("theirs", theirs)):
            for (_, kind), (cents, currency) in entries.items():
                total = self._totals[book, kind, currency or ""]
                total[0] += 1
                total[1] += cents
        self.ours |= ours
        _accumulate(self.theirs, theirs.items())
        for entry in self.ours.keys() & self.theirs.keys():
            if not _is_incomplete(entry, self.ours[entry], self.theirs[entry]):
                self.compare(entry, self.ours.pop(entry), self.theirs.pop(entry))

    def compare(self, entry: Entry, ours: Money | None, theirs: Money | None) -> None:
        """Record a difference, if there is one. `None` means that a ledger lacks the entry."""
        if ours != theirs:
            what = "missing there" if theirs is None else "missing here" if ours is None else "other amount"
            difference: dict[str, Any] = {"key": entry[0], "kind": entry[1], "what": what}
            for book, money in (("ours", ours), ("theirs", theirs)):
                difference |= {f"{book}_cents": money and money[0], f"{book}_currency": money and money[1]}
            self.differences.append(difference)

    @property
    def totals(self) -> list[dict[str, Any]]:
        """Each ledger's count and sum, by kind and currency."""
        return [
            {"book": book, "kind": kind, "currency": currency, "count": count, "cents": cents}
            for (book, kind, currency), (count, cents) in sorted(self._totals.items())
        ]


def _is_incomplete(entry: Entry, ours: Money, theirs: Money) -> bool:
    """Whether the provider's refund is less than ours so far. The rest may be on a later page or another day."""
    return entry[1] == "refund" and theirs[1] == ours[1] and theirs[0] < ours[0]


def _accumulate(entries: Entries, more: Iterable[tuple[Entry, Money]]) -> None:
    """Add up the amounts of each entry: a refund can come in parts, and a second capture must not hide the first."""
    for entry, (cents, currency) in more:
        entries[entry] = (entries.get(entry, (0, None))[0] + cents, currency)


class BusyError(Exception):
    """Another instance is settling."""


async def settle(database: Database, ledger: Gateway, day: date) -> Settlement:
    """Compare a UTC day and store the result. Raises `BusyError`, or `RetryableError` if the provider is down."""
    async with alone(database) as connection:
        books = await _read(connection, ledger, day)
        keys = [*(key for key, _ in (*books.ours, *books.theirs)), *(each["key"] for each in books.differences)]
        ids = [found[0] for key in (*keys, *books.to_check, *books.open) if (found := ID.match(key))]
        payments = {row.key: row for row in await connection.execute(KNOWN, {"ids": ids})}
        for (key, kind), money in books.ours.items():
            part = books.theirs.pop((key, kind), None)
            books.compare((key, kind), money, await _provider_amount(ledger, payments[key], kind) or part)
        await _compare_their_unmatched(books, ledger, payments, day)
        await _compare_their_open(books, ledger, payments)
        differences = sorted(books.differences, key=lambda each: (each["key"], each["kind"]))
        values = {"totals": books.totals, "differences": differences, "settled_at": func.now()}
        statement = insert(Settlement).values(day=day, **values)
        statement = statement.on_conflict_do_update(index_elements=["day"], set_=values)
        changed = books.to_check | {each["key"] for each in differences}
        await _check(database, sorted({payments[key].id for key in changed & payments.keys()}), CHECKED)
        unpolled = await connection.scalars(UNPOLLED, {"since": day - 2 * DAY})  # longer than any poll's interval
        await _check(database, [*unpolled], (*CHECKED, "refunding"))
        async with database.transaction("settlement") as transaction:
            return (await transaction.scalars(statement.returning(Settlement))).one()


async def _check(database: Database, ids: list[UUID], statuses: tuple[str, ...]) -> None:
    """Request a check of those payments that have one of the statuses, or a debt: a webhook may have been lost."""
    for batch in (ids[n : n + CHECKS_PER_TRANSACTION] for n in range(0, len(ids), CHECKS_PER_TRANSACTION)):
        async with database.transaction("settlement") as transaction:
            await transaction.lock(Payment, batch)
            for id_ in batch:
                payment = await transaction.locked(Payment, id_)
                if payment and (payment.status in statuses or payment.unresolved_cents):
                    follow(payment, Recheck(), transaction)


@asynccontextmanager
async def alone(database: Database) -> AsyncIterator[AsyncConnection]:
    """Hold the settlement's advisory lock. Raises `BusyError`.

    The lock belongs to the session, because Postgres would end a transaction that idles during a slow call to the
    provider. After an error the connection is closed, which always releases the lock.
    """
    async with database.engines["primary"].connect() as connection:
        await connection.execution_options(isolation_level="AUTOCOMMIT")
        if not await connection.scalar(TRY_LOCK):
            raise BusyError
        try:
            yield connection
            await connection.execute(UNLOCK)
        except BaseException:
            await connection.invalidate()
            raise


async def _read(connection: AsyncConnection, ledger: Gateway, day: date) -> Books:
    """Read each page of the provider's ledger, together with our entries up to the time of the page's last line."""
    books = Books()
    since = datetime.combine(day, time.min, UTC)
    end = since + DAY
    async for page in ledger.pages(day):
        until = max([since, *(line.at for line in page)])
        theirs: Entries = {}
        books.to_check |= {line.key for line in page if line.kind in CHECKED_KINDS}
        books.open |= {line.key: (line.amount_cents, line.currency) for line in page if line.kind == "open"}
        moves = [line for line in page if line.kind in KINDS]
        _accumulate(theirs, [((_key(line), line.kind), (line.amount_cents, line.currency)) for line in moves])
        books.add(await _our_entries(connection, since, until), theirs)
        since = until
    books.add(await _our_entries(connection, since, end), {})
    return books


def _key(line: LedgerEntry) -> str:
    return f"{line.key}/{line.part}" if line.part else line.key


async def _our_entries(connection: AsyncConnection, since: datetime, until: datetime) -> Entries:
    rows = await connection.execute(BOOKED, {"since": since, "until": until})
    return {(row.key, row.kind): (row.amount_cents, row.currency) for row in rows if row.amount_cents}


async def _provider_amount(ledger: Gateway, payment: Row[Any], kind: str) -> Money | None:
    """Return the amount that the provider has captured or refunded for this payment, on any day."""
    charge = await ledger.look_up(payment.id, payment.provider_id)
    if charge is None:
        return None
    if kind == "capture":
        return (charge.amount_cents, charge.currency) if charge.status in PAID else None
    parts = {id_: part.amount_cents for id_, part in charge.parts.items() if part.status == "succeeded"}
    if payment.part:
        return (parts[payment.part], charge.currency) if payment.part in parts else None
    if charge.status in GIVEN_BACK and (charge.other_refunds is None or not payment.otherwise_cents):
        return charge.amount_cents - sum(parts.values()), charge.currency
    others = charge.other_refunds
    return (others.succeeded_cents, charge.currency) if others and others.succeeded_cents else None


async def _compare_their_unmatched(books: Books, ledger: Gateway, payments: dict[str, Row[Any]], day: date) -> None:
    """Compare the provider's unmatched entries. We may have booked an entry on another day, or voided its charge."""
    for (key, kind), money in books.theirs.items():
        payment, total = payments.get(key), money
        here: Money | None
        if payment is None or payment.status in UNDECIDED:
            here = None
        elif (kind, payment.status) == ("refund", "captured"):  # a person's refunds are compared by their sum
            here = (payment.external_cents, payment.currency) if payment.external_cents else None
            total = (here and await _provider_amount(ledger, payment, kind)) or money
        elif kind == "capture" and payment.status in CLEARED:
            given_back = (key, "refund") in books.theirs or await _provider_amount(ledger, payment, "refund")
            here = money if given_back else None
        else:
            here = (payment.amount_cents if kind == "capture" else payment.refund_cents, payment.currency)
            booked = payment.captured_at if kind == "capture" else payment.refunded_at
            # Our entry has already matched on an earlier page, so this amount is on top of that.
            if booked and booked.astimezone(UTC).date() == day:
                total = (here[0] + money[0], money[1])
            elif _is_incomplete((key, kind), here, money) and await _provider_amount(ledger, payment, kind) == here:
                continue
        books.compare((key, kind), here, total)


async def _compare_their_open(books: Books, ledger: Gateway, payments: dict[str, Row[Any]]) -> None:
    """Report each open charge or hold whose payment is lost or has ended: nothing would notice its later capture."""
    for key, money in books.open.items():
        if (payment := payments.get(key)) and payment.status not in ENDED_UNPAID:
            continue
        charge = payment and await ledger.look_up(payment.id, payment.provider_id)
        if not (charge and charge.status in ENDED_UNPAID):  # both may have ended since the ledger was read
            books.compare((key, "capture"), None, money)
