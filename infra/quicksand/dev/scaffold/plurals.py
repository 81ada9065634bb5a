"""Singular and plural of a regular English noun. For other nouns, `quicksand new-service` takes `--names`."""

import re

Rules = tuple[tuple[str, str], ...]  # (ending, replacement); the first match wins

PLURAL = re.compile(r"(?<![sui])(?<!alia)s$")  # matches a plural ending, but not address, bonus or analysis
TO_SINGULAR: Rules = ((r"(?<=\w\w)ies$", "y"), (r"(ss|x|zz|[^a]ch|[eo]ach|sh|[^aeo]us|alias)es$", r"\1"), (r"s$", ""))
TO_PLURAL: Rules = ((r"(?<![aeiou])y$", "ies"), (r"(?<=s)is$", "es"), (r"(s|x|z|ch|sh)$", r"\1es"), (r"$", "s"))


def forms(noun: str) -> tuple[str, str]:
    """Return the singular and the plural, given either of them."""
    return (_changed(noun, TO_SINGULAR), noun) if PLURAL.search(noun) else (noun, _changed(noun, TO_PLURAL))


def _changed(noun: str, rules: Rules) -> str:
    return next(re.sub(ending, other, noun) for ending, other in rules if re.search(ending, noun))
