"""A restore on three machines, each of which has a store of its own. Last, because it loses orders."""

import asyncio
from functools import partial
from pathlib import Path

import aiohttp
import pytest

from outside.waiting import eventually
from quicksand.runtimes import docker
from quicksand.runtimes.swarm import SwarmStack
from quicksand.stack import StackError
from restore.story import Scene, deleted_and_restored, failing_migrations

pytestmark = [pytest.mark.long, pytest.mark.phase("data_loss")]

LOCKS = "SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND objid = CAST(hashtext('migrations') AS oid) AND"


def test_a_migration_job_that_fails_is_reported(swarm: SwarmStack) -> None:
    with failing_migrations(swarm), pytest.raises(StackError, match=r"docker service logs .*_migrate-notification"):
        swarm.migrate("notification")
    swarm.migrate("notification")


async def test_a_migration_job_that_runs_is_not_started_again(swarm: SwarmStack) -> None:
    """A restore repeats the step after a signal."""
    sql = partial(asyncio.to_thread, swarm.sql, database="notifications")
    blocking = asyncio.create_task(sql("SELECT pg_advisory_lock(hashtext('migrations')), pg_sleep(600)"))
    await eventually(lambda: sql(f"{LOCKS} granted"), bool)
    first = asyncio.create_task(asyncio.to_thread(swarm.migrate, "notification"))
    await eventually(lambda: sql(f"{LOCKS} NOT granted"), bool, seconds=180)
    updates = (
        "service",
        "inspect",
        "--format={{.Spec.TaskTemplate.ForceUpdate}}",
        f"{swarm.name}_migrate-notification",
    )
    before = docker.run(*swarm.manager, *updates)

    second = asyncio.create_task(asyncio.to_thread(swarm.migrate, "notification"))
    await asyncio.wait([first, second], timeout=10)  # time in which it would update the job
    await sql(f"SELECT pg_terminate_backend(pid) FROM ({LOCKS} granted) AS holder")  # noqa: S608  a constant
    await asyncio.gather(first, second)

    assert docker.run(*swarm.manager, *updates) == before
    with pytest.raises(StackError):
        await blocking


async def test_deleted_orders_are_restored_and_those_since_are_paid_back(swarm: SwarmStack, tmp_path: Path) -> None:
    async with aiohttp.ClientSession() as session:
        await deleted_and_restored(Scene(swarm, session, tmp_path))
