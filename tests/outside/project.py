"""A project as `quicksand init` writes it from this checkout. Its Python borrows this one's libraries."""

from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path

import launcher
from outside.checkout import run, with_environment
from quicksand.base.ports import free_base
from quicksand.dev.project import __main__ as init
from quicksand.dev.project import pin


@cache
def _pinned() -> pin.Pin:
    return pin.of(None, wheel=True)


def made(project: Path, *, empty: bool = False) -> Path:
    """Write it into this new directory, whose name is its stack's, and commit it."""
    for path, content in init.own_files(project.name, empty=empty):
        launcher.write(project / path, content)
    with_environment(project)
    init.move_to(project, _pinned())
    init.commit(project)
    return project


def quicksand(project: Path, *words: str, status: int = 0, runtime: str = "native") -> str:
    """What the project's own command prints. Fails if its exit status is another one."""
    variables = {"RUNTIME": runtime, "STACK": project.name, "PYTHONDONTWRITEBYTECODE": ""}
    return run(project, ".venv/bin/quicksand", *words, status=status, variables=variables)


@contextmanager
def running(project: Path, runtime: str = "native") -> Iterator[None]:
    """Inside, its stack runs."""
    try:
        quicksand(project, "up", "--base-port", str(free_base()), runtime=runtime)
        yield
    finally:
        quicksand(project, "down", "--volumes", runtime=runtime)
