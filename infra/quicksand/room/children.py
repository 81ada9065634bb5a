"""The command line's own tools, run as processes: the page shows the same, and they take memory only meanwhile."""

import asyncio
import json
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

from quicksand.errors import StackError

Process = asyncio.subprocess.Process
LONGEST_LINE = 1 << 24  # a verdict may name many orders
END_SECONDS = 60.0  # what it takes at most to undo a fault


@asynccontextmanager
async def running(*words: str) -> AsyncIterator[Process]:
    """`python -m <words>`. It is interrupted at the end of the block, and has time to undo what it did."""
    process = await asyncio.create_subprocess_exec(
        sys.executable,
        "-m",
        *words,
        stdin=asyncio.subprocess.PIPE,
        stdout=asyncio.subprocess.PIPE,
        stderr=asyncio.subprocess.PIPE,
        limit=LONGEST_LINE,
    )
    try:
        yield process
    finally:
        if process.returncode is None:
            process.terminate()
            try:
                async with asyncio.timeout(END_SECONDS):
                    await process.communicate()
            except TimeoutError:
                process.kill()
                await process.wait()


async def document(*words: str) -> Any:
    """The JSON document that it prints. Raises `StackError` with its last words where there is none."""
    async with running(*words) as process:
        output, errors = await process.communicate()
    try:
        return json.loads(output)
    except ValueError:
        raise StackError(last_words(errors)) from None


def last_words(errors: bytes) -> str:
    """The sentence with which a command has ended."""
    lines = errors.decode(errors="replace").strip().splitlines()
    return lines[-1] if lines else "it ended without a word, as when it is killed for lack of memory"
