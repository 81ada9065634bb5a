"""Programs that were written against a release go on working, and are told what to use now."""

import importlib

import pytest
from chassis_calls import Call
from chassis_kit import Note, Noted, Sql, Thing, contract_of, make
from sqlalchemy import select
from sqlalchemy.ext.asyncio import AsyncSession

from chassis.data import Database, Query, Transaction, Verdict
from chassis.data.ids import uuid7
from chassis.effects import Attempt
from chassis.messaging import Consumer, emit
from chassis.testing import attempt_at, deliver


@pytest.mark.parametrize(
    ("module", "name", "successor"),
    [
        ("chassis.data", "Session", "`Changes`, or `Transaction` to run SQL"),
        ("chassis.http", "TransactionSession", "`CurrentChanges`, or `CurrentTransaction` to run SQL"),
        ("chassis.http", "QuerySession", "`CurrentQuery`"),
        ("chassis.http", "FreshQuerySession", "`FreshQuery`"),
        ("chassis.http", "Principal", "`CallerId`"),
        ("chassis.messaging", "printable", "`chassis.values.printable`"),
    ],
)
def test_a_former_name_is_there_and_names_its_successor(module: str, name: str, successor: str) -> None:
    with pytest.warns(DeprecationWarning, match=f"{module}.{name} is deprecated: use {successor}") as warned:
        assert getattr(importlib.import_module(module), name) is not None
    assert warned[0].filename == __file__


async def test_a_handler_may_use_its_transaction_as_the_session_that_it_was(transaction: Transaction) -> None:
    consumer = Consumer(contract_of("things"), Thing)

    @consumer.on(Noted)
    async def note(event: Noted, session: Transaction) -> None:
        thing = await session.locked_or_draft(Thing, event.subject)
        assert isinstance(session, AsyncSession)
        session.add(Note(subject=event.subject, word=event.word))
        await session.flush()
        if not session.has(thing):
            session.create(thing)
        emit(session, thing, Noted(subject=thing.id))

    with pytest.warns(DeprecationWarning, match="of a transaction is deprecated: use `transaction.session"):
        assert await deliver(transaction, consumer, Noted(subject=uuid7(), word="said")) == ["ok"]
    assert await transaction.scalar(select(Note.word)) == "said"


async def test_a_query_may_be_used_as_the_session_that_it_was(database: Database, sql: Sql) -> None:
    async with database.query("primary") as query:
        assert isinstance(query, Query)
        assert isinstance(query, AsyncSession)
        with pytest.warns(DeprecationWarning, match="`connection` of a query is deprecated: use `execute`"):
            await query.connection()  # type: ignore[attr-defined]


async def test_queries_and_transactions_are_instances_of_the_former_session(lone: Database) -> None:
    with pytest.warns(DeprecationWarning, match="Session is deprecated"):
        former = importlib.import_module("chassis.data").Session
    async with lone.query("primary") as query, lone.transaction("test") as transaction:
        assert [isinstance(each, former) for each in (query, transaction, AsyncSession())] == [True, True, False]


async def test_locked_or_new_gives_a_draft(transaction: Transaction) -> None:
    with pytest.warns(DeprecationWarning, match="use `locked_or_draft`"):
        thing = await transaction.locked_or_new(Thing, uuid7(), label="new")
    assert (thing.label, transaction.has(thing)) == ("new", False)


async def test_a_performer_may_override_settle_and_call_that_of_its_base_class(transaction: Transaction) -> None:
    with pytest.warns(DeprecationWarning, match="`settle` of Former is deprecated: use `apply_outcome`") as warned:

        class Former(Call):
            async def settle(self, attempt: Attempt, outcome: str, session: Transaction) -> None:
                await super().settle(attempt, outcome.upper(), session)

    assert warned[0].filename == __file__
    await Former().apply_outcome(attempt_at(uuid7()), "ok", transaction)
    assert [note.word for note in transaction.session.new] == ["OK"]


async def test_a_transaction_tells_which_rows_are_in_it(transaction: Transaction) -> None:
    created, note = make(transaction, "new"), Note(subject=uuid7(), word="said")
    transaction.session.add(note)
    with pytest.warns(DeprecationWarning, match="`in` of a transaction"):
        found = [row in transaction for row in (created, note, Thing(id=uuid7()), Note())]
    assert found == [True, True, False, False]


def test_record_is_a_verdict_of_its_own() -> None:
    assert [verdict.name for verdict in map(Verdict, ("record", "ignore"))] == ["RECORD", "IGNORE"]
