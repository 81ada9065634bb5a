"""Formats the paths of Quicksand's shell scripts for messages."""

import shlex

from quicksand.base.checkout import KIT


def script(path: str) -> str:
    """Return the script's absolute path, quoted for a shell, so that it works from any directory."""
    return shlex.quote(str(KIT / path))
