"""Keeps addresses (`ann@example.org`) and the values of database rows out of logs, where they could not be erased."""

import re
from collections.abc import Mapping
from typing import Any

LOCAL = r"[\w.!#$%&'*+=?^`{|}~-]"
DOMAIN = r"(?:[\w-]{1,63}+\.){1,16}[^\W\d][\w-]{0,62}"
# A match begins only at the start of a word, which keeps the search linear. In URLs, `%40` stands for `@`.
ADDRESS = re.compile(rf'(?:"[^"\n]{{1,64}}+"|(?<!{LOCAL}){LOCAL}+)(?:@|%40)({DOMAIN})')
# Postgres quotes a row or a key in the DETAIL of a constraint violation. The values may contain brackets and line
# breaks, so a match extends to the next known text: SQLAlchemy's additions, or the next part of a traceback. The server
# may speak any language. Only in English are the key's column names recognized, and kept.
ROW_VALUES = re.compile(
    r"(DETAIL: {1,2}(?:(?:Partition k|K)ey [^\n=]{1,500}+= ?|[^\n(]*+))\(.*?"
    r"(?=\n\[SQL|\n\(Background on|\n\n(?:The above exception|During handling)|\Z)",
    re.DOTALL,
)


def mask_rows(text: str) -> str:
    """Replace the row values that a Postgres error quotes with `(***).`"""
    return ROW_VALUES.sub(r"\1(***).", text) if "DETAIL: " in text else text


def mask_addresses(text: str) -> str:
    """Replace each address such as `ann@example.org` with `***@example.org`. The logger does this automatically."""
    return ADDRESS.sub(r"***@\1", text) if "@" in text or "%40" in text else text


def masked(value: Any) -> Any:
    """Mask a field of a log line. Other objects than strings and containers are masked in their `str()` form."""
    if isinstance(value, str):
        return mask_addresses(mask_rows(value))
    if isinstance(value, Mapping):
        return {masked(name): masked(each) for name, each in value.items()}
    if isinstance(value, list | tuple):
        return [masked(each) for each in value]
    return value if (text := mask_addresses(mask_rows(str(value)))) == str(value) else text
