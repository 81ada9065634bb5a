"""Runs the `docker` command. The package's modules hold what the Compose and Swarm runtimes share."""

import json
import shutil
import subprocess
import sys
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import partial
from typing import IO, Any

from quicksand.base import programs
from quicksand.base.checkout import CHECKOUT
from quicksand.base.interrupts import ignores_ctrl_c
from quicksand.stack import StackError

TIMEOUT_SECONDS = 60.0
ATTEMPTS, BACKOFF_SECONDS = 10, 0.5
OR_NATIVE = ", or use RUNTIME=native" if sys.platform == "linux" else ""  # the end of an error's advice


def run(
    *arguments: str,
    environment: Mapping[str, str] | None = None,
    timeout_seconds: float = TIMEOUT_SECONDS,
    stdin: str = "",
) -> str:
    """Run `docker <arguments>` and return its output. Raises `StackError` on a timeout or a failure."""
    name = f"docker {arguments[0]}"
    options: dict[str, Any] = {"cwd": CHECKOUT, "env": environment, "start_new_session": ignores_ctrl_c()}
    try:
        return programs.run(
            command_line(*arguments),
            name=name,
            stdin=stdin,
            timeout=timeout_seconds,
            advice="see docker info",
            **options,
        ).stdout
    except programs.ProgramError as error:
        reason = (error.stderr or "it does not say why").splitlines()[-1].strip()
        raise StackError(f"{name} failed: {reason}") from None


def at(host: str) -> Callable[..., str]:
    """Return `run` for the engine at this address, such as ssh://root@10.0.0.1. Empty means the local engine."""
    return partial(run, *(["--host", host] if host else []))


def retry(*arguments: str) -> None:
    """Run `docker <arguments>`, and retry for a few seconds, because a busy engine rejects some commands."""
    for _ in range(ATTEMPTS - 1):
        with suppress(StackError):
            run(*arguments)
            return
        time.sleep(BACKOFF_SECONDS)
    run(*arguments)


def combined_output(*arguments: str) -> str:
    """Run `docker <arguments>`, and return stdout and stderr combined, even if it fails."""
    done = subprocess.run(  # noqa: S603  no shell
        [_binary(), *arguments], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False
    )
    return done.stdout


def show(*arguments: str, environment: Mapping[str, str] | None = None, stdin: IO[bytes] | None = None) -> int:
    """Run `docker <arguments>` on this terminal, and return its exit status."""
    return subprocess.run(  # noqa: S603  no shell
        [_binary(), *arguments], cwd=CHECKOUT, env=environment, stdin=stdin, check=False
    ).returncode


def rows(*arguments: str) -> list[dict[str, Any]]:
    """Run a listing command with JSON output, and return one object for each line."""
    return [json.loads(line) for line in run(*arguments, "--format", "{{json .}}").splitlines() if line]


def command_line(*arguments: str) -> list[str]:
    """Return the full command line, for callers that run it themselves."""
    return [_binary(), *arguments]


def _binary() -> str:
    binary = shutil.which("docker")
    if binary is None:
        raise StackError(f"there is no docker command here: install Docker with its Compose plugin{OR_NATIVE}")
    return binary
