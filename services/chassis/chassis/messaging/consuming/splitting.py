"""Splits a JSON array without parsing its elements.

The JSON parser rejects a whole batch of events if one element has a number of over 4,300 digits, 200 levels of nesting,
or invalid Unicode. After splitting, the valid elements can still be parsed.
"""

import re

TOKEN = re.compile(rb'"(?:[^"\\]++|\\.)*+"?|[\[\]{},]', re.DOTALL)  # a string, or punctuation


def elements(array: bytes) -> list[bytes]:
    """Return the text of each element, or the whole text if the array is unbalanced or has only one element."""
    text = array.strip()
    if not (text.startswith(b"[") and text.endswith(b"]")):
        return [array]
    found: list[bytes] = []
    start, depth = 1, 0
    for token in TOKEN.finditer(text):
        depth += (token[0] in b"[{") - (token[0] in b"]}")
        if depth == 0:
            return [*found, text[start:-1].strip()] if found and token.end() == len(text) else [array]
        if depth == 1 and token[0] == b",":
            found.append(text[start : token.start()].strip())
            start = token.end()
    return [array]
