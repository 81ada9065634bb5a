"""A restore on three machines, each of which has a store of its own. Last, because it loses orders."""

from pathlib import Path

import aiohttp
import pytest

from quicksand.runtimes.swarm import Stack
from quicksand.stack import StackError
from restore.story import Scene, deleted_and_restored, failing_migrations

pytestmark = pytest.mark.long


def test_a_migration_job_that_fails_is_reported(swarm: Stack) -> None:
    with failing_migrations(swarm), pytest.raises(StackError, match=r"docker service logs .*_migrate-notification"):
        swarm.migrate("notification")
    swarm.migrate("notification")


async def test_deleted_orders_are_restored_and_those_since_are_paid_back(swarm: Stack, tmp_path: Path) -> None:
    async with aiohttp.ClientSession() as session:
        await deleted_and_restored(Scene(swarm, session, tmp_path))
