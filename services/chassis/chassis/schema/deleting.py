"""Deletes old rows in batches, so that no transaction is long, however many rows there are."""

from sqlalchemy import TextClause, text

from chassis.data import Database

BATCH = 2000  # rows per transaction


def deletion(table: str, condition: str) -> TextClause:
    """Return a statement that deletes one batch and counts the deleted rows. `condition` may use `:days`.

    `FOR UPDATE` makes Postgres check the condition again for a row that has changed meanwhile.
    """
    return text(f"""
        WITH deleted AS (
            DELETE FROM {table}
            WHERE ctid = ANY(ARRAY(SELECT ctid FROM {table} WHERE {condition} LIMIT :batch FOR UPDATE)) RETURNING 1
        ) SELECT count(*) FROM deleted
    """)  # noqa: S608  constants of the chassis


async def delete_all(database: Database, statement: TextClause, days: int) -> None:
    """Repeat a `deletion`, each time in a new transaction, until a batch is not full."""
    deleted = BATCH
    while deleted == BATCH:
        async with database.transaction("maintenance", serializable=False) as transaction:
            deleted = (await transaction.execute(statement, {"days": days, "batch": BATCH})).scalar_one()
