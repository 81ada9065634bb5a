"""A stack of the incidents' own, as people start it: with Patroni, and with the default settings."""

import asyncio
import os
from collections.abc import AsyncIterator, Iterator
from pathlib import Path

import aiohttp
import pytest

from faults.system import SKUS, STOCKED, System
from outside.books import open_books
from quicksand.dev.stacks import lock_stack
from quicksand.runtimes.native import NativeStack, free_base
from quicksand.stack import remembered

ORDERS_A_SECOND = 1.0


@pytest.fixture(scope="package")
def oncall_stack() -> Iterator[NativeStack]:
    """ONCALL_STACK gives it another name, and KEEP_STACK=1 leaves it running."""
    stack = NativeStack(os.environ.get("ONCALL_STACK", "oncall"))
    with lock_stack(stack, "ONCALL_STACK"):
        stack = NativeStack(stack.name, base_port=stack.plan.base_port if stack.running else free_base())
        stack.up()
        yield stack
        if "KEEP_STACK" not in os.environ:
            stack.down(volumes=True)
            remembered.deleted(stack.name, named=True)  # a runbook's `up` has made it the one that commands mean


@pytest.fixture
async def system(oncall_stack: NativeStack, request: pytest.FixtureRequest, tmp_path: Path) -> AsyncIterator[System]:
    """It with its outside world, and with products on the shelf. After a failed test, the next gets a new stack."""
    failed = request.session.testsfailed
    async with aiohttp.ClientSession() as session, open_books(oncall_stack) as books:
        system = System(oncall_stack, session, books, ORDERS_A_SECOND)
        system.recorded(tmp_path / "told.jsonl", request.node.name)
        for sku in SKUS:
            await system.shop.stock_up(STOCKED, sku=sku)
        yield system
    if request.session.testsfailed > failed and "KEEP_STACK" not in os.environ:  # its incident may not be repaired
        await asyncio.to_thread(oncall_stack.down, volumes=True)
        await asyncio.to_thread(oncall_stack.up)
