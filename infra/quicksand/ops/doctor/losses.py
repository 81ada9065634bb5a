"""Reports events that a subscriber has missed, and whether a relay, a backfill or an operator has to resend them."""

from collections.abc import Collection
from datetime import UTC, datetime
from uuid import UUID

from quicksand.base.services import SERVICES
from quicksand.clients.broker import subscriptions
from quicksand.clients.database import Node
from quicksand.ops.doctor.findings import Finding, broken, hint, warning

RUNBOOK = "BrokerDataLost"
# The relay's record of recovering from a data loss in the broker (chassis.messaging.publishing.recovery).
# A finished recovery is still reported for an hour after the loss.
RECOVERY = """
    SELECT lost_at, cursor IS NOT NULL AS active FROM chassis_recovery
    WHERE cursor IS NOT NULL OR lost_at > now() - interval '1 hour'
"""
# Events that were published long enough ago to show in the broker's queue statistics, if they are still queued.
PUBLISHED = """
    SELECT id, type, shard, created_at FROM outbox
    WHERE subject = ANY($1) AND published_at < now() - interval '15 seconds' ORDER BY created_at
"""
RECEIVED = "SELECT id FROM inbox WHERE subject = ANY($1) UNION SELECT id FROM parked"
SUBSCRIBED = "SELECT min(applied_at) FROM applied_migrations"
BACKFILLS = "SELECT name, since FROM members WHERE split_part(name, ' ', 1) = 'backfill'"


async def findings(node: Node, subjects: Collection[UUID], empty: Collection[tuple[str, str]]) -> list[Finding]:
    """Report backfills, recoveries, and lost events of `subjects` (aggregate ids).

    `node` maps each service to a database connection. `empty` has (vhost, queue) for each queue known to be empty.
    """
    found = []
    for service in SERVICES:
        for command, since in await node[service].fetch(BACKFILLS):
            what = f"is paused for a backfill since {_iso(since)}. Unless that runs: quicksand {command} {service}"
            found.append(broken(service, what, "PartitionWithoutHolder"))
    for publisher in SERVICES:
        if recovery := await node[publisher].fetchrow(RECOVERY):
            progress = (
                "is republishing its outbox, newest first" if recovery["active"] else "has republished its outbox"
            )
            what = f"noticed at {_iso(recovery['lost_at'])} that the broker had lost its data, and {progress}"
            found.append((warning if recovery["active"] else hint)(publisher, what, RUNBOOK))
        if subjects and not (recovery and recovery["active"]):
            found += await _missing(node, publisher, list(subjects), empty)
    return found


async def _missing(
    node: Node, publisher: str, subjects: list[UUID], empty: Collection[tuple[str, str]]
) -> list[Finding]:
    """Report published events that a subscriber has not received although its queues are empty."""
    vhost, subscribers, found = SERVICES[publisher].vhost, subscriptions()[publisher], []
    events = await node[publisher].fetch(PUBLISHED, subjects)
    for subscriber in sorted({name for names in subscribers.values() for name in names}):
        received = {row["id"] for row in await node[subscriber].fetch(RECEIVED, subjects)}
        subscribed = await node[subscriber].fetchval(SUBSCRIBED)
        times = [
            event["created_at"]
            for event in events
            if subscriber in subscribers.get(event["type"], ())
            and event["created_at"] >= subscribed
            and event["id"] not in received
            and all((vhost, f"{subscriber}.{queue}") in empty for queue in (f"p{event['shard']:02d}", "dead"))
        ]
        if times:
            what = (
                f"has not received {len(times)} events that {publisher} has published, and no queue has them: quicksand"
                f" outbox republish {publisher} --to {subscriber} --since {_iso(times[0])}"
            )
            found.append(broken(subscriber, what, RUNBOOK))
    return found


def _iso(time: datetime) -> str:
    return f"{time.astimezone(UTC):%Y-%m-%dT%H:%M:%SZ}"
