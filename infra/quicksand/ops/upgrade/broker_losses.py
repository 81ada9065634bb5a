"""Finds the events that only the old broker may have, from the databases alone, because its program may be gone.

Parked events are in the services' tables. Any other event comes back while its publisher's outbox has it. A queue
delivers in order, so it holds nothing older if its subscriber has received the event at the outbox's far end.
"""
# ruff: noqa: S608  the names come from the project's declarations, and the ids from its databases

from collections.abc import Collection

from chassis.schema.tables import INBOX_RETENTION_DAYS
from quicksand.base.services import DECLARED, EXTERNAL, HOSTED, SIDECARS
from quicksand.clients.broker import subscriptions
from quicksand.stack import Stack

DAYS = INBOX_RETENTION_DAYS - 3  # the relay republishes events that are up to one day older than this
OLD = f"created_at < now() - interval '{DAYS} days'"
HAS_DROPPED = """(SELECT min(seq) FROM outbox) IS DISTINCT FROM 1
    AND pg_sequence_last_value(pg_get_serial_sequence('outbox', 'seq')) IS NOT NULL"""
# An id has the time of its first cause, so events are sorted by `seq`.
SORTABLE = "lpad(seq::text, 19, '0') || id"
# For each queue that may hold an event beyond the relay's reach: the newest such event in the outbox, or else the
# oldest event there, or else the nil UUID, which nobody has received.
FAR_ENDS = f"""
    SELECT right(coalesce(max({SORTABLE}) FILTER (WHERE {OLD}), min({SORTABLE}), repeat('0', 32)), 36)
    FROM partitions LEFT JOIN outbox ON shard = number AND published_at IS NOT NULL AND type = ANY('{{{{{{}}}}}}')
    GROUP BY number HAVING bool_or({OLD}) OR {HAS_DROPPED}
"""
RECEIVED = (
    "SELECT '{{{0}}}'::uuid[] <@ ARRAY(SELECT id FROM inbox WHERE id = ANY('{{{0}}}') UNION SELECT id FROM parked)"
)
HAS_PUBLISHED = "SELECT EXISTS (SELECT FROM outbox WHERE published_at IS NOT NULL)"
HAS_RECOVERY_TABLE = "SELECT to_regclass('chassis_recovery') IS NOT NULL"  # the database may not be migrated yet
HAS_MARKER = "SELECT EXISTS (SELECT FROM chassis_recovery)"
# A day stays in the outbox while one of its events was published within the retention.
KEEP = """UPDATE outbox SET published_at = now()
    WHERE id IN (SELECT max(id::text)::uuid FROM outbox WHERE published_at IS NOT NULL GROUP BY tableoid)"""


def possible(stack: Stack) -> list[str]:
    """Start Postgres, and describe the events that the old broker may hold and no outbox would republish."""
    for name in ("etcd", *stack.postgres_nodes):
        stack.launch(name)
    for name in stack.postgres_nodes:
        stack.start_node(name)
    found = []
    for publisher, subscribers in subscriptions(DECLARED).items():
        if subscribers and publisher in EXTERNAL:
            found.append(f"any queued event of {publisher}, which has no outbox")
        elif subscribers and publisher in SIDECARS:
            found.append(f"any queued event of {publisher} that its outbox no longer has")
        elif subscribers and _would_miss_the_loss(stack, HOSTED[publisher].database):
            found.append(f"any queued event of {publisher}, unless you then run: quicksand outbox republish")
        else:
            for subscriber in sorted({name for names in subscribers.values() for name in names}):
                types = [type_ for type_, names in subscribers.items() if subscriber in names]
                if not _has_caught_up(stack, publisher, subscriber, types):
                    found.append(
                        f"any event of {publisher} that still waits for {subscriber}, if it has left the outbox or is"
                        f" over {DAYS} days old"
                    )
    return found


def _would_miss_the_loss(stack: Stack, database: str) -> bool:
    """Whether the service has published events, but no marker by whose absence its relay notices a loss."""

    def holds(query: str) -> bool:
        return stack.sql(query, database) == "t"

    return holds(HAS_PUBLISHED) and not (holds(HAS_RECOVERY_TABLE) and holds(HAS_MARKER))


def _has_caught_up(stack: Stack, publisher: str, subscriber: str, types: Collection[str]) -> bool:
    ids = ",".join(stack.sql(FAR_ENDS.format(",".join(types)), HOSTED[publisher].database).split())
    return not ids or (subscriber in HOSTED and stack.sql(RECEIVED.format(ids), HOSTED[subscriber].database) == "t")


def keep_outboxes(stack: Stack) -> None:
    """Renew the outboxes' retention, or services that were down for a week would drop events before republishing."""
    for service in HOSTED.values():
        stack.sql(KEEP, service.database)
