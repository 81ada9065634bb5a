"""Plays histories (simulated executions) in worker processes. Each worker has its own services and databases."""

import asyncio
import math
import multiprocessing
import os
import signal
import time
from collections import deque
from collections.abc import AsyncGenerator, Iterator, Sequence
from contextlib import aclosing, contextmanager, suppress
from multiprocessing.connection import Connection, wait
from pathlib import Path

import asyncpg

from quicksand.base.errors import StackError
from quicksand.base.services import SERVICES
from quicksand.explore.actions import Workload
from quicksand.explore.history import History, Plan
from quicksand.explore.player import Player
from quicksand.explore.search import Groups
from quicksand.system.host import hosted
from quicksand.system.logs import described

CGROUP = Path("/sys/fs/cgroup")
BYTES_PER_PROCESS = 330 * 2**20  # a worker's memory, including its databases and their connections
CONNECTIONS_PER_SERVICE = 5
STOP_SECONDS = 60  # how long a worker may take to end its history and drop its databases
ABORT_SECONDS = 2  # replaces STOP_SECONDS after a second Ctrl-C
FREE_CONNECTIONS = "SELECT CAST(current_setting('max_connections') AS int) - count(*) FROM pg_stat_activity"

Results = deque[History | StackError | None]  # the results of one group of plans; `None` marks the end


async def worker_count(address: str) -> int:
    """Return the number of workers: one per CPU, as far as the memory and Postgres' connections allow."""
    limits = [*_host_limits()]
    with suppress(OSError, ValueError, asyncpg.PostgresError):  # starting the services will report such an error
        server = await asyncpg.connect(address, database="postgres")
        limits.append(await server.fetchval(FREE_CONNECTIONS) // (CONNECTIONS_PER_SERVICE * max(1, len(SERVICES))) - 1)
        await server.close()
    return max(1, min(limits))


def _host_limits() -> Iterator[int]:
    # One worker outside Linux, where `fork` is unsafe.
    yield len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else 1
    with suppress(OSError, ValueError):  # the cgroup may have no CPU limit
        quota, period = map(int, (CGROUP / "cpu.max").read_text().split())
        yield math.ceil(quota / period)
    with suppress(OSError, ValueError):
        yield int((CGROUP / "memory.max").read_text()) // BYTES_PER_PROCESS - 1
    # Use at most half of the host's memory.
    yield os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") // 2 // BYTES_PER_PROCESS


class Workers:
    def __init__(self, pipes: Sequence[Connection]) -> None:
        self._pipes = pipes
        self._busy: dict[Connection, Results] = {}

    async def play(self, groups: Groups) -> AsyncGenerator[History]:
        """Yield the histories in the order of their plans. If the caller stops early, the workers cannot be reused.

        Raises `StackError` if a worker reports one, or has died.
        """
        waiting = deque((plans, Results()) for plans in groups)
        for _, results in [*waiting]:
            while not results or results[0] is not None:
                if not results:
                    self._exchange(waiting)
                elif isinstance(result := results.popleft(), StackError):
                    raise result
                elif result:
                    yield result

    def _exchange(self, waiting: deque[tuple[Sequence[Plan], Results]]) -> None:
        """Give each idle worker a group, and wait for a result."""
        try:
            for pipe in self._pipes:
                if pipe not in self._busy and waiting:
                    plans, self._busy[pipe] = waiting.popleft()
                    pipe.send(plans)
            ready = wait([*self._busy])
            for pipe in [pipe for pipe in self._busy if pipe in ready]:
                self._busy[pipe].append(result := pipe.recv())
                if not isinstance(result, History):
                    del self._busy[pipe]
        except EOFError, ConnectionError:
            raise StackError("a worker has died, perhaps for lack of memory: try --workers 1") from None


@contextmanager
def forked(number: int, address: str, workload: Workload) -> Iterator[Workers]:
    """Fork the workers. Call this outside an event loop.

    A worker ends when its pipe closes, which also happens if this process is killed.
    """
    context, pipes, processes = multiprocessing.get_context("fork"), list[Connection](), []
    seconds = STOP_SECONDS
    try:
        for _ in range(number):
            ours, theirs = context.Pipe()
            pipes.append(ours)
            processes.append(context.Process(target=_work, args=(theirs, pipes, address, workload)))
            processes[-1].start()
            theirs.close()
        yield Workers(pipes)
    except KeyboardInterrupt:
        seconds = ABORT_SECONDS
        raise
    finally:
        deadline = time.monotonic() + seconds
        for pipe in pipes:
            pipe.close()
        try:
            for process in processes:
                process.join(max(0, deadline - time.monotonic()))
        finally:
            for process in processes:
                process.kill()


def _work(pipe: Connection, inherited: Sequence[Connection], address: str, workload: Workload) -> None:
    for each in inherited:
        each.close()
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):  # the parent decides when to stop
        signal.signal(number, signal.SIG_IGN)
    with suppress(EOFError, ConnectionError):
        try:
            asyncio.run(_serve(pipe, address, workload))
        except Exception as error:  # noqa: BLE001  the parent reports it, unless it has closed the pipe
            message = str(error) if isinstance(error, StackError) else f"a worker has failed: {described(error)}"
            while True:
                pipe.send(StackError(message))
                pipe.recv()


async def _serve(pipe: Connection, address: str, workload: Workload) -> None:
    async with hosted(address) as host:
        while True:
            async with aclosing(Player(host, workload).play(pipe.recv())) as histories:
                async for history in histories:
                    pipe.send(history)
            pipe.send(None)
