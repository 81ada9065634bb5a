"""`Database.fetch` runs in autocommit mode, also beside a listener that sets the tenant."""

from archive.kit import migrate, serve
from sqlalchemy import event, func, select, text
from sqlalchemy.orm import Session

STATEMENTS = (
    "CREATE PROCEDURE purge_in_batches() LANGUAGE plpgsql AS $$ BEGIN COMMIT; END $$",
    "CALL purge_in_batches()",
    "DO $$ BEGIN COMMIT; END $$",
    "-- nightly\nVACUUM documents",
    "/* online */ CREATE INDEX CONCURRENTLY ON documents (body)",
)


def set_tenant(_session, _transaction, connection):
    is_local = True
    connection.execute(select(func.set_config("app.tenant", "acme", is_local)))


async def play(database, _):
    event.listen(Session, "after_begin", set_tenant)
    for statement in STATEMENTS:
        await database.fetch(text(statement))


migrate()
serve(play)
