"""The runbooks' commands, and a shell that runs them as a person would."""

import asyncio
import os
import re
from collections.abc import Mapping
from dataclasses import dataclass

from quicksand.base.checkout import CHECKOUT, PYTHON
from quicksand.observe.runbooks import DIRECTORY
from quicksand.stack import Stack

CODE = re.compile(r"^```sh\n(.*?)^```|`([^`\n]+)`", re.MULTILINE | re.DOTALL)
PROGRAMS = ("quicksand ", "(eval ", "docker compose ")
PATIENCE_SECONDS = 900  # a restore on a cluster copies the databases twice
NAMES = {"SERVICE": "order", "SUBSCRIBER": "payment", "VHOST": "orders", "DB_NAME": "orders", "APP_ROLE": "order_app"}


@dataclass(frozen=True)
class Done:
    status: int | None
    said: str


def commands(runbook: str = "*") -> list[str]:
    """Those in blocks and in sentences, each once."""
    texts = [file.read_text() for file in sorted(DIRECTORY.glob(f"{runbook}.md"))]
    lines = [line for text in texts for block, piece in CODE.findall(text) for line in (block or piece).splitlines()]
    return list(dict.fromkeys(line for line in lines if line.startswith(PROGRAMS)))


async def run(
    stack: Stack,
    command: str,
    placeholders: Mapping[str, str] | None = None,
    environment: Mapping[str, str] | None = None,
) -> Done:
    """`placeholders`: what to put in for words in capitals, besides `NAMES`."""
    for name, value in {**NAMES, **(placeholders or {})}.items():
        command = re.sub(rf"\b{name}\b", value, command)
    path = os.pathsep.join([str(PYTHON.parent), os.environ["PATH"]])
    process = await asyncio.create_subprocess_exec(
        *("bash", "-ec", command),
        cwd=CHECKOUT,
        env={**(environment or os.environ), "PATH": path, "STACK": stack.name},
        stdin=asyncio.subprocess.DEVNULL,
        stdout=asyncio.subprocess.PIPE,
        stderr=asyncio.subprocess.STDOUT,
    )
    try:
        said, _ = await asyncio.wait_for(process.communicate(), PATIENCE_SECONDS)
    except TimeoutError:
        process.kill()
        raise
    return Done(process.returncode, said.decode())
