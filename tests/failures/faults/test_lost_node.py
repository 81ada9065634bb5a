"""The Postgres node that leads is lost, or hangs, with Patroni and everything under it, and comes back later."""

import asyncio
import os
import signal
import time
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import aiohttp
import pytest

from faults.clustered import Clustered, clustered
from outside.waiting import eventually
from quicksand.runtimes.native import NativeStack, StackError

ORDERS = 20
WRITE_LOG = """
    DO $$ BEGIN
        FOR segment IN 1..12 LOOP
            PERFORM pg_logical_emit_message(true, '', ''), pg_switch_wal();
        END LOOP;
    END $$
"""
IS_LONG = "SELECT pg_walfile_name(checkpoint_lsn) <> redo_wal_file FROM pg_control_checkpoint()"
TAKEN_OVER_SECONDS = 45.0  # the leader's key lasts for 20
LAG_BYTES = 32 * 1048576  # more than a connection holds
# What a bulk insert writes before its commit, which would wait for the standby.
BULK = "SELECT count(pg_logical_emit_message(false, '', repeat('x', 1048576))) FROM generate_series(1, 64)"
PATIENT = ("ALTER SYSTEM SET wal_sender_timeout = 0", "SELECT pg_reload_conf()")  # however slow this machine is
RECEIVER = "SELECT pid FROM pg_stat_wal_receiver"
OLD_LIMIT = {"maximum_lag_on_failover": 1048576}  # as clusters of earlier releases have it


@pytest.mark.long
async def test_nothing_is_lost_with_the_primary_and_it_comes_back_as_the_standby(
    faults_seed: str, tmp_path: Path
) -> None:
    async with clustered("-node", tmp_path / "told.jsonl", faults_seed) as system:
        lost, services = system.stack.primary, system.services()

        async with system.under_load():
            await system.ordered(ORDERS)
            await asyncio.to_thread(system.stack.lose, lost)
            await eventually(lambda: primary(system), lambda now: now not in {None, lost}, seconds=TAKEN_OVER_SECONDS)
            await system.ordered(ORDERS)
            await asyncio.to_thread(system.stack.start, lost)  # returns when it follows synchronously
            await system.ordered(ORDERS)

        assert system.stack.primary != lost
        assert system.services() == services
        await system.verified()


@pytest.mark.long
async def test_an_old_primary_comes_back_although_the_new_one_has_removed_the_log_before_its_takeover(
    faults_seed: str, tmp_path: Path
) -> None:
    """`pg_rewind` lets it begin at the last checkpoint that both have, so one of them must still have the log."""
    async with clustered("-log", tmp_path / "told.jsonl", faults_seed) as system:
        stack = system.stack
        old, new = stack.nodes
        await asyncio.to_thread(long_checkpoint, stack, old)
        await asyncio.to_thread(stack.lose, old)
        await eventually(lambda: asyncio.to_thread(leads, stack, new), bool, seconds=TAKEN_OVER_SECONDS)
        await asyncio.to_thread(stack.control, new, "-c", WRITE_LOG)
        await asyncio.to_thread(stack.control, new, "-c", "CHECKPOINT")
        await asyncio.to_thread(stack.start, old)  # returns when it follows synchronously


@pytest.mark.long
async def test_a_synchronous_standby_takes_over_however_far_it_lags(faults_seed: str, tmp_path: Path) -> None:
    """It has every acknowledged commit. The rest is what nobody was told of."""
    async with clustered("-lag", tmp_path / "told.jsonl", faults_seed) as system:
        stack = system.stack
        old, new = stack.nodes
        await patroni(stack, "/config", OLD_LIMIT)
        await asyncio.to_thread(stack.restart, new)
        await eventually(lambda: patroni(stack, "/config"), lambda found: not OLD_LIMIT.items() <= found.items())

        for statement in PATIENT:
            await asyncio.to_thread(stack.control, old, "-c", statement)
        receiver = int(await asyncio.to_thread(stack.control, new, "-Atc", RECEIVER))
        os.kill(receiver, signal.SIGSTOP)
        await asyncio.to_thread(stack.control, old, "-c", BULK)
        await eventually(lambda: lag(stack), lambda found: found > LAG_BYTES)
        await asyncio.to_thread(stack.lose, old)
        os.kill(receiver, signal.SIGCONT)
        await eventually(lambda: primary(system), lambda now: now == new, seconds=TAKEN_OVER_SECONDS)


async def patroni(stack: NativeStack, path: str, changes: Mapping[str, object] | None = None) -> dict[str, Any]:
    """What the standby's Patroni answers; with `changes`, after them."""
    headers = {"Authorization": aiohttp.encode_basic_auth("patroni", stack.secret("patroni"))}
    standby = stack.url(f"{stack.nodes[1]}-api")
    async with (
        aiohttp.ClientSession(standby, headers=headers, raise_for_status=True) as session,
        session.request("PATCH" if changes else "GET", path, json=changes) as response,
    ):
        found: dict[str, Any] = await response.json(content_type=None)
        return found


async def lag(stack: NativeStack) -> int:
    """How many bytes the standby is behind what its leader has last told etcd."""
    members = (await patroni(stack, "/cluster"))["members"]
    return next(int(member["lag"]) for member in members if member["name"] == stack.nodes[1])


def long_checkpoint(stack: NativeStack, node: str) -> None:
    """Make one that ends in another segment of the log than it began in: `pg_rewind` removes the first one."""
    while stack.control(node, "-Atc", IS_LONG).strip() != "t":
        with ThreadPoolExecutor() as pool:
            writing = pool.submit(stack.control, node, "-c", WRITE_LOG)
            stack.control(node, "-c", "CHECKPOINT")
            writing.result()


def leads(stack: NativeStack, node: str) -> bool:
    """Whether it accepts writes."""
    return stack.control(node, "-Atc", "SELECT pg_is_in_recovery()").strip() == "f"


async def primary(system: Clustered) -> str | None:
    """Who leads now."""
    try:
        return await asyncio.to_thread(lambda: system.stack.primary)
    except StackError:
        return None


@pytest.mark.long
async def test_a_primary_that_hangs_is_left_for_the_one_that_replaces_it_and_does_no_harm_when_it_wakes(
    faults_seed: str, tmp_path: Path
) -> None:
    """Its kernel still takes connections and acknowledges what is sent: nobody is told that there will be no answer."""
    async with clustered("-hung", tmp_path / "told.jsonl", faults_seed) as system:
        hung, services = system.stack.primary, system.services()

        async with system.under_load():
            await system.ordered(ORDERS)
            frozen = time.monotonic()
            await asyncio.to_thread(system.stack.freeze, hung)
            await eventually(lambda: primary(system), lambda now: now not in {None, hung}, seconds=TAKEN_OVER_SECONDS)
            replaced = time.monotonic()
            await system.ordered(1)
            ordered = time.monotonic()
            await system.ordered(ORDERS)  # all the while it hangs
            await asyncio.to_thread(system.stack.resume, hung)
            await asyncio.to_thread(system.stack.wait_ready, hung)  # it follows synchronously
            await system.ordered(ORDERS)

        print(f"replaced after {replaced - frozen:.1f} s, the first order after {ordered - frozen:.1f} s")
        assert system.stack.primary != hung
        assert system.services() == services
        await system.verified()
