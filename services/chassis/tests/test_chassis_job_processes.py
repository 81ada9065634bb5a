"""A blocking job in real processes, with the default settings. Run as a program, this file is such a process."""

import asyncio
import signal
import sys
import time
from contextlib import asynccontextmanager
from pathlib import Path

import pytest
import uvloop
from chassis_calls import Call, ask
from chassis_kit import Thing, contract_of, eventually, make
from prometheus_client import REGISTRY

from chassis.data import Database
from chassis.effects import Effect, Effects, EffectSettings, request
from chassis.effects.part import sample
from chassis.messaging import Consumer
from chassis.runtime import Shared
from chassis.testing.databases import settings_at
from quicksand.ops.doctor import progress

pytestmark = pytest.mark.long

STALLED_SECONDS = 30  # the threshold of the alert EffectsStalled


class Render(Effect, kind="render"):
    seconds: float
    journal: str


class Renderer(Call):
    effect = Render
    perform_timeout_seconds = 600

    def perform(self, effect, attempt):
        Path(effect.journal, str(attempt.number)).touch()
        time.sleep(effect.seconds)
        return "rendered"


async def serve(address, name):
    shared, part, stopping = Shared(), Effects(EffectSettings(), Renderer(), Call()), asyncio.Event()
    shared.put(Database(settings_at(address, name)))
    shared.put(Consumer(contract_of("alone"), Thing))
    part.join(shared)
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, stopping.set)
    running = asyncio.create_task(part.run())
    await eventually(lambda: asyncio.sleep(0, not part._runner.polling._starting))
    sys.stdout.write("ready\n")
    await stopping.wait()
    await part.stop()
    await running


@pytest.fixture
def instance(database_address, lone_settings):
    @asynccontextmanager
    async def started():
        command = sys.executable, "-u", __file__, database_address, lone_settings.name
        process = await asyncio.create_subprocess_exec(*command, stdout=asyncio.subprocess.PIPE)
        try:
            await process.stdout.readuntil(b"ready\n")
            yield process
        finally:
            if process.returncode is None:
                process.kill()
            await process.communicate()

    return started


def calls(journal):
    return len([*journal.iterdir()])


async def begin(database, journal, seconds):
    async with database.transaction("consumer") as transaction:
        request(transaction, make(transaction), Render(seconds=seconds, journal=str(journal)))
    await eventually(lambda: asyncio.to_thread(calls, journal))


async def stop(process):
    process.terminate()
    assert await process.wait() == 0


async def test_a_job_of_three_minutes_runs_once_beside_short_effects_without_an_alert(
    lone, lone_sql, instance, tmp_path
):
    async with instance(), instance():
        await begin(lone, tmp_path, 180)
        while not await lone_sql.fetchval("SELECT done_at FROM effects WHERE kind = 'render'"):
            await ask(lone)
            await asyncio.sleep(2)
            await sample(lone, ["render", "call"])
            for kind in ("render", "call"):
                assert REGISTRY.get_sample_value("effects_oldest_age_seconds", {"kind": kind}) < STALLED_SECONDS
            assert [each async for each in progress.effects("maker", lone_sql)] == []
    assert calls(tmp_path) == 1


@pytest.mark.timed
async def test_a_job_is_repeated_within_30_seconds_of_a_kill(lone, lone_sql, instance, tmp_path):
    async with instance() as first:
        await begin(lone, tmp_path, 180)
        async with instance():
            await eventually(lambda: lone_sql.fetchval("SELECT due_at > now() FROM effects"))  # it was renewed
            assert calls(tmp_path) == 1
            first.kill()
            await eventually(lambda: asyncio.sleep(0, calls(tmp_path) == 2), seconds=30)


async def test_a_job_finishes_within_the_grace_period(lone, lone_sql, instance, tmp_path):
    async with instance() as process:
        await begin(lone, tmp_path, 2)
        await stop(process)
    assert await lone_sql.fetchval("SELECT outcome FROM effects") == "done"


async def test_a_deployment_with_a_stand_in_repeats_a_job_once(lone, lone_sql, instance, tmp_path):
    async with instance() as old:
        await begin(lone, tmp_path, 180)
        async with instance() as stand_in:
            await stop(old)
            async with instance():
                await stop(stand_in)
                await eventually(lambda: lone_sql.fetchval("SELECT due_at - leased_until < '1 s' FROM effects"))
    assert calls(tmp_path) == 2


if __name__ == "__main__":
    uvloop.run(serve(*sys.argv[1:]))
