"""Runs the command-line tools as subprocesses: the page shows the tools' own results, and their memory is freed."""

import asyncio
import json
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from quicksand.base import killed
from quicksand.base.errors import StackError

Process = asyncio.subprocess.Process
MAX_LINE_BYTES = 1 << 24  # `verify` prints its report as one line, which may list many ids
STOP_SECONDS = 60.0  # the longest time that a drill needs to undo its fault


@asynccontextmanager
async def run_module(*arguments: str) -> AsyncIterator[Process]:
    """Run `python -m` with these arguments. After the block, the process gets SIGTERM and time to clean up."""
    process = await asyncio.create_subprocess_exec(
        sys.executable,
        "-m",
        *arguments,
        stdin=asyncio.subprocess.PIPE,
        stdout=asyncio.subprocess.PIPE,
        stderr=asyncio.subprocess.PIPE,
        limit=MAX_LINE_BYTES,
    )
    try:
        yield process
    finally:
        if process.returncode is None:
            process.terminate()
            try:
                async with asyncio.timeout(STOP_SECONDS):
                    # Avoid `communicate`: it closes stdin, which a drill takes for a second interruption.
                    await asyncio.gather(*(pipe.read() for pipe in (process.stdout, process.stderr) if pipe))
                    await process.wait()
            except TimeoutError:
                process.kill()
                await process.wait()


async def run_for_json(*arguments: str) -> Any:
    """Run a module, and return the JSON that it prints. Without JSON, raises `StackError` with the last error line."""
    async with run_module(*arguments) as process:
        output, errors = await process.communicate()
    try:
        return json.loads(output)
    except ValueError:
        raise failure(errors, process.returncode) from None


def failure(errors: bytes, status: int | None) -> StackError:
    """Make an error from the last line of a command's stderr.

    The earlier lines become the error's note, for the log.
    """
    lines = errors.decode(errors="replace").strip().splitlines()
    if status == killed.STATUS:
        lines.append(killed.explained("the command"))
    error = StackError(lines.pop() if lines else f"the command ended with status {status}, and without a message")
    if lines:
        error.add_note("\n".join(lines))
    return error
