"""Reads the data for the checks from a database snapshot, the provider and the mail server.

To bound memory, the data that concerns all orders (`GlobalFacts`) is read first. The rest is read one slice, a range of
order ids, at a time (`Facts`). External records wait in a spool, which is a temporary store on disk.
"""

import asyncio
from collections import Counter
from collections.abc import AsyncIterator, Collection, Iterable
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from typing import Any, NamedTuple
from uuid import UUID

import asyncpg
from pydantic_core import from_json, to_json

from quicksand.clients.database import Connection, Node
from quicksand.clients.http import session
from quicksand.verify.deliveries import Events
from quicksand.verify.history import History
from quicksand.verify.progress import progress
from quicksand.verify.scope import Scoped
from quicksand.verify.snapshot import Snapshot
from quicksand.verify.spool import FIRST, LAST, Row, Spool, array, spooling
from quicksand_payment_ops.stripe_account import account_of
from shop.history import on_disk
from shop.history.client_record import Record
from shop.invariants import charges, outside, rows
from shop.invariants.external_reader import ExternalReader
from shop.invariants.mails import ORDER_ID, message_id
from shop.invariants.rows import Facts, GlobalFacts
from shop.invariants.statements import RULES, read_statements

SLICE = 1_000  # orders per slice
# A slice ends early once a source has `SLICE` times this many rows. This bounds memory even if orders were deleted.
ROWS_PER_ORDER = 10
ROWS_AT_A_TIME = 2_000

BY_OTHERS = ("other_refund", "chargeback")  # kinds of ledger entries

NTH_ORDER = "SELECT id FROM orders WHERE id >= $1 ORDER BY id OFFSET $2 - 1 LIMIT 1"
# `cancelled_by` is read through `to_jsonb`, so that the query also works on an older schema without that column.
ORDERS = """
    SELECT id, version, customer, status, reason, total_cents, currency, email, items, created_at, expires_at, action,
           action_required_at, CASE reason WHEN 'staff_request' THEN to_jsonb(orders) ->> 'cancelled_by' END
    FROM orders WHERE id BETWEEN $1 AND $2
"""
ENDS = """
    SELECT subject, max(created_at) FILTER (WHERE type = 'order.confirmed.v1'),
           max(created_at) FILTER (WHERE type = 'order.cancelled.v1')
    FROM outbox WHERE subject BETWEEN $1 AND $2 AND id >= $3 AND type IN ('order.confirmed.v1', 'order.cancelled.v1')
    GROUP BY subject
"""
FIRST_EXPIRIES = """
    SELECT subject, CAST(data ->> 'expires_at' AS timestamptz) FROM outbox
    WHERE subject = ANY($1) AND type = 'order.placed.v1'
"""
CARDS = """
    SELECT subject, data ->> 'payment_token' FROM outbox
    WHERE subject BETWEEN $1 AND $2 AND type = 'order.placed.v1' AND data ->> 'payment_token' <> '[erased]'
"""
# Each update raises the version, and no table keeps the earlier prices.
FIRST_PRICES = "SELECT sku, price_cents, currency FROM products WHERE sku = ANY($1) AND version = 1"
# The newer columns are read through `to_jsonb`, as above, and only once a refund was requested.
PAYMENTS = """
    SELECT id, version, status, amount_cents, currency, reason, provider_id,
           CASE WHEN waits THEN EXISTS (SELECT FROM timers WHERE aggregate_id = payment.id AND kind = 'poll')
               OR EXISTS (SELECT FROM effects WHERE subject = payment.id AND kind = 'check' AND done_at IS NULL) END,
           CASE WHEN waits THEN (SELECT max(created_at) FROM effects
               WHERE subject = payment.id AND kind = 'check' AND outcome = 'done') END,
           newer ->> 'max_failures' IS NOT NULL, coalesce(CAST(newer ->> 'owed_cents' AS bigint), 0),
           coalesce(CAST(newer ->> 'repaid_cents' AS bigint), 0),
           coalesce(newer @> '{"disputes": [{"status": "open"}]}', false)
    FROM (SELECT *, status IN ('requires_action', 'refunding', 'refund_pending') AS waits,
                 CASE WHEN starts_with(status, 'refund') THEN to_jsonb(payments) END AS newer FROM payments) AS payment
    WHERE id BETWEEN $1 AND $2
"""
EXTERNAL = """
    SELECT id, CAST(newer ->> 'external_cents' AS bigint), CAST(newer ->> 'charged_back_cents' AS bigint)
    FROM payments, to_jsonb(payments) AS newer WHERE id = ANY($1)
"""
CHALLENGES = """
    SELECT subject, data ->> 'url', data ->> 'client_secret' IS NOT NULL, CAST(data ->> 'ttl_seconds' AS float8)
    FROM outbox WHERE subject BETWEEN $1 AND $2 AND type = 'payment.action_required.v1'
"""
# The margin allows for a handler that waited for the payment's lock.
CALLS_BEFORE_CANCEL = """
    SELECT subject, bool_or(kind = 'charge'), max(created_at) FILTER (WHERE kind = 'check'),
           bool_or(kind = 'check' AND EXISTS (SELECT FROM inbox
               WHERE subject = effects.subject AND type = 'charge.updated' AND handled_at <= effects.created_at))
    FROM effects
    WHERE subject = ANY($1) AND outcome = 'done' AND done_at + interval '5 seconds' < (
        SELECT min(handled_at) FROM inbox WHERE subject = effects.subject AND type = 'order.cancelled.v1')
    GROUP BY subject
"""
REFUNDS = """
    SELECT subject, max(created_at) FROM outbox
    WHERE subject BETWEEN $1 AND $2 AND type = 'payment.refunded.v1' GROUP BY subject
"""
PARTIAL_REFUNDS = """
    SELECT subject, CAST(data ->> 'amount_cents' AS bigint) FROM outbox
    WHERE subject BETWEEN $1 AND $2 AND type = 'payment.externally_refunded.v1' AND data ->> 'is_new_part' = 'true'
"""
NOTIFICATIONS = """
    SELECT notifications.id, version, order_id, kind, status, reason, email, attempts, coalesce(exact, false), key,
           requested_at
    FROM notifications LEFT JOIN (
        SELECT aggregate_id, sum(attempt - untried) AS attempts, bool_and(payload ? 'decimals') AS exact,
               min(created_at) AS requested_at
        FROM effects WHERE kind = 'mail' AND subject BETWEEN $1 AND $2 GROUP BY 1
    ) AS tries ON aggregate_id = notifications.id
    WHERE order_id BETWEEN $1 AND $2
"""
HAS_CORRECTIONS = "SELECT to_regclass('address_corrections') IS NOT NULL"  # version 1.4 lacks this table
CORRECTIONS = """
    SELECT notification_id, (array_agg(rejected_recipient ORDER BY corrected_at))[1],
           (array_agg(corrected_recipient ORDER BY corrected_at DESC))[1]
    FROM address_corrections WHERE order_id = ANY($1) GROUP BY notification_id
"""

# The remaining queries concern all orders.
STORED = {"order": "SELECT id FROM orders WHERE id = ANY($1)", "payment": "SELECT id FROM payments WHERE id = ANY($1)"}
MAILED = "SELECT id, order_id FROM notifications"
KEYS = "SELECT caller AS customer, key, command_id, body FROM idempotency WHERE route = 'POST /orders'"
ERASURES = "SELECT user_id, last_subject FROM chassis_erasures WHERE last_subject >= $1 ORDER BY last_subject"
STOCK = """
    WITH ordered AS (
        SELECT item ->> 'sku' AS sku, status, sum(CAST(item ->> 'quantity' AS bigint)) AS quantity
        FROM orders, jsonb_array_elements(items) AS item WHERE status <> 'cancelled' GROUP BY 1, 2)
    SELECT sku, coalesce(max(stocked), 0), coalesce(max(available), 0), coalesce(max(reserved), 0),
           coalesce(max(sold), 0), CAST(coalesce(sum(quantity) FILTER (WHERE status = 'confirmed'), 0) AS bigint),
           CAST(coalesce(sum(quantity) FILTER (WHERE status = 'pending'), 0) AS bigint)
    FROM stock FULL JOIN ordered USING (sku) GROUP BY sku
"""

# These queries find events that are in the inbox but had no effect. Nothing else would reveal them, because the order
# expires and then looks consistent. A tombstone (currency XXX) is a payment created by an `order.cancelled` event, so
# `order.placed` must not have been handled earlier. An order that received its payment's result in time must not have
# expired. The margin of 5 s allows for a handler that waited for the order's lock.
FORGOTTEN_PAYMENTS = """
    SELECT 'payment has handled order.placed, but has no payment for it', 'order ' || placed.subject
    FROM payments JOIN inbox AS placed ON placed.subject = payments.id AND placed.type = 'order.placed.v1'
    JOIN inbox AS cancelled ON cancelled.subject = payments.id AND cancelled.type = 'order.cancelled.v1'
    WHERE payments.currency = 'XXX' AND placed.handled_at < cancelled.handled_at
      AND NOT EXISTS (SELECT FROM parked WHERE parked.id = placed.id)
"""
FORGOTTEN_ORDERS = """
    SELECT 'order has handled ' || told.type || ' while it was pending, but it expired',
           'order ' || told.subject
    FROM orders JOIN inbox AS told ON told.subject = orders.id
      AND told.type IN ('payment.captured.v1', 'payment.declined.v1')
    JOIN outbox AS cancelled ON cancelled.subject = orders.id AND cancelled.type = 'order.cancelled.v1'
    WHERE orders.reason = 'expired' AND told.handled_at < cancelled.created_at - interval '5 seconds'
      AND NOT EXISTS (SELECT FROM parked WHERE parked.id = told.id)
"""
FORGOTTEN_ACTIONS = """
    SELECT 'order has handled ' || told.type || ' while it was pending, but has not asked its customer',
           'order ' || told.subject
    FROM orders JOIN inbox AS told ON told.subject = orders.id AND told.type = 'payment.action_required.v1'
    WHERE orders.action_required_at IS NULL AND orders.id >= $1
      AND NOT EXISTS (SELECT FROM parked WHERE parked.id = told.id)
      AND NOT EXISTS (SELECT FROM outbox WHERE subject = orders.id AND type = 'order.cancelled.v1'
                      AND created_at <= told.handled_at + interval '5 seconds')
"""


class Externals(NamedTuple):
    """The provider's and the mail server's records of some orders."""

    charges: list[bytes]
    entries: list[outside.Document]
    requests: list[outside.Document]
    mails: list[outside.Document]
    unread: list[str]


@dataclass(frozen=True)
class Reading:
    """An open snapshot, with the external records copied to `spool`."""

    whole: GlobalFacts
    snapshot: Snapshot
    spool: Spool

    async def slices(self) -> AsyncIterator[Facts]:
        """Yield the facts of each slice in turn. There is at least one slice."""
        async for events in self.snapshot.slices(self._end, SLICE * ROWS_PER_ORDER):
            spooled = self.spool.read(events.subjects)
            documents = (from_json(array(spooled[kind])) for kind in ("entry", "request", "mail", "unheard"))
            external = Externals(spooled["charge"], *documents)
            yield await read_facts(self.snapshot, self.whole, events, external, spooled["key"])

    async def _end(self, low: UUID) -> UUID:
        """Return the last id of the slice that starts at `low`."""
        max_rows = SLICE * ROWS_PER_ORDER
        high: UUID = await self.snapshot.databases["order"].fetchval(NTH_ORDER, low, SLICE) or LAST
        return min(high, self.spool.end(low, max_rows), self.snapshot.history.spool.end(low, max_rows))


async def read_facts(
    snapshot: Snapshot, whole: GlobalFacts, events: Events, external: Externals, keys: list[bytes]
) -> Facts:
    """Read the facts of the orders that `events` covers. `keys` holds their spooled idempotency keys."""
    subjects = events.subjects
    order, payment, notification = (_scoped(snapshot, name) for name in ("order", "payment", "notification"))
    orders, payments, notifications = await asyncio.gather(
        order.fetch(ORDERS, *subjects), payment.fetch(PAYMENTS, *subjects), notification.fetch(NOTIFICATIONS, *subjects)
    )
    wanted = subjects if snapshot.subjects is None else snapshot.subjects
    record, attempts = on_disk.read(snapshot.history.spool, wanted, whole.record)
    challenged = [row["id"] for row in orders if row["action_required_at"]]
    skus = [*{item["sku"] for row in orders for item in from_json(row["items"])}]
    expired = [row["id"] for row in orders if row["reason"] == "expired"]
    calls = await payment.connection.fetch(CALLS_BEFORE_CANCEL, expired) if expired else []
    stored = {row[0]: rows.Payment(*row) for row in payments}
    ledger = outside.ledger_of(external.entries)
    by_others = [id_ for id_ in stored if any(entry.kind in BY_OTHERS for entry in ledger.get(str(id_), ()))]
    for id_, by_hand, charged_back in await payment.fetch(EXTERNAL, by_others) if by_others else ():
        stored[id_] = stored[id_]._replace(external_cents=by_hand or 0, charged_back_cents=charged_back or 0)
    return Facts(
        whole=whole,
        record=record,
        attempts=attempts,
        orders={row[0]: rows.Order._make(row) for row in orders},
        payments=stored,
        notifications=await _with_corrections(notification, notifications),
        keys={(who, key): rows.Key(who, key, UUID(id_), answer) for who, key, id_, answer in from_json(array(keys))},
        published=events.published,
        ends={id_: rows.Ends(*times) for id_, *times in await order.fetch(ENDS, *subjects, whole.since)},
        challenges={id_: rows.Challenge(*rest) for id_, *rest in await payment.fetch(CHALLENGES, *subjects)},
        cards={row[0]: row[1] for row in await order.fetch(CARDS, *subjects)},
        first_prices={sku: (cents, currency) for sku, cents, currency in await order.fetch(FIRST_PRICES, skus)},
        first_expiries={row[0]: row[1] for row in await order.fetch(FIRST_EXPIRIES, challenged)},
        refunds={row[0]: row[1] for row in await payment.fetch(REFUNDS, *subjects)},
        partial_refunds=[(row[0], row[1]) for row in await payment.fetch(PARTIAL_REFUNDS, *subjects)],
        calls={id_: rows.Calls(*rest) for id_, *rest in calls},
        charges=charges.parse(external.charges),
        ledger=_with_repayments(ledger, stored.values()),
        provider_requests=outside.requests_of(external.requests),
        mails=outside.mails_of(external.mails),
        unread=Counter(external.unread),
    )


def _with_repayments(
    ledger: dict[str, list[rows.Entry]], payments: Iterable[rows.Payment]
) -> dict[str, list[rows.Entry]]:
    """Book a refund for each charge that has gone back with the help of a chargeback, or of an operator's repayment."""
    for payment in (each for each in payments if each.repaid_cents or each.charged_back_cents):
        entries = ledger.get(str(payment.id), [])
        cents = payment.repaid_cents + sum(entry.amount_cents for entry in entries if entry.kind in BY_OTHERS)
        refunded_cents = sum(entry.amount_cents for entry in entries if entry.kind == "refund")
        if refunded_cents < payment.amount_cents <= refunded_cents + cents:
            refund = rows.Entry("refund", payment.amount_cents, payment.currency)
            entries[:] = [*(entry for entry in entries if entry.kind != "refund"), refund]
    return ledger


async def read_whole(snapshot: Snapshot, record: Record, **given: Any) -> GlobalFacts:
    """Read the data that concerns all orders. `given` holds the fields that the caller has read itself."""
    order, payment, since = _scoped(snapshot, "order"), _scoped(snapshot, "payment"), snapshot.since
    return GlobalFacts(
        record=record,
        recorded=snapshot.recorded,
        explained=snapshot.explained,
        excused=snapshot.excused,
        absent=await _absent(snapshot.databases, snapshot.explained),
        now=snapshot.now,
        since=since,
        erasures=await _erasures(snapshot.databases["order"], min(snapshot.subjects or [FIRST])),
        forgotten=[
            *await payment.fetch(FORGOTTEN_PAYMENTS),
            *await order.fetch(FORGOTTEN_ORDERS),
            *await order.fetch(FORGOTTEN_ACTIONS, since),
        ],
        statements=[row for name in RULES for row in await read_statements(_scoped(snapshot, name), name, since)],
        **given,
    )


def spool_keys(page: list[asyncpg.Record], spool: Spool, history: History) -> None:
    """Spool the idempotency keys by order, because their table has no index by order.

    Also file each key's requests in the client history under the key's order.
    """
    spool.add(map(_key, page))
    history.spool.own((on_disk.key_name(customer, key), id_) for customer, key, id_, _ in page)


async def _with_corrections(database: Scoped, found: list[asyncpg.Record]) -> dict[UUID, rows.Notification]:
    """Return the notifications by id, with the addresses of those that were resent to another one."""
    emails = {row[0]: rows.Notification(*row) for row in found}
    resent = [email.order_id for email in emails.values() if email.was_resent]
    if resent and await database.connection.fetchval(HAS_CORRECTIONS):
        for id_, first, last in await database.fetch(CORRECTIONS, resent):
            if id_ in emails:
                emails[id_] = emails[id_]._replace(corrected_from=first, corrected_to=last)
    return emails


def _scoped(snapshot: Snapshot, service: str) -> Scoped:
    return Scoped(snapshot.databases[service], snapshot.subjects, {RULES[service].table: RULES[service].order})


@asynccontextmanager
async def reading(snapshot: Snapshot) -> AsyncIterator[Reading]:
    """Read the external systems. They are read after the snapshot, so their records are at least as new."""
    primary, history = snapshot.databases, snapshot.history
    order, payment, simulators = primary["order"], primary["payment"], snapshot.addresses.simulators
    async with session() as client, AsyncExitStack() as stack:
        spool = stack.enter_context(spooling())
        with progress("reading") as advance:
            reader = ExternalReader(client, spool, advance)
            await reader.read_providers(simulators["provider"], stripe := await account_of(payment, client))
            listed = bool(simulators["provider"]) and await charges.read(client, simulators["provider"], spool, advance)
            if "mailsink" in snapshot.addresses.simulators_in_use:
                await reader.read_mail_server(simulators["mailsink"])
            async for page in _pages(primary["notification"], MAILED):
                spool.own((message_id(id_), order_id) for id_, order_id in page)
                advance(len(page))
            async for page in _pages(order, KEYS):
                spool_keys(page, spool, history)
                advance(len(page))
            spool.sort()
            history.spool.sort()
            whole = await read_whole(
                snapshot,
                on_disk.read_common(history.spool),
                orders=await order.fetchval("SELECT count(*) FROM orders"),
                stock=[rows.Stock._make(row) for row in await order.fetch(STOCK)],
                failures=reader.failures,
                at_stripe=stripe is not None,
                charges_listed=listed and stripe is None,
                mail_log=reader.mail_log,
            )
        yield Reading(whole, snapshot, spool)


async def _erasures(order: Connection, first: UUID) -> dict[str, UUID]:
    return {row[0]: row[1] for row in await order.fetch(ERASURES, first)}


async def _absent(primary: Node, explained: Collection[str]) -> set[str]:
    """Return the ids given with `--explained` that belong to neither an order nor a payment."""
    ids = [UUID(id_) for id_ in explained if ORDER_ID.fullmatch(id_)]
    stored = {str(row[0]) for service, query in STORED.items() for row in await primary[service].fetch(query, ids)}
    return {*explained} - stored


async def _pages(connection: Connection, query: str) -> AsyncIterator[list[asyncpg.Record]]:
    cursor = await connection.cursor(query)
    while page := await cursor.fetch(ROWS_AT_A_TIME):
        yield page


def _key(row: asyncpg.Record) -> Row:
    customer, key, order_id, answer = row
    return Row(order_id.bytes, "key", to_json((customer, key, str(order_id), (answer or b"").decode(errors="replace"))))
