"""Validates the content of secret files.

This module imports nothing else of Quicksand, because the setup jobs' containers mount only this file of the package.
"""

import json

# Marks a development secret. The chassis has the same constant, but is not installed everywhere this module runs.
DEV_SECRET_MARK = "dev-only-"  # noqa: S105  a mark, not a secret


def secret_problem(name: str, content: bytes, *, production: bool) -> str:
    """Return why this secret is unusable and how to fix it, or an empty string if it is fine.

    A secret is a password or a key file. Each runtime checks every secret before it starts anything.
    """
    is_json = name.endswith(".json")
    value = content.decode(json.detect_encoding(content) if is_json else "utf-8", errors="replace")
    if not value.strip():
        return f"secret {name} is empty: put a password into its file"
    if not is_json and (reason := _ambiguity(value, is_password=not name.endswith(".pem"))):
        return f"secret {name} {reason}"
    if production and DEV_SECRET_MARK in value:
        return (
            f"secret {name} is a development secret, and ENVIRONMENT=production: generate production secrets"
            " (quicksand secrets ~/quicksand-secrets), and name their directory in SECRETS"
        )
    return ""


def _ambiguity(value: str, *, is_password: bool) -> str:
    """Return why servers and services would read this secret differently, or an empty string.

    The servers' shell scripts take the raw first line, whereas the services decode and trim the text.
    """
    if value.startswith("\N{BYTE ORDER MARK}") or "\N{REPLACEMENT CHARACTER}" in value or "\0" in value:
        return "is not plain UTF-8: save its file as UTF-8 without a byte order mark"
    line = value.partition("\n")[0].removesuffix("\r")
    if is_password and [line] != line.strip().splitlines():
        return "has a blank or a line break around its password: save the password alone in the file's first line"
    return ""
