"""Code that reads without a lock, and then writes, loses no update."""

import asyncio
from contextlib import nullcontext
from dataclasses import dataclass, field

import pytest
from chassis_kit import Noted, Thing, contract_of, envelope, eventually, make
from chassis_requests import post
from pydantic import BaseModel, Field, SecretStr
from sqlalchemy import JSON, Column, ForeignKey, Table, TypeDecorator
from sqlalchemy.ext.associationproxy import association_proxy
from sqlalchemy.orm import DeclarativeBase, Mapped, mapped_column, relationship
from sqlalchemy.orm.exc import StaleDataError

from chassis.data import Database
from chassis.data.ids import uuid7
from chassis.http import CurrentTransaction, idempotent
from chassis.messaging import Consumer
from chassis.messaging.consuming.processing import Processor
from chassis.messaging.parked.retries import Retries

KEY = ("ann", 1)
BALANCE = "SELECT sum(cents) FROM purses"


class OtherBase(DeclarativeBase):
    pass


class Purse(OtherBase):
    __tablename__ = "purses"
    owner: Mapped[str] = mapped_column(primary_key=True)
    number: Mapped[int] = mapped_column(primary_key=True)
    balance: Mapped[int] = mapped_column("cents")


class Pocket(OtherBase):
    __table__ = Table("pockets", OtherBase.metadata, Column("number", ForeignKey("purses.number"), primary_key=True))
    purse = relationship(Purse, lazy="joined")
    balance = association_proxy("purse", "balance")


class PurseView(OtherBase):
    __tablename__ = "purse_view"
    number: Mapped[int] = mapped_column(primary_key=True)
    balance: Mapped[int] = mapped_column("cents")


class Style(BaseModel):
    colour: str


class StyleJson(TypeDecorator):
    impl, cache_ok = JSON, True

    def process_bind_param(self, value, _):
        return value and value.model_dump()

    def process_result_value(self, value, _):
        return value and Style(**value)


@dataclass
class Hint:
    text: str = field(default="", repr=False)


class Login(BaseModel):
    """Its `repr` shows none of its values."""

    password: SecretStr
    pin: str = Field(repr=False)
    hints: list[Hint]


class LoginArray(TypeDecorator):
    impl, cache_ok = JSON, True

    def process_bind_param(self, value, _):
        return [value.password.get_secret_value(), value.pin, value.hints[0].text]

    def process_result_value(self, value, _):
        return Login(password=value[0], pin=value[1], hints=[Hint(value[2])])


class Vault(OtherBase):
    __tablename__ = "vaults"
    number: Mapped[int] = mapped_column(primary_key=True)
    login: Mapped[Login] = mapped_column(LoginArray)


class Label(OtherBase):
    __tablename__ = "labels"
    number: Mapped[int] = mapped_column(primary_key=True)
    tags: Mapped[list[str] | None] = mapped_column(JSON)
    style: Mapped[Style | None] = mapped_column(StyleJson)


@pytest.fixture(autouse=True)
async def purses(lone_sql):
    await lone_sql.execute("""
        CREATE TABLE purses (owner text, number int, cents int, PRIMARY KEY (owner, number));
        CREATE TABLE vaults AS SELECT 1 AS number, CAST('["a", "b", "c"]' AS jsonb) AS login;
        CREATE TABLE labels (number int PRIMARY KEY, tags json, style json);
        INSERT INTO labels VALUES (1, '[]', '{"colour": "red"}'), (2, NULL, NULL);
        CREATE VIEW purse_view AS TABLE purses;
        CREATE VIEW pockets AS TABLE purses;
        INSERT INTO purses VALUES ('ann', 1, 0), ('ann', 2, 0)
    """)
    yield
    await lone_sql.execute("DROP TABLE purses, labels, vaults CASCADE")


@pytest.fixture
async def instances(lone_settings, serializable):
    two = [Database(lone_settings.model_copy(update={"pool_size": 5, "serializable": serializable})) for _ in "ab"]
    yield two
    for database in two:
        await database.close()


async def by_route(database, work):
    @idempotent
    async def endpoint(transaction: CurrentTransaction) -> None:
        await work(transaction)

    assert await post(database, endpoint, str(uuid7())) == [200]


async def by_handler(database, work):
    consumer = Consumer(contract_of("alone"), Thing)
    consumer.on(Noted)(lambda _, transaction: work(transaction))
    await Processor(consumer, database).process([envelope()])
    return consumer


@pytest.mark.parametrize("serializable", [False, None])
async def test_300_increments_by_routes_and_handlers_of_two_instances_all_count(instances, lone_sql):
    async def increment(transaction):
        (await transaction.session.get(Purse, KEY)).balance += 1

    async def client(number):
        for _ in range(30):
            consumer = await (by_route if number < 6 else by_handler)(instances[number % 2], increment)
        return consumer

    *_, consumer = await asyncio.gather(*map(client, range(10)))
    retries = Retries(consumer, instances[0])

    async def is_drained():  # a handler that waits long for a lock makes way for other subjects
        await retries.step()
        return not await lone_sql.fetchval("SELECT count(*) FROM parked")

    await eventually(is_drained, 120)
    assert await lone_sql.fetchval(BALANCE) == 300


@pytest.mark.parametrize(("model", "key"), [(Purse, KEY), (PurseView, 1), (Pocket, 1)])
@pytest.mark.parametrize("run", [by_route, by_handler])
async def test_the_retry_beats_a_writer_that_is_always_faster(lone, lone_sql, run, model, key):
    overtaken = []

    async def increment(transaction):
        purse = await transaction.session.get(model, key)
        free = "SELECT number FROM purses WHERE number = 1 FOR UPDATE SKIP LOCKED"
        overtaken.append(await lone_sql.execute(f"UPDATE purses SET cents = cents + 10 WHERE number = ({free})"))  # noqa: S608
        purse.balance += 1

    await run(lone, increment)
    assert (overtaken, await lone_sql.fetchval(BALANCE)) == (["UPDATE 1", "UPDATE 0"], 11)


@pytest.mark.parametrize("origin", ["updated", "inserted", "query"])
@pytest.mark.parametrize("overtaken", [True, False])
async def test_an_object_from_before_the_transaction_is_compared_too(lone, lone_sql, origin, overtaken):
    async with lone.query("primary") as query:
        purse = Purse(owner="bob", number=3, balance=0) if origin == "inserted" else await query.get(Purse, KEY)
    with pytest.raises(StaleDataError) if overtaken else nullcontext():
        async with lone.transaction("test") as transaction:
            transaction.session.add(purse)
            if origin != "query":
                purse.balance = True  # the server stores another value
                await transaction.session.commit()
            await lone_sql.execute("UPDATE purses SET cents = 10 WHERE $1", overtaken)
            purse.balance += 1


async def test_an_atomic_increment_is_no_conflict_whatever_else_has_changed(lone, lone_sql):
    async with lone.transaction("test") as transaction:
        id_ = make(transaction).id
    async with lone.transaction("test") as transaction:
        thing = await transaction.session.get(Thing, id_)
        await lone_sql.execute("UPDATE things SET label = 'theirs', partition = 1")
        thing.partition = Thing.partition + 1
    assert await lone_sql.fetchrow("SELECT label, partition FROM things") == ("theirs", 2)


async def test_an_atomic_increment_does_not_hide_a_change_of_another_column(lone, lone_sql):
    async with lone.transaction("test") as transaction:
        id_ = make(transaction).id
    with pytest.raises(StaleDataError):
        async with lone.transaction("test") as transaction:
            thing = await transaction.session.get(Thing, id_)
            await lone_sql.execute("UPDATE things SET label = 'theirs'")
            thing.partition = Thing.partition + 1
            await transaction.session.flush()
            thing.label += " and ours"


async def test_a_conflict_does_not_repeat_what_a_route_has_committed(lone, lone_sql):
    async def endpoint(transaction: CurrentTransaction) -> None:
        make(transaction)
        await transaction.session.commit()
        purse = await transaction.session.get(Purse, KEY)
        await lone_sql.execute("UPDATE purses SET cents = 5")
        purse.balance += 1

    assert (await post(lone, endpoint, ""), await lone_sql.fetchval("SELECT count(*) FROM things")) == ([409], 1)


@pytest.mark.parametrize("origin", ["read", "assigned", "inserted", "query"])
async def test_a_change_in_place_is_stored(lone, lone_sql, origin):
    async with lone.query("primary") as query:
        detached = await query.get(Label, 1)
    async with lone.transaction("test") as transaction:
        session = transaction.session
        if origin in ("read", "assigned"):
            label = await session.get(Label, 1 if origin == "read" else 2)
        else:
            session.add(label := detached if origin == "query" else Label(number=3))
        if origin in ("assigned", "inserted"):
            label.tags, label.style = [], Style(colour="red")
            await session.flush()
        label.tags.append("vip")
        label.style.colour = "blue"
    stored = await lone_sql.fetchrow(
        "SELECT tags ->> 0, style ->> 'colour' FROM labels WHERE number = $1", label.number
    )
    assert stored == ("vip", "blue")


@pytest.mark.parametrize("serializable", [False, None])
async def test_a_change_in_place_loses_no_concurrent_one(instances, lone_sql):
    async def tag(transaction):
        (await transaction.session.get(Label, 1)).tags.append("ours")
        free = "SELECT number FROM labels WHERE CAST(tags AS text) = '[]' FOR UPDATE SKIP LOCKED"
        await lone_sql.execute(f"""UPDATE labels SET tags = '["theirs"]' WHERE number = ({free})""")  # noqa: S608

    await by_route(instances[0], tag)
    assert await lone_sql.fetchrow("SELECT tags ->> 0, tags ->> 1 FROM labels WHERE number = 1") == ("theirs", "ours")


@pytest.mark.parametrize(
    ("change", "stored"),
    [
        (lambda login: setattr(login, "password", SecretStr("new")), '["new", "b", "c"]'),
        (lambda login: setattr(login, "pin", "new"), '["a", "new", "c"]'),
        (lambda login: setattr(login.hints[0], "text", "new"), '["a", "b", "new"]'),
    ],
)
async def test_a_change_that_repr_hides_is_stored(lone, lone_sql, change, stored):
    async with lone.transaction("test") as transaction:
        change((await transaction.session.get(Vault, 1)).login)

    assert await lone_sql.fetchval("SELECT CAST(login AS text) FROM vaults") == stored


async def test_a_concurrent_change_that_repr_hides_is_a_conflict(lone, lone_sql):
    async with lone.transaction("test", serializable=False) as transaction:
        vault = await transaction.session.get(Vault, 1)
        await lone_sql.execute("""UPDATE vaults SET login = '["theirs", "b", "c"]'""")
        vault.login = vault.login.model_copy(update={"pin": "ours"})
        with pytest.raises(StaleDataError):
            await transaction.session.flush()
        await transaction.session.rollback()
