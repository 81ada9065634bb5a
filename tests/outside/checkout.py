"""A copy of this checkout, for tests that change it. Its Python has the same libraries, and the copy's own packages."""

import shutil
import subprocess
import sysconfig
import venv
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from os import environ
from pathlib import Path

from quicksand.base.checkout import CHECKOUT
from quicksand.cli.environment import make
from quicksand.dev.scaffold.trial import left_out


@contextmanager
def copied(directory: Path) -> Iterator[Path]:
    """The copy, for as long as the block. It has no history."""
    checkout = directory / "quicksand"
    shutil.copytree(CHECKOUT, checkout, ignore=left_out, symlinks=True)
    with_environment(checkout)
    run(checkout, "infra/native/bootstrap", "dev")
    yield checkout
    shutil.rmtree(checkout)


def copy_code(source: Path, target: Path, *ignored: str) -> None:
    """Copy a directory with its bytecode, without the temporary files of a process that is importing from it."""
    shutil.copytree(source, target, ignore=shutil.ignore_patterns("*.pyc.*", *ignored))


def with_environment(checkout: Path) -> Path:
    """Give it a `.venv` that borrows this one's libraries. Returns its site-packages."""
    make("dev")  # the copy takes over its stamps; without current ones it would install everything again
    environment = checkout / ".venv"
    venv.create(environment, symlinks=True, with_pip=False)
    for file in (CHECKOUT / ".venv").glob("installed-*"):
        shutil.copy(file, environment)
    for program in (CHECKOUT / ".venv" / "bin").iterdir():
        if not (environment / "bin" / program.name).exists():
            (environment / "bin" / program.name).symlink_to(program)
    [packages] = environment.glob("lib/python*/site-packages")
    (packages / "libraries.pth").write_text(sysconfig.get_path("purelib") + "\n")
    return packages


def run(checkout: Path, *command: str, status: int = 0, variables: Mapping[str, str] | None = None) -> str:
    """What a command prints there. Fails if its exit status is another one."""
    environment = {**environ, "PYTHONDONTWRITEBYTECODE": "1", **(variables or {})}
    done = subprocess.run(command, cwd=checkout, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == status, done.stdout + done.stderr
    return done.stdout + done.stderr


def python(checkout: Path, *words: str) -> str:
    """What the copy's Python prints."""
    return run(checkout, ".venv/bin/python", *words)
