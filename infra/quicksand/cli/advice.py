"""Advice in the words of the command that its reader has.

Messages are written for a clone: `make up STACK=mine`, `python -m quicksand.doctor`. Whoever has typed `quicksand`
reads `quicksand up --stack mine` and `quicksand doctor`, and has neither make nor that Python.
"""

import re
import shlex
from typing import Any, TextIO

from quicksand.checkout import CHECKOUT
from quicksand.cli.commands import COMMANDS, Command

PROGRAM, CONTAINER = "quicksand", "docker compose run --rm tools"
BESIDE_CONTAINER = {"up": "docker compose up --wait", "status": "docker compose ps", "logs": "docker compose logs"}
ARGUMENTS = {"C", "NAME", "PROFILE", "SUBJECT", "DIR", "DEST", "A", "B", "IMAGE", "NUMBER", "REGISTRY"}
SWITCHES = {"VOLUMES", "DRY_RUN", "ENCRYPTED"}  # all other variables are options with a value

VARIABLE = re.compile(r" ([A-Z_]+)=((?:'[^']*'|[^\s,;)`'\"])+)")
MAKE = re.compile(rf"\bmake ([a-z][a-z-]*)((?:{VARIABLE.pattern})*)")
SCRIPT = re.compile(r"(?<![\w/])(?:infra/native/bootstrap|infra/offline/build|grafana/install)\b")
TARGETS = {command.make: command for command in COMMANDS.values() if command.make}
MODULES = {command.runs.replace("quicksand.tools.as_service", "chassis"): command for command in COMMANDS.values()}
MODULE = re.compile(
    rf"(?:\.venv/bin/)?python -m ({'|'.join(map(re.escape, sorted(MODULES, key=len, reverse=True)))})(?!\.?\w)"
)


def reworded(text: str, *, in_container: bool = False) -> str:
    """The text, with each call of make or of a module as a call of the command, and scripts by their whole path."""

    def call(command: Command) -> str:
        if in_container and command.container:
            return f"{CONTAINER} {command.name}"
        return (BESIDE_CONTAINER if in_container else {}).get(command.name, f"{PROGRAM} {command.name}")

    def of_make(found: re.Match[str]) -> str:
        command, variables = TARGETS.get(found[1]), VARIABLE.findall(found[2])
        if command is None or (
            command.takes[:1].isalpha() and not variables and found.string[found.end() :][:1] == " "
        ):
            return found[0]  # plain English, as in "make secrets of your own"
        return " ".join([call(command), *(_word(name, value) for name, value in variables)])

    text = SCRIPT.sub(lambda found: shlex.quote(str(CHECKOUT / found[0])), text)
    return MODULE.sub(lambda found: call(MODULES[found[1]]), MAKE.sub(of_make, text))


def _word(name: str, value: str) -> str:
    option = f"--{name.lower().replace('_', '-')}"
    return value if name in ARGUMENTS else option if name in SWITCHES else f"{option} {value}"


class Rewording:
    """A stream that rewords what is written to it."""

    def __init__(self, stream: TextIO, *, in_container: bool) -> None:
        self._stream = stream
        self._in_container = in_container

    def write(self, text: str) -> int:
        self._stream.write(reworded(text, in_container=self._in_container))
        return len(text)

    def __getattr__(self, name: str) -> Any:
        return getattr(self._stream, name)
