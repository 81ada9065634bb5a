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
PAGE = CHECKOUT / FOLDER / "page"  # project.js, project.css, and what they import


@dataclass(frozen=True, kw_only=True)
class Extension:
    """A project's changes to the control room. Assign it to `EXTENSION`. Every field is an optional keyword."""

    client: type[Client] = ScriptClient  # starts a saga
    options: type[BaseModel] | None = None  # the form's further fields, for the client; drills use their defaults
    subjects: type[Subjects] = Subjects  # reads the list and the totals
    details: Details | None = None  # further fields of a subject's history
    compensations: Collection[str] = ()  # event types and kinds of effects, which the waterfall marks
    sentences: type[Sentences] = Sentences  # writes the page's headline
    rules: Mapping[int, Rule] = field(default_factory=dict)  # descriptions of invariants, by number
    figures: Mapping[str, str] = field(default_factory=dict)  # PromQL queries, whose values the page gets by name
    checks: Mapping[str, Check] = field(default_factory=dict)  # by simulator, instead of its readiness check


def load() -> Extension:
    """Return the project's extension, or the default. Raises `DeclarationError` if it is invalid."""
    module = PROJECT.module("control_room")
    if module is None or module.__file__ is None:  # a folder with page files only
        return Extension()
    found = getattr(module, "EXTENSION", None)
    if not isinstance(found, Extension):
        raise DeclarationError(f"{FOLDER} needs EXTENSION = Extension(..), from {__name__}")
    if unknown := sorted(found.checks.keys() - SIMULATORS.keys()):
        raise DeclarationError(f"{FOLDER}: checks names {unknown[0]}, but there is no such simulator: remove it")
    return found
