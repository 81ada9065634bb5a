"""Remembers whose a row was, because its events, and its rows in other services, stay when it is deleted or passed on.

Triggers store the aggregate's id in `chassis_deleted`, with its former *link*: the value of a column in `users` or
`subjects`. So it does not matter which code changes the row. For a sidecar, `chassis.personal.owners` does that.

The record is never purged: copies have no maximum age, and a repeated erasure may cover more fields or services. It has
no personal data, because `Inventory` rejects a link that is marked as personal.
"""

from collections.abc import Iterable
from typing import Any
from uuid import UUID

from sqlalchemy import Exists, Select, Text, Uuid, cast, column, exists, select, table, text
from sqlalchemy.ext.asyncio import AsyncConnection
from sqlalchemy.orm import QueryableAttribute

from chassis.data import Database
from chassis.data.errors import lock_timed_out
from chassis.personal.inventory import Columns, Inventory, aggregate_of, column_of, entity_of, quoted
from chassis.personal.rows import is_another, stored_id
from chassis.runtime import NotYetError

MAX_REPORTED = 10

DELETED = table("chassis_deleted", column("link", Text), column("subject", Uuid))
SUBJECTS = table("chassis_subjects", column("id", Uuid), column("entity", Text), column("key", Text))  # a sidecar's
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
    """Return queries for the subjects whose rows had one of `ids` in one of these columns, and now have no link."""
    links = _recorded(links)
    unlinked = (~_row(each).where(column_of(each).is_not(None)) for each in links)
    return [_former(links, ids).where(*unlinked)] if links else []


async def passed_on(connection: AsyncConnection, inventory: Inventory, user: str) -> list[str]:
    """Return a reason to wait for each row that was this user's, and is another's. Nothing tells their copies apart."""
    reasons = []
    for each in _recorded(inventory.users):
        query = _former([each], [user]).where(_row(each).where(is_another(column_of(each), user)))
        for id_, link in await connection.execute(query.add_columns(DELETED.c.link).limit(MAX_REPORTED)):
            literal = link.replace("'", "''")
            repair = f"DELETE FROM chassis_deleted WHERE link = '{literal}' AND subject = '{id_}'"  # noqa: S608  advice
            reasons.append(
                f"the subject {id_} of {column_of(each).table.name} has passed to another user: remove this user's data"
                f" from its row, its events and other services, then run {repair}"
            )
    return reasons


def _former(links: Columns, ids: Iterable[UUID | str]) -> Select[UUID]:
    values = {str(value) for id_ in ids for each in links if (value := stored_id(column_of(each), id_)) is not None}
    return select(DELETED.c.subject.label("id")).where(DELETED.c.link.in_(sorted(values)))


def _row(link: QueryableAttribute[Any]) -> Exists:
    """Return SQL for whether the recorded subject has a row in the link's table."""
    if not (entity := entity_of(link)):
        return exists().where(column_of(link).table.c.id == DELETED.c.subject)
    key, *_ = column_of(link).table.primary_key
    stored = select(cast(SUBJECTS.c.key, key.type)).filter_by(id=DELETED.c.subject, entity=entity).correlate(DELETED)
    return exists().where(key == stored.scalar_subquery())


def _recorded(links: Columns) -> Columns:
    return [*_of_aggregates(links), *filter(entity_of, links)]


def _of_aggregates(links: Columns) -> Columns:
    return [each for each in links if aggregate_of(each) and column_of(each).name != "id"]
