"""The chassis' structure, read from its source: packages, the imports between them, and the names in their facades.

`python -m quicksand.structure` prints the figures and exits with status 1 if a rule is broken.
tests/repository/test_structure.py holds the same rules.
"""

import ast
import re
import sys
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).parents[2]
SERVICES = ROOT / "services"
CHASSIS = SERVICES / "chassis" / "chassis"
MAX_NAMES = 20  # in a facade, without the former ones that released programs use

# A package imports from floors below its own only.
FLOORS = (
    {"telemetry", "values"},
    {"runtime", "resilience"},
    {"data"},
    {"schema", "reads"},
    {"messaging"},
    {"effects", "http"},
    {"cache", "service", "testing"},
    {"overload", "cli", "fixtures"},
    {"check"},
    {"__main__"},
)
# Modules that services may import although they are in no facade.
OUTSIDE_FACADES = {
    ("telemetry", "tracing"),  # needs OpenTelemetry, which simulators do not have
    ("__main__", "serve"),  # what `python -m <service>` calls
}

WORDS = (
    *("order", "payment", "customer", "stock", "refund", "shop", "mail", "email"),
    *("provider", "products", "sku", "ticket", "charge", "money"),
)
# As a word, or as a part of a name: `order_id`, `OrderPlaced`, `MAX_ORDERS`.
FORMS = "|".join(rf"(?<![A-Za-z]){word}|{word.title()}|(?<![A-Z]){word.upper()}" for word in WORDS)
DOMAIN = re.compile(rf"(?:{FORMS})[sS]?(?![a-z])")
# The same words in another sense: a sequence, OpenTelemetry's providers, and who gives a client its password.
OTHER_SENSES = re.compile(
    r"\b(in|of|reverse|sorted|any|which) order\b|\border[ _](by|of|in which)\b|\b_provider\b|(Tracer|Logger)Provider"
    r"|credential_?provider|RENAME customer|\"order\", \"orderby\"",
    re.IGNORECASE,
)


class Import(NamedTuple):
    """`from chassis.<package>.<module> import <name>`."""

    package: str
    module: str
    name: str


@dataclass(frozen=True)
class Structure:
    """The chassis' modules and what they import from each other."""

    modules: Mapping[Path, str]  # with the package of each

    @classmethod
    def read(cls) -> "Structure":
        files = set(CHASSIS.rglob("*.py")) - {CHASSIS / "__init__.py"}
        return cls({file: file.relative_to(CHASSIS).parts[0].removesuffix(".py") for file in sorted(files)})

    @cached_property
    def packages(self) -> list[str]:
        """All packages, and the modules beside them."""
        return sorted(set(self.modules.values()))

    @cached_property
    def arrows(self) -> dict[tuple[str, str], Path]:
        """The imports between packages, each with one file that has it."""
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

    def broken(self) -> Iterator[str]:
        """A sentence for each place that breaks a rule."""
        floors = {package: floor for floor, packages in enumerate(FLOORS) for package in packages}
        yield from (f"{package} is on no floor" for package in self.packages if package not in floors)
        for (package, other), file in self.arrows.items():
            if floors.get(other, 0) >= floors.get(package, 0):
                yield f"{file.relative_to(ROOT)}: {package} imports {other}, which is not below it"
        for package, names in self.facades.items():
            if (count := len({*names} - _former(CHASSIS / package / "__init__.py"))) > MAX_NAMES:
                yield f"{package} has {count} public names, and may have {MAX_NAMES}"
        yield from self._inside()
        yield from _domain_words(self.modules)

    def _inside(self) -> Iterator[str]:
        """Imports of services that bypass a facade."""
        for file in sorted(SERVICES.glob("*/*/**/*.py")):
            service, folder, *_ = file.relative_to(SERVICES).parts
            if service == "chassis" or folder == "tests":
                continue
            for each in imports(file):
                known = each.package == "testing" or each.name in self.facades.get(each.package, ())
                if each.module or not (known or (each.package, each.name) in OUTSIDE_FACADES):
                    yield f"{file.relative_to(ROOT)}: {each.name} is not in the facade of chassis.{each.package}"


def imports(file: Path) -> Iterator[Import]:
    """What a file imports from the chassis."""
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
    """A facade's deprecated names. It imports them only for the type checker."""
    branches = [node for node in ast.parse(file.read_text()).body if isinstance(node, ast.If)]
    lines = [line for branch in branches for line in branch.body if isinstance(line, ast.ImportFrom)]
    return {alias.name for line in lines for alias in line.names}


def _domain_words(files: Mapping[Path, str]) -> Iterator[str]:
    for file in files:
        for number, line in enumerate(file.read_text().splitlines(), 1):
            if found := DOMAIN.search(OTHER_SENSES.sub("", line)):
                yield f"{file.relative_to(ROOT)}:{number}: '{found[0]}' is a word of the services' domain"


def main() -> None:
    structure = Structure.read()
    print(
        f"{len(structure.modules)} modules in {len(structure.packages)} packages on {len(FLOORS)} floors,"
        f" {len(structure.arrows)} imports between packages"
    )
    for floor, packages in reversed(list(enumerate(FLOORS))):
        print(floor, ", ".join(f"{each} ({len(structure.facades.get(each, ()))} names)" for each in sorted(packages)))
    broken = list(structure.broken())
    print("\n".join(broken))
    sys.exit(bool(broken))


if __name__ == "__main__":
    main()
