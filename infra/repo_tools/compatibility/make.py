"""Compares the Makefile's targets and variables that a release has shown."""

import re
from collections.abc import Iterator
from pathlib import Path

from repo_tools.compatibility import shown

TARGET = re.compile(r"^([a-z][a-z0-9 -]*):(?! \|)", re.MULTILINE)  # skips `name: | ..`, which only adds prerequisites
# A variable that a recipe reads, or that a target's help names.
VARIABLE = re.compile(r"\b([A-Z][A-Z0-9_]*)(?=[)=]|,\S)")
SET = re.compile(r"^([A-Z]+)\s*:?=", re.MULTILINE)  # variables that the Makefile itself assigns
INCLUDE = re.compile(r"^include (.+)$", re.MULTILINE)


def makefile(tree: Path) -> str:
    """The text of a checkout's Makefile, followed by the files that it includes."""
    text = (tree / "Makefile").read_text()
    return "\n".join([text, *((tree / name).read_text() for line in INCLUDE.findall(text) for name in line.split())])


def breaks(old: Path, new: Path) -> Iterator[str]:
    for spelling, pattern in (("make {}", TARGET), ("{}=", VARIABLE)):
        gone = map(spelling.format, sorted(_names(old, pattern) - _names(new, pattern)))
        yield from (f"{typed}: is gone" for typed in gone if typed in shown.text(old))


def _names(tree: Path, pattern: re.Pattern[str]) -> set[str]:
    text = makefile(tree)
    return {name for found in pattern.findall(text) for name in found.split()} - {*SET.findall(text)}
