"""Finds a service's *engine*: a package that brings its migrations, models and handlers, and that it configures.

The variable `ENGINE` in the service's `__init__.py` has the package's name. See docs/how-to/templates.md.
"""

import pkgutil
from collections.abc import Iterator
from importlib import import_module
from importlib.util import find_spec
from types import ModuleType
from typing import Any

PREFIX = "quicksand_"  # of every engine's name
# `app` and `__main__` read the environment when imported. `fakes` may need what the service's image lacks.
NOT_IMPORTED = {"app", "__main__", "migrations", "fakes"}
OF_TOOLS = {"checks"}  # an engine's folder that is no part of the running service


def engine_of(service: str) -> str | None:
    """Return the name of the service's engine, if it has one."""
    return getattr(import_module(service), "ENGINE", None)


def packages(service: str) -> list[str]:
    """Return the packages with the service's code: its engine, if it has one, and then its own."""
    return [*filter(None, [engine_of(service)]), service]


def modules(service: str, name: str) -> list[ModuleType]:
    """Import the module `name` of each of the service's packages that has one."""
    return [import_module(f"{package}.{name}") for package in packages(service) if find_spec(f"{package}.{name}")]


def members(service: str) -> Iterator[Any]:
    """Import the modules of the service and of its engine, and yield every object that they define or import.

    An engine builds its routers and its consumer for the service. So the attributes of its objects count, too.
    """
    for package in packages(service):
        skipped = NOT_IMPORTED if package == service else NOT_IMPORTED | OF_TOOLS
        for module in pkgutil.walk_packages(import_module(package).__path__, f"{package}."):
            if skipped.isdisjoint(module.name.split(".")):
                for member in [*vars(import_module(module.name)).values()]:
                    yield member
                    if package == service and is_of_engine(member):
                        yield from _attributes(member)


def is_of_engine(member: object) -> bool:
    """Whether this is an object of an engine's class."""
    return type(member).__module__.startswith(PREFIX)


def _attributes(member: object) -> Iterator[Any]:
    for value in getattr(member, "__dict__", {}).values():
        yield from value if isinstance(value, list | tuple) else [value]
