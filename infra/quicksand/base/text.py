"""Reads the text files that people write: UTF-8, with or without a byte order mark, and with any line endings."""

from collections.abc import Iterator
from pathlib import Path

from quicksand.base.errors import StackError

ENCODING = "utf-8-sig"


def read(file: Path) -> str:
    """Read a file, with LF as its line ending. Raises `StackError` if it is unreadable or in another encoding."""
    try:
        return file.read_text(encoding=ENCODING)
    except OSError as error:
        raise StackError(f"{file} cannot be read ({error.strerror})") from None
    except UnicodeDecodeError as error:
        line = error.object.count(b"\n", 0, error.start) + 1
        raise StackError(f"{file}, line {line}, is not UTF-8: save the file as UTF-8") from None


def lines(file: Path) -> Iterator[tuple[int, str]]:
    """Stream the non-blank lines as (number from 1, line). Raises `OSError`, or `StackError` for another encoding."""
    try:
        with file.open(encoding=ENCODING) as stream:
            yield from ((number, line) for number, line in enumerate(stream, start=1) if line.strip())
    except UnicodeDecodeError:
        raise StackError(f"{file} is not UTF-8: save the file as UTF-8") from None
