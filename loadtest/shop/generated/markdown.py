"""Renders the page templates of this package."""

import re
from collections.abc import Iterable
from pathlib import Path
from textwrap import fill

from jinja2 import StrictUndefined, Template

WIDTH = 120
ALERT = re.compile(r"([A-Z]\w+)(?: \(lab\))?")


def render(name: str, **values: object) -> str:
    """Render NAME.md.jinja. The template may also call `anchor`, `runbooks` and `bullet`."""
    source = Path(__file__).with_name(f"{name}.md.jinja").read_text()
    template = Template(source, trim_blocks=True, keep_trailing_newline=True, undefined=StrictUndefined)
    return str(template.render(values, anchor=_anchor, runbooks=_runbooks, bullet=_bullet))


def _anchor(heading: str) -> str:
    return re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")


def _runbooks(alerts: Iterable[str]) -> str:
    """Format the alerts as a list of links to their runbooks."""
    return ", ".join(ALERT.sub(r"[\1](../runbooks/\1.md)", alert) for alert in alerts) or "none"


def _bullet(text: str) -> str:
    return fill(text, WIDTH, initial_indent="- ", subsequent_indent="  ", break_on_hyphens=False)
