"""A temporary primary with a synchronous standby, which a test can stall and promote."""

import asyncio
import os
import signal
import subprocess
from collections.abc import AsyncIterator, Coroutine
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

from chassis_kit import PATIENCE_SECONDS, connected, eventually

from chassis.data import DatabaseSettings
from chassis.data.errors import DRIVER_ERRORS
from quicksand.runtimes.native import postgres
from quicksand.runtimes.native.temporary import DIE_WITH_PARENT, OPTIONS

WAITING = "SELECT pid FROM pg_stat_activity WHERE wait_event = 'SyncRep'"
STREAMING = "SELECT sync_state = 'sync' AND state = 'streaming' FROM pg_stat_replication"


async def value(node: DatabaseSettings, query: str, *arguments: object) -> Any:
    async with connected(node) as sql:
        return await sql.fetchval(query, *arguments, timeout=PATIENCE_SECONDS)


async def once_true(node: DatabaseSettings, query: str) -> Any:
    """The query's first true result. The node may be starting."""

    async def ask() -> Any:
        try:
            return await value(node, query)
        except DRIVER_ERRORS:
            return None

    return await eventually(ask)


class Nodes:
    def __init__(self, primary: DatabaseSettings) -> None:
        self.place = Path(primary.nodes[0][0])
        self.primary = primary
        self.standby = primary.model_copy(update={"hosts": f"{self.place}:5433"})

    async def resume(self) -> None:
        await configure(self.standby, "primary_conninfo", f"host={self.place} user=postgres")
        await once_true(self.primary, STREAMING)
        await once_true(self.primary, f"SELECT NOT EXISTS ({WAITING})")

    async def stall(self) -> None:
        """From now on the standby receives nothing, and commits wait."""
        await configure(self.standby, "primary_conninfo", "")
        await once_true(self.primary, "SELECT count(*) = 0 FROM pg_stat_replication")

    async def waiting(self, task: asyncio.Future[Any]) -> int:
        """The backend that waits for the standby. Fails if the task ends instead."""

        async def found() -> Any:
            assert not task.done(), f"it has not waited for the standby: {task.result()}"
            return await value(self.primary, WAITING)

        return await eventually(found)

    async def unreplicated(self, work: Coroutine[Any, Any, object], *, crash: bool = False) -> None:
        """Make this work's commit visible on the primary only: its backend is terminated, or killed with a `crash`."""
        await self.stall()
        task = asyncio.create_task(work)
        pid = await self.waiting(task)
        if crash:
            os.kill(pid, signal.SIGKILL)
        else:
            await value(self.primary, "SELECT pg_terminate_backend($1)", pid)
        await asyncio.gather(task, return_exceptions=True)
        await once_true(self.primary, f"SELECT NOT EXISTS (SELECT FROM pg_stat_activity WHERE pid = {pid})")  # noqa: S608  a number


async def configure(node: DatabaseSettings, name: str, setting: str) -> None:
    await value(node, f"ALTER SYSTEM SET {name} = '{setting}'")
    await value(node, "SELECT pg_reload_conf()")


@asynccontextmanager
async def with_standby(primary: DatabaseSettings) -> AsyncIterator[Nodes]:
    """`primary` is a database of a `temporary_postgres` that no other test uses."""
    nodes, programs, user = Nodes(primary), postgres.binaries(), postgres.user()
    there: dict[str, Any] = {"cwd": nodes.place, "user": user, "group": user}
    await value(primary, f'ALTER DATABASE "{primary.name}" RESET synchronous_commit')
    copy = [programs / "pg_basebackup", "-h", nodes.place, "-U", "postgres", "-D", "standby", "-RN", "-c", "fast"]
    await asyncio.to_thread(subprocess.run, copy, check=True, **there)
    options = ["-D", "standby", "-k", nodes.place, "-p", "5433", "--wal_retrieve_retry_interval=20ms", *OPTIONS]
    with subprocess.Popen([*DIE_WITH_PARENT, programs / "postgres", *options], **there) as server:  # noqa: ASYNC220  it returns at once
        try:
            await configure(primary, "synchronous_standby_names", "*")
            await once_true(nodes.standby, "SELECT true")
            yield nodes
        finally:
            server.send_signal(signal.SIGQUIT)
