"""The launch file's command runs a service in the place of the stack's instances, and again when a file is saved."""

import asyncio
import json
import sys
from pathlib import Path

import aiohttp
import pytest

from outside.shop import Shop, fresh
from outside.waiting import eventually
from quicksand.base.checkout import CHECKOUT
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.native import NativeStack

NAME = "notification"
STARTED = '"started"'


@pytest.mark.long
async def test_it_serves_from_here_and_gives_its_place_back(stack: NativeStack, tokens: Tokens, tmp_path: Path) -> None:
    [launch] = json.loads((CHECKOUT / ".vscode" / "launch.json").read_text())["configurations"]
    arguments = [word.replace("${input:service}", NAME) for word in launch["args"]]
    output, customer = tmp_path / "output", fresh("customer")

    async def said() -> str:
        return output.read_text()

    with output.open("w") as file:
        command = (sys.executable, "-m", launch["module"], *arguments, "--stack", stack.name)
        process = await asyncio.create_subprocess_exec(*command, stdout=file, stderr=file)
    try:
        await eventually(said, lambda text: text.count(STARTED) == 1)
        assert not any(one.pid for one in stack.components() if one.name in stack.instances(NAME))
        async with aiohttp.ClientSession(connector=aiohttp.TCPConnector(force_close=True)) as session:

            async def status() -> int:
                async with session.get(f"{stack.url('edge')}/notifications") as response:
                    return response.status

            await eventually(status, lambda status: status == 401)  # from the service: the request has no token
            (CHECKOUT / "services" / NAME / NAME / "handlers.py").touch()

            async def said_after_a_request() -> str:
                assert await status() == 401
                return await said()

            await eventually(said_after_a_request, lambda text: text.count(STARTED) == 2)
            assert await status() == 401
            shop = Shop(session, stack.url("edge"), tokens)
            order_id = await shop.placed(customer, {await shop.stock_up(): 1})
            await eventually(lambda: shop.notifications(customer, order_id), bool)
    finally:
        process.terminate()
        status = await process.wait()
    assert status == 0, output.read_text()
    assert all(one.pid for one in stack.components() if one.name in stack.instances(NAME))
