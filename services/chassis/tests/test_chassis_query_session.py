"""A query behaves as a plain session does, and cannot be used after its block."""

import asyncio

import pytest
from sqlalchemy import Column, Integer, Table, Text, event, inspect, select, text
from sqlalchemy.exc import NoResultFound
from sqlalchemy.ext.asyncio import AsyncSession
from sqlalchemy.orm import (
    DeclarativeBase,
    Session,
    deferred,
    foreign,
    reconstructor,
    relationship,
    remote,
    selectinload,
    validates,
    with_loader_criteria,
)

from outside.waiting import until


def model(members=lambda _: {}):
    """A new model of the table `pets`."""
    base = type("Base", (DeclarativeBase,), {})
    columns = Column("id", Integer, primary_key=True), Column("kind", Text), Column("name", Text)
    table = Table("pets", base.metadata, *columns)
    return type("Pet", (base,), {"__table__": table, **members(table.c)})


Pet = model()
Animal = model(lambda columns: {"__mapper_args__": {"polymorphic_on": columns.kind}})
MODELS = {
    "plain": Pet,
    "validator": model(lambda _: {"check": validates("name")(lambda *given: given[-1].upper())}),
    "constructor": model(lambda _: {"__init__": lambda self, nickname: setattr(self, "name", nickname)}),
    "reconstructor": model(lambda _: {"loaded": reconstructor(lambda self: setattr(self, "awake", True))}),
    "deferred": model(lambda columns: {"name": deferred(columns.name)}),
    "renamed": model(lambda columns: {"nickname": columns.name}),
    "parent": Animal,
    **{kind: type(kind, (Animal,), {"__mapper_args__": {"polymorphic_identity": kind}}) for kind in ("cat", "dog")},
}


@pytest.fixture(autouse=True)
async def pets(lone_sql):
    await lone_sql.execute("CREATE TABLE pets AS SELECT 1 AS id, 'cat' AS kind, 'tom' AS name")
    yield
    await lone_sql.execute("DROP TABLE pets")


def described(row):
    if row is None:
        return None
    state = inspect(row)
    return type(row), state.persistent, state.modified, {**vars(row), "_sa_instance_state": None}


@pytest.mark.parametrize("name", MODELS)
async def test_get_returns_what_a_session_returns(lone, name):
    for key in (1, 2, (1,), {"id": 1}):
        async with lone.query("api") as query, AsyncSession(lone.engines["primary"]) as session:
            row = await query.get(MODELS[name], key)
            assert described(row) == described(await session.get(MODELS[name], key))
            assert row is await query.get(MODELS[name], key)
            assert row is None or row is await query.scalar(select(MODELS[name]))


@pytest.mark.parametrize("name", sorted(MODELS.keys() - {"dog", "deferred"}))
@pytest.mark.parametrize("key", [1, {"id": 1}])
async def test_a_repeated_get_reads_again(lone, lone_sql, name, key):
    async with lone.query("api") as query:
        row = await query.get(MODELS[name], key)
        await lone_sql.execute("UPDATE pets SET name = 'tim'")
        assert await query.get(MODELS[name], key) is row
        await lone_sql.execute("DELETE FROM pets")
        assert await query.get(MODELS[name], key) is None
        assert "tim" in vars(row).values()
        with pytest.raises(NoResultFound):
            await query.get_one(MODELS[name], key)


async def test_a_repeated_get_keeps_loaded_relationships(lone, lone_sql):
    pet = model(lambda c: {"kin": relationship("Pet", primaryjoin=c.kind == remote(foreign(c.kind)), viewonly=True)})
    async with lone.query("api") as query:
        row = await query.get(pet, 1, options=[selectinload(pet.kin)])
        await lone_sql.execute("UPDATE pets SET name = 'tim'")
        assert await query.get(pet, 1) is row
        assert (row.name, row.kin) == ("tim", [row])


async def test_get_applies_the_criteria_of_a_listener(lone):
    def hide(state):
        state.statement = state.statement.options(with_loader_criteria(Pet, Pet.name != "tom"))

    event.listen(Session, "do_orm_execute", hide)
    try:
        async with lone.query("api") as query:
            assert await query.get(Pet, 1) is None
    finally:
        event.remove(Session, "do_orm_execute", hide)


async def test_the_end_of_a_block_lets_reads_in_flight_finish_and_rejects_later_ones(lone):
    async with lone.query("api") as query:
        scalar = query.scalar
        reads = asyncio.gather(scalar(text("SELECT 1")), query.get(Pet, 2))
        await asyncio.sleep(0)
    assert await reads == [1, None]
    for read in (scalar(select(Pet)), query.get(Pet, 1), query.get_one(Pet, 1), query.find(Pet, [1]), query.driver()):
        with pytest.raises(RuntimeError, match="this query is closed"):
            await read
    await until(lambda: lone.engines["api"].pool.checkedout() == 0)
