"""Under `quicksand debug`, a handler continues after a breakpoint."""

import asyncio
import time

import pytest
from sqlalchemy import text

from chassis.data import Database
from chassis.runtime.breakpoints import PausingLoop
from chassis.testing.databases import _recreate, settings_at


async def debugged(coroutine):
    def run():
        with asyncio.Runner(loop_factory=PausingLoop) as runner:
            return runner.run(coroutine)

    return await asyncio.to_thread(run)


async def test_a_breakpoint_ends_neither_the_handler_nor_its_transaction(database_address):
    settings = settings_at(database_address, "test_breakpoints")
    await _recreate(settings)
    owner = Database(settings)
    await owner.fetch(text("ALTER DATABASE test_breakpoints SET idle_in_transaction_session_timeout = 100"))
    await owner.close()

    async def handle():
        database = Database(settings)
        async with database.transaction("consumer") as transaction:
            await transaction.execute(text("SELECT 1"))
            async with asyncio.timeout(0.6):
                time.sleep(0.7)  # noqa: ASYNC251  the breakpoint
                await asyncio.sleep(0.001)
        await database.close()

    await debugged(handle())


async def test_a_handler_that_hangs_still_times_out():
    with pytest.raises(TimeoutError):
        await debugged(asyncio.wait_for(asyncio.Event().wait(), 0.4))
