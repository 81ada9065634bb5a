"""Applies a page's `diff` blocks. `--- PATH` names a file, and `@@` separates its hunks, which have no line numbers."""

import re
from pathlib import Path


def apply(project: Path, diff: str) -> None:
    for section in re.split(r"^--- ", diff, flags=re.MULTILINE)[1:]:
        name, _, hunks = section.partition("\n")
        text = (project / name).read_text()
        for hunk in hunks.split("@@\n"):
            old, new = ("".join(f"{line[1:]}\n" for line in hunk.splitlines() if line[:1] != sign) for sign in "+-")
            assert text.count(old) == 1, f"{name} must have this once:\n{old}"
            text = text.replace(old, new)
        (project / name).write_text(text)
