"""Generates the lines of .gitattributes that mark generated files, so that reviews collapse them."""

from collections.abc import Iterator

from quicksand.base.checkout import CHECKOUT
from quicksand.dev.generate.__main__ import generated, patterns
from quicksand.dev.generate.conflicts import REGION
from repo_tools.repository.api.markdown import FOLDER
from repo_tools.repository.regions import fill
from repo_tools.repository.suites import MAKEFILE

PATH = ".gitattributes"


def files() -> dict[str, str]:
    """Return the file's text, by its path."""
    marked = sorted({*_paths(), f"{FOLDER}/*", MAKEFILE})
    return {PATH: fill(PATH, {"files": [f"{path} linguist-generated" for path in marked]})}


def _paths() -> Iterator[str]:
    """Yield patterns where the generators have them, so that a new service changes nothing here.

    A file that has only a generated region is written by hand, and is left out.
    """
    wildcards = [pattern for pattern in patterns() if "*" in pattern]
    matched = {path for pattern in wildcards for path in CHECKOUT.glob(pattern)}
    yield from wildcards
    for path, content in generated()[0].items():
        if path not in matched and not REGION.search(content.decode(errors="replace")):
            yield path.relative_to(CHECKOUT).as_posix()
