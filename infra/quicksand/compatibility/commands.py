"""Commands, their options and make targets, read from the source."""

import ast
import re
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

SOURCES = ("infra", "grafana", "loadtest", "services/chassis", "services/payment")
TOOLS = Path("loadtest/quicksand/tools/__main__.py")  # `docker compose run --rm tools COMMAND`; its help lists them
EXPERIMENTS = ".experiments."  # they are run without this part of their name
OPTIONAL = ("?", "*")
TARGET = re.compile(r"^([a-z][a-z0-9 -]*):(?! \|)", re.MULTILINE)  # a line of prerequisites alone makes no target
VARIABLE = re.compile(r"\b([A-Z][A-Z0-9_]*)(?=[),=])")  # read in a recipe, or named in a target's help
SET = re.compile(r"^([A-Z]+)\s*:?=", re.MULTILINE)  # by the Makefile itself


def breaks(old: Path, new: Path) -> Iterator[str]:
    """What was typed, and does not work any more."""
    before, now = _commands(old), _commands(new)
    for command, words in before.items():
        if command not in now:
            yield f"{command}: the command is gone"
            continue
        yield from (f"{command}: {word} is gone" for word in sorted(words.all - now[command].all))
        yield from (f"{command}: {word} is required" for word in sorted(now[command].required - words.required))
    for what, pattern in (("make {}", TARGET), ("make .. {}=", VARIABLE)):
        gone = _make(old, pattern) - _make(new, pattern)
        yield from (f"{what.format(name)}: is gone" for name in sorted(gone))
    tools = re.compile(r"^([a-z]+) .*  ", re.MULTILINE)
    gone = {*tools.findall((old / TOOLS).read_text())} - {*tools.findall((new / TOOLS).read_text())}
    yield from (f"docker compose run tools {name}: is gone" for name in sorted(gone))


@dataclass
class Words:
    """The options, arguments and subcommands of a command."""

    all: set[str] = field(default_factory=set)
    required: set[str] = field(default_factory=set)


def _commands(tree: Path) -> dict[str, Words]:
    """By what is run: `python -m quicksand.load`."""
    found: defaultdict[str, Words] = defaultdict(Words)
    for source in SOURCES:
        for file in sorted((tree / source).rglob("*.py")):
            if "tests" in file.parts or "add_argument" not in (text := file.read_text()):
                continue
            words = found[f"python -m {_module(tree / source, file).replace(EXPERIMENTS, '.')}"]
            for node in ast.walk(ast.parse(text)):
                if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute):
                    _note(node, node.func.attr, words)
    return dict(found)


def _module(source: Path, file: Path) -> str:
    """The nearest package around the file that can be run, or the file itself."""
    for package in file.parents:
        if (package / "__main__.py").exists():
            return ".".join(package.relative_to(source).parts)
        if package == source:
            break
    return ".".join(file.relative_to(source).with_suffix("").parts)


def _note(call: ast.Call, method: str, words: Words) -> None:
    if method not in ("add_argument", "add_parser"):
        return
    names = [each.value for each in call.args if isinstance(each, ast.Constant) and isinstance(each.value, str)]
    given = {each.arg: each.value.value for each in call.keywords if isinstance(each.value, ast.Constant)}
    words.all.update(names)
    positional = method == "add_argument" and not any(name.startswith("-") for name in names)
    if given.get("required") or (positional and given.get("nargs") not in OPTIONAL):
        words.required.update(names)


def _make(tree: Path, pattern: re.Pattern[str]) -> set[str]:
    text = (tree / "Makefile").read_text()
    return {name for found in pattern.findall(text) for name in found.split()} - {*SET.findall(text)}
