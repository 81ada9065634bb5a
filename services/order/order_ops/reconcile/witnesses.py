"""Reads the records of each order from the provider, the mail server, the client history and the databases.

All but the databases' records are first copied to a spool, a temporary store on disk that is sorted by order.
"""

import json
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Any, NamedTuple
from uuid import UUID

import aiohttp

from quicksand.clients.database import Node
from quicksand.clients.history import Line
from quicksand.clients.http import Pages
from quicksand.verify.progress import progress
from quicksand.verify.spool import FIRST, Row, Slice, Spool, array
from shop.history.lines import OK, Cancelled, Placed
from shop.invariants import outside
from shop.invariants.mails import ORDER_ID

SLICE_ROWS = 5_000
# A version 5 UUID. It cannot be recomputed from the order alone, because some kinds of email have a key.
NOTIFICATION_ID = re.compile(r"[0-9a-f]{8}-[0-9a-f]{4}-5[0-9a-f]{3}-[0-9a-f]{4}-[0-9a-f]{12}")
ORDERS = "SELECT id, customer, status FROM orders WHERE id = ANY($1)"
# `aware` is true if the payment may have been charged. The currency XXX marks one that was cancelled before its charge.
PAYMENTS = """
    SELECT id, customer, status <> 'declined' AND currency <> 'XXX' AS aware, CASE WHEN starts_with(status, 'refund')
        THEN NOT to_jsonb(payments) @> '{"owed_cents": 0, "repaid_cents": 0}' AND to_jsonb(payments) ? 'owed_cents'
            OR to_jsonb(payments) @> '{"disputes": [{"status": "open"}]}'
        END AS with_operator, coalesce(CAST(to_jsonb(payments) ->> 'external_cents' AS bigint), 0) AS external_cents
    FROM payments WHERE id = ANY($1)
"""
NOTIFICATIONS = "SELECT id, order_id FROM notifications WHERE order_id = ANY($1)"


@dataclass
class Observed:
    """The external records of one order. `kept_cents` is the captured amount minus the refunds."""

    kept_cents: int = 0
    currency: str = ""
    refunded: bool = False
    voided: bool = False  # voided or refunded, so the provider would reject a charge
    charged_back: bool = False
    external_cents: int = 0  # what staff have refunded in the provider's dashboard
    cancelled: bool = False  # a cancellation was acknowledged to the customer
    email: str = ""
    # By Message-ID: the mail server's ids of the email's copies.
    mails: dict[str, set[str]] = field(default_factory=lambda: defaultdict(set))

    def add_entry(self, kind: str, cents: int, currency: str | None) -> None:
        """Apply a ledger entry."""
        self.kept_cents += {"capture": 1, "refund": -1, "other_refund": -1, "chargeback": -1}.get(kind, 0) * cents
        self.external_cents += cents if kind == "other_refund" else 0
        self.charged_back |= kind == "chargeback"
        if self.charged_back:  # it may come on top of a refund
            self.kept_cents = max(0, self.kept_cents)
        if kind in ("other_refund", "chargeback") and not self.kept_cents:  # a part leaves the order as it is
            kind = "refund"
        self.currency = currency or self.currency
        self.refunded |= kind == "refund"
        self.voided |= kind in ("refund", "void")


class Stored(NamedTuple):
    """An order as the databases have it. `status` is empty if only the payment service knows it."""

    status: str
    customer: str
    mails: frozenset[str]  # the Message-IDs of the order's emails, without the domain
    may_be_charged: bool = True  # whether the payment service has a payment that may have been charged
    with_operator: bool = False  # its refund has failed for good and is an operator's, or waits for a dispute
    external_cents: int = 0  # the refunds in the provider's dashboard that the payment has recorded


async def collect(spool: Spool, client: aiohttp.ClientSession, ledger: Pages, mailsink: str) -> None:
    """Copy the ledger and the emails to the spool. Raises `StackError`."""
    with progress("reading") as advance:
        async for page in ledger:
            ours = (entry for entry in page if ORDER_ID.fullmatch(entry["key"]))  # skip other merchants' keys
            moves = ((row["key"], outside.kind_of(row), row["amount_cents"], row["currency"]) for row in ours)
            spool.add(_row("entry", *move) for move in moves)
            advance(len(page))
        if mailsink:  # empty if the emails go to a real mail server, which cannot be read
            async for page in outside.mail_pages(client, mailsink):
                spool.add(_mails(page))
                advance(len(page))


def history_rows(lines: Iterable[Line]) -> Iterator[Row]:
    """Convert the client history's acknowledged orders and cancellations to spool rows."""
    for line in lines:
        if isinstance(line, Placed) and line.accepted:
            yield _row("placed", str(line.order_id), line.email)
        elif isinstance(line, Cancelled) and line.status == OK:
            yield _row("cancelled", str(line.order_id))


def _mails(page: list[outside.Document]) -> Iterator[Row]:
    """Yield a spool row for each email that the notification service sent about an order."""
    for mail in page:
        name, about = mail["MessageID"].partition("@")[0], ORDER_ID.search(mail["Subject"])
        if about and NOTIFICATION_ID.fullmatch(name):
            yield _row("mail", about[0], name, mail["ID"], next(iter(mail["To"]), ""))


def _row(kind: str, order_id: str, *values: object) -> Row:
    return Row(UUID(order_id).bytes, kind, json.dumps([order_id, *values]).encode())


def slices(spool: Spool) -> Iterator[dict[UUID, Observed]]:
    """Yield the external records of all spooled orders, a few thousand at a time, oldest first."""
    spool.sort()
    low: UUID | None = FIRST
    while low is not None:
        subjects = Slice(low, spool.end(low, SLICE_ROWS))
        yield _group_by_order({kind: json.loads(array(rows)) for kind, rows in spool.read(subjects).items()})
        low = subjects.next_low


def _group_by_order(rows: dict[str, list[list[Any]]]) -> dict[UUID, Observed]:
    observed: defaultdict[str, Observed] = defaultdict(Observed)
    for id_, *entry in rows.get("entry", ()):
        observed[id_].add_entry(*entry)
    for id_, name, copy, email in rows.get("mail", ()):
        observed[id_].mails[name].add(copy)
        observed[id_].email = email or observed[id_].email
    for id_, email in rows.get("placed", ()):
        observed[id_].email = email
    for (id_,) in rows.get("cancelled", ()):
        observed[id_].cancelled = True
    return {UUID(id_): one for id_, one in observed.items()}


async def read_stored(node: Node, ids: list[UUID]) -> dict[UUID, Stored]:
    """Read these orders from the databases. The order database is written first, so reading it last misses no order."""
    paid = await node["payment"].fetch(PAYMENTS, ids)
    aware, mails = {row["id"] for row in paid if row["aware"]}, defaultdict(set)
    owed = {row["id"] for row in paid if row["with_operator"]}
    external = {row["id"]: row["external_cents"] for row in paid}
    for row in await node["notification"].fetch(NOTIFICATIONS, ids):
        mails[row["order_id"]].add(str(row["id"]))
    return {
        row["id"]: Stored(
            row.get("status", ""),
            row["customer"],
            frozenset(mails[row["id"]]),
            may_be_charged=row["id"] in aware,
            with_operator=row["id"] in owed,
            external_cents=external.get(row["id"], 0),
        )
        for row in (*paid, *await node["order"].fetch(ORDERS, ids))
    }
