"""Finds a user's sagas: the aggregates that have the user's id in a column listed in `users`."""

from uuid import UUID

from sqlalchemy import Select, select, text
from sqlalchemy.ext.asyncio import AsyncConnection

from chassis.data import Transaction
from chassis.personal.events import ErasureRequested
from chassis.personal.inventory import Inventory, column_of, subject_of
from chassis.personal.rows import has_id
from chassis.schema.row_security import HiddenRowsError, all_rows

ANY_ID = UUID(int=2**128 - 1)
BATCH = 25  # subjects; a participant erases them within the timeout of one handler

# For rows that were deleted since: a command's id is usually that of the aggregate that it has created.
CREATED = text("""
    SELECT command_id FROM idempotency WHERE caller = :user AND command_id > :after AND command_id < :erasure
       AND EXISTS (SELECT FROM outbox, unnest(CAST(:owners AS text[])) AS owner
                   WHERE subject = command_id AND data ->> owner = caller OFFSET 0)
    ORDER BY command_id LIMIT :batch
""")


async def highest(transaction: Transaction, inventory: Inventory, user: str) -> UUID | None:
    """Return an upper bound of the ids of the user's subjects, or `None` if there are none."""
    queries = (query.order_by(query.selected_columns.id.desc()).limit(1) for _, query in _queries(inventory, user))
    try:
        async with all_rows(transaction, inventory.tables, "SELECT") as connection:
            return max([id_ for query in queries for id_ in await connection.scalars(query)], default=None)
    except HiddenRowsError:
        return ANY_ID  # the rounds report the error, and wait for the policy


async def upcoming(
    connection: AsyncConnection, inventory: Inventory, request: ErasureRequested, until: UUID
) -> list[UUID]:
    """Return the user's first subjects after the request's batch, sorted."""
    ids: set[UUID] = set()
    for owner, query in _queries(inventory, request.user):
        id_ = query.selected_columns.id
        ids.update(await connection.scalars(query.where(id_ > request.after, id_ <= until).order_by(id_).limit(BATCH)))
        names = [*inventory.under_all_names({owner: None})]
        known = {"user": request.user, "after": request.after, "erasure": request.subject, "owners": names}
        ids.update(await connection.scalars(CREATED, {**known, "batch": BATCH}))
    return sorted(ids)[:BATCH]


def _queries(inventory: Inventory, user: str) -> list[tuple[str, Select[UUID]]]:
    owners = ((column_of(each), subject_of(each)) for each in inventory.users)
    return [
        (owner.name, select(id_.label("id")).where(has_id(owner, user))) for owner, id_ in owners if id_ is not None
    ]
