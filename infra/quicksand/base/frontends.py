"""The project's front ends: static files that the edge serves, declared in `services/<name>/frontend.toml`."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from quicksand.base import toml_file
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import DeclarationError
from quicksand.base.services import SERVICES
from quicksand.base.services.names import EDGE_PATHS
from quicksand.base.services.schema import PATH
from quicksand.base.toml_file import Rule, all_match, matches

FOLDER = "services"
FIELDS = {
    "path": Rule('a path such as "/app" (without a final /)', lambda value: matches(PATH, value)),
    "description": Rule('one line such as "the booking page"', lambda value: matches(".+", value)),
    "policy": Rule(
        'a table below the line [policy], with lines such as img-src = "https://images.example"',
        lambda value: (
            isinstance(value, dict)
            and all_match("[a-z-]+", [*value])
            and all_match(r"[\w '*:/.+=-]*", [*value.values()])
        ),
    ),
}


@dataclass(frozen=True, kw_only=True)
class Frontend:
    name: str
    path: str  # the URL prefix at the edge
    description: str  # `quicksand up` prints this text beside the URL
    directory: Path  # contains the static files
    policy: Mapping[str, str] = field(default_factory=dict)  # additional Content-Security-Policy sources, by directive

    @property
    def place(self) -> str:
        """The static files' directory.

        The path is the same below the project's root and below `/` in the edge's container.
        """
        return f"{FOLDER}/{self.name}/public"


def read(directory: Path, taken: Collection[str] = ()) -> dict[str, Frontend]:
    """Return the front ends in `directory`, by name.

    Raises `DeclarationError` for an invalid file, or if a URL path overlaps one of the edge, of another front end, or
    in `taken`.
    """
    found: dict[str, Frontend] = {}
    for file in sorted(directory.glob("*/frontend.toml")):
        name = file.parent.name
        if not matches("[a-z][a-z0-9-]*", name):
            raise DeclarationError(f"{file.parent}: rename the folder to lower-case letters, digits and hyphens")
        declared: dict[str, Any] = {"policy": {}} | toml_file.load(file)
        toml_file.check(file, declared, FIELDS)
        path = declared["path"]
        for other in (*EDGE_PATHS, *taken, *(one.path for one in found.values())):
            if f"{path}/".startswith(f"{other}/") or other.startswith(f"{path}/"):
                raise DeclarationError(f"{file}: path {path} overlaps {other}, which is in use: choose another")
        found[name] = Frontend(name=name, directory=file.with_name("public"), **declared)
    return found


FRONTENDS: Mapping[str, Frontend] = read(CHECKOUT / FOLDER, [path for one in SERVICES.values() for path in one.paths])
