"""Connections of the tools to the services' databases."""

import asyncio
from typing import Any

import asyncpg
import pytest

from quicksand.runtimes.native import NativeStack
from shop.bench.watch import Reading


async def test_who_is_cancelled_while_connecting_leaves_nothing_open(
    stack: NativeStack, monkeypatch: pytest.MonkeyPatch
) -> None:
    connect = asyncpg.connect
    opened: list[asyncpg.Connection[Any]] = []
    hangs = asyncio.Event()

    async def second_hangs(dsn: str, database: str) -> asyncpg.Connection[Any]:
        if opened:
            hangs.set()
            await asyncio.Event().wait()
        opened.append(await connect(dsn, database=database))
        return opened[-1]

    monkeypatch.setattr(asyncpg, "connect", second_hangs)
    entering = asyncio.create_task(Reading(stack).__aenter__())
    await hangs.wait()
    entering.cancel()
    with pytest.raises(asyncio.CancelledError):
        await entering
    assert opened[0].is_closed()
