"""Sanitizes text that another system has written, such as an error message."""

MAX_TEXT = 2000


def printable(text: str) -> str:
    """Sanitize external text for a column, an event or a log: valid UTF-8, no NUL, at most 2,000 characters."""
    return text.encode(errors="replace").decode().replace("\x00", "\N{REPLACEMENT CHARACTER}")[:MAX_TEXT]
