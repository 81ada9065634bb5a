"""What `pip install`, pipx and uvx make the command `quicksand` of. In the wheel it is `quicksand/__main__.py`.

It finds a checkout and runs that checkout's own command. Inside a clone that is the clone. Elsewhere it is a copy of
the repository that the wheel brings, unpacked into the user's data directory. So nothing is written into site-packages,
and a running stack needs nothing of an environment that uvx may delete.
"""

import csv
import os
import sys
from pathlib import Path

FILES = Path(__file__).parent  # in the wheel the repository lies beside this module
PROGRAM = "infra/quicksand/cli/program.py"
UNPACKED = ".unpacked"  # the lines of the wheel's RECORD that were unpacked last: a file and its hash each
EVERYBODY_RUNS, EVERYBODY_READS = 0o755, 0o644  # containers have users of their own, whatever the umask is


def main() -> None:
    # A shell asks for `completion` in whatever directory it starts, where nobody has meant to run anything.
    checkout = None if sys.argv[1:2] == ["completion"] else clone_around(_working_directory())
    if checkout is None:
        checkout = home()
        try:
            unpack(FILES, _record(), checkout)
        except OSError as error:
            sys.exit(f"the stack's files cannot be written to {checkout} ({error}): choose a place with XDG_DATA_HOME")
    sys.path.insert(0, str(checkout / "infra"))
    sys.modules.pop("quicksand", None)  # the wheel's, which has no other module
    from quicksand.cli import program  # noqa: PLC0415  the checkout's

    program.main()


def _working_directory() -> Path:
    try:
        return Path.cwd()
    except FileNotFoundError:
        sys.exit("the working directory has been deleted: change to another one")


def clone_around(directory: Path) -> Path | None:
    """The clone that this directory is in. Exits where it is another user's: its code would run as this one."""
    for place in (directory, *directory.parents):
        if (place / PROGRAM).is_file() and not (place / UNPACKED).exists():
            if os.name == "posix" and {place.stat().st_uid, (place / PROGRAM).stat().st_uid} != {os.geteuid()}:
                sys.exit(f"the clone {place} is another user's: call this outside of it, or use make there")
            return place
    return None


def home() -> Path:
    """The same for all versions: a newer one finds the stacks, runs and overrides of the one before."""
    chosen = os.environ.get("XDG_DATA_HOME") or (os.environ.get("LOCALAPPDATA") if os.name == "nt" else None)
    try:
        return (Path(chosen or Path.home() / ".local" / "share") / "quicksand").resolve()
    except RuntimeError:
        sys.exit("this user has no home directory: set XDG_DATA_HOME to a directory for the stack's files")


def unpack(files: Path, record: list[str], checkout: Path) -> None:
    """Bring the checkout to this version, as `git pull` would: only files that differ between the versions change.

    Interrupted, or run twice at once, it leaves no half file, and the next call finishes it. Raises `OSError`, also
    where the directory holds something else.
    """
    stamp = checkout / UNPACKED
    if not stamp.exists():
        if any(not path.name.startswith(UNPACKED) for path in checkout.glob("*")) and not stamp.exists():
            raise FileExistsError("it holds other files")
        _directory(checkout)
        stamp.touch()
    before = stamp.read_text(encoding="utf-8").splitlines()
    if before == record:
        return
    for name in _names({*before} - {*record}) - _names({*record}):
        (checkout / name).unlink(missing_ok=True)
    for name in _names({*record} - {*before}):
        content = (files / name).read_bytes()
        _write(checkout / name, content, EVERYBODY_RUNS if content.startswith(b"#!") else EVERYBODY_READS)
    _write(stamp, "\n".join(record).encode(), EVERYBODY_READS)


def _record() -> list[str]:
    """What the installer has written down of the repository's files, with their paths in a checkout."""
    lines = next(FILES.parent.glob("quicksand-*.dist-info/RECORD")).read_text(encoding="utf-8").splitlines()
    ours = (line.replace("quicksand/", "", 1) for line in lines if line.lstrip('"').startswith("quicksand/"))
    return sorted(line for line in ours if "__pycache__/" not in line and not line.startswith("__main__.py,"))


def _names(lines: set[str]) -> set[str]:
    return {name for name, *_ in csv.reader(lines)}


def _write(file: Path, content: bytes, mode: int) -> None:
    _directory(file.parent)
    fresh = file.with_name(f"{file.name}.{os.getpid()}")
    fresh.write_bytes(content)
    fresh.chmod(mode)
    fresh.replace(file)


def _directory(path: Path) -> None:
    if not path.is_dir():
        _directory(path.parent)
        path.mkdir(exist_ok=True)
        path.chmod(EVERYBODY_RUNS)


if __name__ == "__main__":
    main()
