"""Creates and maintains `.venv`: installs the pinned libraries, and puts the repository's packages on the path.

`python -m quicksand.cli.environment tools|dev` creates or repairs `.venv`, unless it is up to date. A *lock* here is
requirements.txt or requirements-dev.txt. In a uv workspace, the names stand for parts of `uv.lock`, which uv installs.
The file `quicksand.lock` is unrelated: it marks a project made by `quicksand init`, and pins its version of Quicksand.

Each installed lock has a stamp file in `.venv`: the lock's hash, then one line per package with the package's entries
in site-packages. So one listing of site-packages shows whether a package was removed or replaced afterwards.
"""

import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext, suppress
from hashlib import sha256
from importlib.util import find_spec
from pathlib import Path
from threading import Event, Thread
from typing import NoReturn

from quicksand.base import engines, files, uv, workspace
from quicksand.base.checkout import CHASSIS, CHECKOUT, INSTALLED, KIT, PACKAGE, PYTHON, UNPACKED, VENV
from quicksand.base.errors import StackError
from quicksand.base.locks import try_lock

# The locks of each set of libraries. Only the first lock is installed, because it includes the others.
LOCKS = {"tools": ("requirements.txt",), "dev": ("requirements-dev.txt", "requirements.txt")}
GROUPS = {"requirements.txt": ("--no-default-groups",), "requirements-dev.txt": ()}  # uv's options for each lock
# pip's arguments. They install only into this environment, whatever a pip.conf or PIP_USER says.
INSTALL = "install --quiet --disable-pip-version-check --no-input --no-deps --require-hashes --no-user --target="
FOREIGN_VARIABLES = ("PYTHONHOME", "PYTHONPATH", "PYTHONINSPECT")  # may be meant for another Python, so they are unset
TEST_GROUPS = re.compile(r"^pythonpath = \[(.*)\]", re.MULTILINE)  # in pyproject.toml, which a merge may have broken
SCRIPT = f"""#!/bin/sh
unset {" ".join(FOREIGN_VARIABLES)}
exec "$(dirname "$0")/python" -P -m quicksand "$@"
"""
OLDEST_PYTHON = (3, 15)
INSTALL_MUTEX = VENV / "lock"
OLDER = Path(INSTALLED, ".older", VENV.name)  # where an upgrade keeps a `.venv` whose Python is too old
PATHS = "quicksand.pth"
PROGRESS_SECONDS = 20.0
SHOWN_LINES = 5
PIN = re.compile(r"^([\w.-]+)==(\S+) *(;?)", re.MULTILINE)  # name, version, and whether a marker follows


def enter(libraries: str) -> None:
    """Continue inside `.venv`, after installing `libraries` if necessary: "none", "any", "tools" or "dev".

    If another Python is running, or something was just installed, the command line is re-executed with the Python of
    `.venv`. Raises `StackError` if the installation fails.
    """
    if libraries == "none":
        return
    if _follow_pin() or make(libraries) or Path(sys.prefix).resolve() != VENV.resolve():
        _exec([str(PYTHON), "-P", "-m", "quicksand", *sys.argv[1:]])
    _extend_path()  # `make` may have added a service to the `.pth` file after this Python read that file


def _extend_path() -> None:
    sys.path += [path for folder in source_directories() if (path := str(CHECKOUT / folder)) not in sys.path]


def enter_without_installing(libraries: str) -> bool:
    """Like `enter`, but install nothing. Without a `.venv`, continue in this Python with the repository's packages.

    Returns whether the libraries are installed.
    """
    if libraries == "none":
        return True
    if (
        Path(sys.prefix).resolve() != VENV.resolve()
        and PYTHON.exists()
        and not _is_for_another_python()
        and any(site.joinpath(PATHS).exists() for site in _sites())
    ):
        _exec([str(PYTHON), "-P", "-m", "quicksand", *sys.argv[1:]])
    _extend_path()
    try:
        return is_installed(libraries)
    except StackError:  # a missing lock must not prevent `--help`
        return False


def follow_working_directory() -> None:
    """If the working directory is in another project, re-execute the command with that project's launcher.

    The user's shell may still have this project's `.venv` on its PATH.
    """
    try:
        here = Path.cwd()
    except OSError:
        return
    for place in (here, *here.parents):
        if place == CHECKOUT:
            return
        if os.path.isfile(place / "quicksand.lock"):  # noqa: PTH113  `Path.is_file` raises without permission
            import launcher  # noqa: PLC0415  only needed in a project

            # `clone_around` returns the root of the project that contains `place`, and exits if another user owns that
            # project. The comparison rules out a project's `.quicksand` directory, which has a quicksand.lock too.
            if launcher.clone_around(place) == place:
                _exec([sys.executable, "-P", str(place / "infra" / "launcher.py"), *sys.argv[1:]])


def _follow_pin() -> bool:
    """Install the project's pinned version of Quicksand. Return whether the version changed, as after `git pull`."""
    if KIT == CHECKOUT:  # this is Quicksand's own repository, not a project that keeps Quicksand in `.quicksand`
        return False
    import launcher  # noqa: PLC0415  only needed in a project

    try:
        return launcher.install_pinned(CHECKOUT)
    except launcher.PinError as error:
        raise StackError(str(error)) from None


def is_installed(libraries: str) -> bool:
    """Whether the libraries are installed and match the current lock. "any" accepts an intact older installation."""
    if libraries == "none":
        return True
    if _is_for_another_python():
        return False
    if libraries == "any":
        return PYTHON.exists() and _stamp("requirements.txt").exists() and not _damaged_packages("requirements.txt")
    return PYTHON.exists() and all(_is_current(lock) and not _damaged_packages(lock) for lock in LOCKS[libraries])


def _is_for_another_python() -> bool:
    """Whether `.venv` is of a Python that is too old, or links to one that has since got another minor version."""
    versions = (re.fullmatch(r"python3\.(\d+)t?", site.parent.name) for site in _sites())
    if any(version and (3, int(version[1])) < OLDEST_PYTHON for version in versions):
        return True
    name = PYTHON.resolve().name
    return bool(re.fullmatch(r"python3\.\d+", name) and _sites()) and not any(VENV.glob(f"lib/{name}*"))


def make(libraries: str) -> bool:
    """Install the missing libraries, and return whether any were missing. Raises `StackError`."""
    try:
        if missing := not is_installed(libraries) and not _can_resolve_merge():
            with _install_mutex():
                if _is_for_another_python():
                    _create()
                if not is_installed(libraries):  # another process may have installed them meanwhile
                    _install(LOCKS.get(libraries, LOCKS["tools"]))
        write_pth_and_script()
    except OSError as error:
        advice = f"call this as the owner of {CHECKOUT}" if isinstance(error, PermissionError) else "correct that"
        advice = files.FULL if files.mentions_full_disk(str(error)) else advice
        raise StackError(f"{VENV} cannot be made ({error}): {advice}") from None
    return missing


@contextmanager
def restoring_older() -> Iterator[None]:
    """Set aside a `.venv` whose Python is too old, and put it back if the block fails.

    The version that an upgrade goes back to needs it: that version's libraries may have no builds for this Python.
    """
    older = CHECKOUT / OLDER
    shutil.rmtree(older.parent, ignore_errors=True)
    if _is_for_another_python():
        with suppress(OSError):  # a mount point cannot be moved, so it is renewed in place
            older.parent.mkdir()
            VENV.rename(older)
    try:
        yield
    except BaseException:
        restore_older(CHECKOUT)
        raise
    shutil.rmtree(older.parent, ignore_errors=True)


def restore_older(project: Path) -> None:
    """Put back the `.venv` that an upgrade of this project has set aside, if there is one."""
    if (older := project / OLDER).exists():
        shutil.rmtree(project / VENV.name, ignore_errors=True)
        older.rename(project / VENV.name)


def _can_resolve_merge() -> bool:
    """Whether a lock has a merge conflict, and the libraries that `quicksand generate` needs to resolve it exist."""
    return _has_conflict() and any(key.startswith("copier-") for key in _packages())  # Copier implies the others


def _has_conflict() -> bool:
    names = ("uv.lock", "pyproject.toml", f"{workspace.PINNED}/tools/pyproject.toml")
    locks = (CHECKOUT / name for name in (names if workspace.exists() else LOCKS["dev"]))
    return KIT != CHECKOUT and any(workspace.CONFLICT.search(workspace.content(file)) for file in locks)


def provide_uv() -> None:
    """Install uv if it is missing. Use Quicksand's own lock, because the project's lock may not be usable yet."""
    if not (PYTHON.exists() and uv.program()):
        VENV.mkdir(exist_ok=True)
        for metadata in (path for site in _sites() for path in site.glob("uv-*.dist-info")):
            shutil.rmtree(metadata)
        [entry] = re.findall(r"(?m)^uv==.*\n(?: .*\n)*", (KIT / "requirements-dev.txt").read_text())
        _pip(entry, "uv")


def source_directories() -> list[str]:
    """Return the directories of the repository's own packages, relative to the checkout."""
    services = {CHASSIS, *(file.parent for file in CHECKOUT.glob("services/*/pyproject.toml")), *_pinned_simulators()}
    services |= {folder.parent for folder in engines.in_use().values()}
    ours = [path.relative_to(CHECKOUT).as_posix() for path in (*sorted(services), PACKAGE.parent)]
    return [*ours, "loadtest", "tests", *(_test_helpers() if KIT == CHECKOUT else [])]


def _test_helpers() -> list[str]:
    """Return the directories from which Quicksand's own tests, and the programs that they start, import helpers."""
    groups = "".join(TEST_GROUPS.findall(workspace.content(CHECKOUT / "pyproject.toml")))
    return [*re.findall(r'"([^"]+)"', groups), "services/chassis/tests"]


def _pinned_simulators() -> Iterator[Path]:
    """Yield Quicksand's source directories of the simulators that a project declares but has no code for."""
    for file in CHECKOUT.glob("services/*/simulator.toml"):
        name = file.parent.name
        if not (file.parent / name).exists() and (KIT / "services" / name / file.name).exists():
            yield from (KIT / "services" / name, KIT / "services" / "simulator")


def write_pth_and_script() -> None:
    """Write the `.pth` file that makes `quicksand` and the services importable, and the script `.venv/bin/quicksand`.

    The paths are relative, because Python reads the file in the locale's encoding, which may not be able to represent
    the checkout's absolute path.
    """
    paths = [path for path in source_directories() if (CHECKOUT / path).is_dir()]  # Python complains of the others
    for site in _sites():
        up = "../" * len(site.relative_to(CHECKOUT).parts)
        _write(site / PATHS, "".join(f"{up}{path}\n" for path in paths))
    if os.name == "posix":
        _write(PYTHON.with_name("quicksand"), SCRIPT, 0o755)


def _install(locks: tuple[str, ...]) -> None:
    started = time.monotonic()
    hashes = {lock: _hash(lock) for lock in locks}  # hash first, to report a missing lock before the slow steps
    source = _source(locks[0])
    if _has_conflict():
        raise StackError(f"a merge has left conflicts in {source} or a pyproject.toml: run quicksand lock")
    damaged = {package for lock in locks for package in _damaged_packages(lock)}
    for site in _sites():
        for package in damaged:  # delete the metadata, or the installer would skip the package
            shutil.rmtree(site / package, ignore_errors=True)
    texts = {lock: _requirements(lock) for lock in locks}
    pins = PIN.findall(texts[locks[0]])
    wanted = {_key(name, version) for name, version, marker in pins if not marker} - _packages().keys()
    repairing = bool(damaged) and _is_current(locks[0])
    silent = not (repairing or wanted)  # nothing to announce if all is installed, as after a manual `uv sync`
    if not silent:
        action = "repairing" if repairing else "installing"
        print(f"{action} the Python environment {VENV} from {source}", file=sys.stderr, flush=True)
    with nullcontext() if silent else _progress(wanted, started):
        # If pip has a mirror, download with pip first: uv uses the URLs in uv.lock, which this host may not reach.
        if not workspace.exists() or (wanted and {"index-url", "no-index"} & uv.pip_settings().keys()):
            _pip(texts[locks[0]], source)
        if workspace.exists():
            uv.sync(*GROUPS[locks[0]], without=_provided())
    found = _packages()
    others = [each for each in workspace.packages() if each.source != {"registry": workspace.PYPI}]
    for lock in locks:
        keys = [_key(name, version) for name, version, _ in PIN.findall(texts[lock])]
        keys += [_key(each.name, each.version) for each in others if each.is_shared or not each.path]
        _write(_stamp(lock), "\n".join([hashes[lock], *(_stamp_line(found[key]) for key in keys if key in found), ""]))
    if not silent:
        print(f"installed it in {time.monotonic() - started:.0f} s", file=sys.stderr, flush=True)


def _pip(requirements: str, what: str) -> None:
    if not (PYTHON.exists() and any((site / "pip").exists() for site in _library_directories())):
        _create()
    command = [str(PYTHON), "-m", "pip", *INSTALL.split(), f"--prefix={VENV}", f"--root={VENV.anchor}"]
    with tempfile.TemporaryDirectory() as directory:
        (file := Path(directory, "requirements.txt")).write_text(requirements, encoding="utf-8")
        done = subprocess.run(  # noqa: S603  no shell
            [*command, "-r", file], env=_clean_environment(), capture_output=True, errors="replace", check=False
        )
    if done.returncode:
        output = "\n".join((done.stdout + done.stderr).splitlines()[-SHOWN_LINES:])
        advice = files.FULL if files.mentions_full_disk(output) else "correct what it says, or check the network"
        raise StackError(f"{output}\npip could not install {what}: {advice}")


def _provided() -> Iterator[str]:
    """Yield the locked packages that uv need not install: those imported from source or from another environment."""
    # A temporary copy of the project shares the original's `.venv`, so the copy's packages must not be installed there.
    is_copy = VENV.is_symlink() and (VENV.resolve().parent / "quicksand.lock").exists()
    own = {path.name.partition("-")[0] for site in _sites() for path in site.glob("*.dist-info")}
    borrowed = {key for key, path in _packages().items() if path.name.partition("-")[0] not in own}
    for package in workspace.packages():
        if (package.path and (is_copy or not package.is_shared)) or _key(package.name, package.version) in borrowed:
            yield package.name


@contextmanager
def _progress(wanted: set[str], started: float) -> Iterator[None]:
    """Print the installer's progress at intervals. The installer downloads all packages before it installs any."""
    ended = Event()

    def report() -> None:
        while not ended.wait(PROGRESS_SECONDS):
            count = len(wanted & _packages().keys())
            state = f"installed {count} of" if count else "downloading"
            print(f"  {time.monotonic() - started:.0f} s: {state} {len(wanted)} packages", file=sys.stderr, flush=True)

    (reporter := Thread(target=report, daemon=True)).start()
    try:
        yield
    finally:
        ended.set()
        reporter.join()


def _read(lock: str) -> bytes:
    try:
        return (CHECKOUT / lock).read_bytes()
    except FileNotFoundError:
        if KIT != CHECKOUT:
            advice = "write it again with quicksand lock"
        elif UNPACKED.exists():
            advice = "copy it from this version of Quicksand's repository"
        else:
            advice = f"restore it with git restore {lock}"
        raise StackError(f"{CHECKOUT / lock} is missing: {advice}") from None


def _source(lock: str) -> str:
    """Return the file that the packages are installed from: uv.lock in a uv workspace, or else the lock itself."""
    return workspace.LOCK.name if workspace.exists() else lock


def _requirements(lock: str) -> str:
    if not workspace.exists():
        return _read(lock).decode()
    provide_uv()
    return uv.export(*GROUPS[lock])


def _key(*name_and_version: str) -> str:
    return re.sub(r"[-_.]+", "-", "-".join(name_and_version)).lower()


def _packages() -> dict[str, Path]:
    """The metadata directory of each installed package, by its name and version."""
    return {_key(path.stem): path for site in _library_directories() for path in site.glob("*.dist-info")}


def _stamp_line(metadata: Path) -> str:
    """Return a package's line for a stamp file: its metadata directory, then its other entries in site-packages."""
    record = metadata / "RECORD"
    lines = record.read_text(encoding="utf-8").splitlines() if record.exists() else []
    names = {re.split("[/,]", line)[0] for line in lines} - {metadata.name, "", "..", "__pycache__"}
    kept = (name for name in names if " " not in name and (metadata.parent / name).exists())
    return " ".join([metadata.name, *sorted(kept)])


def _damaged_packages(lock: str) -> list[str]:
    """Return the metadata directories of the lock's packages that have lost files since their installation."""
    present = {path.name for site in _library_directories() for path in site.iterdir()}
    return [names[0] for names in map(str.split, _stamp_lines(lock)[1:]) if not present.issuperset(names)]


def _library_directories() -> list[Path]:
    """Return `.venv`'s site-packages, and the other environments' directories that its `libraries.pth` lists."""
    lists = (site / "libraries.pth" for site in _sites())
    borrowed = (Path(line) for file in lists if file.exists() for line in file.read_text().splitlines())
    return [*_sites(), *filter(Path.is_dir, borrowed)]


def _create() -> None:
    """Create `.venv` with only pip. It links to the base Python, so it outlives the environment that runs this code."""
    import venv  # noqa: PLC0415  rarely needed

    for leftover in set(VENV.iterdir()) - {INSTALL_MUTEX}:  # left by a removed Python or an interrupted creation
        if leftover.is_dir() and not leftover.is_symlink():
            shutil.rmtree(leftover)
        else:
            leftover.unlink()
    own = find_spec("pip") if find_spec("ensurepip") is None else None  # Debian's Python comes without ensurepip
    try:
        venv.create(VENV, symlinks=os.name == "posix", with_pip=own is None)
    except subprocess.CalledProcessError, SystemExit:
        raise StackError(f"{sys.executable} cannot make an environment: install python3-venv") from None
    if own and own.origin:
        shutil.copytree(Path(own.origin).parent, _sites()[0] / "pip")


@contextmanager
def _install_mutex() -> Iterator[None]:
    """Hold an exclusive file lock, so that two processes do not install into the same directory."""
    VENV.mkdir(exist_ok=True)
    while True:
        with try_lock(INSTALL_MUTEX) as held:
            if held:
                yield
                return
        time.sleep(0.2)


def _exec(command: list[str]) -> NoReturn:
    variables = _clean_environment()
    if os.name == "posix":
        os.execve(command[0], command, variables)  # noqa: S606  needs no shell
    signal.signal(signal.SIGINT, lambda *_: None)  # Ctrl-C also reaches the child; wait while the child cleans up
    sys.exit(subprocess.run(command, env=variables, check=False).returncode)  # noqa: S603  likewise


def _clean_environment() -> dict[str, str]:
    return {name: value for name, value in os.environ.items() if name not in FOREIGN_VARIABLES}


def _sites() -> list[Path]:
    return sorted(VENV.glob("lib/python*/site-packages" if os.name == "posix" else "Lib/site-packages"))


def _stamp(lock: str) -> Path:
    return VENV / f"installed-{lock}"


def _hash(lock: str) -> str:
    python = workspace.content(CHECKOUT / ".python-version") if workspace.exists() else ""
    locked = re.sub(rb"\A#.*\n", b"", _read(_source(lock)))  # ignore the comment in the first line of a project's lock
    return sha256(locked + python.encode()).hexdigest()


def _is_current(lock: str) -> bool:
    return _stamp_lines(lock)[:1] == [_hash(lock)]


def _stamp_lines(lock: str) -> list[str]:
    return _stamp(lock).read_text().splitlines() if _stamp(lock).exists() else []


def _write(file: Path, text: str, mode: int = 0o644) -> None:
    """Replace the file atomically, and only if its content differs, because another Python may be reading it."""
    if not file.exists() or file.read_text() != text:
        fresh = file.with_name(f"{file.name}.{os.getpid()}")
        fresh.write_text(text)
        fresh.chmod(mode)
        fresh.replace(file)


if __name__ == "__main__":
    try:
        make(sys.argv[1])
    except StackError as error:
        sys.exit(str(error))
