#!/usr/bin/env python3
"""The `quicksand` command that pip, pipx and uvx install. In the wheel this file is `quicksand/__main__.py`.

The launcher finds the right version of Quicksand's tools (the package infra/quicksand), and runs that version:

- in a clone of Quicksand, the clone itself;
- in a project, the version that `quicksand.lock` pins, installed into the project's `.quicksand`;
- elsewhere, the wheel's copy of the repository, unpacked into the user's data directory.

Nothing is written into site-packages, and a running stack does not depend on an environment that uvx may delete. This
module uses only the standard library, and the tools import it. Projects keep a copy as `infra/launcher.py`, for hosts
on which the command is not installed.
"""

import csv
import hashlib
import io
import os
import runpy
import shutil
import subprocess
import sys
import tempfile
import zipfile
from pathlib import Path

if sys.version_info < (3, 15):  # `python3 infra/launcher.py` may be any Python, such as the 3.9 of macOS
    _venv = Path(__file__).resolve().parents[1] / ".venv"
    if Path(sys.prefix) != _venv and os.access(_venv / "bin" / "python", os.X_OK):  # it may be newer
        os.execv(_venv / "bin" / "python", [str(_venv / "bin" / "python"), *sys.argv])  # noqa: S606  needs no shell
    if _newer := shutil.which("python3.15"):
        os.execv(_newer, [_newer, *sys.argv])  # noqa: S606  needs no shell
    _why = f"Python 3.15 or newer is needed, and this is {sys.version.split()[0]}"
    _fallback = Path(__file__).with_name("testing") / "fallback"
    _portable = sys.argv[1:2] == ["test"] or sys.argv[1:] in (["demo"], ["down"])
    if not (_portable and os.name == "posix" and os.environ.get("RUNTIME") != "native" and shutil.which("docker")):
        sys.exit(f"{_why}: install it, or use Docker alone, as README.md says")
    print(f"using containers, because {_why}", file=sys.stderr, flush=True)
    os.execv(_fallback, [str(_fallback), *sys.argv[1:]])  # noqa: S606  needs no shell

import tomllib

FILES = Path(__file__).parent  # in the wheel, the repository's files are next to this module
PROGRAM = "infra/quicksand/cli/program.py"
UNPACKED = ".unpacked"  # a stamp file with the RECORD lines (path and hash) that were unpacked last
LOCK, INSTALLED = "quicksand.lock", ".quicksand"  # in a project
RENAMED = {"__main__.py": "infra/launcher.py"}  # the name of a file in the wheel -> its path in the repository
EXECUTABLE_MODE, READABLE_MODE = 0o755, 0o644  # set regardless of the umask, because containers run as other users


class PinError(Exception):
    """The pinned version cannot be installed. The message says why, and what to do."""


def main() -> None:
    try:
        tools = _tools(sys.argv[1:2])
    except PinError as error:
        sys.exit(str(error))
    sys.path.insert(0, str(tools / "infra"))
    for name in ("quicksand", "quicksand.__main__"):  # forget the wheel's package, which has only this module
        sys.modules.pop(name, None)
    runpy.run_module("quicksand", run_name="__main__")


def _tools(command: list[str]) -> Path:
    """Return the directory of the tools that should run this command, installing them if necessary."""
    if not (FILES / PROGRAM).exists():  # this file is infra/launcher.py of a clone or project, not the wheel's copy
        return _tools_of(FILES.resolve().parent)
    # Shells run `completion` at startup in any directory, so that command must not run the code of a clone there.
    checkout = None if command == ["completion"] else clone_around(working_directory())
    # In a project, `init` and `upgrade` run from this wheel, because they pin this wheel's version.
    if checkout and not (command in (["init"], ["upgrade"]) and (checkout / LOCK).exists()):
        return _tools_of(checkout)
    try:
        unpack(FILES, _wheel_record(), copy := home())
    except OSError as error:
        sys.exit(f"the stack's files cannot be written to {copy} ({error}): choose a place with XDG_DATA_HOME")
    return copy


def _tools_of(checkout: Path) -> Path:
    """Return the directory of a checkout's tools: a clone itself, or a project's pinned installation."""
    if not (checkout / LOCK).exists():
        return checkout
    install_pinned(checkout)
    return checkout / INSTALLED


def working_directory() -> Path:
    """Return the working directory. Exit with a message if it was deleted, or if this user may not enter it."""
    try:
        here = Path.cwd()
        os.stat(f"{here}{os.sep}.")  # noqa: PTH116  `Path` would drop the dot, which tests the permission to enter
    except FileNotFoundError:
        sys.exit("the working directory has been deleted: change to another one")
    except OSError as error:
        sys.exit(f"the working directory cannot be read ({error.strerror}): change to another one")
    return here


def clone_around(directory: Path) -> Path | None:
    """Find the enclosing clone or project. Exit if another user owns it: that user's code must not run as this user."""
    for candidate in (directory, *directory.parents):
        mark = next((file for file in (candidate / LOCK, candidate / PROGRAM) if file.is_file()), None)
        if mark and not (candidate / UNPACKED).exists():
            if os.name == "posix" and {candidate.stat().st_uid, mark.stat().st_uid} != {os.geteuid()}:
                sys.exit(f"the clone {candidate} is another user's: call this outside of it, or use make there")
            return candidate
    return None


def install_pinned(project: Path) -> bool:
    """Install the version that the project's lock pins into `.quicksand`. Return False if it was already installed.

    After an interruption, the next call finishes the installation. Raises `PinError`.
    """
    lock, stamp = project / LOCK, project / INSTALLED / LOCK
    try:
        pinned = lock.read_bytes()
        if stamp.exists() and stamp.read_bytes() == pinned:
            return False
        content, folder = _download(project, tomllib.loads(pinned.decode("utf-8-sig")))
        with tempfile.TemporaryDirectory() as directory, zipfile.ZipFile(io.BytesIO(content)) as archive:
            archive.extractall(directory)
            files = Path(directory, folder)
            if not (files / PROGRAM).is_file():
                raise PinError(f"what {lock} pins is not Quicksand: name its wheel or its git address")
            stamp.unlink(missing_ok=True)
            unpack(files, sorted(_line(files, file) for file in files.rglob("*") if file.is_file()), stamp.parent)
        write(stamp, pinned)
    except (ValueError, KeyError, TypeError):
        raise PinError(f"{lock} is damaged: restore it from git, or rewrite it with quicksand upgrade") from None
    except (OSError, zipfile.BadZipFile) as error:
        raise PinError(f"the version that {lock} pins cannot be installed: {error}") from None
    return True


def _download(project: Path, pin: dict[str, str]) -> tuple[bytes, str]:
    """Return the pinned version as a zip archive, and the archive's folder that holds the repository."""
    if "wheel" in pin:
        content = (project / pin["wheel"]).read_bytes()
        if hashlib.sha256(content).hexdigest() != pin["sha256"]:
            raise PinError(f"{project / pin['wheel']} is not the file that {LOCK} pins: restore both from git")
        return content, "quicksand"
    with tempfile.TemporaryDirectory() as directory:
        git("init", "--bare", directory)
        git("--git-dir", directory, "fetch", "--depth=1", "--", pin["git"], pin["commit"])
        return git("--git-dir", directory, "archive", "--format=zip", "FETCH_HEAD"), ""


def git(*arguments: str | Path) -> bytes:
    """Run git and return its output. Raises `PinError` if it fails."""
    # Inside a git hook, these variables point at the caller's repository.
    variables = {name: value for name, value in os.environ.items() if name not in ("GIT_DIR", "GIT_INDEX_FILE")}
    try:
        return subprocess.run(["git", *arguments], env=variables, capture_output=True, check=True).stdout  # noqa: S603, S607  no shell; the user's git
    except FileNotFoundError:
        raise PinError("git is not installed, and Quicksand is pinned by a git address: install git") from None
    except subprocess.CalledProcessError as error:
        reason = " ".join(error.stderr.decode(errors="replace").split())
        raise PinError(f"Quicksand cannot be fetched ({reason}): check its address and the network") from None


def _line(files: Path, file: Path) -> str:
    """Return a file's path and hash, in the format of a wheel's RECORD."""
    return f'"{file.relative_to(files).as_posix()}",{hashlib.sha256(file.read_bytes()).hexdigest()}'


def home() -> Path:
    """Return the data directory. All versions share it, so that an upgrade keeps stacks, runs and overrides."""
    chosen = os.environ.get("XDG_DATA_HOME") or (os.environ.get("LOCALAPPDATA") if os.name == "nt" else None)
    try:
        return (Path(chosen or Path.home() / ".local" / "share") / "quicksand").resolve()
    except RuntimeError:
        sys.exit("this user has no home directory: set XDG_DATA_HOME to a directory for the stack's files")


def unpack(files: Path, record: list[str], checkout: Path) -> None:
    """Update `checkout` from `files`, whose RECORD lines are `record`. Only files that differ are written.

    An interrupted or concurrent call leaves no partial file, and the next call finishes the update. Raises `OSError`,
    also if the directory holds unrelated files.
    """
    stamp = checkout / UNPACKED
    if not stamp.exists():
        if any(not path.name.startswith(UNPACKED) for path in checkout.glob("*")) and not stamp.exists():
            raise FileExistsError("it holds other files")
        _make_directory(checkout)
        stamp.touch()
    before = stamp.read_text(encoding="utf-8").splitlines()
    if before == record:
        return
    # First list the changing files in the stamp without a hash. After an interruption, the next call then rewrites
    # these files, whether it unpacks the old version or the new one.
    changing = [f'"{name}",' for name in _names({*before} ^ {*record})]
    write(stamp, "\n".join([*({*before} & {*record}), *changing]).encode())
    for name in _names({*before} - {*record}) - _names({*record}):
        (checkout / RENAMED.get(name, name)).unlink(missing_ok=True)
    for name in _names({*record} - {*before}):
        content = (files / name).read_bytes()
        write(checkout / RENAMED.get(name, name), content)
    write(stamp, "\n".join(record).encode())


def _wheel_record() -> list[str]:
    """Return the installed wheel's RECORD lines for the repository's files, with paths relative to a checkout."""
    lines = next(FILES.parent.glob("quicksand-*.dist-info/RECORD")).read_text(encoding="utf-8").splitlines()
    ours = (line.replace("quicksand/", "", 1) for line in lines if line.lstrip('"').startswith("quicksand/"))
    return sorted(line for line in ours if "__pycache__/" not in line)


def _names(lines: set[str]) -> set[str]:
    """Return the paths in these RECORD lines."""
    return {name for name, *_ in csv.reader(lines)}


def write(file: Path, content: bytes) -> None:
    """Replace a file atomically. All users may read it, and execute it if it begins with `#!`."""
    _make_directory(file.parent)
    temporary = file.with_name(f"{file.name}.{os.getpid()}")
    temporary.write_bytes(content)
    temporary.chmod(EXECUTABLE_MODE if content.startswith(b"#!") else READABLE_MODE)
    temporary.replace(file)


def _make_directory(path: Path) -> None:
    if not path.is_dir():
        _make_directory(path.parent)
        path.mkdir(exist_ok=True)
        path.chmod(EXECUTABLE_MODE)


if __name__ == "__main__":
    main()
