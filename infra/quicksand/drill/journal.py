"""A write-ahead record of the control room's active fault, so that the fault cannot outlive a process that is killed.

The record is written before the injection to the file that ROOM_JOURNAL names, and is deleted after the undo. If the
file exists while no drill holds the journal's lock, the drill was killed. The fault is then repaired by a watchdog
process (on the native runtime), or by the control room at its next start.
"""

import asyncio
import os
import subprocess
import sys
from collections.abc import AsyncIterator, Iterator
from contextlib import AsyncExitStack, asynccontextmanager, contextmanager, nullcontext
from pathlib import Path
from typing import Any

from pydantic import BaseModel, TypeAdapter, ValidationError

from quicksand.base.files import write_atomically
from quicksand.base.locks import try_lock
from quicksand.clients.polling import polls
from quicksand.drill.declared import AnyFault
from quicksand.drill.faults import Fault, gateway
from quicksand.metrics import drill, faults
from quicksand.metrics.gateway import delete, groups
from quicksand.stack import Stack, StackError
from quicksand.topology.management import ManagementError

RETRY_SECONDS = 1.0
REPAIR_SECONDS = 90.0  # how long a repair is retried, because the servers may still be starting
# The shell exits at once, which takes its background job out of our process tree. The job reads a pipe from us: a line
# means a normal end, and EOF means that we were killed, so the job runs the repair.
WATCHDOG = 'exec 3<&0; { read -r _ <&3 || exec "$0" -m quicksand.drill.controlled --repair; } &'


class Record(BaseModel):
    name: str  # the drill's name
    fault: dict[str, Any]
    others: list[str]  # faults that the Pushgateway showed before this one
    repaired: bool = False


class Journal:
    def __init__(self, file: Path, stack: Stack) -> None:
        self._file = file
        self._stack = stack

    @asynccontextmanager
    async def at_work(self, name: str, fault: Fault) -> AsyncIterator[None]:
        """Run `Fault.at_work` with a record on disk. If the undo fails, the record stays for a later repair."""
        async with self._locked():
            pinned, others = await asyncio.to_thread(lambda: (fault.pinned(self._stack), self._pushed_faults()))
            self._write(Record(name=name, fault=pinned.model_dump(mode="json", serialize_as_any=True), others=others))
            with _watchdog() if self._stack.runtime == "native" else nullcontext():
                active = AsyncExitStack()
                try:
                    await active.enter_async_context(fault.at_work(self._stack))
                    yield
                finally:
                    await active.aclose()
                    self._file.unlink(missing_ok=True)

    async def repair(self) -> None:
        """Undo the recorded fault, unless it is marked as repaired. Raises `StackError` if the undo fails.

        The record is kept, so that the control room can read it.
        """
        async with self._locked():
            try:
                record = Record.model_validate_json(self._file.read_bytes())
                fault: Fault = TypeAdapter(AnyFault).validate_python(record.fault)
            except FileNotFoundError:
                return
            except ValidationError:
                raise StackError(f"{self._file} names no known fault: see quicksand status") from None
            if not record.repaired:
                await self._undo(record.name, fault)
                await asyncio.to_thread(self._clear_metrics, record)
                self._write(record.model_copy(update={"repaired": True}))

    async def _undo(self, name: str, fault: Fault) -> None:
        async for _ in polls(REPAIR_SECONDS, RETRY_SECONDS):
            try:
                return await fault.repair(self._stack)
            except (StackError, ManagementError, OSError) as error:
                reason = str(error)
        raise StackError(f"the fault of {name} ({fault}) may still be active: {reason}")

    def _pushed_faults(self) -> list[str]:
        return [group["drill"] for group in groups(gateway(self._stack), faults.JOB) or ()]

    def _clear_metrics(self, record: Record) -> None:
        """Remove the fault's annotations from the Pushgateway, and mark its drill as over."""
        for group in set(self._pushed_faults()) - set(record.others):
            delete(gateway(self._stack), job=faults.JOB, drill=group)
        drill.publish(gateway(self._stack), record.name, drill.registry("over", {}, passed=None))

    def _write(self, record: Record) -> None:
        write_atomically(self._file, record.model_dump_json())

    @asynccontextmanager
    async def _locked(self) -> AsyncIterator[None]:
        while True:
            with try_lock(self._file.with_suffix(".lock")) as held:
                if held:
                    yield
                    return
            await asyncio.sleep(RETRY_SECONDS)


@contextmanager
def _watchdog() -> Iterator[None]:
    """Keep a detached process that repairs the fault if this process and its children are killed in the block."""
    reading, writing = os.pipe()
    with os.fdopen(reading, "rb") as pipe_out, os.fdopen(writing, "wb", buffering=0) as pipe_in:
        subprocess.run(  # noqa: S603  our own program
            ["/bin/sh", "-c", WATCHDOG, sys.executable],
            stdin=pipe_out,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            start_new_session=True,
            check=True,
        )
        try:
            yield
        finally:
            pipe_in.write(b"\n")
