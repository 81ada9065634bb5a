"""Orders past their deadline that something is still outstanding for, and what that is. The rows alone tell."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from uuid import UUID

import asyncpg

from quicksand.services import SERVICES
from quicksand.verify.broker import declared
from quicksand.verify.database import BEHIND, RETRYING, Node

SLICE = 1_000  # orders
OVERDUE = """
    SELECT id, status, extract(epoch FROM now() - expires_at)::float8 AS overdue_seconds FROM orders
    WHERE id > $1 AND expires_at < now() AND (status = 'pending' OR expires_at > now() - interval '1 day')
    ORDER BY id LIMIT $2
"""
EVENTS = """
    SELECT outbox.id, type, shard, outbox.subject, published_at IS NOT NULL AS published, attempts, reason
    FROM outbox LEFT JOIN outbox_blocked USING (subject) WHERE outbox.subject = ANY($1) ORDER BY seq
"""
HANDLED = "SELECT id FROM inbox WHERE subject = ANY($1)"
PARKED = "SELECT id, type, subject, reason FROM parked WHERE subject = ANY($1) ORDER BY position"
EFFECTS = """
    SELECT subject, kind, attempt, outcome, greatest(0, extract(epoch FROM due_at - now()))::int AS due_in_seconds
    FROM effects WHERE subject = ANY($1) AND done_at IS NULL ORDER BY id
"""


@dataclass
class Overdue:
    """One overdue order, and each thing that it waits for."""

    status: str
    overdue_seconds: float
    waits: list[str] = field(default_factory=list)


async def examine(node: Node) -> dict[UUID, Overdue]:
    """Every overdue order for which something is outstanding. Only these stay in memory."""
    found: dict[UUID, Overdue] = {}
    after = UUID(int=0)
    while rows := await node["order"].fetch(OVERDUE, after, SLICE):
        found |= await _waiting(node, {row["id"]: Overdue(row["status"], row["overdue_seconds"]) for row in rows})
        after = rows[-1]["id"]
    return found


async def _waiting(node: Node, overdue: dict[UUID, Overdue]) -> dict[UUID, Overdue]:
    parked = {name: await node[name].fetch(PARKED, list(overdue)) for name in SERVICES}
    await _events(node, overdue, parked)
    for name, rows in parked.items():
        for row in rows:
            reason = row["reason"].partition("\n")[0]
            if reason.startswith(RETRYING):
                words = f"a repair: {name} retries {row['type']} ({reason.removeprefix(RETRYING)})"
            elif reason.startswith(BEHIND):
                words = f"{name} to handle {row['type']}, which {reason}"
            else:
                words = f"a person: {name} has parked {row['type']} ({reason})"
            overdue[row["subject"]].waits.append(words)
    await _effects(node, overdue)
    for order in overdue.values():
        if not order.waits and order.status == "pending":
            order.waits.append("the order service to expire it: is it running?")
    return {id_: order for id_, order in overdue.items() if order.waits}


async def _events(node: Node, overdue: dict[UUID, Overdue], parked: Mapping[str, list[asyncpg.Record]]) -> None:
    """What is not published, and what was published and not handled by somebody who listens."""
    handled = {name: {row["id"] for row in await node[name].fetch(HANDLED, list(overdue))} for name in SERVICES}
    listeners = declared()
    aside = {(name, row["id"]) for name, rows in parked.items() for row in rows}
    for publisher in SERVICES:
        for event in await node[publisher].fetch(EVENTS, list(overdue)):
            waits = overdue[event["subject"]].waits
            if not event["published"]:
                refused = f" (refused {event['attempts']} times: {event['reason']})" if event["attempts"] else ""
                waits.append(f"{publisher}'s relay to publish {event['type']}{refused}")
                continue
            for listener in sorted(listeners[publisher].get(event["type"], ())):
                if event["id"] not in handled[listener] and (listener, event["id"]) not in aside:
                    queue = f"{listener}.p{event['shard']:02d} in vhost {SERVICES[publisher].vhost}"
                    waits.append(f"{listener} to handle {event['type']} (queue {queue})")


async def _effects(node: Node, overdue: dict[UUID, Overdue]) -> None:
    for name in SERVICES:
        for row in await node[name].fetch(EFFECTS, list(overdue)):
            last = f", last: {row['outcome']}" if row["outcome"] else ""
            words = f"{name}'s {row['kind']}: attempt {row['attempt']}, next in {row['due_in_seconds']} s{last}"
            overdue[row["subject"]].waits.append(words)
