"""A stack for each module, of plain processes: they have the oldest servers."""

import os
from collections.abc import AsyncIterator, Iterator

import aiohttp
import pytest

from outside.alone import alone
from quicksand.native import Stack, free_base
from restore.story import Scene


@pytest.fixture(scope="module")
def restore_stack() -> Iterator[Stack]:
    stack = Stack("restore", base_port=free_base())
    with alone(stack, "QUICKSAND_STATE"):
        stack.down(volumes=True)
        stack.up()
        yield stack
        if "KEEP_STACK" not in os.environ:
            stack.down(volumes=True)


@pytest.fixture(scope="module")
async def scene(restore_stack: Stack, tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Scene]:
    async with aiohttp.ClientSession() as session:
        yield Scene(restore_stack, session, tmp_path_factory.mktemp("restore"))
