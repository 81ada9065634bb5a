"""Reads a project's uv workspace and its `uv.lock`. Needs the standard library only.

Quicksand's own repository has requirements files instead.
"""

import re
import tomllib
from collections.abc import Iterator, Mapping
from functools import lru_cache
from pathlib import Path
from typing import Any, NamedTuple

from quicksand.base.checkout import CHECKOUT, KIT

LOCK = CHECKOUT / "uv.lock"
ROOT = CHECKOUT / "pyproject.toml"
PINNED = "infra/packages"  # generated workspace members that represent the pinned version of Quicksand
PYPI = "https://pypi.org/simple"
# Matches a git merge conflict, and captures both sides.
CONFLICT = re.compile(r"^<{7} .*?\n(.*?)(?:^\|{7}.*?)?^={7}\n(.*?)^>{7} .*?\n", re.MULTILINE | re.DOTALL)
WHEEL = re.compile(r"^ +\{ url = .*\},\n", re.MULTILINE)


class Package(NamedTuple):
    """A package in the lock. `requires` has the dependencies, keyed by extra; the key "" has the unconditional ones."""

    name: str
    version: str
    source: Mapping[str, str]
    requires: Mapping[str, list[dict[str, Any]]]

    @property
    def path(self) -> str:
        """The package's folder or file, relative to the project. Empty for a package that is downloaded."""
        return next(
            (self.source[key] for key in ("editable", "virtual", "directory", "path") if key in self.source), ""
        )

    @property
    def is_shared(self) -> bool:
        """Whether the package is a library of the project, and not a service, a simulator or a part of Quicksand."""
        runs = any((CHECKOUT / self.path / name).exists() for name in ("service.toml", "simulator.toml"))
        return self.path not in ("", ".") and not self.path.startswith(f"{PINNED}/") and not runs

    def modules(self) -> list[Path]:
        """The top-level import packages of a package in the project, in the src layout or the flat one."""
        patterns = ("src/*/__init__.py", "*/__init__.py") if self.path else ()
        found = (file.parent for pattern in patterns for file in (CHECKOUT / self.path).glob(pattern))
        return sorted(folder for folder in found if folder.name != "tests")


def exists() -> bool:
    """Whether the project gets Quicksand through a uv workspace. A `uv.lock` alone is no proof: it may be unrelated."""
    return KIT != CHECKOUT and PINNED in content(ROOT)


def content(file: Path) -> str:
    """The text of a file; empty if it is missing."""
    return file.read_text(encoding="utf-8", errors="replace") if file.is_file() else ""


def packages() -> list[Package]:
    """All locked packages; none while the lock is missing or damaged."""
    return _parse(content(LOCK)) if exists() else []


@lru_cache(maxsize=1)
def _parse(lock: str) -> list[Package]:
    try:
        # Drop the wheels' URLs for speed: they are nine tenths of the text.
        entries = tomllib.loads(WHEEL.sub("", lock)).get("package", [])
    except tomllib.TOMLDecodeError:
        return []
    return [
        Package(
            entry["name"],
            entry.get("version", ""),
            entry["source"],
            {"": entry.get("dependencies", []), **entry.get("optional-dependencies", {})},
        )
        for entry in entries
    ]


def dependencies(folder: str) -> Iterator[Package]:
    """Return the direct and indirect dependencies of the workspace member in this folder, for all platforms."""
    locked = packages()
    pending = [(package.name, "") for package in locked if package.path == folder]
    seen = set(pending)
    while pending:
        name, extra = pending.pop()
        edges = [edge for package in locked if package.name == name for edge in package.requires.get(extra, [])]
        new = {(edge["name"], each) for edge in edges for each in ("", *edge.get("extra", []))} - seen
        seen |= new
        pending += new
    return (package for package in locked if (package.name, "") in seen and package.path != folder)


def installed_files(folder: str) -> Iterator[Path]:
    """Yield the paths that change when a member's dependencies change: local source code, or installed metadata."""
    sites = sorted(CHECKOUT.glob(".venv/lib/python*/site-packages"))
    for package in dependencies(folder):
        yield from package.modules()
        if not package.path:
            yield from (
                site / f"{package.name.replace('-', '_')}-{package.version}.dist-info/METADATA" for site in sites
            )
