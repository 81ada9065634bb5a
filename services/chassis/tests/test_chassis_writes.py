"""What a transaction writes last goes in one round trip, tells what it has done, and may refuse it all."""

from uuid import UUID

import pytest
from chassis_kit import Noted, Sql, Thing, make, round_trips
from sqlalchemy import ForeignKey, text
from sqlalchemy.orm import Mapped, mapped_column

from chassis.data.database import Base, Database, Transaction
from chassis.data.writes import Rows, Write
from chassis.messaging.publishing.outbox import emit

NOTE = """
    INSERT INTO notes (subject, word)
    SELECT gen_random_uuid(), word FROM unnest(CAST(:{0}_words AS text[])) AS word RETURNING word
"""


def note(name: str, *words: str, told: Rows | None = None) -> Write:
    parameters = {"words": list(words)}
    if told is None:
        return Write(name, NOTE.format(name), parameters)
    return Write(name, NOTE.format(name), parameters, told.extend)


def defer(transaction: Transaction, write: Write) -> None:
    async def hook(_: Transaction) -> Write:
        return write

    transaction.defer(hook)


async def words(sql: Sql) -> list[str]:
    return [row["word"] for row in await sql.fetch("SELECT word FROM notes ORDER BY word")]


async def test_everything_is_written_in_one_statement(database: Database, sql: Sql) -> None:
    with round_trips() as statements:
        told: Rows = []
        async with database.command() as transaction:
            thing = make(transaction)
            await transaction.session.flush()
            emit(transaction, thing, Noted(subject=thing.id))
            await transaction.session.flush()
            statements.clear()
            defer(transaction, note("first", "a", "b"))
            defer(transaction, note("second", "c", told=told))
    assert len([statement for statement in statements if "INSERT" in statement]) == 1
    assert await words(sql) == ["a", "b", "c"]
    assert [row["word"] for row in told] == ["c"]
    assert await sql.fetchval("SELECT count(*) FROM outbox") == 1


async def test_whoever_is_told_may_refuse_and_nothing_is_written(database: Database, sql: Sql) -> None:
    def refuse(rows: Rows) -> None:
        raise LookupError(len(rows))

    with pytest.raises(LookupError, match="0"):
        async with database.command() as transaction:
            defer(transaction, note("first", "a"))
            defer(transaction, Write("second", NOTE.format("second"), {"words": []}, refuse))
    assert await words(sql) == []


async def test_nothing_to_write_costs_no_round_trip(database: Database) -> None:
    async with database.command() as transaction:

        async def nothing(_: Transaction) -> None:
            return None

        transaction.defer(nothing)
        await transaction.prepare()
        assert not transaction.session.in_transaction()


async def test_aggregates_are_written_in_one_statement_however_many_there_are(database: Database, sql: Sql) -> None:
    async with database.command() as transaction:
        old = [make(transaction).id for _ in range(3)]
    with round_trips() as statements:
        async with database.command() as transaction:
            await transaction.lock(Thing, old)
            statements.clear()
            for number, id_ in enumerate(old):
                thing = await transaction.locked(Thing, id_)
                assert thing is not None
                thing.label = str(number)
                make(transaction, "a")
    assert len(statements) == 1
    assert [row["label"] for row in await sql.fetch("SELECT label FROM things ORDER BY id")] == [
        "0",
        "1",
        "2",
        "",
        "",
        "",
    ]


async def test_a_changed_aggregate_keeps_what_others_wrote_into_its_other_columns(database: Database, sql: Sql) -> None:
    async with database.command() as transaction:
        id_ = make(transaction).id
    async with database.command() as transaction:
        thing = await transaction.locked(Thing, id_)
        assert thing is not None
        await transaction.execute(text("UPDATE things SET partition = 3"))
        thing.label = "new"
    assert await sql.fetchrow("SELECT partition, label FROM things") == (3, "new")


async def test_a_transaction_goes_on_after_it_was_prepared(database: Database, sql: Sql) -> None:
    async with database.command() as transaction:
        thing = make(transaction, "first")
        await transaction.prepare()
        thing.label = "later"
        emit(transaction, thing, Noted(subject=thing.id))
    assert await sql.fetchrow("SELECT version, label FROM things") == (2, "later")


class Piece(Base):
    """A row that refers to an aggregate."""

    __tablename__ = "pieces"

    thing_id: Mapped[UUID] = mapped_column(ForeignKey("things.id"), primary_key=True)


async def test_rows_that_refer_to_a_new_aggregate_are_written_after_it(database: Database, sql: Sql) -> None:
    await sql.execute("CREATE TABLE pieces (thing_id uuid PRIMARY KEY REFERENCES things (id))")
    try:
        async with database.command() as transaction:
            thing = make(transaction, "a")
            transaction.session.add(Piece(thing_id=thing.id))
        assert await sql.fetchval("SELECT thing_id FROM pieces") == thing.id
    finally:
        await sql.execute("DROP TABLE pieces")
