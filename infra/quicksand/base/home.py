"""Expands `~` in paths. A container or system user may have no home directory."""

from pathlib import Path

from quicksand.base.errors import StackError


def expanded(path: str | Path) -> Path:
    """Expand a leading `~`, because some shells leave it in an argument like DIR=~/secrets. Raises `StackError`."""
    try:
        return Path(path).expanduser()
    except RuntimeError:
        raise StackError(f"{path} names a user who has no home directory: set HOME, or write the whole path") from None
