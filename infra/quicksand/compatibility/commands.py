"""Commands and their options."""

import ast
import re
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path

from quicksand.cli import commands
from quicksand.compatibility import scripts

SOURCES = ("infra", "grafana", "loadtest", "services/chassis", "services/payment")
TABLE = Path("infra/quicksand/cli/commands.toml")
TOOLS = Path("loadtest/quicksand/tools/__main__.py")  # in releases without that table, its help lists the container's
EXPERIMENTS = ".experiments."  # they are run without this part of their name
NOT_OFFERED = {"tests", "templates"}
OPTIONAL = ("?", "*")


def breaks(old: Path, new: Path) -> Iterator[str]:
    """What was typed, and does not work any more."""
    before, now = _commands(old), _commands(new)
    for command, words in before.items():
        if command not in now:
            yield f"{command}: the command is gone"
            continue
        yield from (f"{command}: {word} is gone" for word in sorted(words.all - now[command].all))
        yield from (f"{command}: {word} is required" for word in sorted(now[command].required - words.required))
    yield from (f"docker compose run tools {name}: is gone" for name in sorted(_tools(old) - _tools(new)))


def subcommands(old: Path, new: Path) -> Iterator[str]:
    """Those of `quicksand`. Their parsers are asked, because the source does not tell whose option is whose."""
    known = _table(new)
    for name, was in _table(old).items():
        if name not in known:
            yield f"quicksand {name}: is gone"
            continue
        yield from (f"quicksand {name}: needs {need}" for need in known[name].needs if need not in was.needs)
        yield from (
            f"quicksand {name}: {word} is gone" for word in _options(old)[name] if word not in _options(new)[name]
        )


@cache
def _options(tree: Path) -> dict[str, list[str]]:
    found: dict[str, list[str]] = scripts.read("options", tree, str(tree / TABLE))
    return found


def _table(tree: Path) -> dict[str, commands.Command]:
    return commands.read(tree / TABLE) if (tree / TABLE).exists() else {}


def _tools(tree: Path) -> set[str]:
    """What `docker compose run --rm tools` does."""
    if table := _table(tree):
        return {name for name, command in table.items() if command.container}
    return {*re.findall(r"^([a-z]+) .*  ", (tree / TOOLS).read_text(), re.MULTILINE)}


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
            text = file.read_text()
            if NOT_OFFERED & {*file.relative_to(tree).parts} or "add_argument" not in text:
                continue
            words = found[f"python -m {_module(tree / source, file).replace(EXPERIMENTS, '.')}"]
            for node in ast.walk(ast.parse(text)):
                if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute):
                    _note(node, node.func.attr, words)
    return dict(found)


def _module(source: Path, file: Path) -> str:
    """The file itself if it can be run, else the nearest package around it that can."""
    alone = file.stem != "__main__" and '__name__ == "__main__"' in file.read_text()
    for package in () if alone else file.parents:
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
