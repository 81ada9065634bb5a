"""Finds the services that a release up to 1.5.0 has copied from what is now an engine, and says how to move them."""

from collections.abc import Iterator
from pathlib import Path

from quicksand.base.checkout import INSTALLED
from quicksand.dev.git import git
from quicksand.dev.scaffold.engines.recipe import Recipe

WARNING = """\
warning: services/{name} is a copy of {recipe.name}. It keeps running, but upgrades do not reach it.
  This release corrects {recipe.copy.lacks}. The copy keeps them.
  Move it to the package {recipe.engine}. It keeps its database, its queues and its mapping.
  1. Look at your own edits. Only its manifest, events.py, mapping.py, texts and the defaults of its settings stay:
       git diff {added} -- services/{name}
  2. Commit, and then run:
       quicksand new-service {name} --from {recipe.name} --replace-copy{listens_to}
  {manual}/docs/how-to/templates.md#moving-a-copy-to-its-engine has the details."""


def is_copy(folder: Path, recipe: Recipe) -> bool:
    return all((folder / folder.name / name).exists() for name in recipe.copy.recognized_by)


def has_mapping(folder: Path) -> bool:
    """Whether the copy has a mapping that an engine can use. That of 1.3.0 lacks some names, such as this one."""
    file = folder / folder.name / "mapping.py"
    return file.exists() and b"SKIP_HISTORY" in file.read_bytes()


def first_commit(folder: Path) -> str:
    """Return the commit that has added the copy, or HEAD if git does not know it."""
    return (git(folder, "log", "--diff-filter=A", "--format=%h", "-1", "--", "service.toml") or "").strip() or "HEAD"


def warnings(project: Path) -> Iterator[str]:
    """Yield a warning for each copy, with the steps that move it to its engine."""
    for recipe in Recipe.all().values():
        for folder in (each for each in sorted(project.glob("services/*/")) if is_copy(each, recipe)):
            yield WARNING.format(
                name=folder.name,
                recipe=recipe,
                added=first_commit(folder),
                listens_to="" if has_mapping(folder) else " --listens-to EVENT,..",
                manual=INSTALLED,
            )
