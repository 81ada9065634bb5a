"""Reads everything in bulk: a handful of queries per database, each database in one snapshot."""

import asyncio
from collections.abc import Callable, Collection, Iterable
from contextlib import AsyncExitStack
from sys import intern
from typing import Any, TypeVar
from uuid import UUID

from quicksand.verify import rows
from quicksand.verify.addresses import Addresses
from quicksand.verify.broker import Broker, declared
from quicksand.verify.client_record import Record
from quicksand.verify.database import Connection, Databases, Node, from_each, kept_since, snapshot
from quicksand.verify.http import session
from quicksand.verify.outside import read_ledger, read_mails, read_replies, read_requests
from quicksand.verify.rows import Event, Facts
from quicksand.verify.statements import STATED, read_statements

ROWS_AT_A_TIME = 5_000

ORDERS = """
    SELECT id, version, customer, status, reason, total_cents, currency, email, items, created_at, expires_at
    FROM orders
"""
ENDS = """
    SELECT subject, max(created_at) FILTER (WHERE type = 'order.confirmed.v1'),
           max(created_at) FILTER (WHERE type = 'order.cancelled.v1')
    FROM outbox WHERE id >= $1 AND type IN ('order.confirmed.v1', 'order.cancelled.v1') GROUP BY subject
"""
PAYMENTS = "SELECT id, version, status, amount_cents, currency FROM payments"
NOTIFICATIONS = """
    SELECT notifications.id, version, order_id, kind, status, reason, email, attempts, coalesce(exact, false)
    FROM notifications LEFT JOIN (
        SELECT aggregate_id, sum(attempt - untried) AS attempts, bool_and(payload ? 'decimals') AS exact
        FROM effects WHERE kind = 'mail' GROUP BY 1
    ) AS tries ON aggregate_id = notifications.id
"""
KEYS = "SELECT caller AS customer, key, command_id, body FROM idempotency WHERE route = 'POST /orders'"
STOCK = """
    WITH ordered AS (
        SELECT item ->> 'sku' AS sku, status, sum(CAST(item ->> 'quantity' AS bigint)) AS quantity
        FROM orders, jsonb_array_elements(items) AS item WHERE status <> 'cancelled' GROUP BY 1, 2)
    SELECT sku, coalesce(max(stocked), 0), coalesce(max(available), 0), coalesce(max(reserved), 0),
           coalesce(max(sold), 0), CAST(coalesce(sum(quantity) FILTER (WHERE status = 'confirmed'), 0) AS bigint),
           CAST(coalesce(sum(quantity) FILTER (WHERE status = 'pending'), 0) AS bigint)
    FROM stock FULL JOIN ordered USING (sku) GROUP BY sku
"""
PUBLISHED = "SELECT id, type, subject FROM outbox WHERE id >= $1"
RECEIVED = "SELECT id, type, subject FROM inbox WHERE id >= $1"
REPEATED = "SELECT coalesce(sum(seen - 1), 0) FROM inbox WHERE id >= $1"
BACKWARD = """
    SELECT id, source, subject, sequence, before
    FROM (SELECT *, lag(sequence) OVER (PARTITION BY source, subject ORDER BY position) AS before FROM inbox) AS row
    WHERE sequence < before
"""
PARKED = "SELECT id, type, subject, reason FROM parked"
LEFTOVERS = """
    SELECT 'never published', type || ' ' || id || ' of order ' || subject FROM outbox WHERE published_at IS NULL
    UNION ALL SELECT 'never performed', kind || ' of order ' || subject || coalesce(': ' || outcome, '')
        FROM effects WHERE open
    UNION ALL SELECT 'refused by the broker', 'order ' || subject || ': ' || reason FROM outbox_blocked
    UNION ALL SELECT 'quarantined behind nothing', 'order ' || subject FROM quarantine
        WHERE NOT EXISTS (SELECT FROM parked WHERE parked.subject = quarantine.subject)
"""

# Events that are in the inbox although nothing was done about them. Expiry hides it: the order is cancelled and all
# else looks fine. A payment that began as a tombstone must not have handled order.placed before; an order that heard of
# its payment in time must not have expired (with room for a handler that waited for the order's lock).
FORGOTTEN_PAYMENTS = """
    SELECT 'payment has handled order.placed, and yet has no payment for it', 'order ' || placed.subject
    FROM payments JOIN inbox AS placed ON placed.subject = payments.id AND placed.type = 'order.placed.v1'
    JOIN inbox AS cancelled ON cancelled.subject = payments.id AND cancelled.type = 'order.cancelled.v1'
    WHERE payments.currency = 'XXX' AND placed.handled_at < cancelled.handled_at
      AND NOT EXISTS (SELECT FROM parked WHERE parked.id = placed.id)
"""
FORGOTTEN_ORDERS = """
    SELECT 'order has handled ' || told.type || ' while it was pending, and yet it expired',
           'order ' || told.subject
    FROM orders JOIN inbox AS told ON told.subject = orders.id
      AND told.type IN ('payment.captured.v1', 'payment.declined.v1')
    JOIN outbox AS cancelled ON cancelled.subject = orders.id AND cancelled.type = 'order.cancelled.v1'
    WHERE orders.reason = 'expired' AND told.handled_at < cancelled.created_at - interval '5 seconds'
      AND NOT EXISTS (SELECT FROM parked WHERE parked.id = told.id)
"""

RowT = TypeVar("RowT")


async def load(
    databases: Databases, broker: Broker, addresses: Addresses, record: Record | None, explained: Collection[str]
) -> Facts:
    """Everything there is to know about the stack as it is now."""
    primary = databases.primary
    order, payment, notification = (primary[name] for name in ("order", "payment", "notification"))
    since = await kept_since(primary)
    async with session() as client, AsyncExitStack() as snapshots:
        for connection in primary.values():
            await snapshots.enter_async_context(snapshot(connection))
        orders, payments, notifications = await asyncio.gather(
            _rows(order, rows.Order._make, ORDERS),
            _rows(payment, rows.Payment._make, PAYMENTS),
            _rows(notification, rows.Notification._make, NOTIFICATIONS),
        )
        return Facts(
            record=record or Record(),
            recorded=record is not None,
            explained=explained,
            now=await order.fetchval("SELECT now()"),
            since=since,
            orders={row.id: row for row in orders},
            payments={row.id: row for row in payments},
            notifications={row.id: row for row in notifications},
            keys={(row.customer, row.key): row for row in await _rows(order, rows.Key._make, KEYS)},
            stock=await _rows(order, rows.Stock._make, STOCK),
            published=await _events(primary, PUBLISHED, since),
            received=await _events(primary, RECEIVED, since),
            repeated=sum(row[0] for [row] in (await from_each(primary, REPEATED, since)).values()),
            backward=await from_each(primary, BACKWARD),
            parked=await from_each(primary, PARKED),
            leftovers=await from_each(primary, LEFTOVERS),
            ends={row[0]: rows.Ends(*row[1:]) for row in await _rows(order, tuple, ENDS, since)},
            ledger=await read_ledger(client, addresses.provider),
            asked=await read_requests(client, addresses.provider),
            mails=await read_mails(client, addresses.mailsink) if addresses.mailsink else {},
            replies=await read_replies(client, addresses.mailsink) if addresses.mailsink else None,
            forgotten=await payment.fetch(FORGOTTEN_PAYMENTS) + await order.fetch(FORGOTTEN_ORDERS),
            statements=[row for name in STATED for row in await read_statements(primary[name], name, since)],
            ready=await broker.ready(),
            subscribers=declared(),
        )


async def _rows(
    connection: Connection, make: Callable[[Iterable[Any]], RowT], query: str, *arguments: object
) -> list[RowT]:
    """Through a cursor: the driver's rows and ours need not all be there at the same time."""
    return [make(row) async for row in connection.cursor(query, *arguments, prefetch=ROWS_AT_A_TIME)]


async def _events(node: Node, query: str, since: UUID) -> dict[str, list[Event]]:
    found = await asyncio.gather(*(_rows(connection, _event, query, since) for connection in node.values()))
    return dict(zip(node, found, strict=True))


def _event(row: Iterable[Any]) -> Event:
    """There are a dozen types and a million events: each type is kept once."""
    id_, type_, subject = row
    return Event(id_, intern(type_), subject)
