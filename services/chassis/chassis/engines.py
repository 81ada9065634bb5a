"""Finds a service's *engine*: a package that brings its migrations, models and handlers, and that it configures.

The service's `__init__.py` names the package, as in `ENGINE = "quicksand_email"`. See docs/how-to/templates.md.
"""

from importlib import import_module
from importlib.util import find_spec
from types import ModuleType

PREFIX = "quicksand_"  # of every engine's name


def engine_of(service: str) -> str | None:
    """Return the name of the service's engine, if it has one."""
    return getattr(import_module(service), "ENGINE", None)


def packages(service: str) -> list[str]:
    """Return the packages with the service's code: its engine, if it has one, and then its own."""
    return [*filter(None, [engine_of(service)]), service]


def modules(service: str, name: str) -> list[ModuleType]:
    """Import the module `name` of each of the service's packages that has one."""
    return [import_module(f"{package}.{name}") for package in packages(service) if find_spec(f"{package}.{name}")]
