"""The entry point of `quicksand COMMAND ..`: finds the command, prepares its environment, and runs its module."""

import atexit
import gc
import os
import runpy
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from importlib.util import find_spec
from pathlib import Path

from quicksand.base import files, output
from quicksand.base.checkout import CHECKOUT, version
from quicksand.base.errors import DeclarationError, StackError
from quicksand.base.parser import EXIT_CANNOT_RUN, Parser
from quicksand.cli import commands, environment, guard, hints
from quicksand.cli.commands import COMMANDS, Command

HELP = {"help", "--help", "-h"}
INSTALL = "--install"  # `help COMMAND --install` installs the libraries that the command's full help needs
OWN_VERSION = {"init", "upgrade", "completion"}  # these commands never switch to a project's pinned version
UNREADABLE = "the working directory cannot be read ({}): change to another one"
GC_THRESHOLD = 100_000  # objects; imports create little garbage, and the default spends a fifth of their time on it
FIRST_COMMANDS = {"up", "demo"}  # a new user's first commands; they print a hint from `hints` even on success


def main(*, in_container: bool = False) -> None:
    """Run the command and exit with its status, or with 2 if it does not exist or cannot run here."""
    gc.set_threshold(GC_THRESHOLD)
    atexit.register(gc.freeze)  # else Python's exit would search all modules for garbage
    try:
        with output.may_close(), _explain_file_errors():
            _dispatch(sys.argv[1:] or ["help"], in_container=in_container)
    except StackError as error:
        print(error, file=sys.stderr)
        sys.exit(EXIT_CANNOT_RUN)


def _dispatch(arguments: Sequence[str], *, in_container: bool) -> None:
    if not (in_container or arguments[0] in OWN_VERSION):
        environment.follow_working_directory()
    if arguments[0] in HELP and all(word.startswith("-") for word in arguments[1:]):
        print(_help(everything="--all" in arguments, in_container=in_container))
        if commands.TABLE_ERROR:
            print(f"the project's commands are not listed: {commands.TABLE_ERROR}", file=sys.stderr)
    elif arguments[0] == "--version":
        print(f"quicksand {version()}")
    elif arguments[0] == commands.COMPLETE:
        # Imported late, because `quicksand completion` runs that module as `__main__`.
        from quicksand.cli.completion import candidates  # noqa: PLC0415

        print("\n".join(candidates(arguments[1:], run_module)))
    elif arguments[0] in HELP:
        named = [word for word in arguments[1:] if word != INSTALL]
        _run([*named, "--help"], in_container=in_container, install=INSTALL in arguments)
    else:
        # Install nothing just for help. `-h` means help only as the last word: `admin .. -h HOST` names a host.
        _run(arguments, in_container=in_container, install="--help" not in arguments and arguments[-1] != "-h")


def _run(arguments: Sequence[str], *, in_container: bool, install: bool) -> None:
    command, rest = commands.find(arguments)
    _require_working_directory()
    installed = True
    if not in_container:
        command.check_requirements()
        if install:
            environment.enter(command.libraries)
        else:
            installed = environment.enter_without_installing(command.libraries)
    elif not command.container:
        instead = hints.BESIDE_CONTAINER.get(command.name, f"quicksand {command.name}")
        raise StackError(f"'{command.name}' cannot be done from this container: on its host, use {instead}")
    guard.before(command.impact, rest)
    program = hints.CONTAINER if in_container else hints.PROGRAM
    hint = hints.for_container() if in_container else hints.for_make()
    summary = f"usage: {program} {command.synopsis} [OPTION ..]\n\n{command.does}"
    try:
        with (
            guard.locked(command, rest),
            hints.shown_on_exit(hint, always=command.name in FIRST_COMMANDS and install and not in_container),
        ):
            run_module(command, rest, program)
    except (DeclarationError, StackError) as error:
        if not {"--help", "-h"} & {*rest}:
            raise
        print(summary)
        print(f"the options cannot be listed: {error}", file=sys.stderr)
    except Exception:  # not only `ImportError`: this Python may have other versions of the libraries
        if installed:
            raise
        print(f"{summary}\n\nIts libraries are not installed. For its options: {program} help {command.name} {INSTALL}")


def _require_working_directory() -> None:
    try:
        Path.cwd()
    except FileNotFoundError:
        raise StackError("the working directory has been deleted: change to another one") from None
    except OSError as error:
        raise StackError(UNREADABLE.format(error.strerror)) from None


@contextmanager
def _explain_file_errors() -> Iterator[None]:
    """Explain a full disk, a protected file, or an unreadable working directory, as after `sudo -u`.

    The directory is not checked in advance, because most commands work without reading it.
    """
    try:
        yield
    except OSError as error:
        if isinstance(error, PermissionError) and not os.access(Path.cwd(), os.R_OK | os.X_OK):
            raise StackError(UNREADABLE.format(error)) from None
        if message := files.explained(error):
            raise StackError(message) from None
        raise


def run_module(command: Command, arguments: Sequence[str], program: str = hints.PROGRAM) -> None:
    """Run the command's module as `python -m` does, with the command's name in its help and errors."""
    if not _exists(command.module):
        raise StackError(f"{program} {command.name} runs {command.module}, which does not exist or has no __main__.py")
    Parser.called = f"{program} {command.name}"
    sys.argv = [*command.runs.split(), *arguments]
    runpy.run_module(command.module, run_name="__main__", alter_sys=True)


def _exists(module: str) -> bool:
    try:
        spec = find_spec(module)
        return bool(spec and (spec.submodule_search_locations is None or find_spec(f"{module}.__main__")))
    except ModuleNotFoundError as error:
        if f"{module}.".startswith(f"{error.name}."):
            return False
        raise


def _help(*, everything: bool, in_container: bool) -> str:
    program = hints.CONTAINER if in_container else hints.PROGRAM
    shown = [each for each in COMMANDS.values() if (each.container if in_container else everything or not each.rare)]
    lines = [f"usage: {program} COMMAND [OPTION ..]", commands.listed(shown), "", "Each command has its own --help."]
    if not in_container and not everything:
        lines[-1] += " `quicksand help --all` lists the rarer ones, too."
    if not in_container:
        lines.append(f"{commands.NEEDS_DEV} first installs the developers' libraries (requirements-dev.txt)")
    if everything and not in_container:
        lines.append(f"The stack's files are in {CHECKOUT}")
    return "\n".join(lines)
