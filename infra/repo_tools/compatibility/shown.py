"""What a release has shown to its users: its manual, and the source that `new-service --from` copies for them."""

import re
from functools import cache
from pathlib import Path

MANUAL = ("README.md", "docs/**/*.md", "services/*/README.md")
FOR_CONTRIBUTORS = "testing.md"
COPIED = (".py", ".jinja")


@cache
def text(tree: Path) -> str:
    """Return the manual and the templates' source, without their tests."""
    pages = (page for pattern in MANUAL for page in tree.glob(pattern) if page.name != FOR_CONTRIBUTORS)
    templates = (recipe.parents[1] for recipe in tree.glob("services/*/template/template.toml"))
    copied = (
        file
        for template in templates
        for file in template.rglob("*")
        if file.suffix in COPIED and "tests" not in file.relative_to(template).parts
    )
    return "\n".join(file.read_text(encoding="utf-8") for file in (*pages, *copied))


def has(tree: Path, name: str) -> bool:
    """Whether this identifier, option or variable is shown as a whole word."""
    return name in _words(tree)


@cache
def _words(tree: Path) -> set[str]:
    return {*re.findall(r"\w+", text(tree)), *re.findall(r"[\w-]+", text(tree))}
