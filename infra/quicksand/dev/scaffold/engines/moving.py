"""`new-service --replace-copy`: moves a copied service to its engine, under the same name and with the same database.

Only files that were copied are deleted or written anew. The user's further files, migrations and settings stay.
"""

import re
import shutil
from collections.abc import Callable, Iterator
from functools import partial
from importlib import import_module
from inspect import get_annotations
from pathlib import Path

from pydantic import BaseModel

from chassis.schema import migrations
from quicksand.base import engines
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.dev.git import git
from quicksand.dev.scaffold import migration
from quicksand.dev.scaffold.engines import copies, imports, writing
from quicksand.dev.scaffold.engines.plan import Plan

COPIED = ("README.md", "alerts.yml", "commands.toml", "origin.toml", "panels.yml")
KEPT = ("service.toml", "pyproject.toml")
REWRITTEN = ("__init__.py", "__main__.py", "app.py", "handlers.py", "settings.py")
USERS_CODE = ("services/*/**/*.py", "tests/**/*.py", "loadtest/**/*.py")
CHASSIS = re.compile(r"(?<=quicksand-chassis\[)[\w, ]+")
RISKS_CHECK = re.compile(r"^  production-risks:.*\n", re.MULTILINE)


def edited(project: Path, plan: Plan) -> list[str]:
    """Return the files that the move deletes or writes anew, and that a commit has changed since they were copied.

    Tests are left out: they do not change what the service does.
    """
    folder = project / "services" / plan.name
    replaced = (*_copied(project, plan), *(folder / plan.name / name for name in REWRITTEN))
    paths = (path for path in replaced if not path.is_relative_to(folder / "tests"))
    options = ("--name-only", "--relative", "--no-renames", "--diff-filter=AM")
    return (git(project, "diff", *options, copies.first_commit(folder), "--", *paths) or "").splitlines()


def move(root: Path, python: Callable[..., object], plan: Plan) -> None:
    """Replace the copy in the project at `root`, which is a trial. Raises `StackError`."""
    folder, last = root / "services" / plan.name, migrations.scripts_of(plan.name)[-1].revision
    values = {key: _found(plan.name, *place) for key, place in plan.recipe.copy.values.items()}
    test = folder / f"tests/test_{plan.name}_mapping.py"
    values["kept_test"] = imports.without_internals(test.read_text("utf-8-sig"), plan) if test.exists() else ""
    values["kept_settings"] = own_settings(import_module(f"{plan.name}.settings").Settings, plan)
    written = writing.of_service(plan, revision=migration.following(plan.name)[0], previous=last, **values)
    for path in [*_copied(root, plan)]:
        if path.is_dir():
            shutil.rmtree(path)
        path.unlink(missing_ok=True)
    _edit(folder / "service.toml", lambda text: f'engine = "{plan.recipe.engine}"\n{text}')
    _edit(folder / "pyproject.toml", lambda text: CHASSIS.sub(rf"\g<0>,{engines.extra_of(plan.recipe.engine)}", text))
    settle_risks(folder, plan)
    files = (file for pattern in USERS_CODE for file in root.glob(pattern))
    changed = [file for file in files if _edit(file, lambda text: imports.rewritten(text, plan))]
    for name in KEPT:
        del written[f"services/{plan.name}/{name}"]
    writing.save(root, python, {path: text for path, text in written.items() if not _is_text(root / path)}, *changed)


def own_settings(settings: type[BaseModel], plan: Plan) -> str:
    """Return a line of source for each text, number or switch whose default the user has changed or added."""
    lines = []
    for name, field in settings.model_fields.items():
        is_plain = name in get_annotations(settings) and type(field.default) in (str, int, float, bool)
        if is_plain and field.default != plan.recipe.copy.defaults.get(name):
            kind = float if field.annotation is float else type(field.default)
            lines.append(f"\n    {name}: {kind.__name__} = {field.default!r}")
    return "".join(lines)


def settle_risks(folder: Path, plan: Plan) -> None:
    """Let the copy's Compose file for a real system settle its simulator's risk. `COMPOSE_FILE` may name that file."""
    for source in plan.recipe.folder.glob("*.compose.yml"):
        if (file := folder / source.name).exists() and not RISKS_CHECK.search(file.read_text("utf-8")):
            line = "".join(RISKS_CHECK.findall(source.read_text("utf-8")))
            _edit(file, partial(re.compile(r"^services:.*\n", re.MULTILINE).sub, rf"\g<0>{line}"))


def _is_text(path: Path) -> bool:
    """Whether this is a text that the user has written, such as that of an email."""
    return path.suffix == ".txt" and path.exists()


def _found(service: str, module: str, pattern: str) -> str:
    path = f"services/{service}/{service}/{module}"
    if not (CHECKOUT / path).is_file() or not (found := re.search(pattern, (CHECKOUT / path).read_text("utf-8"))):
        raise StackError(f"{path} lacks a line that it was copied with, which matches {pattern}: undo that edit")
    return found[1]


def _copied(root: Path, plan: Plan) -> Iterator[Path]:
    """Yield the files and folders that the engine replaces, whether the copy has them or not."""
    copy, engine = plan.recipe.copy, plan.recipe.folder / plan.recipe.engine
    folder = root / "services" / plan.name
    package = folder / plan.name
    yield from (folder / name for name in (*COPIED, *copy.others, f"{plan.name}_ops"))
    yield from (folder / f"tests/test_{plan.name}_{name}.py" for name in copy.tests.split())
    yield from (package / f"{name}{suffix}" for name in copy.modules.split() for suffix in ("", ".py"))
    yield from (package / "migrations" / file.name for file in engine.glob("migrations/*.py"))
    for alert in re.findall(r"^- alert: (\w+)", (engine / "alerts.yml").read_text("utf-8"), re.MULTILINE):
        yield root / f"docs/runbooks/{alert}.md"


def _edit(file: Path, change: Callable[[str], str]) -> bool:
    """Change the file's text. Returns whether it differs now."""
    before = file.read_text(encoding="utf-8-sig", errors="surrogateescape")
    if (after := change(before)) != before:
        file.write_text(after, encoding="utf-8", errors="surrogateescape")
    return after != before
