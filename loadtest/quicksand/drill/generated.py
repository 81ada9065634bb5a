"""docs/drills.md: what each drill breaks, what is seen of it, and why nothing is lost. And docs/isolation.md."""

import re
from collections.abc import Iterable
from pathlib import Path
from textwrap import fill

from jinja2 import Template

from quicksand.drill import isolation, pictures
from quicksand.drill.declared import drills

PATTERNS = ["docs/drills.md", "docs/isolation.md"]
PAGE = Path(__file__).with_name("drills.md.jinja")
ISOLATION = PAGE.with_name("isolation.md.jinja")
WIDTH = 120
ALERT = re.compile(r"([A-Z]\w+)(?: \(lab\))?")


def files() -> dict[str, str]:
    page = Template(PAGE.read_text(), trim_blocks=True, keep_trailing_newline=True)
    pictured = {file.stem for file in pictures.DIRECTORY.glob("*.png")}  # a drill that is new has no picture
    known = drills().values()
    return {
        PATTERNS[0]: page.render(drills=known, pictured=pictured, anchor=_anchor, linked=_linked, wrapped=_wrapped),
        PATTERNS[1]: _isolation(),
    }


def _isolation() -> str:
    page = Template(ISOLATION.read_text(), trim_blocks=True, keep_trailing_newline=True)
    rows, results = isolation.rows().values(), isolation.results()
    measured = [(row, results[row.name]) for row in rows if row.name in results]
    runs: dict[str, list[str]] = {}
    for row, result in measured:
        runs.setdefault(result.run, []).append(row.name)
    return str(page.render(rows=rows, measured=measured, runs=runs, linked=_linked, wrapped=_wrapped))


def _anchor(heading: str) -> str:
    return re.sub(r"[^a-z -]", "", heading.lower()).replace(" ", "-")


def _linked(alerts: Iterable[str]) -> str:
    return ", ".join(ALERT.sub(r"[\1](runbooks/\1.md)", alert) for alert in alerts) or "none"


def _wrapped(words: str) -> str:
    """An item of a list."""
    return fill(words, WIDTH, initial_indent="- ", subsequent_indent="  ", break_on_hyphens=False)
