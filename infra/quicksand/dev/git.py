"""Runs git for commands that must also work where git is not installed, or outside a repository."""

import subprocess
from pathlib import Path


def git(checkout: Path, *arguments: str | Path) -> str | None:
    """Run git and return its output, or None if it fails or is not installed."""
    try:
        return subprocess.run(["git", *arguments], cwd=checkout, capture_output=True, check=True).stdout.decode()  # noqa: S603, S607  no shell; the user's git
    except OSError, UnicodeError, subprocess.CalledProcessError:
        return None
