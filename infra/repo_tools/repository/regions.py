"""Replaces the lines between the comments `generated: NAME` and `end of generated`, in scripts, YAML and Markdown."""

import re
from collections.abc import Iterable, Mapping

from quicksand.base.checkout import CHECKOUT

REGION = re.compile(
    r"^(?P<begin>(?P<indent> *)(?:#|<!--) generated: (?P<name>\w+).*\n)(?s:.*?)(?=^ *(?:#|<!--) end of generated)",
    re.MULTILINE,
)


def fill(path: str, regions: Mapping[str, Iterable[str]]) -> str:
    """Return the file's text with the given lines in each named region. Raises `SystemExit` if a region is missing."""

    def replace(region: re.Match[str]) -> str:
        return region["begin"] + "".join(f"{region['indent']}{line}\n" for line in regions[region["name"]])

    text, count = REGION.subn(replace, (CHECKOUT / path).read_text())
    if count != len(regions):
        raise SystemExit(f"{path} has lost the marks of a generated region: restore them from git")
    return text
