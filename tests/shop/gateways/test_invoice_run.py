"""A batch of charges against the simulator's rate limit.

Run as a program, this file is payment's effect runner, as its `app.py` composes it.
"""

import asyncio
import re
import runpy
import sys
from contextlib import AsyncExitStack, asynccontextmanager
from datetime import UTC, datetime, timedelta
from functools import partial
from io import BytesIO
from pathlib import Path

import aiohttp
import pytest
import uvloop
from sqlalchemy import text

from chassis.data import Cause, Database
from chassis.effects import Effects
from chassis.service import Clients
from chassis.testing import uuid7
from chassis.testing.databases import as_owner, settings_at
from outside.waiting import eventually
from payment.events import OrderPlaced
from payment.mapping import to_request
from provider.testing import RunningProvider
from quicksand.system.composition import Secrets
from quicksand_payment.core.handlers import handle_request
from quicksand_payment.models import Payment
from simulator.testing import environment

pytestmark = pytest.mark.long

LIMIT_PER_SECOND = 20
BATCH = 100
CAPTURED = "SELECT count(*) FROM payments WHERE status = 'captured'"
RELEASED = Path(__file__).parents[2] / "upgrades/released/7/payments.sql"


async def place(database, count):
    card = {"total_cents": 1200, "currency": "EUR", "payment_token": "tok_ok", "email": "c@shop.example"}
    expires_at = datetime.now(UTC) + timedelta(days=1)
    for _ in range(count // BATCH):
        orders = [
            OrderPlaced(subject=uuid7(), customer=str(uuid7()), expires_at=expires_at, **card) for _ in range(BATCH)
        ]
        async with database.transaction("consumer", Cause(uuid7(), uuid7(), 0)) as transaction:
            await transaction.lock(Payment, [order.subject for order in orders])
            for order in orders:
                await handle_request(to_request(order), transaction)


async def serve(orders):
    app = runpy.run_module("payment.app")
    [effects] = [part for part in app["service"].parts if isinstance(part, Effects)]
    [clients] = [part for part in app["service"].parts if isinstance(part, Clients)]
    async with clients.clients[0]:
        await asyncio.gather(effects.run(), place(app["service"].shared.get(Database), orders))


@pytest.fixture
async def payments(database_of):
    database = await database_of("payment")
    yield database
    await database.close()


@pytest.fixture
async def provider(tmp_path):
    with RunningProvider(tmp_path) as provider:
        faults = {"requests_per_second": LIMIT_PER_SECOND}
        async with aiohttp.request("PUT", f"{provider.url}/faults", json=faults, raise_for_status=True):
            pass
        yield provider


@pytest.fixture
def runner(database_address, payments, provider, tmp_path_factory):
    """Starts a process that first places so many orders, and kills it after the block."""
    database = settings_at(database_address, "test_payment")
    settings = {
        "QS_CHARGE_RETRY_FOR_SECONDS": "30",
        "QS_PROVIDER_URL": provider.url,
        "QS_SECRETS_DIR": str(Secrets(tmp_path_factory.mktemp("secrets")).directory),
        "QS_DATABASE_HOSTS": database.hosts,
        "QS_DATABASE_NAME": database.name,
        "QS_DATABASE_USER": database.user,
        "QS_DATABASE_PASSWORD": database.password.get_secret_value(),
        # Required, but their parts do not run.
        "QS_HTTP_PORT": "1",
        "QS_INTERNAL_PORT": "2",
        "QS_BROKER_HOST": "nowhere.invalid",
        "QS_REDIS_HOST": "nowhere.invalid",
    }

    @asynccontextmanager
    async def running(orders=0):
        command = sys.executable, "-P", __file__, str(orders)
        process = await asyncio.create_subprocess_exec(*command, env=environment(settings))
        try:
            yield process
        finally:
            process.kill()
            await process.wait()

    return running


async def value(database, query):
    return (await database.fetch(text(query)))[0][0]


async def reaches(database, query, count):
    await eventually(lambda: value(database, query), lambda found: found >= count, seconds=240, poll_seconds=0.5)


def peak_kilobytes(process):
    return int(re.search(r"VmHWM:\s+(\d+)", Path(f"/proc/{process.pid}/status").read_text())[1])


@pytest.mark.timed
async def test_2000_charges_are_captured_near_the_rate_limit_across_a_kill(payments, provider, runner):
    async with runner(orders=2000):
        await reaches(payments, "SELECT count(*) FROM payments", 2000)
        await reaches(payments, CAPTURED, 700)
    async with runner():
        await reaches(payments, "SELECT count(*) FROM payments WHERE status <> 'pending'", 2000)
    assert await value(payments, CAPTURED) == 2000
    seconds = await value(payments, "SELECT date_part('epoch', max(done_at) - min(created_at)) FROM effects")
    print(f"{2000 / seconds:.1f} charges/s")
    assert 2000 / seconds >= 0.8 * LIMIT_PER_SECOND


async def test_memory_does_not_grow_from_2000_to_20000_waiting_charges(payments, runner):
    peaks = []
    async with runner() as process:
        for orders in (2000, 20_000):
            await place(payments, orders)
            await reaches(payments, CAPTURED, await value(payments, CAPTURED) + 200)
            peaks.append(peak_kilobytes(process))
    print(f"peak memory: {peaks} kB")
    assert peaks[1] < 1.03 * peaks[0]


@pytest.mark.parametrize(("deadline", "outcome"), [("1 hour", "done"), ("-1 second", "given up")])
async def test_a_charge_that_release_1_2_has_stored_keeps_its_deadline(payments, runner, deadline, outcome):
    owner = as_owner(payments)
    async with AsyncExitStack() as stack:
        stack.push_async_callback(owner.close)
        query = await stack.enter_async_context(owner.query("primary"))
        driver = await query.driver()
        for table in ("payments", "effects"):
            columns, rows = re.search(
                rf"COPY public.{table} \((.*?)\) FROM stdin;\n(.*?)\\\.", RELEASED.read_text(), re.DOTALL
            ).groups()
            await driver.copy_to_table(table, source=BytesIO(rows.encode()), columns=columns.split(", "))
        await driver.execute("SELECT setval(pg_get_serial_sequence('effects', 'seq'), max(seq)) FROM effects")
        charge = await driver.fetchval("SELECT id FROM effects WHERE open AND kind = 'charge'")
        move = "UPDATE effects SET due_at = now(), give_up_at = now() + CAST($2::text AS interval) WHERE id = $1"
        await driver.execute(move, charge, deadline)
        async with runner():
            ended = partial(driver.fetchval, "SELECT outcome FROM effects WHERE id = $1 AND NOT open", charge)
            assert await eventually(ended, bool, seconds=240, poll_seconds=0.5) == outcome


if __name__ == "__main__":
    uvloop.run(serve(int(sys.argv[1])))
