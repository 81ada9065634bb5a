"""Compares the commands that a release has shown: those of `quicksand` with their options, and `python -m` modules."""

import json
import re
import tomllib
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from repo_tools.compatibility import scripts, shown

SOURCES = ("infra", "loadtest", "services/*")
# The folders with a commands.toml. The engines' come first, because a project's own command replaces theirs.
TABLES = ("services/*/*", "services/*", "loadtest", "infra/quicksand/cli")
MODULE = re.compile(r"python3? -m (\w+(?:\.\w+)*)")


def breaks(old: Path, new: Path) -> Iterator[str]:
    """Yield each command or option that is gone, and each new requirement of a command."""
    for module in sorted({*MODULE.findall(shown.text(old))}):
        if _runs(old, module) and not _runs(new, module):
            yield f"python -m {module}: is gone"
    before, now = _table(old), _table(new)
    options_before, options_now = _options(old), _options(new)
    for name, previous in before.items():
        if name not in now:
            yield f"quicksand {name}: is gone"
            continue
        if previous.get("container") and not now[name].get("container"):
            yield f"docker compose run tools {name}: is gone"
        needs = [need for need in now[name].get("needs", ()) if need not in previous.get("needs", ())]
        yield from (f"quicksand {name}: needs {need}" for need in needs)
        gone = (option for option in options_before[name] if option not in options_now[name])
        yield from (f"quicksand {name}: {option} is gone" for option in gone if shown.has(old, option))


def _runs(tree: Path, module: str) -> bool:
    path = module.replace(".", "/")
    return any(any(tree.glob(f"{source}/{path}{end}")) for source in SOURCES for end in (".py", "/__main__.py"))


def _options(tree: Path) -> dict[str, list[str]]:
    """Run the parsers, because the source does not show which option belongs to which subcommand."""
    runs = {name: command["runs"] for name, command in _table(tree).items()}
    found: dict[str, list[str]] = scripts.read("options", tree, json.dumps(runs))
    return found


def _table(tree: Path) -> dict[str, dict[str, Any]]:
    """Read each command's fields from commands.toml. They are not validated, because they differ between releases."""
    files = (file for folder in TABLES for file in sorted(tree.glob(f"{folder}/commands.toml")))
    tables = (tomllib.loads(file.read_text(encoding="utf-8")) for file in files)
    return {name: fields for table in tables for group in table.values() for name, fields in group.items()}
