"""`quicksand init` and `quicksand upgrade`. They run in any Python: they pin a version, which then generates files."""

import argparse
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import launcher
from launcher import INSTALLED, LOCK, PinError
from quicksand.base import home
from quicksand.base.checkout import KIT
from quicksand.base.errors import StackError
from quicksand.base.parser import Parser
from quicksand.cli import environment
from quicksand.dev.project import pin

NAME = re.compile(r"[a-z][a-z0-9-]{0,29}")
TEMPLATES = KIT / "infra" / "templates"
REFRESH = "infra/quicksand/dev/project/refresh.py"  # a version of Quicksand without this file does not support projects
FIRST_COMMIT = ("commit", "--quiet", "--no-verify", "--no-gpg-sign", "--message", "Start the project")


def main() -> None:
    arguments = _parser().parse_args()
    for number in (signal.SIGTERM, signal.SIGHUP):
        if signal.getsignal(number) != signal.SIG_IGN:  # keep ignoring a signal that is ignored, as under `nohup`
            signal.signal(number, signal.default_int_handler)  # treat it like Ctrl-C, so that the cleanup runs
    try:
        arguments.do(arguments)
    except (PinError, StackError, OSError) as error:
        sys.exit(_with_notes(str(error), error))
    except KeyboardInterrupt as error:
        with suppress(OSError):  # the terminal may be gone
            print(_with_notes("interrupted", error), file=sys.stderr)
        sys.exit(128 + signal.SIGINT)


def _with_notes(message: str, error: BaseException) -> str:
    return "\n".join([message, *getattr(error, "__notes__", ())])


def _init(arguments: argparse.Namespace) -> None:
    directory = home.expanded(arguments.directory)
    project = (directory if directory.is_absolute() else launcher.working_directory() / directory).resolve()
    name = arguments.name or re.sub(r"[^a-z0-9]+", "-", project.name.lower()).strip("-")
    if not NAME.fullmatch(name) or name == "quicksand":
        raise StackError(f"'{name}' cannot name a stack: give --name up to 30 letters, digits and dashes, as in hotel")
    existed = project.exists()
    _require_empty(project)
    pinned = pin.of(None, wheel=arguments.wheel)
    _require_empty(project)  # check again, because building the wheel takes a while
    print(f"writing {project} with Quicksand {pinned}", flush=True)
    try:
        for path, content in own_files(name, empty=arguments.empty):
            launcher.write(project / path, content)
        move_to(project, pinned)
    except BaseException as error:
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):  # a second signal would leave half a project
            signal.signal(number, signal.SIG_IGN)
        if project.exists():
            _remove(project, keep_directory=existed)
            error.add_note(f"the unfinished project in {project} was removed: run quicksand init again")
        raise
    try:
        commit(project)
    except KeyboardInterrupt as error:
        error.add_note(f"the project in {project} is complete, but may lack its first commit")
        raise
    first = "quicksand new-service NAME" if arguments.empty else "quicksand demo"
    print(f"next:\n  cd {shlex.quote(arguments.directory)}\n  {first}\nIts README.md has the other commands.")


def _require_empty(project: Path) -> None:
    if project.exists() and (not project.is_dir() or any(path.name != ".git" for path in project.iterdir())):
        raise StackError(f"{project} is not an empty directory: name a new one")


def own_files(name: str, *, empty: bool) -> Iterator[tuple[Path, bytes]]:
    """Yield a new project's user-owned files: the project template and, unless `empty`, the example services."""
    files = dict(_template("project", name))
    if not empty:
        files = {path: content for path, content in files.items() if path.name != ".gitkeep"}
        files.update(_template("starter", name))
    yield from files.items()


def _template(folder: str, name: str) -> Iterator[tuple[Path, bytes]]:
    """Yield a template's files. A file with placeholders ends in .in, so that no tool reads it as configuration."""
    for file in sorted((TEMPLATES / folder).rglob("*")):
        path = file.relative_to(TEMPLATES / folder)
        if file.suffix == ".in":
            yield path.with_suffix(""), file.read_bytes().replace(b"{{ name }}", name.encode())
        elif file.is_file() and not any(part.endswith(("_cache", "__pycache__")) for part in path.parts):
            yield path, file.read_bytes()


def _remove(project: Path, *, keep_directory: bool) -> None:
    for path in {*project.glob("*")} - {project / ".git"} if keep_directory else [project]:
        if path.is_file():
            path.unlink()
        else:
            shutil.rmtree(path, ignore_errors=True)


def commit(project: Path) -> None:
    """Make the first commit, unless git is missing or the project is in a repository already."""
    with suppress(PinError):
        launcher.git("-C", project, "rev-parse")
        return
    with suppress(PinError):
        launcher.git("init", "--quiet", "--initial-branch=main", project)
        launcher.git("-C", project, "add", "--all")
        try:
            launcher.git("-C", project, *FIRST_COMMIT)
        except PinError:  # git has no user name or email configured
            launcher.git("-C", project, "-c", "user.name=quicksand", "-c", "user.email=", *FIRST_COMMIT)


def _upgrade(arguments: argparse.Namespace) -> None:
    project = launcher.clone_around(launcher.working_directory())
    if project is None or not (project / LOCK).exists():
        raise StackError(f"there is no {LOCK} here: call this in a project that quicksand init has made")
    if arguments.source is None and KIT.name == INSTALLED:
        raise StackError("which version? name its wheel or git address, or call this with a later `quicksand`")
    old = pin.read(project)
    stays_a_wheel = bool(old and old.wheel and arguments.source is None)
    new = pin.of(arguments.source, wheel=arguments.wheel or stays_a_wheel)
    if old and new.version < old.version and arguments.source is None:
        raise StackError(f"this command is {new}, and the project has {old} already: install a later one first")
    before = pin.wheels(project)  # the wheels to keep if the upgrade fails; may include the new version's
    try:
        move_to(project, new)
    except BaseException:
        if old and old != new:
            print(f"the upgrade has failed: going back to {old}", file=sys.stderr, flush=True)
            environment.restore_older(project)  # the new version cannot do that if it was killed
            old.save(project)
            for added in pin.wheels(project) - before:  # delete these before `move_to`, which may fail again
                added.unlink()
            move_to(project, old)
        raise
    for other in before - {project / new.fields.get("wheel", "")}:
        other.unlink()
    if old == new:
        print(f"the project has Quicksand {new} already")
    else:
        print(f"the project has Quicksand {new}, and had {old or 'none'}")
        print(f"next: read {INSTALLED}/CHANGELOG.md, run quicksand test, and commit")


def move_to(project: Path, pinned: pin.Pin) -> None:
    """Pin and install this version of Quicksand, and run that version's generator for the project's files."""
    pinned.save(project)
    launcher.install_pinned(project)
    if not (project / INSTALLED / REFRESH).exists():
        raise StackError(f"Quicksand {pinned} has no projects yet: name a later version")
    command = [sys.executable, "-E", "-m", "quicksand.dev.project.refresh"]
    # Use a separate process group, so that no pip or generator keeps writing after an interruption.
    with subprocess.Popen(command, cwd=project / INSTALLED / "infra", process_group=0) as refresh:  # noqa: S603  our own module
        try:
            if refresh.wait():
                raise StackError("the project's files could not be generated: see above")
        except KeyboardInterrupt:
            os.killpg(refresh.pid, signal.SIGKILL)
            refresh.wait()
            raise


def _parser() -> Parser:
    pinning = Parser(add_help=False)
    pinning.add_argument("--wheel", action="store_true", help="pin a wheel in wheels/, instead of a git URL")
    parser = Parser(description=__doc__)
    commands = parser.add_subparsers(required=True, metavar="command")
    init = commands.add_parser("init", parents=[pinning], description="Create a project.")
    init.add_argument("directory", help="a new or empty directory")
    init.add_argument("--name", help="stack name (default: the directory's name)")
    init.add_argument("--empty", action="store_true", help="without the two example services")
    init.set_defaults(do=_init)
    upgrade = commands.add_parser("upgrade", parents=[pinning], description="Pin another version, and regenerate.")
    upgrade.add_argument("source", nargs="?", help="a wheel, or git+https://HOST/quicksand.git@TAG (default: this one)")
    upgrade.set_defaults(do=_upgrade)
    return parser


if __name__ == "__main__":
    main()
