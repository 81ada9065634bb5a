"""Checks the chassis' structure: its layers, the size of its public API, import cycles, and use of the shop's terms."""

import ast
import io
import tokenize
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

from quicksand.base.checkout import KIT
from quicksand.dev.structure import imports as graph
from quicksand.dev.structure import words

SERVICES = KIT / "services"
CHASSIS = SERVICES / "chassis" / "chassis"
MAX_NAMES = 24  # public names per package, not counting deprecated ones

# From the bottom up. A package may import only from lower layers.
LAYERS = (
    {"compat", "cron_times", "durations", "telemetry", "values"},
    {"runtime", "resilience"},
    {"data"},
    {"schema", "reads"},
    {"messaging"},
    {"effects", "http", "timers"},
    {"backfill", "cache", "cron", "personal", "service", "sidecar", "testing", "webhooks"},
    {"overload", "cli", "fixtures"},
    {"check", "one_off"},
    {"__main__"},
)
# A facade is a package's public API, its `__all__`. Services may import these (package, name) pairs outside any facade.
OUTSIDE_FACADES = {
    ("telemetry", "tracing"),  # not exported because it needs OpenTelemetry, which simulators lack
    ("__main__", "serve"),  # what `python -m <service>` calls
}

ORDER = words.Words(["order"])
DOMAIN = words.Words({*words.SHOP, "customer", "email"} - {"order", "notification"})


class Import(NamedTuple):
    """`from chassis.<package>.<module> import <name>`."""

    package: str
    module: str
    name: str


@dataclass(frozen=True)
class Structure:
    """The chassis' modules and what they import from each other."""

    modules: Mapping[Path, str]  # the package of each file

    @classmethod
    def read(cls) -> "Structure":
        files = set(CHASSIS.rglob("*.py")) - {CHASSIS / "__init__.py"}
        return cls({file: file.relative_to(CHASSIS).parts[0].removesuffix(".py") for file in sorted(files)})

    @cached_property
    def packages(self) -> list[str]:
        """The names of the chassis' top-level packages and modules."""
        return sorted(set(self.modules.values()))

    @cached_property
    def arrows(self) -> dict[tuple[str, str], Path]:
        """Map each import between packages, as (importer, imported), to one file that contains such an import."""
        return {
            (package, each.package): file
            for file, package in self.modules.items()
            for each in imports(file)
            if each.package != package
        }

    @cached_property
    def facades(self) -> dict[str, list[str]]:
        """The public names of each package."""
        return {file.parent.name: _public(file) for file in sorted(CHASSIS.glob("*/__init__.py"))}

    def summary(self) -> str:
        """Return the layers from the top down, with the number of public names of each package."""
        head = f"the chassis: {len(self.modules)} modules, {len(self.arrows)} imports between packages"
        named = {package: f"{package} ({len(names)} names)" for package, names in self.facades.items()}
        lines = (", ".join(named.get(package, package) for package in sorted(layer)) for layer in reversed(LAYERS))
        return "\n  ".join([head, *lines])

    def broken(self) -> Iterator[str]:
        """Yield a message for each violation."""
        layers = {package: layer for layer, packages in enumerate(LAYERS) for package in packages}
        yield from (f"{package} is in no layer" for package in self.packages if package not in layers)
        for (package, other), file in self.arrows.items():
            if layers.get(other, 0) >= layers.get(package, 0):
                yield f"{file.relative_to(KIT)}: {package} imports {other}, which is not below it"
        for package, names in self.facades.items():
            if (count := len({*names} - _former(CHASSIS / package / "__init__.py"))) > MAX_NAMES:
                yield f"{package} has {count} public names, and may have {MAX_NAMES}"
        yield from (" imports ".join(cycle) for cycle in graph.cycles(graph.read(CHASSIS)))
        yield from self._inside()
        yield from _domain_words(self.modules)

    def _inside(self) -> Iterator[str]:
        """Yield a message for each import by a service that bypasses the chassis' public API."""
        for file in sorted(SERVICES.glob("*/*/**/*.py")):
            service, folder, *_ = file.relative_to(SERVICES).parts
            if service == "chassis" or folder == "tests":
                continue
            for each in imports(file):
                known = each.package == "testing" or each.name in self.facades.get(each.package, ())
                if each.module or not (known or (each.package, each.name) in OUTSIDE_FACADES):
                    yield f"{file.relative_to(KIT)}: {each.name} is not in the facade of chassis.{each.package}"


def imports(file: Path) -> Iterator[Import]:
    """Yield the file's imports from the chassis."""
    for node in ast.walk(ast.parse(file.read_text())):
        if isinstance(node, ast.Import):
            paths = [(alias.name, "") for alias in node.names]
        elif isinstance(node, ast.ImportFrom) and node.module == "chassis":
            paths = [(f"chassis.{alias.name}", "") for alias in node.names]
        elif isinstance(node, ast.ImportFrom):
            paths = [(node.module or "", alias.name) for alias in node.names]
        else:
            continue
        for path, name in paths:
            top, _, inside = path.partition(".")
            if top == "chassis" and inside:
                package, _, module = inside.partition(".")
                yield Import(package, module, name)


def _public(file: Path) -> list[str]:
    for node in ast.parse(file.read_text()).body:
        if isinstance(node, ast.Assign) and isinstance(node.targets[0], ast.Name) and node.targets[0].id == "__all__":
            names: list[str] = ast.literal_eval(node.value)
            return names
    return []


def _former(file: Path) -> set[str]:
    """Return a package's deprecated names, which are those that it imports only for the type checker."""
    branches = [node for node in ast.parse(file.read_text()).body if isinstance(node, ast.If)]
    lines = [line for branch in branches for line in branch.body if isinstance(line, ast.ImportFrom)]
    return {alias.name for line in lines for alias in line.names}


def _domain_words(files: Mapping[Path, str]) -> Iterator[str]:
    for file in files:
        for number, word in domain_words(file.read_text()):
            yield f"{file.relative_to(KIT)}:{number}: '{word}' is a word of the services' domain"


def domain_words(source: str) -> Iterator[tuple[int, str]]:
    """Yield each term of the shop with its line number.

    "Order" counts only in identifiers, because prose about messaging needs it in the sense of a sequence.
    """
    names = (token for token in tokenize.generate_tokens(io.StringIO(source).readline) if token.type == tokenize.NAME)
    yield from ((name.start[0], word) for name in names if (word := ORDER.first(repr(name.string))))
    for number, line in enumerate(source.splitlines(), 1):
        if word := DOMAIN.first(line):
            yield number, word
