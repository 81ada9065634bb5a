"""Keeps a project's lock and environment in step with the packages of its uv workspace."""

import os
import re
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from launcher import write
from quicksand.base import workspace
from quicksand.base.checkout import CHECKOUT, KIT, PYTHON
from quicksand.base.errors import StackError
from quicksand.cli import environment
from quicksand.dev.project import members, uv_lock

IMPORT = re.compile(r"^\s*(?:from|import) (\w+)", re.MULTILINE)


def update() -> None:
    """Lock and install what has changed, as after a new service or a merge. Raises `StackError`.

    After an installation, this process re-executes itself, because it may have imported modules that were replaced.
    """
    if KIT == CHECKOUT:  # this is Quicksand's own repository, not a project
        return
    with restoring_locks():
        _write_members()
        if not uv_lock.is_current():
            lock()
    if environment.make("dev"):
        sys.stdout.flush()
        os.execv(PYTHON, [str(PYTHON), *sys.orig_argv[1:]])  # noqa: S606  needs no shell


def lock(options: Sequence[str] = (), *, at_least_tested: bool = False) -> None:
    """Lock with these uv options. `at_least_tested` makes Quicksand's tested library versions the minimum."""
    environment.provide_uv()
    _write_members()
    uv_lock.lock(options, at_least_tested=at_least_tested)


@contextmanager
def restoring_locks() -> Iterator[None]:
    """Restore the lock and the root `pyproject.toml` if the block fails."""
    paths = (workspace.LOCK, workspace.ROOT)
    before = {file: file.read_bytes() if file.exists() else None for file in paths}
    try:
        yield
    except BaseException:
        for file, content in before.items():
            if content is None:
                file.unlink(missing_ok=True)
            else:
                write(file, content)
        raise


def drift() -> str | None:
    """Return the name of the lock file if that file is out of date, else None."""
    return None if KIT == CHECKOUT or uv_lock.is_current() else workspace.LOCK.name


def warnings() -> Iterator[str]:
    """Yield a warning for each undeclared import of a shared package. Such imports work in `.venv`, not in images."""
    shared = [package for package in workspace.packages() if package.is_shared]
    for member in workspace.packages() if shared else ():
        sources = (file for module in member.modules() if member.path != "." for file in module.rglob("*.py"))
        imported = {name for file in sources for name in IMPORT.findall(workspace.content(file))}
        for package in shared:
            used = package != member and imported & {module.name for module in package.modules()}
            if used and package not in workspace.dependencies(member.path):
                command = f"uv add --package {member.name} {package.name}"
                yield f"{member.path} imports {min(used)}, which images lack until it is declared: {command}"


def _write_members() -> None:
    """Write the generated members of the uv workspace, and update the root `pyproject.toml`."""
    if not workspace.exists():
        raise StackError("this project is no uv workspace: on Quicksand 1.5.0, run quicksand lock --workspace first")
    _update(workspace.ROOT, members.root())
    for name, text in members.files().items():
        _update(CHECKOUT / name, text)


def _update(file: Path, text: str) -> None:
    if workspace.content(file) != text:  # avoid a needless write: uv rebuilds a member whose files are newer
        write(file, text.encode())
