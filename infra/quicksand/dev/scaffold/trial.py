"""Tries a change in a temporary copy of the checkout, and then applies it to the real one entirely or not at all."""

import hashlib
import os
import shutil
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from tempfile import TemporaryDirectory

from chassis.contracts import rules
from launcher import write
from quicksand.base import programs
from quicksand.base.checkout import CHASSIS, CHECKOUT, PACKAGE, RUNS
from quicksand.base.errors import StackError
from quicksand.contracts import committed

LEFT_OUT = (".git", ".venv", ".*_cache", ".hypothesis", "__pycache__", ".stacks.json", ".compose", ".reports", ".site")
FIRST_LINES = (rules.HEADING, "error: ")  # how the messages of several lines begin: the contracts' and uv's

Changes = Mapping[Path, bytes | None]  # the new content by path in the checkout; `None` deletes the file


@dataclass(frozen=True)
class Trial:
    """A temporary copy of the checkout at `root`. `before` has a hash of each file as it was copied.

    The copy includes `.quicksand`, the installed tools, because the tools find their project from their own path.
    """

    root: Path
    before: Mapping[str, bytes | None] = field(default_factory=lambda: _hashes(CHECKOUT))

    @classmethod
    @contextmanager
    def begin(cls) -> Iterator[Trial]:
        """Copy the checkout for the duration of the block."""
        with TemporaryDirectory(prefix="quicksand-") as directory:
            root = Path(directory) / "quicksand"
            # Keep the bytecode, or each program in the copy would compile the tools and the chassis again.
            shutil.copytree(CHECKOUT, root, ignore=lambda *found: left_out(*found) - {"__pycache__"}, symlinks=True)
            # Another branch's service leaves its bytecode. Outside a git repository, uv takes that for a broken member.
            for folder in filter(is_only_caches, root.glob("services/*")):
                shutil.rmtree(folder)
            (root / ".venv").symlink_to(CHECKOUT / ".venv")
            yield cls(root, _hashes(root))

    def python(self, *arguments: str) -> None:
        """Run Python in the copy. A failure raises `StackError` with the last message, stripped of the copy's path."""
        # Put the copy's packages first: the shared .venv lacks a new service, and points to the real checkout's tools.
        services = (file.parent for file in self.root.glob("services/*/pyproject.toml"))
        kit = (self.root / folder.relative_to(CHECKOUT) for folder in (PACKAGE.parent, CHASSIS))
        packages = map(str, (*kit, self.root / "loadtest", *services))
        environment = {**os.environ, "PYTHONPATH": os.pathsep.join(packages), "PYTHONDONTWRITEBYTECODE": "1"}
        environment[committed.ORIGINAL] = str(CHECKOUT)  # the copy has no .git, so name the checkout that does
        command = [str(self.root / ".venv" / "bin" / "python"), *arguments]
        done = programs.run(command, cwd=self.root, env=environment, check=False)
        if done.returncode:
            lines = (done.stderr.strip() or done.stdout.strip() or f"exit status {done.returncode}").splitlines()
            first = next((index for index, line in enumerate(lines) if line.startswith(FIRST_LINES)), -1)
            message = "\n".join(lines[first:])
            raise StackError(message.replace(f"{self.root.resolve()}/", "").replace(f"{self.root}/", ""))

    def changes(self) -> Changes:
        """Return the copy's changes. Raises `StackError` if one of those files has changed in the checkout too."""
        changed: dict[Path, bytes | None] = {}
        for name in dict.fromkeys([*self.before, *files(self.root)]):
            file, before = self.root / name, self.before.get(name)
            if _hash(file) != before:
                if _hash(CHECKOUT / name) != before:
                    raise StackError(f"{name} was changed meanwhile, so nothing was written: repeat the command")
                changed[CHECKOUT / name] = file.read_bytes() if file.is_file() else None
        return changed


def _hashes(root: Path) -> dict[str, bytes | None]:
    return {name: _hash(file) for name, file in files(root).items()}


def _hash(file: Path) -> bytes | None:
    return hashlib.sha256(file.read_bytes()).digest() if file.is_file() else None


def left_out(directory: str, names: Sequence[str]) -> set[str]:
    """Return the directory's entries that are caches or run-time output; an `ignore` function for `shutil.copytree`."""
    reports = {RUNS.name} if Path(directory).name == RUNS.parent.name else set()
    return shutil.ignore_patterns(*LEFT_OUT)(directory, [*names]) | reports


def files(root: Path) -> dict[str, Path]:
    """Return every file below `root` by relative path, except caches and run-time output."""
    found: dict[str, Path] = {}
    for directory, folders, names in os.walk(root):
        ignored = left_out(directory, [*folders, *names])
        folders[:] = [name for name in folders if name not in ignored]
        paths = [Path(directory, name) for name in names if name not in ignored]
        found |= {str(path.relative_to(root)): path for path in paths if path.is_file()}
    return found


def is_only_caches(path: Path) -> bool:
    """Whether this is a folder, and not a link to one, that has nothing but caches and run-time output."""
    return path.is_dir(follow_symlinks=False) and not files(path)


def apply(changes: Changes) -> None:
    """Apply the changes to the checkout. If one fails, all are rolled back."""
    before = {path: path.read_bytes() if path.is_file() else None for path in changes}
    try:
        _write(changes)
    except BaseException:
        _write(before)
        raise


def _write(changes: Changes) -> None:
    for path, content in changes.items():
        if content is not None and path.is_file():
            path.write_bytes(content)
        elif content is not None:
            write(path, content)  # makes the file readable for containers, whatever the umask is
        elif path.is_file():
            path.unlink()
            _remove_empty_folders(path.parent)


def _remove_empty_folders(folder: Path) -> None:
    """Remove the folder, and then its parents, while they contain nothing but caches."""
    while not files(folder):
        shutil.rmtree(folder)
        folder = folder.parent
