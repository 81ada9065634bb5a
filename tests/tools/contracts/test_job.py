"""The migration job, as every runtime starts it, checks the contracts against its database's record."""

import os
import subprocess
import sys
from dataclasses import replace

import asyncpg

from chassis.contracts.snapshot import ACCEPT, Payload, Snapshot
from chassis.testing.databases import _recreate, settings_at

TIMER = "order.timer.reminder"


async def test_the_job_exits_with_3_for_a_removed_timer_until_that_is_accepted(database_address):
    await _recreate(settings := settings_at(database_address, "test_job"))
    variables = {
        "QS_DATABASE_HOSTS": settings.hosts,
        "QS_DATABASE_NAME": settings.name,
        "QS_DATABASE_OWNER": settings.user,
        "QS_OWNER_PASSWORD": settings.password.get_secret_value() or "unused",
    }

    def job(*options, **more):
        command = [sys.executable, "-m", "chassis", "migrate", "order", *options]
        done = subprocess.run(command, env=os.environ | variables | more, capture_output=True, text=True, check=False)
        return done.returncode, done.stdout + done.stderr

    assert job() == (0, "")
    sql = await asyncpg.connect(database_address, database=settings.name)
    try:
        now = Snapshot.parse(await sql.fetchval("SELECT snapshot FROM chassis_contracts"))
        earlier = replace(now, payloads={**now.payloads, TIMER: Payload("timer", "order", {}, {"order": {}})})
        await sql.execute("UPDATE chassis_contracts SET digest = 'earlier', snapshot = $1", earlier.dump())
    finally:
        await sql.close()

    status, said = job("--contracts-only", "--while-serving")
    assert (status, f"{ACCEPT}={TIMER}" in said, "Traceback" in said) == (3, True, False), said
    assert job(**{ACCEPT: TIMER}) == (0, "")


def test_the_job_describes_a_service_without_the_simulator_that_its_fake_imports():
    as_in_its_image = "import sys; sys.modules['provider'] = None"
    code = f"{as_in_its_image}; from chassis import describing; describing.of_service('payment')"
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=False)
    assert (done.returncode, done.stderr) == (0, "")
