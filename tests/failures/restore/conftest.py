"""A stack for each module, on the native runtime: it has the oldest servers."""

import os
from collections.abc import AsyncIterator, Iterator

import aiohttp
import pytest

from quicksand.dev.stacks import lock_stack
from quicksand.runtimes.native import NativeStack, free_base
from restore.bucket import bucket
from restore.story import Scene


@pytest.fixture(scope="session")
def s3() -> Iterator[dict[str, str]]:
    with bucket() as options:
        yield options


@pytest.fixture(scope="module")
def restore_stack() -> Iterator[NativeStack]:
    stack = NativeStack("restore", base_port=free_base())
    with lock_stack(stack, "QUICKSAND_STATE"):
        stack.down(volumes=True)
        stack.up()
        yield stack
        if "KEEP_STACK" not in os.environ:
            stack.down(volumes=True)


@pytest.fixture(scope="module")
async def scene(restore_stack: NativeStack, tmp_path_factory: pytest.TempPathFactory) -> AsyncIterator[Scene]:
    async with aiohttp.ClientSession() as session:
        yield Scene(restore_stack, session, tmp_path_factory.mktemp("restore"))
