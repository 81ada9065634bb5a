"""When each of a service's subscriptions began, so that an event that is sent again reaches no younger one.

A publisher that resends its outbox cannot know who has subscribed meanwhile. It marks those events as `resent`, and the
subscriber drops the ones from before its subscription. They get no inbox row, so that a backfill can still bring them.
An event that is sent for the first time is never dropped, because it may have waited for its first subscriber.
"""

import importlib.util
from collections.abc import Collection
from datetime import datetime

from sqlalchemy import Connection, text

from chassis.data import Database

# The row '' has the time of the service's first migration, from which the first subscriptions that are recorded count.
BEGIN = text("""
    WITH first AS (DELETE FROM chassis_subscriptions WHERE type = '' RETURNING since)
    INSERT INTO chassis_subscriptions (type, since)
    SELECT type, coalesce((TABLE first), now()) FROM unnest(CAST(:types AS text[])) AS type ORDER BY type
    ON CONFLICT DO NOTHING
""")
NEW = text("INSERT INTO chassis_subscriptions SELECT unnest(CAST(:types AS text[])), now() ON CONFLICT DO NOTHING")
END = text("DELETE FROM chassis_subscriptions WHERE type <> ALL(CAST(:types AS text[]))")
SINCE = text("SELECT type, since FROM chassis_subscriptions")


class Subscribed(dict[str, datetime]):
    """The start of each subscription, by event type. `Consumers` puts it into `Database.shared`."""


def record(connection: Connection, service: str) -> None:
    """Begin the new subscriptions, and forget the ended ones. A rollout begins with this, in its migration job.

    A database of release 1.5 does not say which ones the service had. All count as old, but for `NEW_SUBSCRIPTIONS`.
    """
    events = importlib.util.find_spec(f"{service}.events") and importlib.import_module(f"{service}.events")
    if contract := getattr(events, "CONTRACT", None):
        connection.execute(NEW, {"types": [each.type for each in getattr(events, "NEW_SUBSCRIPTIONS", ())]})
        for statement in (BEGIN, END):
            connection.execute(statement, {"types": [*contract.homes]})


async def load(database: Database, types: Collection[str]) -> Subscribed:
    """Read the subscriptions. One that is missing, as after a restore to a time before its rollout, begins now."""
    await database.fetch(BEGIN, {"types": [*types]})
    return Subscribed({row.type: row.since for row in await database.fetch(SINCE)})
