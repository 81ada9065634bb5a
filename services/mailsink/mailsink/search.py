"""A subset of Mailpit's search language: `message-id: subject: from: to: cc: bcc: reply-to: is:`.

All terms must match. A term matches a substring in any case, may be quoted, and is negated by `-` or `!`. An unknown
term is rejected, because ignoring it would return wrong results.
"""

import re
from dataclasses import dataclass

TERM = re.compile(r'(?P<negated>[-!]?)(?P<field>[a-z-]+):(?:"(?P<quoted>[^"]*)"|(?P<plain>[^\s"]+))\s*', re.IGNORECASE)
COLUMNS = {
    "message-id": "message_id",
    "subject": "subject",
    "from": "addresses ->> '$.From'",
    "to": "addresses ->> '$.To'",
    "cc": "addresses ->> '$.Cc'",
    "bcc": "addresses ->> '$.Bcc'",
    "reply-to": "addresses ->> '$.ReplyTo'",
}


class SearchError(Exception):
    """An invalid search query."""


@dataclass(frozen=True, slots=True)
class Filter:
    """An SQL condition on emails, with its parameters. User input is only ever in `values`."""

    sql: str = "true"
    values: tuple[str, ...] = ()


EVERYTHING = Filter()


def parse(query: str) -> Filter:
    """Translate a search query into a filter. Raises `SearchError`."""
    conditions: list[str] = []
    values: list[str] = []
    rest = query.strip()
    while rest:
        term = TERM.match(rest)
        if term is None:
            raise SearchError(
                f"cannot search for '{rest}': terms are {', '.join(COLUMNS)} or is, then a colon and a word"
            )
        wanted = term["quoted"] if term["plain"] is None else term["plain"]
        condition, value = _condition(term["field"].lower(), wanted)
        conditions.append(f"NOT ({condition})" if term["negated"] else condition)
        values += value
        rest = rest[term.end() :]
    if not conditions:
        raise SearchError("there is no search query: give one in 'query'")
    return Filter(" AND ".join(conditions), tuple(values))


def _condition(field: str, wanted: str) -> tuple[str, list[str]]:
    if field == "is" and wanted.lower() in ("read", "unread"):
        return f"read = {int(wanted.lower() == 'read')}", []
    if field not in COLUMNS:
        raise SearchError(
            f"cannot search for '{field}:{wanted}': terms are {', '.join(COLUMNS)}, is:read and is:unread"
        )
    literal = re.sub(r"([\\%_])", r"\\\1", wanted.removeprefix("<").removesuffix(">"))
    return f"{COLUMNS[field]} LIKE ? ESCAPE '\\'", [f"%{literal}%"]
