"""Loads a project's additions to the control room: `EXTENSION` in `loadtest/PACKAGE/control_room`, and page files."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field

from pydantic import BaseModel

from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import DeclarationError
from quicksand.base.project import PROJECT
from quicksand.base.simulators import SIMULATORS
from quicksand.control_room.outside import Check
from quicksand.control_room.rules import Rule
from quicksand.control_room.sentence import Sentences
from quicksand.control_room.story import Details
from quicksand.control_room.subjects import Subjects
from quicksand.control_room.visitors import Client, ScriptClient

FOLDER = f"loadtest/{PROJECT.package}/control_room"
PAGE = CHECKOUT / FOLDER / "page"  # holds project.js, project.css, and what they import


@dataclass(frozen=True, kw_only=True)
class Extension:
    """A project's changes to the control room. Assign it to `EXTENSION`. Every field is an optional keyword."""

    client: type[Client] = ScriptClient  # starts a saga
    options: type[BaseModel] | None = None  # extra form fields, passed to `client`; drills use their defaults
    subjects: type[Subjects] = Subjects  # reads the list of sagas and the totals
    details: Details | None = None  # adds fields to the history of a saga
    compensations: Collection[str] = ()  # event types and effect kinds that the chart marks as compensations
    sentences: type[Sentences] = Sentences  # writes the page's headline
    rules: Mapping[int, Rule] = field(default_factory=dict)  # descriptions of invariants, by number
    # PromQL queries, keyed by the name under which the page gets the result.
    figures: Mapping[str, str] = field(default_factory=dict)
    # Health checks that replace a simulator's readiness check, keyed by simulator.
    checks: Mapping[str, Check] = field(default_factory=dict)


def load() -> Extension:
    """Return the project's extension, or the default. Raises `DeclarationError` if it is invalid."""
    module = PROJECT.module("control_room")
    if module is None or module.__file__ is None:  # no such module, or a folder with only page files
        return Extension()
    found = getattr(module, "EXTENSION", None)
    if not isinstance(found, Extension):
        raise DeclarationError(f"{FOLDER} needs EXTENSION = Extension(..), from {__name__}")
    if unknown := sorted(found.checks.keys() - SIMULATORS.keys()):
        raise DeclarationError(f"{FOLDER}: checks names {unknown[0]}, but there is no such simulator: remove it")
    return found
