"""Reads a `commands.toml`, a table of subcommands: Quicksand's built-in table, or a project's."""

import json
import re
import sys
import tomllib
from collections.abc import Callable, Collection, Sequence
from pathlib import Path
from typing import Any, NamedTuple

from quicksand.base import text
from quicksand.base.checkout import UNPACKED
from quicksand.base.errors import StackError

SYSTEMS = {"Linux": ("linux",), "Linux or macOS": ("linux", "darwin")}
CLONE = "a clone"
NEEDS = (*SYSTEMS, CLONE)
# The values of `impact` that need a confirmation in production: (the warning, the message if the user declines).
GUARDED = {
    "writes": ("this command adds test data, which stays and may reach external systems", "nothing was written"),
    "disturbs": ("faults fail real requests, and some delete messages or rows", "nothing was injected"),
}
IMPACTS = ("none", "operates", *GUARDED)
NAME = re.compile(r"(?!help( |$))[a-z][a-z0-9-]*( [a-z][a-z0-9-]*)?")


class Command(NamedTuple):
    """One entry of a `commands.toml`. The comment at the top of cli/commands.toml explains the fields."""

    name: str
    group: str
    does: str
    runs: str
    make: str = ""
    takes: str = ""
    libraries: str = "tools"
    needs: Sequence[str] = ()
    container: bool = False
    rare: bool = False
    impact: str = "operates"
    lock: bool = False

    @property
    def module(self) -> str:
        return self.runs.split()[0]

    @property
    def synopsis(self) -> str:
        return f"{self.name} {self.takes}".strip()

    @property
    def shares_lock(self) -> bool:
        """Whether `quicksand` holds the stack's lock for this command, which then cannot run beside a restore."""
        return self.lock or self.impact == "disturbs"

    def check_requirements(self) -> None:
        """Raise `StackError` if this host or checkout lacks something in `needs`."""
        for need in self.needs:
            if need == CLONE and UNPACKED.exists():
                raise StackError(
                    f"quicksand {self.name} works on source code: run it in a project (quicksand init) or in a clone"
                )
            if need in SYSTEMS and sys.platform not in SYSTEMS[need]:
                alternative = "WSL" if sys.platform == "win32" else "a virtual machine"
                alternative = f"docker compose run --rm tools {self.name}" if self.container else alternative
                raise StackError(f"quicksand {self.name} needs {need}: use {alternative}")


def _matches(pattern: str) -> Callable[[Any], bool]:
    return lambda value: isinstance(value, str) and re.fullmatch(pattern, value) is not None


SWITCH = ("true or false", lambda value: isinstance(value, bool))
# How a project's commands are validated: field -> (expected value, test). `libraries` cannot be "none", because a
# project's modules are importable only inside `.venv`.
FIELDS: dict[str, tuple[str, Callable[[Any], bool]]] = {
    "does": ("one line of help", _matches(r"\S.*")),
    "runs": ('a module, such as "scenarios.seed"', _matches(r"\w+(\.\w+)*( .*)?")),
    "impact": (f"one of {json.dumps(IMPACTS)}", lambda value: value in IMPACTS),
    "takes": ('its arguments, such as "SERVICE [COUNT]"', _matches(".*")),
    "make": ("the name of a make target", _matches("[a-z0-9-]*")),
    "libraries": ('"tools" or "dev"', _matches("tools|dev")),
    "needs": (
        f"a list of some of {json.dumps(NEEDS)}",
        lambda value: isinstance(value, list) and all(need in NEEDS for need in value),
    ),
    "container": SWITCH,
    "rare": SWITCH,
    "lock": SWITCH,
}
REQUIRED = ("does", "runs")


def of_kit(file: Path) -> dict[str, Command]:
    """Read Quicksand's built-in commands, keyed by name, in the order in which the help lists them."""
    return {
        name: Command(name, group, **{"make": name.replace(" ", "-"), **fields})
        for group, commands in tomllib.loads(file.read_text(encoding="utf-8")).items()
        for name, fields in commands.items()
    }


def of_project(file: Path, taken: Collection[str]) -> dict[str, Command]:
    """Read a project's commands, keyed by name. A missing file has none; an invalid file raises `StackError`."""
    try:
        groups = tomllib.loads(text.read(file)) if file.exists() else {}
    except tomllib.TOMLDecodeError as error:
        raise StackError(f"{file} is not valid TOML: {error}") from None
    found: dict[str, Command] = {}
    for group, commands in groups.items():
        if not isinstance(commands, dict) or not all(isinstance(fields, dict) for fields in commands.values()):
            raise StackError(
                f'{file}: {group} is no group of commands: below a title such as ["Load testing"], write lines such as'
                ' seed = { does = "create sample data", runs = "scenarios.seed" }'
            )
        for name, fields in commands.items():
            if problem := _problem(name, fields, {*taken, *found}):
                raise StackError(f"{file}: the command '{name}' {problem}")
            found[name] = Command(name, group, **fields)
    return found


def _problem(name: str, fields: dict[str, Any], taken: Collection[str]) -> str:
    if name in taken or name == "help":
        return "exists already: choose another name"
    if not NAME.fullmatch(name):
        return "needs another name: one or two words of a-z, 0-9 and -"
    if unknown := sorted(fields.keys() - FIELDS.keys()):
        return f"has an unknown field {unknown[0]}: choose from {', '.join(FIELDS)}"
    for field, (expected, accepts) in FIELDS.items():
        if (field in fields or field in REQUIRED) and not accepts(fields.get(field)):
            return f"must have {field} = {expected}"
    return ""
