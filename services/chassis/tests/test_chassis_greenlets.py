"""A reused greenlet behaves as a new one of SQLAlchemy's `greenlet_spawn`."""

import asyncio
import weakref
from contextvars import ContextVar

import pytest
from greenlet import getcurrent
from sqlalchemy.util import await_only

from chassis.data.driver.greenlets import MAX_IDLE, call_sync

TENANT = ContextVar("tenant", default="")


async def test_calls_in_a_row_share_a_greenlet_but_not_with_another_thread():
    first = await call_sync(getcurrent)
    assert await call_sync(getcurrent) is first
    assert await asyncio.to_thread(asyncio.run, call_sync(getcurrent)) is not first


async def test_concurrent_calls_have_their_own_results_and_context_variables():
    def work():
        return await_only(asyncio.sleep(0, TENANT.get())), TENANT.get(), TENANT.set("changed").old_value

    async def as_tenant(name):
        TENANT.set(name)
        return *await call_sync(work), TENANT.get()

    for _ in range(2):
        names = [str(number) for number in range(40)]
        assert await asyncio.gather(*map(as_tenant, names)) == [(name, name, name, "changed") for name in names]


async def test_a_cancelled_call_cleans_up_and_the_next_one_works():
    steps = []

    def hang():
        try:
            await_only(asyncio.Event().wait())
        finally:
            steps.append(await_only(asyncio.sleep(0, "cleaned up")))

    task = asyncio.create_task(call_sync(hang))
    await asyncio.sleep(0)
    task.cancel()
    with pytest.raises(asyncio.CancelledError):
        await task
    with pytest.raises(ZeroDivisionError):
        await call_sync(lambda: 1 / 0)
    assert (steps, await call_sync(lambda: None)) == (["cleaned up"], None)


async def test_an_idle_greenlet_keeps_nothing_alive():
    connection = asyncio.Event()
    reference = weakref.ref(connection)
    await call_sync(connection.set)
    del connection
    assert reference() is None


async def test_greenlets_that_are_not_kept_are_ended():
    burst = await asyncio.gather(*(call_sync(lambda: await_only(asyncio.sleep(0, getcurrent()))) for _ in range(100)))
    assert sum(not each.dead for each in burst) == MAX_IDLE
    assert (await asyncio.to_thread(asyncio.run, call_sync(getcurrent))).dead
