"""The public keys of tokens, replaced while services run."""

import asyncio
import shutil

import aiohttp
import pytest

from outside.waiting import eventually
from quicksand.clients.tokens import Tokens
from quicksand.runtimes import docker
from quicksand.runtimes.compose import ComposeStack
from quicksand.runtimes.docker import preflight

pytestmark = pytest.mark.long

READ = "reloaded the token keys"


async def test_keys_that_are_replaced_are_read_without_a_restart(
    project: ComposeStack, session: aiohttp.ClientSession
) -> None:
    url, visitor = f"{project.url('edge')}/orders", Tokens.load(project.name).header("me")

    async def times_read() -> int:
        async with session.get(url, headers=visitor) as answer:
            assert answer.status == 200
        return (await asyncio.to_thread(docker.combined_output, "logs", project.find("order").id)).count(READ)

    before_that = await times_read()
    file = preflight.secrets_directory() / preflight.TOKEN_KEYS
    fresh = file.with_suffix(".new")
    shutil.copy(file, fresh)
    fresh.replace(file)  # the same keys: the committed file stays what it is
    await eventually(times_read, lambda times: times > before_that)
