"""Keeps addresses and the values of rows out of logs, where an erasure cannot reach them."""

import re
from collections.abc import Mapping
from typing import Any

LOCAL = r"[\w.!#$%&'*+=?^`{|}~-]"
DOMAIN = r"(?:[\w-]{1,63}+\.){1,16}[^\W\d][\w-]{0,62}"
# A match begins only where a word does, so that the time is linear in the text's length. URLs have `%40`.
ADDRESS = re.compile(rf'(?:"[^"\n]{{1,64}}+"|(?<!{LOCAL}){LOCAL}+)(?:@|%40)({DOMAIN})')
# Postgres quotes a row or a key in the detail of a violated constraint. A value may have brackets and line breaks, so a
# match lasts until what follows the detail: SQLAlchemy's additions, or the next part of a traceback.
ROW_VALUES = re.compile(
    r"(DETAIL: {1,2}(?:Failing row contains |(?:Partition k|K)ey [^\n=]{1,500}+= ?))\(.*?"
    r"(?=\n\[SQL|\n\(Background on|\n\n(?:The above exception|During handling)|\Z)",
    re.DOTALL,
)


def mask_rows(text: str) -> str:
    """Replace the row values that a Postgres error quotes with `(***).`"""
    return ROW_VALUES.sub(r"\1(***).", text) if "DETAIL: " in text else text


def mask_addresses(text: str) -> str:
    """The text with `***@example.org` for each address such as `ann@example.org`. Log lines are masked already."""
    return ADDRESS.sub(r"***@\1", text) if "@" in text or "%40" in text else text


def masked(value: Any) -> Any:
    """Mask a field of a log line. An object is written as its text, so that text is masked."""
    if isinstance(value, str):
        return mask_addresses(mask_rows(value))
    if isinstance(value, Mapping):
        return {masked(name): masked(each) for name, each in value.items()}
    if isinstance(value, list | tuple):
        return [masked(each) for each in value]
    return value if (text := mask_addresses(mask_rows(str(value)))) == str(value) else text
