"""Writes a copied service: the renamed source files, the rendered templates, runbooks and simulator manifests."""

import re
from collections.abc import Callable, Mapping
from functools import partial
from pathlib import Path
from posixpath import dirname, join, normpath, relpath

from jinja2 import Environment, FileSystemLoader, StrictUndefined

from launcher import write
from quicksand.base.checkout import INSTALLED, KIT
from quicksand.base.project import PROJECT
from quicksand.base.services import ROOM
from quicksand.base.simulators import DECLARATION
from quicksand.dev.scaffold import sources
from quicksand.dev.scaffold.copies import origins, renaming
from quicksand.dev.scaffold.copies.plan import Plan
from quicksand.dev.scaffold.copies.wrapping import wrapped

MACROS = FileSystemLoader(Path(__file__).parent)
JINJA = Environment(loader=MACROS, undefined=StrictUndefined, trim_blocks=True, keep_trailing_newline=True)  # noqa: S701  it writes code
# Text that is valid only in Quicksand's repository, and is rewritten or removed in a copy:
PAGE = r"(?<![\w/])docs/(?=how-to/)"  # a reference to the manual, in a comment or a message
MARKER = r"^@pytest\.mark\.(?:slow|long)\n"  # pytest markers that a project does not declare
TRIALS = r", and its trials in \S+yml"  # a mention of the alerts' tests in alerts.yml
UNUSED_NOQA = r"  # noqa: [A-Z\d, ]+?  "  # a suppression of lint rules that projects lack; its reason is kept


def make(root: Path, python: Callable[..., object], plan: Plan) -> None:
    """Write the copy into the project at `root`, and format it with ruff. The user's existing runbooks are kept."""
    for path, text in files(plan).items():
        if path.startswith("services/") or not (root / path).exists():
            write(root / path, (wrapped(text) if path.endswith(".py") else text).encode())
    for step in (("check", "--fix-only", "--select=F401,I"), ("format",), ("check", "--add-noqa", "--select=E501")):
        python("-m", "ruff", *step, "--quiet", f"services/{plan.name}")


def files(plan: Plan) -> dict[str, str]:
    """Return the text of each of the copy's files, by its path in the project."""
    recipe, subject = plan.recipe, renaming.subject(plan.recipe, plan.events[0].type)
    values = {**vars(plan), "subject": subject, "project": PROJECT.name, "room": ROOM}
    values["macros"] = JINJA.get_template("macros.jinja").module

    def render(text: str, **more: object) -> str:
        return JINJA.from_string(text).render(values, **more)

    rules = (
        renaming.of_tokens({old: render(new) for old, new in recipe.names.items()})
        | {PAGE: f"{INSTALLED}/docs/", UNUSED_NOQA: "  # ", MARKER: "", TRIALS: ""}
        | {rf"(?<=\{{offset = ){old}\b": str(new) for old, new in plan.simulator_offsets.items()}
        | renaming.of_service(recipe, plan.name)
    )
    own = {origins.RECORD: origins.record(plan.name, recipe.name, [event.type for event in plan.events])}
    for name in recipe.templates:
        text = recipe.read(f"{sources.TEMPLATE}/{name}")
        for event in plan.events if "KIND" in name else plan.events[:1]:
            path = name.removesuffix(".jinja").replace("NAME", plan.name).replace("KIND", event.kind)
            own[path] = render(text, event=event) if name.endswith(".jinja") else renaming.Renaming(rules)(text)
    return _copied(plan, rules) | {f"services/{plan.name}/{path}": text for path, text in own.items()}


def _copied(plan: Plan, rules: dict[str, str]) -> dict[str, str]:
    """Return the original service's files, its alerts' runbooks and its simulators' manifests, renamed by `rules`."""
    recipe, rename = plan.recipe, renaming.Renaming(rules)
    # Maps each path in Quicksand to its path in the project.
    moved = {
        f"services/{recipe.name}/{name}": f"services/{plan.name}/{name.replace(recipe.name, plan.name, 1)}"
        for name in recipe.copied
    }
    for alert in re.findall(r"^- alert: (\w+)", recipe.read("alerts.yml"), re.MULTILINE):
        moved[f"docs/runbooks/{alert}.md"] = f"docs/runbooks/{alert}.md"
    found = {}
    for origin, path in moved.items():
        text = rename((KIT / origin).read_text(encoding="utf-8"))
        found[path] = sources.relinked(text, partial(_link, origin, moved)) if path.endswith(".md") else text
    for simulator in sources.simulators_of(recipe.folder):
        rename = renaming.Renaming(rules | renaming.of_simulator(simulator))
        for path in (f"services/{simulator.name}/{name}" for name in (DECLARATION, "compose.yml")):
            found[path] = rename((KIT / path).read_text(encoding="utf-8"))
    return found


def _link(page: str, moved: Mapping[str, str], link: str) -> str:
    """Rewrite a relative link of a copied page. A link to a file that was not copied leads into `.quicksand`."""
    target = normpath(join(dirname(page), link))
    return relpath(target if target in moved.values() else join(INSTALLED, target), dirname(moved[page]))
