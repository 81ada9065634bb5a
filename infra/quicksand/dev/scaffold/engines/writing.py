"""Writes a service that uses an engine: its rendered templates, and the manifests of its simulators."""

import re
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path

from jinja2 import Environment, FileSystemLoader, StrictUndefined

from launcher import write
from quicksand.base import engines, toml_file
from quicksand.base.checkout import KIT, located
from quicksand.base.project import PROJECT
from quicksand.base.services import DECLARATION, SERVICES
from quicksand.base.simulators import DECLARATION as SIMULATOR
from quicksand.dev.scaffold import sources
from quicksand.dev.scaffold.engines.plan import Plan

MACROS = FileSystemLoader(Path(__file__).parent)
JINJA = Environment(loader=MACROS, undefined=StrictUndefined, trim_blocks=True, keep_trailing_newline=True)  # noqa: S701  it writes code
OF_EVENTS = re.compile(r"/events\.py|/mapping\.py|KIND")  # the templates that need --listens-to


def make(root: Path, python: Callable[..., object], plan: Plan) -> None:
    """Write the service into the project at `root`."""
    save(root, python, of_service(plan) | dict(_of_simulators(plan)))


def save(root: Path, python: Callable[..., object], files: Mapping[str, str], *edited: Path) -> None:
    """Write these texts by their paths in the project. Then format their code, and that of the `edited` files."""
    for path, text in files.items():
        write(root / path, text.encode())
    code = [*(path for path in files if path.endswith(".py")), *map(str, edited)]
    for step in (("check", "--fix-only", "--select=F401,I"), ("format",), ("check", "--add-noqa", "--select=E501")):
        python("-m", "ruff", *step, "--quiet", *code)


def of_service(plan: Plan, **of_copy: str) -> dict[str, str]:
    """Return the text of each of the service's files, by its path in the project.

    `of_copy` has the templates' values that come from a copy which is replaced.
    """
    database = SERVICES[plan.name].database if of_copy else plan.name
    values: dict[str, object] = {**vars(plan), "project": PROJECT.name, "database": database, "noun": plan.noun}
    values |= {"extra": engines.extra_of(plan.recipe.engine), **of_copy}
    values["macros"] = JINJA.get_template("macros.jinja").make_module(values)
    found = {}
    for name, file in plan.recipe.templates.items():
        if ("REVISION" in name and not of_copy) or (OF_EVENTS.search(name) and not plan.events):
            continue
        for event in plan.events if "KIND" in name else [next(iter(plan.events), None)]:
            path = name.replace("REVISION", of_copy.get("revision", "")).replace("KIND", event.kind if event else "")
            text = JINJA.from_string(file.read_text(encoding="utf-8")).render(values, event=event)
            if text.strip():
                found[f"services/{plan.name}/{path.replace('NAME', plan.name)}"] = text
    return found


def _of_simulators(plan: Plan) -> Iterator[tuple[str, str]]:
    """Yield the manifests of the engine's simulators. They name the service, and build the pinned version's code."""
    source = plan.recipe.name
    path = toml_file.load(plan.recipe.folder / DECLARATION)["paths"][0]
    for simulator in sources.simulators_of(plan.recipe.folder):
        replacements = {
            rf"(?<=//){source}(?=:)|(?<=# ){source}\b": plan.name,
            rf"{path}(?=/)": f"/{plan.name}",
            # The container gets the simulator's name, because the service may need the container's.
            rf"\b{simulator.container}\b": simulator.name,
            rf"\b{simulator.container.upper()}(?=_)": simulator.name.upper(),
            r"(?<=build: \{)(?=args)": "target: pinned, ",
            **{rf"(?<=\{{offset = ){old}\b": str(new) for old, new in plan.simulator_offsets.items()},
        }
        for name in (f"services/{simulator.name}/{each}" for each in (SIMULATOR, "compose.yml")):
            yield name, located(_replaced((KIT / name).read_text(encoding="utf-8"), replacements))


def _replaced(text: str, replacements: Mapping[str, str]) -> str:
    """Replace these patterns, which have no groups, in one pass: no replacement is replaced again."""
    pattern, new = "|".join(f"({each})" for each in replacements), ["", *replacements.values()]
    return re.sub(pattern, lambda found: new[found.lastindex or 0], text)
