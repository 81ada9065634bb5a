"""Keeps a project's lock and environment in step with its packages, in a uv workspace or with requirements files."""

import os
import re
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from launcher import write
from quicksand.base import workspace
from quicksand.base.checkout import CHECKOUT, KIT, PYTHON
from quicksand.cli import environment
from quicksand.dev.project import members, requirements, uv_lock

IMPORT = re.compile(r"^\s*(?:from|import) (\w+)", re.MULTILINE)


def update() -> None:
    """Lock and install what has changed, as after a new service or a merge. Raises `StackError`.

    After an installation, this process re-executes itself, because it may have imported modules that were replaced.
    """
    if KIT == CHECKOUT:  # this is Quicksand's own repository, not a project
        return
    with restoring_locks():
        _write_members()
        if not workspace.exists():
            requirements.copy_to_new_services()
        if not _is_locked():
            lock()
    if environment.make("dev"):
        sys.stdout.flush()
        os.execv(PYTHON, [str(PYTHON), *sys.orig_argv[1:]])  # noqa: S606  needs no shell


def lock(options: Sequence[str] = (), *, at_least_tested: bool = False) -> None:
    """Lock with these uv options. `at_least_tested` makes Quicksand's tested library versions the minimum."""
    environment.provide_uv()
    _write_members()
    if workspace.exists():
        uv_lock.lock(options, at_least_tested=at_least_tested)
    else:
        requirements.lock(options)


@contextmanager
def restoring_locks() -> Iterator[None]:
    """Restore the lock files and the root `pyproject.toml` if the block fails."""
    paths = (workspace.LOCK, workspace.ROOT, *requirements.paths())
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


def files() -> dict[str, str]:
    """Return the dependency files that count as generated, by path."""
    if workspace.exists():
        return members.files()
    return {name: workspace.content(CHECKOUT / name) for name in requirements.COMMON}


def drift() -> str | None:
    """Return the name of the lock file if that file is out of date, else None."""
    if KIT == CHECKOUT or _is_locked():
        return None
    return "uv.lock" if workspace.exists() else "a requirements.txt"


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


def _is_locked() -> bool:
    return uv_lock.is_current() if workspace.exists() else requirements.is_current()


def _write_members() -> None:
    """Write the generated members of the uv workspace, and update the root `pyproject.toml`."""
    if workspace.exists():
        _update(workspace.ROOT, members.root())
        for name, text in members.files().items():
            _update(CHECKOUT / name, text)


def _update(file: Path, text: str) -> None:
    if workspace.content(file) != text:  # avoid a needless write: uv rebuilds a member whose files are newer
        write(file, text.encode())
