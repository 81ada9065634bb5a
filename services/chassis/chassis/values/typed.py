"""Normalizes text that people have typed or pasted, and names invalid characters in error messages.

A phone adds a space after a word, a web page a no-break space, and a chat an invisible character. Japanese keyboards
produce full-width letters. Users neither intend nor see these differences.
"""

import re
import unicodedata
from collections.abc import Callable
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from pydantic import BeforeValidator, GetCoreSchemaHandler
from pydantic_core import CoreSchema, core_schema

BLANKS = " \t\r\n"
WIDE_BLANKS = (
    "\x85\xa0\u1680\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a\u2028\u2029\u202f\u205f\u3000"
)
ZERO_WIDTH = "\u200b\u2060\ufeff"  # zero-width spaces, and the byte order mark
JOINERS = "\u200c\u200d"  # meaningful in some scripts, but never between ASCII characters
# Invisible characters: a soft hyphen, direction marks and embeddings, zero-width spaces, variation selectors.
INVISIBLE = [0xAD, 0x34F, 0x61C, 0x180E, 0x200E, 0x200F, *range(0x202A, 0x202F), *range(0x2061, 0x2070)]
INVISIBLE += [*map(ord, ZERO_WIDTH), *range(0xFE00, 0xFE10)]
# The Unicode blocks with the small and full-width forms of ASCII characters.
FORMS = [chr(code) for code in range(0xFE50, 0xFF5F)]
TO_ASCII: dict[int, str | int] = (
    dict.fromkeys(INVISIBLE, "")
    | dict.fromkeys(map(ord, WIDE_BLANKS), " ")
    | str.maketrans("\u2010\u2011\u2019\u201c\u201d", '--\'""')  # typographic forms of - ' "
    | {ord(form): same for form in FORMS if (same := unicodedata.normalize("NFKC", form)).isascii()}
)
NO_JOINERS = dict.fromkeys(map(ord, JOINERS), "")
STRIPPED = BLANKS + WIDE_BLANKS + JOINERS + "".join(map(chr, INVISIBLE))
UNPRINTABLE = ("C", "M", "Z")  # the Unicode categories of characters that cannot be displayed alone


def plain(text: str) -> str:
    """Normalize a typed or pasted identifier.

    Surrounding whitespace and invisible characters are removed. Full-width forms, special spaces and hyphens, and
    typographic quotes become ASCII. Other characters stay.
    """
    if text.isascii():
        return text.strip(BLANKS)
    text = text.translate(TO_ASCII).strip(BLANKS)
    joined = text.translate(NO_JOINERS)
    return joined if joined.isascii() else text


def line(text: str) -> str:
    """Normalize free text in any script: apply Unicode NFC, and strip surrounding whitespace."""
    return unicodedata.normalize("NFC", text.strip(BLANKS + WIDE_BLANKS + ZERO_WIDTH))


def described(character: str) -> str:
    """Name a character for an error message, as in `"ü" (LATIN SMALL LETTER U WITH DIAERESIS)`."""
    name, code = unicodedata.name(character, ""), f"U+{ord(character):04X}"
    if unicodedata.category(character)[0] in UNPRINTABLE:
        return f"{name} ({code})" if name else code
    return f'"{character}" ({name})'


def misfit(text: str, allowed: str, start: int = 0) -> str | None:
    """Describe the first illegal character of `text` and its 1-based position. Returns `None` if there is none.

    `allowed` is a regular expression that each character must match after normalization as in `plain()`. The search
    begins at the index `start`.
    """
    first = max(start, len(text) - len(text.lstrip(STRIPPED)))
    for position, character in enumerate(text.rstrip(STRIPPED)[first:], first + 1):
        same = character.translate(TO_ASCII)
        if same and character not in JOINERS and not re.fullmatch(allowed, same):
            return f"{described(character)} at character {position}"
    return None


def typed(read: Callable[[str], str]) -> BeforeValidator:
    """Return a pydantic validator that first passes a string through `read`, which may raise `ValueError`.

    ```python
    Name = Annotated[str, typed(line)]
    ```
    """

    def before(value: Any) -> Any:
        return read(value) if isinstance(value, str) else value

    return BeforeValidator(before)


@dataclass(frozen=True)
class Code:
    """A pydantic annotation for an identifier of ASCII letters, digits and the punctuation characters in `signs`.

    The input is normalized with `plain()`. It may begin with punctuation only if `sign_first` is set. `signs` goes into
    a regular expression's character class, so put a hyphen last.

    ```python
    SlotName = Annotated[str, Code("._-", max_length=32)]
    ```
    """

    signs: str
    sign_first: bool = False
    max_length: int = 64

    @cached_property
    def characters(self) -> str:
        return f"[A-Za-z0-9{self.signs}]"

    @cached_property
    def pattern(self) -> str:
        """The regular expression that a normalized identifier matches."""
        if self.sign_first:
            return f"^{self.characters}{{1,{self.max_length}}}$"
        return f"^[A-Za-z0-9]{self.characters}{{0,{self.max_length - 1}}}$"

    def read(self, text: str) -> str:
        """Normalize and return an identifier. Raises `ValueError`, which says why it is invalid."""
        code = plain(text)
        if re.match(self.pattern, code):
            return code
        if not code:
            raise ValueError("is empty")
        if invalid := misfit(text, self.characters):
            raise ValueError(f"has {invalid}: only the letters A to Z, digits and {' '.join(self.signs)} are possible")
        if len(code) > self.max_length:
            raise ValueError(f"has {len(code)} characters: at most {self.max_length} are possible")
        raise ValueError(f'begins with "{code[0]}": the first character must be a letter or a digit')

    def __get_pydantic_core_schema__(self, _: Any, __: GetCoreSchemaHandler) -> CoreSchema:
        return core_schema.no_info_before_validator_function(
            lambda value: self.read(value) if isinstance(value, str) else value,
            core_schema.str_schema(pattern=self.pattern),
        )
