"""`quicksand COMMAND ..`: find the command, see to its environment, and run its module."""

import os
import runpy
import sys
import tomllib
from collections.abc import Sequence
from pathlib import Path

from quicksand.checkout import CHECKOUT
from quicksand.cli import advice, commands, environment, output
from quicksand.cli.commands import COMMANDS, Command
from quicksand.cli.parser import CANNOT, Parser
from quicksand.errors import DeclarationError, StackError

HELP = {"help", "--help", "-h"}
COMPLETE = "__complete"  # what the shells' scripts call
BY_MAKE = "QUICKSAND_MAKE"  # the Makefile sets it: its user is advised to call make


def main(*, in_container: bool = False) -> None:
    """The exit status is the command's; 2 where there is no such command, or it cannot run here."""
    try:
        with output.may_close():
            _dispatch(sys.argv[1:] or ["help"], in_container=in_container)
    except StackError as error:
        print(error, file=sys.stderr)
        sys.exit(CANNOT)


def _dispatch(words: Sequence[str], *, in_container: bool) -> None:
    if words[0] in HELP and all(word.startswith("-") for word in words[1:]):
        print(_help(everything="--all" in words, in_container=in_container))
    elif words[0] == "--version":
        print(_version())
    elif words[0] == COMPLETE:
        _complete(words[1:])
    else:
        _run([*words[1:], "--help"] if words[0] in HELP else words, in_container=in_container)


def _run(words: Sequence[str], *, in_container: bool) -> None:
    command, rest = commands.find(words)
    _refuse_deleted_directory()
    if not in_container:
        command.refuse_unfit()
        environment.enter(command.libraries)
    elif not command.container:
        instead = advice.BESIDE_CONTAINER.get(command.name, f"quicksand {command.name}")
        raise StackError(f"'{command.name}' cannot be done from this container: on its machine, use {instead}")
    if not os.environ.pop(BY_MAKE, ""):
        sys.stderr = advice.Rewording(sys.stderr, in_container=in_container)
        if not command.verbatim or HELP & {*rest}:
            sys.stdout = advice.Rewording(sys.stdout, in_container=in_container)
    program = advice.CONTAINER if in_container else advice.PROGRAM
    try:
        run_module(command, rest, program)
    except (DeclarationError, StackError) as error:
        if not {"--help", "-h"} & {*rest}:
            raise
        print(f"usage: {program} {command.synopsis} [OPTION ..]\n\n{command.does}")
        print(f"the options cannot be listed: {error}", file=sys.stderr)


def _refuse_deleted_directory() -> None:
    try:
        Path.cwd()
    except FileNotFoundError:
        raise StackError("the working directory has been deleted: change to another one") from None


def run_module(command: Command, words: Sequence[str], program: str = advice.PROGRAM) -> None:
    """As `python -m` does. Its help and its errors name the command."""
    Parser.called = f"{program} {command.name}"
    sys.argv = [*command.runs.split(), *words]
    runpy.run_module(command.module, run_name="__main__", alter_sys=True)


def _complete(words: Sequence[str]) -> None:
    from quicksand.cli.completion import candidates  # noqa: PLC0415  it imports this module

    print("\n".join(candidates(words)))


def _help(*, everything: bool, in_container: bool) -> str:
    program = advice.CONTAINER if in_container else advice.PROGRAM
    shown = [each for each in COMMANDS.values() if (each.container if in_container else everything or not each.rare)]
    lines = [f"usage: {program} COMMAND [OPTION ..]", commands.listed(shown), "", "Each command has its own --help."]
    if not in_container and not everything:
        lines[-1] += " `quicksand help --all` lists the rarer ones, too."
    if not in_container:
        lines.append(f"{commands.MORE} first installs the developers' libraries (requirements-dev.txt)")
    if everything and not in_container:
        lines.append(f"The stack's files are in {CHECKOUT}")
    return "\n".join(lines)


def _version() -> str:
    project = tomllib.loads((CHECKOUT / "services" / "chassis" / "pyproject.toml").read_text(encoding="utf-8"))
    return f"quicksand {project['project']['version']}"
