"""SQLAlchemy's usual recipes for tenants: nothing passes from one handler, command, timer or query to the next."""

import asyncio
from contextvars import ContextVar
from datetime import timedelta

import pytest
from chassis_calls import Ask, Call, leased
from chassis_kit import EMPTY, Noted, Thing, connected, contract_of, envelope, make
from chassis_requests import post
from fastapi import APIRouter, Request
from pydantic import SecretStr
from sqlalchemy import Engine, event, select, text
from sqlalchemy.exc import DBAPIError
from sqlalchemy.orm import Mapped, Session, mapped_column, with_loader_criteria

from chassis.data import Base, Database
from chassis.data.ids import uuid7
from chassis.effects import request
from chassis.effects.results import Result, Results
from chassis.http import CurrentChanges, CurrentQuery, ServiceRoute, idempotent
from chassis.messaging import Consumer
from chassis.messaging.consuming.processing import Processor
from chassis.runtime.contexts import in_own_context
from chassis.testing import call, deliver, fire
from chassis.testing.transactions import without_commits
from chassis.timers import Timer, Timers, schedule
from chassis.timers.table import StoredTimer

TENANT = ContextVar("tenant", default="")
ENTER = text("SELECT set_config('app.tenant', :tenant, true)")
SCHEMA = """
    DROP ROLE IF EXISTS leaks_app;
    CREATE ROLE leaks_app LOGIN PASSWORD 'test';
    CREATE TABLE leak_files AS SELECT unnest(ARRAY['a', 'b']) AS tenant;
    ALTER TABLE leak_files ENABLE ROW LEVEL SECURITY;
    CREATE POLICY own ON leak_files USING (tenant = current_setting('app.tenant', true));
    CREATE POLICY own ON things USING (label = current_setting('app.tenant'));
    CREATE FUNCTION enter(text) RETURNS text LANGUAGE sql AS $$ SELECT set_config('app.tenant', $1, false) $$;
    CREATE SCHEMA a CREATE TABLE leak_files (tenant text);
    CREATE SCHEMA b CREATE TABLE leak_files (tenant text);
    GRANT USAGE ON SCHEMA a, b TO leaks_app;
    GRANT ALL ON ALL TABLES IN SCHEMA public, a, b TO leaks_app;
    GRANT ALL ON ALL SEQUENCES IN SCHEMA public TO leaks_app
"""


class LeakFile(Base):
    __tablename__ = "leak_files"
    tenant: Mapped[str] = mapped_column(primary_key=True)


class Nudge(Timer, kind="nudge"):
    tenant: str


VISIBLE = select(LeakFile.tenant)


@pytest.fixture(scope="module")
async def owner_settings(database_address, create_database):
    settings = await create_database(database_address, "test_leaks")
    database = Database(settings)
    async with database.engines["primary"].begin() as connection:
        await connection.run_sync(StoredTimer.__table__.create)
    await database.close()
    async with connected(settings) as sql:
        await sql.execute(SCHEMA)
    return settings


@pytest.fixture
async def owner(owner_settings):
    async with connected(owner_settings) as sql:
        await sql.execute(f"{EMPTY} TRUNCATE timers; ALTER TABLE things DISABLE ROW LEVEL SECURITY")
        yield sql


@pytest.fixture
async def app(owner, owner_settings):
    database = Database(owner_settings.model_copy(update={"user": "leaks_app", "password": SecretStr("test")}))
    yield database
    await database.close()


@pytest.fixture
def listen(request):
    def listen(*listener):
        event.listen(*listener)
        request.addfinalizer(lambda: event.remove(*listener))

    return listen


def enter(*arguments):
    arguments[-1].execute(ENTER, {"tenant": TENANT.get()})


def consumer_of(work):
    consumer = Consumer(contract_of("alone"), Thing)
    consumer.on(Noted)(lambda noted, transaction: work(noted.word, transaction))
    return consumer


async def backlog(database, work, tenants):
    await Processor(consumer_of(work), database).process([envelope(word=tenant) for tenant in tenants])
    assert not await database.fetch(text("SELECT reason FROM parked"))


async def test_each_row_goes_into_the_schema_of_its_tenant(app, owner):
    async def work(tenant, transaction):
        await transaction.session.connection(execution_options={"schema_translate_map": {None: tenant}})
        transaction.session.add(LeakFile(tenant=tenant))
        await transaction.session.flush()
        transaction.session.expunge_all()
        (await transaction.session.get(LeakFile, tenant)).tenant += "!"

    await backlog(app, work, "ab")
    assert await owner.fetch("SELECT * FROM a.leak_files, b.leak_files") == [("a!", "b!")]


@pytest.mark.parametrize("where", ["production", "unit test"])
async def test_a_listener_begins_each_handler_with_its_own_tenant(app, owner, listen, where):
    await owner.execute("ALTER TABLE things ENABLE ROW LEVEL SECURITY")  # its policy fails without a tenant
    listen(Session, "after_begin", enter)
    seen = {}

    async def work(tenant, changes):
        if tenant != "-":
            TENANT.set(tenant)
        seen[tenant] = [*await changes.find(LeakFile, "ab")]

    if where == "production":
        await backlog(app, work, "ab-")
    else:
        async with without_commits(app) as database, database.transaction("test") as transaction:
            await deliver(transaction, consumer_of(work), *(Noted(subject=uuid7(), word=each) for each in "ab-"))
    assert seen == {"a": ["a"], "b": ["b"], "-": []}


@pytest.mark.parametrize(("target", "name"), [(Session, "after_begin"), (Engine, "begin")])
async def test_commands_share_no_transaction_that_has_a_listener(app, owner, listen, target, name):
    listen(target, name, enter)

    @idempotent
    async def endpoint(changes: CurrentChanges) -> None:
        await changes.find(LeakFile, "a")

    assert await post(app, endpoint, *"abc") == [200] * 3
    assert await owner.fetchval("SELECT count(DISTINCT CAST(xmin AS text)) FROM idempotency") == 3


async def test_concurrent_commands_read_as_their_own_tenants(app, listen):
    listen(Session, "after_begin", enter)

    @idempotent
    async def endpoint(request: Request, changes: CurrentChanges) -> None:
        TENANT.set(tenant := request.headers["idempotency-key"])
        assert [*await changes.find(LeakFile, "ab")] == [tenant]

    assert await post(app, endpoint, *"ab") == [200] * 2


@pytest.mark.parametrize(
    "sql", ["SET app.tenant = 'a'", "SELECT enter('a')", "CREATE TEMP TABLE leak_files AS SELECT 'a' AS tenant"]
)
@pytest.mark.parametrize("by", ["handler", "query", "driver", "fetch"])
async def test_a_connection_carries_nothing_to_its_next_use(app, by, sql):
    state = text("SELECT pg_backend_pid(), current_setting('enable_seqscan'), ARRAY(SELECT tenant FROM leak_files)")
    before = await app.fetch(state)
    if by == "handler":
        await backlog(app, lambda _, transaction: transaction.execute(text(sql)), "a")
    elif by == "fetch":
        await app.fetch(text(sql))
    else:
        async with app.query("primary") as query:
            await (query.execute(text(sql)) if by == "query" else (await query.driver()).execute(sql))
    assert await app.fetch(state) == before


async def test_each_read_of_a_query_has_the_current_tenant_also_after_an_error(app, listen):
    listen(Session, "after_begin", enter)
    router = APIRouter(route_class=ServiceRoute)

    @router.get("/")
    async def read(query: CurrentQuery) -> list[str]:
        TENANT.set("a")
        first = [*await query.scalars(VISIBLE)]
        with pytest.raises(DBAPIError):
            await query.execute(text("SELECT 1 / 0"))
        TENANT.set("b")
        return [*first, *await query.find(LeakFile, "ab"), (await query.get(LeakFile, "b")).tenant]

    async with app.query("api") as query:
        assert await in_own_context(read(query)) == [*"abb"]
    async with app.transaction("test") as transaction:
        assert (await in_own_context(call(transaction, router, "GET", "/", caller="ann"))).json == [*"abb"]


@pytest.mark.parametrize("has_setup", [True, False])
@pytest.mark.parametrize("hidden_by", ["policy", "criterion"])
async def test_the_timer_of_a_hidden_row_fires_with_its_tenant_or_stays(app, owner, listen, hidden_by, has_setup):
    async def setup(timer, _):
        TENANT.set(timer.tenant)

    def only_own(execution):
        if execution.is_select:
            execution.statement = execution.statement.options(with_loader_criteria(Thing, Thing.label == TENANT.get()))

    timers, fired = Timers(Thing, timeout_seconds=30, setup=setup if has_setup else None), []

    @timers.on(Nudge)
    async def nudge(_, thing, __):
        fired.append((thing.label, TENANT.get()))

    async with app.transaction("test") as transaction:
        for tenant in "ab":
            (thing := make(transaction)).label = tenant
            schedule(transaction, thing, Nudge(tenant=tenant), after=timedelta(0))
    if hidden_by == "policy":  # after the connection has read the catalog, as in a rollout
        await owner.execute("ALTER TABLE things ENABLE ROW LEVEL SECURITY")
        await owner.execute("ALTER POLICY own ON things USING (label = current_setting('app.tenant', true))")
        listen(Session, "after_begin", enter)
    else:
        listen(Session, "do_orm_execute", only_own)
    await timers.firing.step(app)
    failed = await owner.fetchval("SELECT count(*) FROM timers WHERE error LIKE '%choose its tenant%'")
    assert (sorted(fired), failed) == (([("a", "a"), ("b", "b")], 0) if has_setup else ([], 2))


async def test_a_unit_test_does_not_count_the_timer_of_a_deleted_row(app):
    timers = Timers(Thing)
    timers.on(Nudge)(lambda *_: asyncio.sleep(0))
    async with app.transaction("test") as transaction:
        for _ in "ab":
            schedule(transaction, thing := make(transaction), Nudge(tenant="a"), after=timedelta(0))
        await transaction.prepare()
        await transaction.session.delete(thing)
        assert await fire(transaction, timers, after=timedelta(0)) == ["nudge"]


async def test_each_outcome_locks_the_row_of_its_own_tenant(app, owner, listen):
    await owner.execute("ALTER TABLE things ENABLE ROW LEVEL SECURITY")
    listen(Session, "after_begin", enter)
    performer, tenants, seen = Call(), {uuid7(): tenant for tenant in "ab"}, []

    async def ask(id_):
        TENANT.set(tenants[id_])
        async with app.transaction("test") as transaction:
            request(transaction, transaction.create(Thing(id=id_, partition=0, label=TENANT.get())), Ask())

    async def apply_outcome(_, tenant, changes):
        TENANT.set(tenant)
        seen.extend([(tenant, row.label) for id_ in tenants if (row := await changes.locked(Thing, id_))])

    await asyncio.gather(*map(ask, tenants))
    performer.apply_outcome = apply_outcome
    results = [Result(attempt, tenants[attempt.aggregate_id]) for attempt in await leased(app, 2)]
    await Results(app, {Ask.kind: performer}, Thing).write_all(results)
    assert sorted(seen) == [("a", "a"), ("b", "b")]


async def test_a_cancellation_arrives_inside_the_context():
    seen = []

    async def wait():
        TENANT.set("a")
        try:
            await asyncio.Event().wait()
        finally:
            await asyncio.sleep(0)
            seen.append(TENANT.get())

    with pytest.raises(TimeoutError):
        async with asyncio.timeout(0):
            await in_own_context(wait())
    assert (seen, TENANT.get()) == (["a"], "")
