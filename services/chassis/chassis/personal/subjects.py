"""Finds a user's sagas: the aggregates that have the user's id in a column listed in `Inventory.users`.

An erasure of personal data works through these aggregates in batches, sorted by their ids (*subjects*).
"""

from uuid import UUID

from sqlalchemy import Select, select, text
from sqlalchemy.ext.asyncio import AsyncConnection

from chassis.data import Transaction
from chassis.personal import deletions
from chassis.personal.events import ErasureRequested
from chassis.personal.inventory import Inventory, column_of, subject_of
from chassis.personal.rows import has_id
from chassis.schema.row_security import HiddenRowsError, all_rows

ANY_ID = UUID(int=2**128 - 1)
BATCH = 25  # subjects per batch; few enough for a service to erase them within one handler's timeout

# Finds aggregates whose rows went without a trace in `chassis_deleted`, as by TRUNCATE, through the user's stored HTTP
# commands: a command's id is usually also the id of the aggregate that the command has created.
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
        return ANY_ID  # row-level security hides rows; the erasure reports that later, and waits for a fix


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
    for query in deletions.linked_to(inventory.users, [request.user]):
        id_ = query.selected_columns.id
        ids.update(await connection.scalars(query.where(id_ > request.after).order_by(id_).limit(BATCH)))
    return sorted(ids)[:BATCH]


def _queries(inventory: Inventory, user: str) -> list[tuple[str, Select[UUID]]]:
    """For each column in `users` that identifies sagas, return its name and a query for the user's subjects."""
    owners = ((column_of(each), subject_of(each)) for each in inventory.users)
    return [
        (owner.name, select(id_.label("id")).where(has_id(owner, user))) for owner, id_ in owners if id_ is not None
    ]
