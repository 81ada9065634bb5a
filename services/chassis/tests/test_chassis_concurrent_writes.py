"""Whatever a transaction does between reading a row and writing it, no update is lost and no deletion counts twice."""

import asyncio
from contextlib import nullcontext
from random import Random

import pytest
from sqlalchemy import ForeignKey, text, update
from sqlalchemy.orm import DeclarativeBase, Mapped, mapped_column, relationship
from sqlalchemy.orm.exc import StaleDataError

from chassis.data import Database

SCHEMA = """
    CREATE TABLE accounts (id int PRIMARY KEY, balance int NOT NULL, touches int NOT NULL);
    CREATE TABLE coupons (id int PRIMARY KEY, account_id int NOT NULL, cents int NOT NULL);
    CREATE TABLE postings (id serial PRIMARY KEY, account_id int NOT NULL, kind text NOT NULL, cents int NOT NULL);
    CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS
        $$ BEGIN UPDATE accounts SET touches = touches + 1 WHERE id = NEW.account_id; RETURN NEW; END $$;
    CREATE TRIGGER touched AFTER INSERT ON postings FOR EACH ROW EXECUTE FUNCTION touch();
    INSERT INTO accounts SELECT generate_series(0, 2), 0, 0;
    INSERT INTO coupons SELECT n, n, 100 FROM generate_series(0, 2) AS n
"""
TOTALS = """
    SELECT (SELECT coalesce(sum(cents), 0) FROM postings WHERE kind = 'deposit'),
           (SELECT coalesce(sum(balance), 0) FROM accounts)
               + (SELECT coalesce(sum(cents), 0) FROM postings WHERE kind = 'payout'),
           (SELECT count(*) FROM coupons) + (SELECT count(*) FROM postings WHERE kind = 'coupon'),
           (SELECT count(*) FROM accounts) + (SELECT count(*) FROM postings WHERE kind = 'payout')
"""


class Model(DeclarativeBase):
    pass


class Coupon(Model):
    __tablename__ = "coupons"
    id: Mapped[int] = mapped_column(primary_key=True)
    account_id: Mapped[int] = mapped_column(ForeignKey("accounts.id"))
    cents: Mapped[int]


class Account(Model):
    __tablename__ = "accounts"
    id: Mapped[int] = mapped_column(primary_key=True)
    balance: Mapped[int]
    touches: Mapped[int]
    coupons: Mapped[list[Coupon]] = relationship(cascade="save-update, delete-orphan, delete", passive_deletes=True)


class Posting(Model):
    __tablename__ = "postings"
    id: Mapped[int] = mapped_column(primary_key=True)
    account_id: Mapped[int]
    kind: Mapped[str]
    cents: Mapped[int]


async def nothing(*_):
    pass


async def trigger(session, id_):
    session.add(Posting(account_id=id_, kind="note", cents=0))
    await session.flush()


async def sql_statement(session, id_):
    await session.execute(text("UPDATE accounts SET touches = touches + 1 WHERE id = :id"), {"id": id_})


async def orm_statement(session, id_):
    await session.execute(update(Account).where(Account.id == id_).values(touches=Account.touches + 1))


async def orm_deposit(session, id_):
    """SQLAlchemy repeats the addition on the object, whose value may be outdated."""
    if (await session.execute(update(Account).where(Account.id == id_).values(balance=Account.balance + 5))).rowcount:
        session.add(Posting(account_id=id_, kind="deposit", cents=5))


async def expression(session, id_):
    if account := await session.get(Account, id_):
        account.touches = Account.touches + 1
        await session.flush()


async def savepoint(session, id_):
    async with session.begin_nested():
        await trigger(session, id_)


async def deposit(session, id_, between):
    if account := await session.get(Account, id_):
        await between()
        account.balance += 1
        session.add(Posting(account_id=id_, kind="deposit", cents=1))


async def close(session, id_, between):
    if account := await session.get(Account, id_):
        await between()
        session.add(Posting(account_id=id_, kind="payout", cents=account.balance))
        await session.delete(account)


async def redeem(session, id_, between):
    if coupon := await session.get(Coupon, id_):
        await between()
        session.add(Posting(account_id=id_, kind="coupon", cents=coupon.cents))
        await session.delete(coupon)


async def redeem_as_orphan(session, id_, between):
    if (account := await session.get(Account, id_)) and (coupons := await session.run_sync(lambda _: account.coupons)):
        await between()
        session.add(Posting(account_id=id_, kind="coupon", cents=coupons.pop().cents))


BETWEEN = [nothing, trigger, sql_statement, orm_statement, orm_deposit, expression, savepoint]
REQUESTS = [deposit, close, redeem, redeem_as_orphan]


@pytest.fixture
async def bank(lone_settings, lone_sql):
    await lone_sql.execute(SCHEMA)
    database = Database(lone_settings.model_copy(update={"pool_size": 6}))
    yield database
    await database.close()
    await lone_sql.execute("DROP TABLE accounts, coupons, postings; DROP FUNCTION touch")


async def run(database, request, id_, steps, after_read=nothing):
    async with database.transaction("test") as transaction:

        async def between():
            await after_read()
            for step in steps:
                await step(transaction.session, id_)

        await request(transaction.session, id_, between)


async def assert_nothing_lost(sql):
    deposited, held, coupons, accounts = await sql.fetchrow(TOTALS)
    assert (held, coupons, accounts) == (deposited, 3, 3)


@pytest.mark.parametrize("step", BETWEEN)
@pytest.mark.parametrize(
    ("ours", "theirs"),
    [(deposit, deposit), (close, deposit), (close, close), (redeem, redeem), (redeem_as_orphan, redeem)],
)
async def test_a_request_that_is_overtaken_after_its_read_has_a_conflict(bank, lone_sql, ours, theirs, step):
    with pytest.raises(StaleDataError):
        await run(bank, ours, 0, [step], after_read=lambda: run(bank, theirs, 0, []))
    await assert_nothing_lost(lone_sql)


@pytest.mark.parametrize("request_", REQUESTS)
async def test_its_own_statements_and_triggers_are_no_conflict(bank, lone_sql, request_):
    await run(bank, request_, 0, BETWEEN)
    assert await lone_sql.fetchval("SELECT count(*) FROM postings WHERE kind <> 'note'") == 2
    await assert_nothing_lost(lone_sql)


@pytest.mark.parametrize("step", BETWEEN)
@pytest.mark.parametrize("overtaken", [True, False])
async def test_after_a_commit_only_another_transactions_change_is_a_conflict(bank, lone_sql, step, overtaken):
    with pytest.raises(StaleDataError) if overtaken else nullcontext():
        async with bank.transaction("test") as transaction:
            account = await transaction.session.get(Account, 0)
            await step(transaction.session, 0)
            account.balance += 1
            await transaction.session.commit()
            await lone_sql.execute("UPDATE accounts SET balance = balance + 1000 WHERE $1", overtaken)
            account.balance += 1


async def test_a_table_lock_makes_a_doubtful_write_a_conflict_that_the_retry_wins(bank, lone_sql):
    async def lock(session, _):
        await session.execute(text("LOCK TABLE accounts"))

    await bank.retrying()(run, bank, deposit, 0, [lock, orm_deposit])
    assert await lone_sql.fetchval("SELECT sum(balance) FROM accounts") == 6


@pytest.mark.parametrize("seed", [0, 1, *(pytest.param(seed, marks=pytest.mark.long) for seed in range(2, 30))])
async def test_random_concurrent_requests_lose_nothing(bank, lone_sql, seed):
    async def client(random):
        for turn in range(8):
            [request] = random.choices(REQUESTS, [8, turn // 4, 1, 1])
            id_, steps = random.randrange(3), random.choices(BETWEEN, k=random.randrange(3))
            await bank.retrying()(run, bank, request, id_, steps)

    await asyncio.gather(*(client(Random(6 * seed + number)) for number in range(6)))  # noqa: S311  no secret
    assert await lone_sql.fetchval("SELECT count(*) FROM postings WHERE kind = 'deposit'") > 5
    await assert_nothing_lost(lone_sql)
