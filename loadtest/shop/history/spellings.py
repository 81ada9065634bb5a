"""Normalizes SKUs, tokens and email addresses as clients typed them, to the form that the shop must store."""

import re
import unicodedata

import idna

TYPOGRAPHIC = str.maketrans("\u2010\u2019\u201c\u201d", '-\'""')
JOINERS = "\u200c\u200d"  # zero-width joiners, which some scripts need
QUOTED = re.compile(r'"((?:[^"\\]|\\.)*)"')  # a local part of RFC 5321 in quotation marks


def normalize(text: str) -> str:
    """Apply NFKC, and remove invisible characters and surrounding whitespace."""
    if text.isascii():
        return text.strip()
    normalized = unicodedata.normalize("NFKC", text).translate(TYPOGRAPHIC).strip()
    shown = "".join(
        character for character in normalized if unicodedata.category(character) != "Cf" or character in JOINERS
    )
    plain = shown.translate(dict.fromkeys(map(ord, JOINERS)))
    return plain.strip() if plain.isascii() else shown.strip()


def address(text: str) -> str:
    """Normalize an email address for comparison: an ASCII domain, and a local part without quotes or escapes."""
    name, _, domain = normalize(text).rpartition("@")
    domain = domain if domain.isascii() else idna.encode(domain, uts46=True).decode()
    if quoted := QUOTED.fullmatch(name):
        name = re.sub(r"\\(.)", r"\1", quoted[1])
    return name + "@" + domain.removesuffix(".")


def matches(shown: str, wanted: str) -> bool:
    """Whether a mail server's recipient matches a normalized address. Only some servers strip its quotes."""
    return wanted in (shown, address(shown))
