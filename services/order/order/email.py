"""Validates email addresses according to RFC 5321, and normalizes them to a form that every mail server accepts.

A domain may be in any script (`müller.example`), and is stored in ASCII (IDNA 2008: `xn--mller-kva`). The local part,
before the `@`, must be ASCII. A non-ASCII local part needs SMTPUTF8 (RFC 6531) on every server on the way, which the
shop cannot check before it charges the customer.

A quoted local part is accepted, because mobile carriers have issued addresses that are valid only in quotation marks:
`"a..b"@docomo.ne.jp`.

The package email-validator is not used. It rejects deliverable domains, such as `ab--cd.example` and Persian ones with
a non-joiner, and it lowercases some local parts.
"""

import re
from typing import Annotated

import idna
from pydantic import Field

from chassis.values import misfit, plain, typed

MAX_LENGTH = 254  # RFC 5321 allows 256, including the angle brackets
MAX_LABEL = 63  # the longest dot-separated part of a domain, in its ASCII form

_ATOM_CHAR = r"[A-Za-z0-9!#$%&'*+/=?^_`{|}~-]"
_LABEL = r"[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?"
_DOT_ATOM = re.compile(rf"{_ATOM_CHAR}+(\.{_ATOM_CHAR}+)*")
_QUOTED = re.compile(r'"([ !#-\[\]-~]|\\[ -~])+"')
_DOMAIN = re.compile(rf"{_LABEL}(\.{_LABEL})*")
# Such encoded words (RFC 2047) are rejected, because mail clients wrongly decode them even in an address.
_ENCODED_WORD = re.compile(r"=\?[^?]+\?[bq]\?[^?]*\?=", re.IGNORECASE)
JSON_SCHEMA = {
    "pattern": f"^{_DOT_ATOM.pattern}@{_DOMAIN.pattern}$",
    "description": "Internationalized domains and quoted local parts are accepted.",
}


def deliverable(text: str) -> str:
    """Return the address with its domain in ASCII. Raises a `ValueError` that explains an invalid one."""
    if not (address := plain(text)):
        raise ValueError("is empty: write a mail address, as in name@shop.example")
    name, at, domain = address.rpartition("@")
    if not at:
        raise ValueError("has no @: must be one mail address, as in name@shop.example")
    if not _QUOTED.fullmatch(name):
        _require_single_address(name, domain)
    address = f"{_local_part(name, domain, text)}@{_domain(domain, text)}"
    if len(address) > MAX_LENGTH:
        raise ValueError(f"must have at most {MAX_LENGTH} characters, its domain in ASCII")
    return address


def _require_single_address(name: str, domain: str) -> None:
    if "<" in name or ">" in domain:
        raise ValueError("must be the address alone, without a name beside it and without < and >")
    if re.search("@.*[,; ]", name):
        raise ValueError("must be one mail address, not several")
    if "@" in name:
        raise ValueError("has more than one @")


def _local_part(name: str, domain: str, text: str) -> str:
    """Return the local part without needless quotation marks. Errors quote a character of `text`, the raw input."""
    if _QUOTED.fullmatch(name):
        name = name[1:-1] if _DOT_ATOM.fullmatch(name[1:-1]) else name
    elif not _DOT_ATOM.fullmatch(name):
        raise ValueError(_explain_local_part(name, domain, text))
    if _ENCODED_WORD.search(name):
        raise ValueError("has =?..?= before the @, which mail programs read as other text")
    return name


def _explain_local_part(name: str, domain: str, text: str) -> str:
    if not name:
        return "has nothing before the @"
    if not name.isascii():
        bad = misfit(text, r"[\x00-\x7f]")
        return (
            f"the name before the @ must be written in ASCII, without {bad}: others cannot be delivered to everywhere"
        )
    if bad := misfit(text, rf"{_ATOM_CHAR}|[.@]"):
        return f"has {bad}, which cannot stand before the @"
    dots = "two dots in a row" if ".." in name else "a dot at its beginning" if name[0] == "." else "a dot before the @"
    return (
        f"has {dots}: phone networks gave out such addresses, but RFC 5321 forbids them, and many mail servers refuse"
        f' them; use another one, or write this one as "{name}"@{domain}'
    )


def _domain(domain: str, text: str) -> str:
    """Return the domain in ASCII, without a trailing dot."""
    if not domain:
        raise ValueError("has nothing after the @")
    if domain.startswith("["):
        raise ValueError("must have a domain name after the @, not a network address")
    try:
        encoded = (domain if domain.isascii() else idna.encode(domain, uts46=True).decode()).removesuffix(".")
    except idna.IDNAError:
        encoded = ""
    if not _DOMAIN.fullmatch(encoded):
        raise ValueError(f"the part after the @ is not a domain name{_explain_domain(domain, text)}")
    return encoded


def _explain_domain(domain: str, text: str) -> str:
    at = max(map(text.rfind, "@\uff20\ufe6b"))  # the raw input may have a full-width or small @
    if bad := misfit(text, r"[^\W_]|[.-]", at + 1):
        return f": it has {bad}"
    labels = domain.split(".")
    if "" in labels:
        return ": it has a dot too many"
    if any(label.startswith("-") or label.endswith("-") for label in labels):
        return ": none of its parts can begin or end with a hyphen"
    if any(len(label.encode("punycode")) > MAX_LABEL - len("xn--") for label in labels):
        return f": none of its parts can have more than {MAX_LABEL} characters, in ASCII"
    return ""


Email = Annotated[str, Field(max_length=MAX_LENGTH, json_schema_extra=JSON_SCHEMA), typed(deliverable)]
