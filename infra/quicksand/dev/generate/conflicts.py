"""Resolves merge conflicts in generated text, as when two branches have each added a service."""

import re
import tempfile
from pathlib import Path

from quicksand.dev.git import git

MARKER = re.compile(rb"^<{7} ", re.MULTILINE)
OURS, BASE, THEIRS = 2, 1, 3  # git's stages of a file that is being merged
# A generated region: the lines between two marker comments in a hand-written file.
REGION = re.compile(
    r"^(?P<begin> *(?:#|--) generated: (?P<name>[a-z]+)\b[^\n]*\n).*?(?P<end>^ *(?:#|--) end of generated\n)",
    re.MULTILINE | re.DOTALL,
)


def unresolved(checkout: Path) -> list[Path]:
    """The files of a merge or a rebase that still have conflict markers."""
    names = (git(checkout, "diff", "--name-only", "--relative", "--diff-filter=U", "-z") or "").split("\0")
    files = (checkout / name for name in dict.fromkeys(names))
    return [file for file in files if file.is_file() and MARKER.search(file.read_bytes())]


def resolve(checkout: Path) -> None:
    """Merge each conflicted file again with its generated regions emptied.

    If conflicts remain, leave the file as is.
    """
    for file in unresolved(checkout):
        name = file.relative_to(checkout).as_posix()
        sides = [git(checkout, "show", f":{stage}:./{name}") or "" for stage in (OURS, BASE, THEIRS)]
        with tempfile.TemporaryDirectory() as directory:
            copies = [Path(directory, str(number)) for number in range(len(sides))]
            for copy, side in zip(copies, sides, strict=True):
                copy.write_text(REGION.sub(r"\g<begin>\g<end>", side), encoding="utf-8", newline="")
            merged = git(checkout, "merge-file", "--stdout", *copies)
        if merged is not None and any(map(REGION.search, sides)):
            file.write_text(merged, encoding="utf-8", newline="")
