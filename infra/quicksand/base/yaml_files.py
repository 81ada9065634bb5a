"""Finds the YAML files that people write. Their names end in .yml, and another spelling is rejected, not ignored."""

from pathlib import Path

from quicksand.base.errors import StackError

SUFFIX = ".yml"


def find(root: Path, pattern: str) -> list[Path]:
    """Return the files below `root` that match a glob pattern such as `boards/*.yml`. Raises as `checked` does."""
    return [*map(checked, candidates(root, pattern))]


def exists(file: Path) -> bool:
    """Whether this optional file exists. Raises as `checked` does."""
    return bool(find(file.parent, file.name))


def candidates(root: Path, pattern: str) -> list[Path]:
    """Return the files that match the pattern with any spelling of its suffix, sorted. The right spelling is first."""
    files = root.glob(f"{pattern.removesuffix(SUFFIX)}.[yY]*")
    found = (file for file in files if file.suffix.lower() in (SUFFIX, ".yaml"))
    return sorted(found, key=lambda file: (file.with_suffix(SUFFIX), file.suffix != SUFFIX))


def checked(file: Path) -> Path:
    """Return the file. Raises `StackError` if its name does not end in .yml."""
    if file.suffix == SUFFIX:
        return file
    right = file.with_suffix(SUFFIX)
    remedy = "move its content into" if right.exists() and not right.samefile(file) else "rename it to"
    raise StackError(f"{file} is not read under this name: {remedy} {right.name}")
