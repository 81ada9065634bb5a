"""The subcommands, as `commands.toml` declares them, and which one was typed."""

import sys
import tomllib
from collections.abc import Collection, Iterable, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from quicksand.checkout import UNPACKED
from quicksand.errors import StackError

TABLE = Path(__file__).with_name("commands.toml")
SYSTEMS = {"Linux": ("linux",), "Linux or macOS": ("linux", "darwin")}
CLONE = "a clone"
MORE = "*"  # marks a command that needs more than `up` installs


class Command(NamedTuple):
    """One line of `commands.toml`, which says what each field means."""

    name: str
    group: str
    does: str
    runs: str
    make: str
    takes: str = ""
    libraries: str = "tools"
    needs: Sequence[str] = ()
    container: bool = False
    verbatim: bool = False
    rare: bool = False

    @property
    def module(self) -> str:
        return self.runs.split()[0]

    @property
    def synopsis(self) -> str:
        return f"{self.name} {self.takes}".strip()

    def refuse_unfit(self) -> None:
        """Raises `StackError` naming what it needs and does not have here."""
        for need in self.needs:
            if need == CLONE and UNPACKED.exists():
                raise StackError(f"quicksand {self.name} changes the repository: clone it, and call this in the clone")
            if need in SYSTEMS and sys.platform not in SYSTEMS[need]:
                way = "WSL" if sys.platform == "win32" else "a virtual machine"
                way = f"docker compose run --rm tools {self.name}" if self.container else way
                raise StackError(f"quicksand {self.name} needs {need}: use {way}")


def read(table: Path = TABLE) -> dict[str, Command]:
    """By name, in the order of the help."""
    return {
        name: Command(name, group, **{"make": name.replace(" ", "-"), **fields})
        for group, commands in tomllib.loads(table.read_text(encoding="utf-8")).items()
        for name, fields in commands.items()
    }


COMMANDS: Mapping[str, Command] = read()


def find(words: Sequence[str]) -> tuple[Command, list[str]]:
    """The command that these words begin with, and the rest of them. Raises `StackError` naming the nearest one."""
    for length in (2, 1):
        if command := COMMANDS.get(" ".join(words[:length])):
            return command, list(words[length:])
    if following := next_words(words[:1]):
        raise StackError(f"quicksand {words[0]} needs one of {', '.join(following)} after it")
    names = {name: name for name in COMMANDS} | {each.make: name for name, each in COMMANDS.items() if each.make}
    near = nearest(words[0], names)
    advice = f"did you mean '{names[near]}'?" if near else "quicksand help --all lists them"
    raise StackError(f"there is no command '{words[0]}': {advice}")


def next_words(words: Sequence[str]) -> list[str]:
    """What follows these words in the name of some command."""
    names = (name.split() for name in COMMANDS)
    found = (name[len(words)] for name in names if len(name) > len(words) and name[: len(words)] == list(words))
    return list(dict.fromkeys(found))


def nearest(word: str, known: Iterable[str]) -> str:
    """The one that was probably meant; empty where none is alike."""
    from difflib import get_close_matches  # noqa: PLC0415  only a mistake pays for it

    return "".join(get_close_matches(word, list(known), n=1))


def listed(commands: Collection[Command]) -> str:
    """A line for each, under the title of its group."""
    width = max(len(command.synopsis) for command in commands) + 2
    lines: list[str] = []
    for group in dict.fromkeys(command.group for command in commands):
        lines += ["", group]
        lines += [_line(each, width) for each in commands if each.group == group]
    return "\n".join(lines)


def _line(command: Command, width: int) -> str:
    return f"  {command.synopsis:<{width}}{command.does}" + (f" {MORE}" if command.libraries == "dev" else "")
