"""Loads the project's additions to drills and chaos from its module `faults`: docs/how-to/drills.md#custom-faults."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache
from importlib import import_module
from importlib.util import find_spec
from inspect import isabstract
from types import MappingProxyType
from typing import NamedTuple

from quicksand.base.errors import DeclarationError, StackError
from quicksand.base.project import PROJECT
from quicksand.base.services import SERVICES
from quicksand.drill.faults import Fault
from quicksand.drill.gray import Buggy
from quicksand.drill.mistakes import Locked
from quicksand.drill.recovery import Recovery
from quicksand.load.profiles import PROFILES


class Scenario(NamedTuple):
    """The conditions for `chaos --scenario`: `faults` that last throughout, and the name of a load `profile`.

    Only the profile's options for the load script are used.
    """

    profile: str | None = None
    faults: Sequence[Fault] = ()


class Extension(NamedTuple):
    """The constants of the project's module `faults`. Each field holds the constant of its name in upper case."""

    kinds: Sequence[type[Fault]] = ()  # custom kinds of faults
    gray: Sequence[Locked | Buggy] | None = None  # the locks and bugs that chaos injects; `None` selects the defaults
    recovery: type[Recovery] = Recovery
    called: Mapping[str, str] = MappingProxyType({})  # each simulator's display name in messages
    scenarios: Mapping[str, Scenario] = MappingProxyType({})


def _extends(value: object, base: type) -> bool:
    return isinstance(value, type) and issubclass(value, base) and not isabstract(value)


def _tuple_of(accepts: Callable[[object], bool]) -> Callable[[object], bool]:
    return lambda value: isinstance(value, tuple | list) and all(map(accepts, value))


def _is_scenario(value: object) -> bool:
    return isinstance(value, Scenario) and _tuple_of(lambda one: isinstance(one, Fault))(value.faults)


# For each constant: a description of a valid value, and the function that validates it.
RULES: dict[str, tuple[str, Callable[[object], bool]]] = {
    "KINDS": (
        "a tuple of subclasses of quicksand.drill.faults.Fault that have at_work",
        _tuple_of(lambda one: _extends(one, Fault)),
    ),
    "GRAY": ("a tuple of Locked(..) and Buggy(..)", _tuple_of(lambda one: isinstance(one, Locked | Buggy))),
    "RECOVERY": ("a subclass of quicksand.drill.recovery.Recovery", lambda value: _extends(value, Recovery)),
    "CALLED": ('a dict such as {"carrier": "the parcel service"}', lambda value: isinstance(value, dict)),
    "SCENARIOS": (
        "a dict of quicksand.drill.extension.Scenario(profile, faults), by name",
        lambda value: isinstance(value, dict) and all(map(_is_scenario, value.values())),
    ),
}


@cache
def extension() -> Extension:
    """Load the project's extension. Raises `DeclarationError` if a constant is invalid."""
    module = PROJECT.module("faults")
    given = {name: getattr(module, name) for name in RULES if hasattr(module, name)}
    for name, value in given.items():
        expected, accepts = RULES[name]
        if not accepts(value):
            raise DeclarationError(f"loadtest/{PROJECT.package}/faults: {name} must be {expected}")
    given["KINDS"] = (*_kinds_of_engines(), *given.get("KINDS", ()))
    return Extension(**{name.lower(): value for name, value in given.items()})


def _kinds_of_engines() -> Iterator[type[Fault]]:
    """Yield the kinds that the engines' drills need. An engine's code for the tools is its package `ENGINE_ops`."""
    for service in SERVICES.values():
        if service.engine and find_spec(name := f"{service.engine}_ops.faults"):
            yield from import_module(name).KINDS


def scenario(name: str | None) -> Scenario:
    """Return the project's scenario of this name, or an empty one for `None`. Raises `StackError` if it is unknown."""
    if name is None:
        return Scenario()
    known, place = extension().scenarios, f"loadtest/{PROJECT.package}/faults"
    if name not in known:
        advice = f"choose one of {', '.join(known)}" if known else f"declare it in SCENARIOS in {place}"
        raise StackError(f"there is no scenario '{name}': {advice}")
    if (profile := known[name].profile) and profile not in PROFILES:
        raise DeclarationError(f"{place}: the scenario {name} names no load profile: use one of {', '.join(PROFILES)}")
    return known[name]
