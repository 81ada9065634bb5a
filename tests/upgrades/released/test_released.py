"""What the released versions have stored opens with today's code, whole, and what was half-way comes to its end."""

import asyncio
import json
import os
import shutil
import subprocess
from collections.abc import Iterator
from functools import partial
from pathlib import Path

import pytest
from aiohttp import ClientSession

from faults.byhand import ByHand
from faults.load import Load
from outside.meters import Meters
from outside.recording import RecordingShop
from outside.release import Release
from outside.shop import Shop
from outside.waiting import eventually
from quicksand.base.checkout import PYTHON
from quicksand.clients.database import LATER_SUBSCRIPTIONS
from quicksand.clients.tokens import Tokens
from quicksand.dev.stacks import lock_stack
from quicksand.runtimes.native import NativeStack, StackError, free_base, services
from released import asynchronous
from released.dump import ALL_ERASED, STORES
from released.orders import DATABASES, ENDS, until
from released.restore import restore, send
from repo_tools.compatibility.release import RELEASES

pytestmark = pytest.mark.slow

RELEASED = sorted((path for path in Path(__file__).parent.iterdir() if path.name.isdigit()), key=lambda p: int(p.name))
WAIT_SECONDS = 60
# Everything but the days' partitions, and the sequence of columns, which no statement relies on.
SCHEMA = """
    WITH ours AS (SELECT * FROM pg_class WHERE relnamespace = 'public'::regnamespace AND relkind IN ('r', 'p', 'S', 'v')
                  AND relname !~ '_[0-9]{8}')
    SELECT 'column', attrelid::regclass::text, attname, format_type(atttypid, atttypmod), attnotnull, attidentity,
           attgenerated, pg_get_expr(adbin, adrelid)
    FROM pg_attribute JOIN ours ON ours.oid = attrelid LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
    WHERE attnum > 0 AND NOT attisdropped AND ours.relkind <> 'S'
    UNION ALL
    SELECT 'relation', relname, '', relkind::text, true, '', '', concat_ws(' ', pg_get_userbyid(relowner),
           array(SELECT unnest(relacl)::text ORDER BY 1), reloptions, pg_get_partkeydef(oid)) FROM ours
    UNION ALL
    SELECT 'index', indrelid::regclass::text, '', '', true, '', '', pg_get_indexdef(indexrelid)
    FROM pg_index JOIN ours ON ours.oid = indrelid
    UNION ALL
    SELECT 'constraint', conrelid::regclass::text, conname, '', true, '', '', pg_get_constraintdef(pg_constraint.oid)
    FROM pg_constraint JOIN ours ON ours.oid = conrelid
    UNION ALL
    SELECT 'trigger', tgrelid::regclass::text, tgname, '', true, '', '', pg_get_triggerdef(oid)
    FROM pg_trigger WHERE NOT tgisinternal
    UNION ALL
    SELECT 'function', '', proname, pg_get_userbyid(proowner), true, '', '',
           concat_ws(' ', array(SELECT unnest(proacl)::text ORDER BY 1), pg_get_functiondef(oid))
    FROM pg_proc WHERE pronamespace = 'public'::regnamespace
"""


@pytest.fixture(scope="module")
def own_stack() -> Iterator[NativeStack]:
    """One that may lose what it has stored."""
    stack = NativeStack(f"{os.environ.get('TEST_STACK', 'tests')}-released")
    with lock_stack(stack, "TEST_STACK"):
        if not stack.running:
            stack = NativeStack(stack.name, base_port=free_base())
        stack.up(replicas=1, patroni=False)
        yield stack
        if "KEEP_STACK" not in os.environ:
            stack.down(volumes=True)


@pytest.fixture(scope="module")
def new(own_stack: NativeStack) -> dict[str, set[str]]:
    """The schemas of new databases."""
    return schemas(own_stack)


def schemas(stack: NativeStack) -> dict[str, set[str]]:
    return {name: set(stack.sql(SCHEMA, name).splitlines()) for name in DATABASES.values()}


@pytest.mark.parametrize("directory", RELEASED, ids=lambda path: path.name)
async def test_what_a_released_version_has_stored_opens_and_comes_to_its_end(
    own_stack: NativeStack, new: dict[str, set[str]], directory: Path, session: ClientSession
) -> None:
    restore(own_stack, directory)
    await send(own_stack, directory)

    own_stack.up(replicas=1, patroni=False)

    for name, schema in schemas(own_stack).items():
        assert schema == new[name], name
    if directory.name == "10":  # release 1.5
        assert own_stack.sql(LATER_SUBSCRIPTIONS, "notifications").split("|")[0] == "payment.externally_refunded.v1"
    assert "replayed" in command(own_stack, "chassis", "parked", "replay", "payment")
    requests = json.loads((directory / "requests.json").read_text())
    shop = Shop(session, own_stack.url("edge"), Tokens.load(own_stack.name))
    await until_order_accepts(own_stack, session)
    for asked in requests.values():
        key = {"Idempotency-Key": asked["key"]}
        answer = await shop.ask("POST", "/orders", customer=asked["customer"], body=asked["body"], headers=key)
        assert (answer.status, answer.json()["id"]) == (202, asked["id"]), "a request that is repeated"
    expected = ENDS
    if "authenticating" in requests:
        asynchronous.confirm_at_the_bank(own_stack, "authenticating")
        expected = ENDS | asynchronous.ENDS
    until(own_stack, "order", ALL_ERASED)
    erased = own_stack.sql("SELECT customer FROM payments WHERE email = '[erased]' ORDER BY 1", "payments").split()
    assert erased == (["paid", "refunded"] if int(directory.name) >= 7 else [])
    command(own_stack, "quicksand.verify", "--wait", str(WAIT_SECONDS), "--stack", own_stack.name)
    ends = own_stack.sql("SELECT customer, status, reason FROM orders", "orders").split()
    assert set(ends) == expected


@pytest.mark.long
async def test_the_last_release_serves_while_its_databases_are_migrated(
    own_stack: NativeStack, session: ClientSession, tmp_path: Path
) -> None:
    release = Release(tmp_path, RELEASES[-1].commit)
    restore(own_stack, RELEASED[0])
    await send(own_stack, RELEASED[0])
    instances = []
    for name in DATABASES:
        release.migrate(own_stack, name)
        variables = release.variables(own_stack, name) | {"PYTHONPATH": release.code("chassis", name)}
        instances.append(ByHand(own_stack, name, variables=variables))
    for name in STORES:
        own_stack.start(name)
    shop = RecordingShop(session, own_stack.url("edge"), Tokens.load(own_stack.name))
    load = Load(shop, tmp_path / "told.jsonl", ["migrating"], "seed")

    async def more_orders() -> None:
        wanted = len(load.accepted) + 20
        await eventually(lambda: asyncio.sleep(0, len(load.accepted) >= wanted), bool)

    try:
        await asyncio.gather(*(instance.start() for instance in instances))
        await until_order_accepts(own_stack, session)
        await shop.stock_up(100_000, sku="migrating")
        async with load.closed_loop(8), asyncio.TaskGroup() as group:
            group.create_task(load.run(100_000, 20, {"tok_ok": 1}))
            await more_orders()
            for name in DATABASES:
                job = partial(services.migrate, own_stack.layout, own_stack.plan, name, "--while-serving")
                assert await asyncio.to_thread(job) == ""
            await more_orders()
            load.stop()
        assert set(load.answers) == {202}, load.failures
        command(own_stack, "chassis", "parked", "replay", "payment")
        command(own_stack, "quicksand.verify", "--wait", str(WAIT_SECONDS), "--stack", own_stack.name)
    finally:
        await asyncio.gather(*(instance.stop() for instance in instances))


@pytest.mark.parametrize(
    "missing",
    [
        pytest.param("COPY public.orders", marks=pytest.mark.long),
        pytest.param("ALTER TABLE ONLY public.suspects", marks=pytest.mark.long),
        "GRANT SELECT ON TABLE",
    ],
)
def test_a_dump_that_was_cut_off_is_refused(own_stack: NativeStack, tmp_path: Path, missing: str) -> None:
    """By the job that migrates: psql takes it without a word."""
    directory = tmp_path / "dump"
    shutil.copytree(RELEASED[-1], directory)
    dump = directory / "orders.sql"
    whole = dump.read_text()
    dump.write_text(whole[: whole.index(missing)])
    restore(own_stack, directory)
    with pytest.raises(StackError, match=r"the database of 'order' is a part of one, .*: nothing was changed"):
        services.migrate(own_stack.layout, own_stack.plan, "order")


async def until_order_accepts(stack: NativeStack, session: ClientSession) -> None:
    """Each dump has an old unpublished event. Order sheds load until it is published, and the outbox sampled again."""
    unpublished = partial(stack.sql, "SELECT id FROM outbox WHERE published_at IS NULL", "orders")
    await eventually(lambda: asyncio.to_thread(unpublished), lambda ids: not ids)
    backlog = partial(Meters(stack, session).total, "order", "outbox_backlog_age_seconds")
    await eventually(backlog, lambda seconds: seconds == 0)


def command(stack: NativeStack, module: str, *words: str) -> str:
    kept = {name: os.environ[name] for name in ("PATH", "QUICKSAND_STATE") if name in os.environ}
    environment = kept | stack.variables("payment")
    done = subprocess.run([PYTHON, "-m", module, *words], env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout
