"""Backups in containers, which have the newest servers. Last, because a restore loses orders."""

import json
import subprocess
from collections.abc import AsyncIterator
from pathlib import Path

import aiohttp
import pytest

from quicksand.compose import Stack
from restore.story import Scene, deleted_and_restored, restored_beside

pytestmark = pytest.mark.long


@pytest.fixture
async def scene(project: Stack, tmp_path: Path) -> AsyncIterator[Scene]:
    async with aiohttp.ClientSession() as session:
        yield Scene(project, session, tmp_path)


async def test_both_nodes_share_one_store(scene: Scene) -> None:
    taken = await scene.typed("quicksand backup")

    listed = [scene.stack.archive(node, "show") for node in scene.stack.postgres_nodes]
    stored = [json.loads(subprocess.run(words, capture_output=True, check=True).stdout)["backups"] for words in listed]  # noqa: ASYNC221  nothing else runs
    assert "has taken a backup" in taken.said
    assert stored[0][0] == stored[1][0]


async def test_a_copy_of_an_earlier_moment_comes_up_beside(scene: Scene) -> None:
    await restored_beside(scene)


async def test_deleted_orders_are_restored_and_those_since_are_paid_back(scene: Scene) -> None:
    await deleted_and_restored(scene)
