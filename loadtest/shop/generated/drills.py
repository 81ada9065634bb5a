"""Generates docs/how-to/drills.md and docs/concepts/fault-isolation.md."""

import re
from collections.abc import Iterable
from pathlib import Path
from textwrap import fill

from jinja2 import Template

from quicksand.base.services import SERVICES
from quicksand.drill import pictures, published
from quicksand.drill.declared import drills
from quicksand.drill.files import sources
from shop.isolation import table

# A merge can bring back the last one, which releases had.
PATTERNS = ["docs/how-to/drills.md", "docs/concepts/fault-isolation.md", "docs/drills.md"]
PAGE = Path(__file__).with_name("drills.md.jinja")
ISOLATION = PAGE.with_name("isolation.md.jinja")
WIDTH = 120
ALERT = re.compile(r"([A-Z]\w+)(?: \(lab\))?")


def files() -> dict[str, str]:
    page = Template(PAGE.read_text(), trim_blocks=True, keep_trailing_newline=True)
    pictured = {file.stem for file in pictures.DIRECTORY.glob("*.png")}  # a drill that is new has no picture
    known = drills()
    inapplicable = [name for name in sources(SERVICES) if name not in known]  # other pages link to them
    results = {name: result for name, result in published.read().items() if name in known}
    helpers = {"results": results, "anchor": _anchor, "linked": _linked, "wrapped": _wrapped}
    return {
        PATTERNS[0]: page.render(drills=known.values(), inapplicable=inapplicable, pictured=pictured, **helpers),
        PATTERNS[1]: _isolation(),
    }


def _isolation() -> str:
    page = Template(ISOLATION.read_text(), trim_blocks=True, keep_trailing_newline=True)
    rows, results = table.rows().values(), table.results()
    measured = [(row, results[row.name]) for row in rows if row.name in results]
    runs: dict[str, list[str]] = {}
    for row, result in measured:
        runs.setdefault(result.run, []).append(row.name)
    return str(page.render(rows=rows, measured=measured, runs=runs, linked=_linked, wrapped=_wrapped))


def _anchor(heading: str) -> str:
    return re.sub(r"[^a-z -]", "", heading.lower()).replace(" ", "-")


def _linked(alerts: Iterable[str]) -> str:
    return ", ".join(ALERT.sub(r"[\1](../runbooks/\1.md)", alert) for alert in alerts) or "none"


def _wrapped(words: str) -> str:
    """An item of a list."""
    return fill(words, WIDTH, initial_indent="- ", subsequent_indent="  ", break_on_hyphens=False)
