"""Remembers whose a deleted aggregate was, because its events, and its rows in other services, outlive the row.

A trigger stores the aggregate's id in `chassis_deleted`, with its *link*: the value of a column in `users` or
`subjects`. So it does not matter which code deletes the row.

The record is never purged: copies have no maximum age, and a repeated erasure may cover more fields or services. It has
no personal data, because `Inventory` rejects a link that is marked as personal.
"""

from collections.abc import Iterable
from uuid import UUID

from sqlalchemy import Select, Text, Uuid, column, exists, select, table, text

from chassis.data import Database
from chassis.data.errors import lock_timed_out
from chassis.personal.inventory import Columns, Inventory, aggregate_of, column_of, quoted
from chassis.personal.rows import stored_id
from chassis.runtime import NotYetError

DELETED = table("chassis_deleted", column("link", Text), column("subject", Uuid))
TRACK = text("SELECT chassis_track_deletions(to_regclass(:table), :link)")


async def track(inventory: Inventory, database: Database) -> None:
    """Create the triggers that are missing. Raises `NotYetError` while a long transaction locks a table."""
    for link in map(column_of, _of_aggregates([*inventory.users, *inventory.subjects])):
        try:
            async with database.transaction("erasures", serializable=False) as transaction:
                await transaction.access.fetch(TRACK, {"table": quoted(link.table), "link": link.name})
        except Exception as error:
            if lock_timed_out(error):
                raise NotYetError(
                    f"{link.table.name} needs a trigger, and is locked: end its long transaction"
                ) from None
            raise


def linked_to(links: Columns, ids: Iterable[UUID | str]) -> list[Select[UUID]]:
    """Return queries for the deleted aggregates that had one of `ids` in one of these columns."""
    columns = [*map(column_of, _of_aggregates(links))]
    deleted = select(DELETED.c.subject.label("id"))
    for each in columns:  # a row with the same id may have been created for another user
        deleted = deleted.where(~exists().where(each.table.c.id == DELETED.c.subject))
    values = {str(value) for id_ in ids for each in columns if (value := stored_id(each, id_)) is not None}
    return [deleted.where(DELETED.c.link.in_(sorted(values)))] if values else []


def _of_aggregates(links: Columns) -> Columns:
    return [each for each in links if aggregate_of(each) and column_of(each).name != "id"]
