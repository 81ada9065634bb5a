"""Restrict a PromQL expression to some series, for a Prometheus that also scrapes other applications."""

import re

STRING = r""""(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`"""
MATCHERS = rf"\{{(?:{STRING}|[^}}])*\}}"
TOKEN = re.compile(
    rf"""{STRING}
    | \#.*
    | \$\w+ | \$\{{[^}}]*\}}                                           # a variable of Grafana's
    | \[[^\]]*\]                                                       # a range
    | (?:by|without|on|ignoring|group_left|group_right)\s*\([^)]*\)    # label names
    | (?:and|or|unless|bool|offset|atan2|group_left|group_right|inf|nan)(?![\w:])
    | \w+(?=\s*\(|\s+(?:by|without)\b)                                 # a function or an aggregation
    | [\d.][\w.]*                                                      # a number or a duration
    | (?P<selector>[a-z_:][\w:]*(?:\s*{MATCHERS})?|{MATCHERS})
    """,
    re.VERBOSE | re.IGNORECASE,
)


def restricted(expression: str, matcher: str) -> str:
    """Add a label matcher, such as `namespace="a"`, to each selector of the expression."""

    def replacement(token: re.Match[str]) -> str:
        if not token["selector"]:
            return token[0]
        name, _, matchers = token["selector"].partition("{")
        others = matchers.removesuffix("}").strip()
        return f"{name}{{{matcher}{',' if others else ''}{others}}}"

    return TOKEN.sub(replacement, expression)
