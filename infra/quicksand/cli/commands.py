"""Loads the built-in subcommands and the project's, and finds the one that the command line names."""

from collections.abc import Collection, Mapping, Sequence
from pathlib import Path

from quicksand.base import engines
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.base.parser import nearest
from quicksand.cli import table
from quicksand.cli.table import Command

__all__ = ["COMMANDS", "COMPLETE", "NEEDS_DEV", "TABLE_ERROR", "Command", "find", "listed", "next_words"]

TABLE = Path(__file__).with_name("commands.toml")
PROJECT_TABLE = CHECKOUT / "loadtest" / "commands.toml"
COMPLETE = "__complete"  # the hidden subcommand that the shells' completion scripts call
NEEDS_DEV = "*"  # in the help, marks a command that needs the development libraries


def _read() -> tuple[Mapping[str, Command], str]:
    """Return the commands, and an error message or "".

    If a project's table is invalid, only built-in commands remain.
    """
    built_in = table.of_kit(TABLE)
    found = dict(built_in)
    try:
        for file in (PROJECT_TABLE, *sorted(CHECKOUT.glob("services/*/commands.toml"))):
            found |= table.of_project(file, found)
        for folder in engines.in_use().values():  # the project's command of the same name replaces an engine's
            brought = table.of_project(folder / "commands.toml", built_in)
            found |= {name: command for name, command in brought.items() if name not in found}
    except StackError as error:
        return built_in, str(error)
    return found, ""


COMMANDS, TABLE_ERROR = _read()


def find(words: Sequence[str]) -> tuple[Command, list[str]]:
    """Return the named command and its remaining arguments. Raises `StackError`, suggesting a similar command."""
    for length in (2, 1):
        if command := COMMANDS.get(" ".join(words[:length])):
            return command, list(words[length:])
    if TABLE_ERROR:
        raise StackError(f"there is no built-in command '{words[0]}', and {TABLE_ERROR}")
    if following := next_words(words[:1]):
        raise StackError(f"quicksand {words[0]} needs one of {', '.join(following)} after it")
    names = {name: name for name in COMMANDS} | {each.make: name for name, each in COMMANDS.items() if each.make}
    near = nearest(words[0], names)
    advice = f"did you mean '{names[near]}'?" if near else "quicksand help --all lists them"
    raise StackError(f"there is no command '{words[0]}': {advice}")


def next_words(words: Sequence[str]) -> list[str]:
    """Return the words that can follow `words` in a command's name."""
    names = (name.split() for name in COMMANDS)
    found = (name[len(words)] for name in names if len(name) > len(words) and name[: len(words)] == list(words))
    return list(dict.fromkeys(found))


def listed(commands: Collection[Command]) -> str:
    """Format the commands for the help: one line each, under their group's title."""
    width = max(len(command.synopsis) for command in commands) + 2
    lines: list[str] = []
    for group in dict.fromkeys(command.group for command in commands):
        lines += ["", group]
        lines += [_line(each, width) for each in commands if each.group == group]
    return "\n".join(lines)


def _line(command: Command, width: int) -> str:
    return f"  {command.synopsis:<{width}}{command.does}" + (f" {NEEDS_DEV}" if command.libraries == "dev" else "")
