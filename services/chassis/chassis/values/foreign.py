"""Text that another system has written, such as an error message."""

MAX_TEXT = 2000


def printable(text: str) -> str:
    """The text in a form that a column, an event and a log can hold: valid UTF-8, no NUL, at most 2,000 characters."""
    return text.encode(errors="replace").decode().replace("\x00", "\N{REPLACEMENT CHARACTER}")[:MAX_TEXT]
