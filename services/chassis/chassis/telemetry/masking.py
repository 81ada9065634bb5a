"""Keeps addresses out of logs, where an erasure cannot reach them."""

import re
from collections.abc import Mapping
from typing import Any

# The repetitions are bounded as in RFC 5321, so that the time is linear in the text's length.
ADDRESS = re.compile(
    r'(?:"[^"\n]{1,64}+"|[\w.!#$%&\'*+/=?^`{|}~-]{1,64}+)@((?:[\w-]{1,63}+\.){1,16}[^\W\d][\w-]{0,62})'
)


def mask_addresses(text: str) -> str:
    """The text with `***@example.org` for each address such as `ann@example.org`. Log lines are masked already."""
    return ADDRESS.sub(r"***@\1", text) if "@" in text else text


def masked(value: Any) -> Any:
    """A field of a log line. An object is written as its text, so that is what is masked."""
    if isinstance(value, str):
        return mask_addresses(value)
    if isinstance(value, Mapping):
        return {masked(name): masked(each) for name, each in value.items()}
    if isinstance(value, list | tuple):
        return [masked(each) for each in value]
    return mask_addresses(text) if "@" in (text := str(value)) else value
