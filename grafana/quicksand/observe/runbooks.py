"""All runbooks as one page, so that an alert's link leads to something that runs wherever Prometheus does."""

import re
from html import escape
from pathlib import Path

from jinja2 import Template

from quicksand.checkout import CHECKOUT

DIRECTORY = CHECKOUT / "docs" / "runbooks"
TEMPLATE = Path(__file__).with_name("runbooks.html.jinja")
HEADING = re.compile(r"^## (.+)$", re.MULTILINE)


def page() -> str:
    """Their text as it is written. The name of another alert is a link to its runbook."""
    texts = {file.stem: file.read_text().partition("\n\n")[2] for file in sorted(DIRECTORY.glob("*.md"))}
    names = re.compile(rf"\b({'|'.join(texts)})\b")
    pages = {
        name: HEADING.sub(r"<b>\1</b>", names.sub(r'<a href="#\1">\1</a>', escape(text, quote=False)))
        for name, text in texts.items()
    }
    template: Template = Template(TEMPLATE.read_text(), trim_blocks=True, keep_trailing_newline=True)
    return template.render(pages=pages)
