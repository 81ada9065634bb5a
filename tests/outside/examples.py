"""The examples of docs/how-to/services.md. Each block names its file, and is a quotation, a new file or a diff."""

import re
from dataclasses import dataclass
from pathlib import Path

from quicksand.base.checkout import CHECKOUT

PAGE = CHECKOUT / "docs" / "how-to" / "services.md"
BLOCK = re.compile(r"^```(python|diff|toml|yaml)\n# ([\w/.]+)(, a new file)?\n(.*?)^```", re.MULTILINE | re.DOTALL)
SIDECAR_SECTION = re.compile(r"^## In a sidecar\n.*?(?=^## )", re.MULTILINE | re.DOTALL)


@dataclass(frozen=True)
class Example:
    """One block. `file` is below the service's folder."""

    file: str
    text: str
    is_new: bool
    is_diff: bool

    def follow(self, service: Path) -> None:
        """Do what a reader does. Fails if the file is not as the page says."""
        file = service / self.file
        if self.is_new:
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_text(self.text)
            return
        text = file.read_text()
        for hunk in self.text.split("@@\n"):
            old, new = (_side(hunk, " -"), _side(hunk, " +")) if self.is_diff else (hunk, hunk)
            assert text.count(old) == 1, f"{self.file} must have this once:\n{old}\nIt is:\n{text}"
            text = text.replace(old, new)
        file.write_text(text)


def of_page(source: Path = PAGE) -> list[Example]:
    """All of them, in the page's order, except those for a sidecar, which is in another project."""
    page = SIDECAR_SECTION.sub("", source.read_text())
    found = [Example(file, text, bool(new), kind == "diff") for kind, file, new, text in BLOCK.findall(page)]
    code = [each for each in found if each.is_diff or each.file.endswith(".py")]
    assert len(code) == page.count("```python") + page.count("```diff"), "a block does not name its file"
    return found


def command(beginning: str | tuple[str, ...], source: Path = PAGE) -> list[str]:
    """The words of the page's command that begins so."""
    return next(line for line in source.read_text().splitlines() if line.startswith(beginning)).split()


def _side(hunk: str, marks: str) -> str:
    return "".join(line[1:] for line in hunk.splitlines(keepends=True) if line[0] in marks)
