"""Compares the commands and their options between two source trees."""

import ast
import json
import re
import tomllib
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field
from functools import cache
from itertools import product
from pathlib import Path
from typing import Any

from quicksand import former
from quicksand.base.project import PROJECT
from quicksand.dev.compatibility import scripts

SOURCES = ("infra", "grafana", "loadtest", "services/*")
TABLES = ("infra/quicksand/cli/commands.toml", "loadtest/commands.toml")
TOOLS = Path("loadtest/quicksand/tools/__main__.py")  # in older releases, this module's help lists the `tools` commands
NOT_OFFERED = {"tests", "templates"}  # modules in these folders are not commands for users
OPTIONAL = ("?", "*")  # the values of `nargs` that make a positional argument optional
SUBPARSER = re.compile(r'(\w+) = \w+\.add_parser\("([\w-]+)"')


def breaks(old: Path, new: Path) -> Iterator[str]:
    """Yield each command, argument or option that is gone or has become required."""
    before, now = entry_points(old), entry_points(new)
    for command, args in before.items():
        current = now.get(f"python -m {former.entry_point(command.split()[-1])}") or now.get(command)
        if current is None:
            yield f"{command}: the command is gone"
            continue
        yield from (f"{command}: {arg} is gone" for arg in sorted(args.all - current.all))
        required = {arg for subcommand, arg in current.required if subcommand in {"", *args.all}}
        required -= {arg for _, arg in args.required}
        yield from (f"{command}: {arg} is required" for arg in sorted(required))
    yield from (f"docker compose run tools {name}: is gone" for name in sorted(_tools(old) - _tools(new)))


def subcommands(old: Path, new: Path) -> Iterator[str]:
    """Yield the breaking changes of `quicksand`'s subcommands.

    Their parsers are run to list the options, because the source does not show which option belongs to which
    subcommand.
    """
    known = _table(new)
    for name, previous in _table(old).items():
        if name not in known:
            yield f"quicksand {name}: is gone"
            continue
        needs = [need for need in known[name].get("needs", ()) if need not in previous.get("needs", ())]
        yield from (f"quicksand {name}: needs {need}" for need in needs)
        yield from (f"quicksand {name}: {arg} is gone" for arg in _options(old)[name] if arg not in _options(new)[name])


@cache
def _options(tree: Path) -> dict[str, list[str]]:
    runs = {name: command["runs"] for name, command in _table(tree).items()}
    found: dict[str, list[str]] = scripts.read("options", tree, json.dumps(runs))
    return found


def _table(tree: Path) -> dict[str, dict[str, Any]]:
    """Read each command's fields from commands.toml. They are not validated, because they differ between releases."""
    tables = (tomllib.loads((tree / name).read_text(encoding="utf-8")) for name in TABLES if (tree / name).exists())
    return {name: fields for table in tables for group in table.values() for name, fields in group.items()}


def _tools(tree: Path) -> set[str]:
    """Return the commands of `docker compose run --rm tools`."""
    if table := _table(tree):
        return {name for name, command in table.items() if command.get("container")}
    return {*re.findall(r"^([a-z]+) .*  ", (tree / TOOLS).read_text(), re.MULTILINE)}


@dataclass
class Arguments:
    """The options, arguments and subcommands of a command."""

    all: set[str] = field(default_factory=set)
    required: set[tuple[str, str]] = field(default_factory=set)  # (subcommand or "" if unknown, argument)


def entry_points(tree: Path) -> dict[str, Arguments]:
    """Find the modules that take arguments, keyed by their command line, such as `python -m quicksand.load`."""
    found: defaultdict[str, Arguments] = defaultdict(Arguments)
    for source in (folder for pattern in SOURCES for folder in tree.glob(f"{pattern}/")):
        for file in sorted(source.rglob("*.py")):
            text = file.read_text()
            if NOT_OFFERED & {*file.relative_to(tree).parts} or "add_argument" not in text:
                continue
            args = found[f"python -m {_module(source, file)}"]
            parsers = SUBPARSER.findall(text)
            for node in ast.walk(ast.parse(text)):
                if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute):
                    owners = [name for variable, name in parsers if variable == getattr(node.func.value, "id", "")]
                    _record_call(node, node.func.attr, args, owners or [""])
    return {command: args for command, args in found.items() if args.all}


def _module(source: Path, file: Path) -> str:
    """Return the runnable module for a file: the file itself, or the nearest enclosing package with a `__main__`."""
    runnable = file.stem != "__main__" and '__name__ == "__main__"' in file.read_text()
    for package in () if runnable else file.parents:
        if (package / "__main__.py").exists():
            return ".".join(package.relative_to(source).parts)
        if package == source:
            break
    return ".".join(file.relative_to(source).with_suffix("").parts)


def _name(node: ast.expr) -> str:
    """Evaluate a string literal, or an f-string such as `f"--{PROJECT.subjects}"`. Empty for anything else."""
    if isinstance(node, ast.JoinedStr):
        return re.sub(r"\{PROJECT\.(subjects?)\}", lambda found: getattr(PROJECT, found[1]), ast.unparse(node)[2:-1])
    return node.value if isinstance(node, ast.Constant) and isinstance(node.value, str) else ""


def _record_call(call: ast.Call, method: str, args: Arguments, subcommands: list[str]) -> None:
    if method not in ("add_argument", "add_parser"):
        return
    names = [name for name in map(_name, call.args) if name]
    given = {each.arg: each.value.value for each in call.keywords if isinstance(each.value, ast.Constant)}
    args.all.update(names)
    positional = method == "add_argument" and not any(name.startswith("-") for name in names)
    if given.get("required") or (positional and given.get("nargs") not in OPTIONAL):
        args.required.update(product(subcommands, names))
