"""Begins a service's transactions at SERIALIZABLE, and deals with the two things that Postgres leaves to its clients.

**Mixed levels.** Postgres finds conflicts only among serializable transactions, and their snapshot is older than their
locks. So beside a writer at READ COMMITTED, even "lock the parent, then read" is wrong. While a rollout has an instance
at that level, the others therefore use it too.

**Starvation.** A transaction on a busy row can lose every retry. So after two conflicts it gets a *turn*: the service's
other transactions wait until it has ended, for one second at most.

Both rest on one table lock, which every transaction takes first. Unlike an advisory lock, it precedes the snapshot. The
modes ROW EXCLUSIVE and SHARE exclude each other but not themselves, so the two levels never overlap. A turn is the mode
EXCLUSIVE, which excludes both.
"""

import asyncio
import time
from contextlib import AsyncExitStack, suppress
from typing import Any

from sqlalchemy.exc import TimeoutError as PoolTimeoutError
from sqlalchemy.ext.asyncio import AsyncEngine

from chassis.data.connect import SERIALIZABLE_CLIENT
from chassis.data.driver.access import DriverAccess
from chassis.data.errors import DRIVER_ERRORS
from chassis.telemetry import get_logger

CONFLICTS_BEFORE_TURN = 2
TURN_SECONDS = 1  # the longest wait for a turn, and the longest turn
PAUSE_SECONDS = 10.0  # a wait for a turn stalls the others, so a wait in vain is not repeated for this long
PEERS_SECONDS = 0.25  # how long the result of `PEERS` is cached

LOCK = "LOCK chassis_migrations IN {} MODE"  # every service has this table, and only migrations write it
SERIALIZABLE = f"BEGIN ISOLATION LEVEL SERIALIZABLE; {LOCK.format('ROW EXCLUSIVE')}"
READ_COMMITTED = f"BEGIN ISOLATION LEVEL READ COMMITTED; {LOCK.format('SHARE')}"
WITHOUT_LOCK = "BEGIN ISOLATION LEVEL SERIALIZABLE"
# A turn has its own connection, which stays idle. So the server ends the turn in time, even if this process freezes.
TAKE_TURN = f"""
    BEGIN; SET LOCAL lock_timeout = '{TURN_SECONDS}s';
    SET LOCAL idle_in_transaction_session_timeout = '{TURN_SECONDS}s'; {LOCK.format("EXCLUSIVE")}
"""
# An instance of any release is recognized by the statements of its `Watch`, which other clients do not send.
PEERS = f"""
    SELECT to_regclass('chassis_migrations') IS NULL AS is_foreign, EXISTS (
        SELECT FROM pg_stat_get_activity(NULL)
        WHERE datid = (SELECT oid FROM pg_database WHERE datname = current_database())
          AND pg_get_userbyid(usesysid) = session_user AND application_name <> '{SERIALIZABLE_CLIENT}'
          AND query ~ 'pg_control_system|^LISTEN "chassis_work"' AND query_start > now() - INTERVAL '1 minute'
    ) AS has_weaker
"""  # noqa: S608  a constant


class Turn(AsyncExitStack):
    """One transaction's claim to a turn. Close it when the transaction has ended."""

    is_held = False


class Serializable:
    """Chooses the SQL that begins a transaction. Without `follows_peers`, the level is always SERIALIZABLE."""

    def __init__(self, spare_engine: AsyncEngine, *, follows_peers: bool) -> None:
        self._spare_engine = spare_engine
        self._follows_peers = follows_peers
        self._is_foreign = self._has_weaker_peer = False
        self._peers_known_until = self._paused_until = 0.0
        self._queue = asyncio.Lock()  # lets only one claim at a time use a spare connection

    async def opening(self, turn: Turn | None, driver: Any) -> str:
        """Return the SQL for this connection. With a `turn`, first wait for it."""
        if time.monotonic() > self._peers_known_until:
            await self._look_for_peers(driver)
        if self._is_foreign:  # another application's database, whose writers use its default level
            return "BEGIN" if self._follows_peers else WITHOUT_LOCK
        if self._has_weaker_peer:
            return READ_COMMITTED
        if turn is not None and not turn.is_held and time.monotonic() > self._paused_until:
            await self._wait_for(turn)
        return WITHOUT_LOCK if turn is not None and turn.is_held else SERIALIZABLE

    async def _look_for_peers(self, driver: Any) -> None:
        until = time.monotonic() + PEERS_SECONDS
        self._is_foreign, has_weaker = await driver.fetchrow(PEERS)
        if (found := has_weaker and self._follows_peers) != self._has_weaker_peer:
            level = "READ COMMITTED, as another instance does" if found else "SERIALIZABLE"
            get_logger().info(f"transactions use {level}")
        self._has_weaker_peer, self._peers_known_until = found, until

    async def _wait_for(self, turn: Turn) -> None:
        access = DriverAccess(self._spare_engine, autocommit=True)
        try:
            async with asyncio.timeout(TURN_SECONDS):
                await turn.enter_async_context(self._queue)
            turn.push_async_callback(_end_turn, access)
            await access.connect()
            await access.driver.execute(TAKE_TURN)
            turn.is_held = True
        except (*DRIVER_ERRORS, PoolTimeoutError) as error:
            if not isinstance(error, TimeoutError):  # that is only a long queue
                self._paused_until = time.monotonic() + PAUSE_SECONDS
            await turn.aclose()


async def _end_turn(access: DriverAccess) -> None:
    try:
        if driver := access.driver:
            with suppress(*DRIVER_ERRORS):  # the server may have ended the turn
                await driver.execute("ROLLBACK")
    finally:
        await access.close()
