"""Renders the manual, the services' code and the drills' files as web pages. HTML in a file is escaped."""

import posixpath
import re
from collections.abc import Iterator, Sequence
from html import escape
from itertools import pairwise
from pathlib import Path
from string import Template
from urllib.parse import urlsplit

from markdown_it import MarkdownIt
from markdown_it.token import Token

from quicksand.base.checkout import CHECKOUT, KIT

# The only paths that may be served. None of these files contains a secret.
READABLE = re.compile(r"(docs|services|loadtest/drills|infra/quicksand/drill/drills)(/[\w-]+)+\.(md|py|yml)")
COMMENT = re.compile(r"^<!--.*-->$", re.MULTILINE)  # HTML comments, which delimit generated text
TEMPLATE = Path(__file__).with_name("read.html")
MARKDOWN = MarkdownIt("js-default", {"html": False})


def find(path: str) -> Path | None:
    """Return the project's file at this path, or else Quicksand's. `None` if it is missing or may not be served."""
    if not READABLE.fullmatch(path):
        return None
    return next((root / path for root in (CHECKOUT, KIT) if (root / path).is_file()), None)


def unreadable(path: str) -> str:
    return f"{path} cannot be read here: open it in the repository"


def page(path: str) -> str:
    """Return the file as an HTML document, or a "Not found" page."""
    file = find(path)
    if file is None:
        body = f"<h1>Not found</h1><p>{escape(unreadable(path))}.</p>"
    elif file.suffix == ".md":
        body = render(file.read_text("utf-8", "replace"), path)
    else:
        body = f"<h1>{escape(file.name)}</h1><pre>{escape(file.read_text('utf-8', 'replace'))}</pre>"
    return Template(TEMPLATE.read_text()).substitute(path=escape(path), body=body)


def render(markdown: str, path: str) -> str:
    """Render Markdown with GitHub's anchors. Images are dropped, and links to unreadable files become text."""
    tokens = MARKDOWN.parse(COMMENT.sub("", markdown))
    for before, token in pairwise(tokens):
        token.children = token.children and list(_filter_inline(token.children, path))
        if before.type == "heading_open":
            text = "".join(child.content for child in token.children or ())
            before.attrSet("id", re.sub(r"[^\w -]", "", text.lower()).replace(" ", "-"))
        if alignment := before.attrs.pop("style", None):  # use a class: our CSP forbids inline styles
            before.attrSet("class", str(alignment).removeprefix("text-align:"))
    html = str(MARKDOWN.renderer.render(tokens, MARKDOWN.options, {}))
    return html.replace("<th></th>", "<td></td>")  # a screen reader would announce an empty header cell


def _filter_inline(tokens: Sequence[Token], path: str) -> Iterator[Token]:
    """Drop images, and turn links that cannot be followed into plain text."""
    linked = True
    for token in tokens:
        if token.type == "link_open":
            linked = _is_linkable(str(token.attrGet("href")), path)
        if token.type != "image" and (linked or token.type not in {"link_open", "link_close"}):
            yield token


def _is_linkable(href: str, path: str) -> bool:
    try:
        target = urlsplit(href)
    except ValueError:
        return False
    if target.scheme or target.netloc:
        return target.scheme == "https"
    return not target.path or find(posixpath.normpath(posixpath.join(posixpath.dirname(path), target.path))) is not None
