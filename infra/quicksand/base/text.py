"""Reads text files in the encodings and line endings that editors and shells produce."""

import codecs
from collections.abc import Iterator
from io import TextIOWrapper
from pathlib import Path

from quicksand.base.errors import StackError

UTF_16 = (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)  # what `>` writes in Windows PowerShell


def encoding(start: bytes) -> str:
    """Return the codec for a file that begins with these bytes. The codec drops a byte order mark."""
    return "utf-16" if start.startswith(UTF_16) else "utf-8-sig"


def read(file: Path) -> str:
    """Read a file in UTF-8, or in UTF-16 with a byte order mark. Line endings are converted to LF.

    Raises `StackError` naming the file if it is unreadable or in another encoding.
    """
    try:
        content = file.read_bytes()
        return content.decode(encoding(content)).replace("\r\n", "\n").replace("\r", "\n")
    except OSError as error:
        raise StackError(f"{file} cannot be read ({error.strerror})") from None
    except UnicodeDecodeError as error:
        line = error.object.count(b"\n", 0, error.start) + 1
        raise StackError(f"{file}, line {line}, is not UTF-8: save the file as UTF-8") from None


def lines(file: Path) -> Iterator[tuple[int, str]]:
    """Stream the non-blank lines of a file as (line number, line), counting from 1.

    The encodings are those of `read`, but an undecodable byte becomes U+FFFD. Raises `OSError`.
    """
    with file.open("rb") as content:  # open only once, because the file may be a pipe
        codec = encoding(content.peek(len(codecs.BOM_UTF16)))
        with TextIOWrapper(content, codec, errors="replace") as decoded:
            yield from ((number, line) for number, line in enumerate(decoded, start=1) if line.strip())
