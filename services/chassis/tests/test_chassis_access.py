"""A transaction behaves the same before and after its code asks for SQLAlchemy's session."""

import asyncio
from decimal import Decimal
from uuid import UUID

import pytest
from chassis_kit import Note, Noted, Sql, Thing, contract_of, envelope, make, round_trips
from sqlalchemy import Enum, Numeric, bindparam, event, literal, select, text, type_coerce
from sqlalchemy.exc import DBAPIError, IntegrityError, InvalidRequestError, PendingRollbackError
from sqlalchemy.orm import Session

from chassis.data import Changes, Database
from chassis.data.database import transient
from chassis.messaging import Consumer, emit
from chassis.messaging.consuming.processing import Processor

LABELS = "SELECT array_agg(label ORDER BY id) FROM things"


@pytest.fixture
async def id_(lone: Database) -> UUID:
    async with lone.transaction("test") as transaction:
        return make(transaction).id


async def test_a_handler_that_takes_changes_needs_no_session_and_three_statements(lone, lone_sql: Sql, id_):
    consumer, sessions = Consumer(contract_of("alone"), Thing), []
    lone.listeners.append(lambda transaction: sessions.append(transaction.rows.in_session))

    @consumer.on(Noted)
    async def label(event: Noted, changes: Changes) -> None:
        thing = await changes.locked(Thing, event.subject)
        thing.label = event.word
        emit(changes, thing, event)

    with round_trips() as statements:
        await Processor(consumer, lone).process([envelope(id_, "new")])
    assert (sessions, len(statements), await lone_sql.fetchval(LABELS)) == ([False], 3, ["new"])


@pytest.mark.parametrize("changed", ["before", "after"])
async def test_the_session_has_the_rows_that_were_locked_before(lone, lone_sql: Sql, id_, changed):
    async with lone.transaction("test") as transaction:
        thing = await transaction.locked(Thing, id_)
        thing.label = "new" if changed == "before" else ""
        assert await transaction.session.get(Thing, id_) is thing
        thing.label = "new"
    assert await lone_sql.fetchval(LABELS) == ["new"]


async def test_the_session_continues_the_same_transaction(lone, lone_sql: Sql):
    which = text("SELECT CAST(pg_current_xact_id() AS text)")
    async with lone.transaction("test") as transaction:
        [[before]] = await transaction.access.fetch(which, {})
        assert await transaction.scalar(which) == before
    assert await lone_sql.fetchval("SELECT pg_xact_status(CAST(CAST($1 AS text) AS xid8))", before) == "committed"


@pytest.mark.parametrize("with_session", [False, True])
async def test_an_error_rolls_back_what_both_have_written(lone, lone_sql: Sql, id_, with_session):
    async def fail() -> None:
        async with lone.transaction("test") as transaction:
            await transaction.access.fetch(text("UPDATE things SET label = 'new'"), {})
            if with_session:
                transaction.session.add(Note(subject=id_, word="new"))
                await transaction.session.flush()
            raise LookupError

    with pytest.raises(LookupError):
        await fail()
    assert (await lone_sql.fetchval(LABELS), await lone_sql.fetchval("SELECT count(*) FROM notes")) == ([""], 0)


async def test_a_change_that_a_rule_makes_is_written(lone, lone_sql: Sql, id_):
    async def rule(transaction, _):
        (await transaction.locked(Thing, id_)).label = "late"
        return {}

    async with lone.transaction("test") as transaction:
        await transaction.lock(Thing, [id_])
        transaction.check(rule)
    assert await lone_sql.fetchval(LABELS) == ["late"]


async def test_concurrent_first_statements_never_take_two_connections(lone, id_):
    await lone.engines["primary"].dispose()  # so that the first one has to wait for its connection
    async with lone.transaction("test") as transaction:
        locks = (transaction.locked(Thing, each) for each in (id_, UUID(int=1)))
        first, second = await asyncio.gather(*locks, return_exceptions=True)
        assert (first.id, type(second)) == (id_, InvalidRequestError)
        assert lone.engines["primary"].pool.checkedout() == 1


async def test_listeners_of_all_sessions_hear_of_every_transaction(lone, id_):
    heard = []

    def note(session: Session) -> None:
        heard.append(session)

    event.listen(Session, "after_commit", note)
    try:
        async with lone.command() as transaction:
            await transaction.lock(Thing, [id_])
    finally:
        event.remove(Session, "after_commit", note)
    assert len(heard) == 1
    assert transaction.position is not None


async def test_errors_of_the_server_are_sqlalchemys(lone, id_):
    with pytest.raises(IntegrityError) as raised:
        async with lone.transaction("test") as transaction:
            make(transaction, id_=id_)
    assert not transient(raised.value)


async def test_a_transaction_whose_connection_was_lost_does_not_go_on_with_another(lone, lone_sql: Sql, id_):
    async def go_on() -> None:
        async with lone.transaction("test") as transaction:
            [[pid]] = await transaction.access.fetch(text("SELECT pg_backend_pid()"), {})
            await lone_sql.execute("SELECT pg_terminate_backend($1, 5000)", pid)
            with pytest.raises(DBAPIError) as raised:
                await transaction.lock(Thing, [id_])
            assert transient(raised.value)
            make(transaction)

    with pytest.raises(PendingRollbackError):
        await go_on()
    assert await lone_sql.fetchval(LABELS) == [""]


@pytest.mark.parametrize(
    ("column", "expected"),
    [
        (type_coerce(text("CAST(1.5 AS float8)"), Numeric(3, 1)), Decimal("1.5")),
        (type_coerce(literal("a"), Enum("a", native_enum=False)), "a"),
        (literal(1).in_(bindparam("some", [1, 2], expanding=True)), True),
    ],
    ids=["numeric", "enum", "expanding"],
)
async def test_what_sqlalchemy_converts_is_left_to_it(lone, column, expected):
    async with lone.transaction("test") as transaction:
        [[value]] = await transaction.access.fetch(select(column), {})
        assert (value, type(value)) == (expected, type(expected))
