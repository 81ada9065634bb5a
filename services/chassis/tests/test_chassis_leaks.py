"""SQLAlchemy's usual recipes for tenants: nothing passes from one handler, command, timer or query to the next."""

import asyncio
from contextlib import nullcontext, suppress
from contextvars import ContextVar
from datetime import timedelta
from random import Random

import pytest
from chassis_calls import Ask, Call, leased
from chassis_kit import EMPTY, Note, Noted, Thing, connected, contract_of, envelope, make
from chassis_requests import post
from fastapi import APIRouter, Request
from pydantic import SecretStr
from sqlalchemy import Engine, event, func, select, text
from sqlalchemy.exc import DBAPIError, NoResultFound
from sqlalchemy.orm import Mapped, Session, mapped_column, with_loader_criteria
from structlog.processors import add_log_level
from structlog.testing import capture_logs

from chassis.cron import Cron
from chassis.data import Base, Database, Every, HotRows
from chassis.data.ids import uuid7
from chassis.data.row_security import CONDITION
from chassis.effects import request
from chassis.effects.results import Result, Results
from chassis.http import CurrentChanges, CurrentQuery, ServiceRoute, idempotent
from chassis.messaging import Consumer
from chassis.messaging.consuming.processing import Processor
from chassis.runtime.contexts import in_own_context
from chassis.telemetry.logging import _complete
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
        await Processor(consumer_of(work), app).process([envelope(word=tenant) for tenant in "ab-"])
        assert "there is no tenant" in await owner.fetchval("SELECT string_agg(reason, '') FROM parked")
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


BATCHES = """
    CREATE OR REPLACE PROCEDURE in_batches(INOUT seen text[] DEFAULT '{}') LANGUAGE plpgsql AS $$ BEGIN
        FOR batch IN 1..2 LOOP
            INSERT INTO a.leak_files VALUES ('batch');
            seen := seen || ARRAY(SELECT tenant FROM public.leak_files) || current_setting('lock_timeout');
            COMMIT;
        END LOOP;
    END $$;
    CREATE OR REPLACE FUNCTION enter_locally(text) RETURNS text RETURN set_config('app.tenant', $1, true);
    TRUNCATE a.leak_files
"""
SETTING_A_TENANT = {
    "a literal name": lambda tenant: ENTER.bindparams(tenant=tenant),
    "a bound name": lambda tenant: select(func.set_config("app.tenant", tenant, True)),  # noqa: FBT003  SQL's argument
    "SET LOCAL": lambda tenant: text(f"""SET LOCAL "app"."tenant" = '{tenant}'"""),
    "a function": lambda tenant: select(func.enter_locally(tenant)),
}


@pytest.mark.parametrize("setting", SETTING_A_TENANT.values(), ids=SETTING_A_TENANT)
async def test_a_procedure_that_commits_has_its_tenant_in_each_batch(app, owner, listen, setting):
    def enter_if_known(_session, _transaction, connection):
        if tenant := TENANT.get():
            connection.execute(setting(tenant))
            connection.execute(text("SET LOCAL lock_timeout = '7s'"))

    await owner.execute(BATCHES)
    listen(Session, "after_begin", enter_if_known)
    try:
        for tenant in "ab":
            TENANT.set(tenant)
            assert await app.fetch(text("CALL in_batches()")) == [([tenant, "7s"] * 2,)]
        assert await owner.fetchval("SELECT count(*) FROM a.leak_files") == 4
    finally:
        await owner.execute("TRUNCATE a.leak_files")
    TENANT.set("")
    assert not any(await asyncio.gather(*(app.fetch(VISIBLE) for _ in range(12))))


async def test_a_procedure_that_commits_has_a_setting_whose_name_is_composed(app, owner, listen):
    await owner.execute(
        "CREATE OR REPLACE FUNCTION set_context(text, text) RETURNS text RETURN set_config('context.' || $1, $2, true)"
    )
    listen(Session, "after_begin", lambda *arguments: arguments[-1].execute(select(func.set_context("region", "eu"))))

    with pytest.raises(DBAPIError, match="in eu"):
        await app.fetch(text("DO $$ BEGIN COMMIT; RAISE 'in %', current_setting('context.region'); END $$"))


async def test_a_procedure_that_commits_keeps_the_role_of_a_listener(owner, owner_settings, listen):
    listen(Session, "after_begin", lambda *arguments: arguments[-1].execute(text("SET LOCAL ROLE leaks_app")))
    database = Database(owner_settings)
    try:
        with pytest.raises(DBAPIError, match="as leaks_app"):
            await database.fetch(text("DO $$ BEGIN COMMIT; RAISE 'as %', current_user; END $$"))
        assert await database.upkeep.fetch(text("SELECT current_user = session_user")) == [(True,)]
    finally:
        await database.close()


async def test_a_table_that_fetch_creates_from_a_query_has_the_tenants_rows(app, owner, listen):
    await owner.execute("GRANT CREATE ON SCHEMA b TO leaks_app")
    listen(Session, "after_begin", enter)
    TENANT.set("a")
    await app.fetch(text("CREATE TABLE b.copied AS\nSELECT * FROM leak_files"))
    assert await owner.fetch("SELECT * FROM b.copied") == [("a",)]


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


async def found(rows):
    return [*await rows]


async def each(read, ids):
    return [id_ for id_ in ids if await read(Thing, id_)]


async def column(rows):
    return [id_ for (id_,) in await rows]


async def get_one(query, id_):
    with suppress(NoResultFound):
        return await query.get_one(Thing, id_)


async def hot_rows(transaction, ids):
    return [*(await HotRows(Thing).lock(transaction, ids))[0]]


async def locked_together(transaction, ids):
    await transaction.lock(Thing, ids)
    return await each(transaction.locked, ids)


async def drafts(transaction, ids):
    return [id_ for id_ in ids if transaction.has(await transaction.locked_or_draft(Thing, id_))]


IDS = select(Thing.id)
SHARED_READS = {
    "find": lambda reader, ids: found(reader.find(Thing, ids)),
    "execute": lambda reader, _: column(reader.execute(IDS)),
    "scalars": lambda reader, _: found(reader.scalars(IDS)),
    "scalar": lambda reader, ids: each(lambda _, id_: reader.scalar(IDS.where(Thing.id == id_)), ids),
}
READS = {
    **{("transaction", name): read for name, read in SHARED_READS.items()},
    ("transaction", "locked"): lambda transaction, ids: each(transaction.locked, ids),
    ("transaction", "lock"): locked_together,
    ("transaction", "locked_or_draft"): drafts,
    ("transaction", "session"): lambda transaction, ids: each(transaction.session.get, ids),
    ("transaction", "HotRows"): hot_rows,
    **{("query", name): read for name, read in SHARED_READS.items()},
    ("query", "get"): lambda query, ids: each(query.get, ids),
    ("query", "get_one"): lambda query, ids: each(lambda _, id_: get_one(query, id_), ids),
    ("query", "exec"): lambda query, _: column(query.exec(IDS)),
    ("database", "fetch"): lambda database, _: column(database.fetch(IDS)),
    ("database", "poll"): lambda database, _: column(database.poll(IDS)),
}


def own_things(execution):
    if execution.is_select and Thing.__mapper__ in execution.all_mappers:
        execution.statement = execution.statement.options(with_loader_criteria(Thing, Thing.label == TENANT.get()))


async def hide_things(owner, listen, by="policy"):
    if by == "criterion":
        return listen(Session, "do_orm_execute", own_things)
    listen(Session, "after_begin", enter)
    return await owner.execute("""
        ALTER TABLE things ENABLE ROW LEVEL SECURITY;
        ALTER POLICY own ON things USING (label = current_setting('app.tenant', true))""")


@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("hidden_by", ["policy", "criterion"])
async def test_every_way_to_read_sees_exactly_its_tenants_rows(app, owner, listen, hidden_by, seed):
    random = Random(seed)  # noqa: S311  no secret
    tenants = {uuid7(): random.choice("abc") for _ in range(8)}
    await owner.executemany("INSERT INTO things VALUES ($1, 0, 0, $2)", tenants.items())
    await hide_things(owner, listen, hidden_by)
    openers = {"transaction": lambda: app.transaction("test"), "query": lambda: app.query("api")}

    async def read(tenant, kind, names):
        TENANT.set(tenant)
        own = [id_ for id_ in tenants if tenants[id_] == tenant]
        async with openers.get(kind, lambda: nullcontext(app))() as reader:
            for name in names:  # a read may find what an earlier one has left in the session
                assert sorted(await READS[kind, name](reader, [*tenants])) == own, (kind, name)

    for kind in ("transaction", "query", "database"):
        names = [name for of, name in READS if of == kind]
        for tenant in "abc":
            await in_own_context(read(tenant, kind, random.sample(names, len(names))))


@pytest.fixture
async def all_rows_policy(owner):
    yield lambda: owner.execute(f"CREATE POLICY all_rows ON things USING ({CONDITION})")
    await owner.execute("DROP POLICY IF EXISTS all_rows ON things")


@pytest.mark.parametrize("has_policy", [True, False])
async def test_a_timer_is_dropped_only_if_no_tenant_has_its_row(app, owner, listen, all_rows_policy, has_policy):
    async def setup(timer, _):
        TENANT.set(timer.tenant)

    timers = Timers(Thing, timeout_seconds=30, setup=setup)
    timers.on(Nudge)(lambda *_: asyncio.sleep(0))
    async with app.transaction("test") as transaction:
        for label in ("of another tenant", "deleted"):
            (thing := make(transaction)).label = label
            schedule(transaction, thing, Nudge(tenant="a"), after=timedelta(0))
    await owner.execute("DELETE FROM things WHERE label = 'deleted'")
    await hide_things(owner, listen)
    if has_policy:
        await all_rows_policy()
    await timers.firing.step(app)
    errors = [error for (error,) in await owner.fetch("SELECT error FROM timers")]
    assert ["CREATE POLICY all_rows" in error for error in errors] == ([False] if has_policy else [True, True])


@pytest.mark.parametrize("part", ["cron", "every", "every with a query"])
@pytest.mark.parametrize(("choice", "seen"), [("none", 0), ("a", 1), ("all", 2)])
async def test_a_job_covers_all_tenants_or_one_or_fails(app, owner, listen, all_rows_policy, part, choice, seen):
    await owner.execute("INSERT INTO things SELECT gen_random_uuid(), 0, 0, unnest(ARRAY['a', 'b'])")
    await hide_things(owner, listen)
    await all_rows_policy()
    name, counts = str(uuid7()), []

    async def bill(_, reader):
        TENANT.set("a" if choice == "a" else "")
        if choice == "all":
            await reader.cover_all_tenants()
        counts.append(len([*await reader.scalars(IDS)]))

    async def periodic(database):
        is_query = "query" in part and choice != "all"
        async with database.query("primary") if is_query else database.transaction("test") as reader:
            await bill(None, reader)

    (cron := Cron()).job(name, "@daily", missed="latest")(bill)
    job = cron.firing.jobs[f"cron:{name}"].run_now if part == "cron" else Every(1, periodic, name)._call
    with nullcontext() if seen else pytest.raises(ValueError, match=r"hides rows of things: .*cover_all_tenants"):
        await in_own_context(job(app))
    assert sum(counts) == seen


BY_SETTING = "USING (label = current_setting('app.tenant', true))"
POLICIES = {  # a table's policies, and whether they need a tenant
    "setting": ([BY_SETTING], True),
    "function": (["USING (label = tenant_of_setting())"], True),
    "public rows": ([BY_SETTING, "USING (partition = 1)"], True),
    "all rows": ([BY_SETTING, f"TO leaks_app USING ({CONDITION})"], True),
    "restrictive": ([f"AS RESTRICTIVE {BY_SETTING}", "USING (true)"], True),
    "role": (["USING (label = current_user)"], False),
    "setting or role": (["USING (label = coalesce(current_setting('app.tenant', true), current_user))"], False),
    "worker's role": ([BY_SETTING, "TO leaks_app USING (partition >= 0)"], False),
    "another role": ([f"TO pg_monitor {BY_SETTING}", "USING (partition >= 0)"], False),
    "all may read": ([BY_SETTING, "FOR SELECT USING (true)"], False),
    "opaque function": (["USING (label = tenant_of_function())"], False),
}


@pytest.mark.parametrize("policies", POLICIES)
async def test_a_handler_without_a_tenant_fails_if_the_policies_need_one(app, owner, listen, policies):
    clauses, needs_tenant = POLICIES[policies]
    listen(Session, "after_begin", enter)
    await owner.execute(f"""
        CREATE FUNCTION tenant_of_setting() RETURNS text LANGUAGE plpgsql AS
            $$ BEGIN RETURN current_setting('app.tenant', true); END $$;
        CREATE FUNCTION tenant_of_function() RETURNS text RETURN tenant_of_setting();
        CREATE TABLE secured AS TABLE things; GRANT ALL ON secured TO leaks_app;
        ALTER TABLE secured ENABLE ROW LEVEL SECURITY;
        {"".join(f"CREATE POLICY p{n} ON secured {clause};" for n, clause in enumerate(clauses))}""")

    async def work(tenant, transaction):
        TENANT.set(tenant)
        await transaction.execute(text("TABLE secured"))
        transaction.session.add(Note(subject=uuid7(), word=tenant))

    await Processor(consumer_of(work), app).process([envelope(word=tenant) for tenant in ("", "a")])
    await owner.execute("DROP TABLE secured; DROP FUNCTION tenant_of_function, tenant_of_setting")
    handled = [word for (word,) in await owner.fetch("SELECT word FROM notes ORDER BY id")]
    assert handled == (["a"] if needs_tenant else ["", "a"])


async def test_covering_all_tenants_is_rejected_without_the_policy_of_a_table_that_is_used(app, owner, listen):
    await hide_things(owner, listen)
    with pytest.raises(ValueError, match=r"hides rows of things: in a migration, CREATE POLICY all_rows ON things"):
        async with app.transaction("test") as transaction:
            await transaction.cover_all_tenants()
            await transaction.scalars(IDS)
            transaction.session.add(Note(subject=uuid7(), word="billed nobody"))
    assert not await owner.fetch("TABLE notes")


async def test_a_job_may_take_one_tenant_after_the_other(app, owner, listen):
    await owner.execute("INSERT INTO things SELECT gen_random_uuid(), 0, 0, unnest(ARRAY['a', 'b'])")
    await hide_things(owner, listen)

    @(cron := Cron()).job("bill", "@daily", missed="latest")
    async def bill(_, transaction):
        for tenant in "ab":
            TENANT.set(tenant)
            await transaction.execute(text("UPDATE things SET version = version + 1"))
            await transaction.session.commit()
        TENANT.set("")
        await transaction.execute(text("SELECT 1"))

    await in_own_context(cron.firing.jobs["cron:bill"].run_now(app))
    assert await owner.fetch("SELECT version FROM things") == [(1,), (1,)]


async def test_a_timer_stays_if_its_row_is_in_another_tenants_schema(app, owner):
    timers = Timers(Thing, timeout_seconds=30)
    timers.on(Nudge)(lambda *_: asyncio.sleep(0))
    async with app.transaction("test") as transaction:
        schedule(transaction, make(transaction), Nudge(tenant="a"), after=timedelta(0))
    await owner.execute("CREATE TABLE b.things AS TABLE things; GRANT ALL ON b.things TO leaks_app; DELETE FROM things")
    await timers.firing.step(app)
    await owner.execute("DROP TABLE b.things")
    assert "choose its tenant" in await owner.fetchval("SELECT error FROM timers")


async def test_a_secured_row_that_a_statement_has_inserted_and_changed_is_no_conflict(
    app, owner, listen, all_rows_policy
):
    await hide_things(owner, listen)
    await all_rows_policy()
    async with app.transaction("test") as transaction:
        await transaction.execute(text("INSERT INTO things VALUES (gen_random_uuid(), 0, 0, '')"))
        thing = await transaction.scalar(select(Thing))
        await transaction.execute(text("UPDATE things SET partition = 1"))
        thing.partition = 2
    assert await owner.fetchval("SELECT partition FROM things") == 2


def by_cursor(connection, _):
    connection.cursor().execute("SELECT set_config($1, 'a', false)", ("app.tenant",))


def by_driver(sql):
    return lambda connection, _: connection.run_async(lambda driver: driver.execute(sql))


@pytest.mark.parametrize(
    "listener",
    [
        by_cursor,
        by_driver("SET app.tenant = 'a'"),
        by_driver("SELECT enter('a')"),
        by_driver("CREATE TEMP TABLE leak_files AS SELECT 'a' AS tenant"),
    ],
    ids=["cursor", "SET", "function", "temporary table"],
)
async def test_a_reset_returns_to_the_state_after_the_listeners_of_connect(app, listen, listener):
    listen(app.engines["api"].sync_engine, "connect", listener)
    listen(Engine, "checkout", lambda connection, *_: by_driver("SET work_mem = '5MB'")(connection, None))
    for _ in "123":
        async with app.query("api") as query:
            assert [*await query.scalars(VISIBLE)] == ["a"]
            await query.execute(text("SELECT enter('b')"))
            assert "work_mem" not in ((await query.driver()).restore_sql or "")


async def test_a_reset_releases_advisory_locks(app, owner):
    await app.fetch(text("SELECT pg_advisory_lock(1)"))
    await app.fetch(text("SELECT 1"))
    assert await owner.fetchval("SELECT pg_try_advisory_lock(1)")


@pytest.mark.parametrize(
    "sql",
    [
        "INSERT INTO notes (subject, word) VALUES (NULL, :word)",
        "INSERT INTO notes (subject, word, once) SELECT gen_random_uuid(), '', :word FROM generate_series(1, 2)",
    ],
    ids=["NOT NULL", "UNIQUE"],
)
async def test_the_values_of_a_rejected_row_reach_neither_the_log_nor_the_timers_error(app, owner, sql):
    timers = Timers(Thing, timeout_seconds=30)
    timers.on(Nudge)(lambda _, __, transaction: transaction.execute(text(sql), {"word": "Ann (Smith).\nof Smithfield"}))
    async with app.transaction("test") as transaction:
        schedule(transaction, make(transaction), Nudge(tenant="a"), after=timedelta(0))
    with capture_logs([add_log_level, _complete]) as lines:
        await timers.firing.step(app)
    said = str([lines, await owner.fetchval("SELECT error FROM timers")])
    assert ("(***)." in said, "ViolationError" in said, "Smith" in said) == (True, True, False)
