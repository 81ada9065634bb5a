"""Loads the project's load script, `loadtest/PACKAGE/journeys`, or else derives a script from the OpenAPI document."""

import json
import re
import traceback
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, fields
from functools import cache
from inspect import iscoroutinefunction
from pathlib import Path
from types import ModuleType
from typing import Any

from pydantic import BaseModel

from quicksand.base.checkout import CHECKOUT, INFRA
from quicksand.base.errors import StackError
from quicksand.base.project import PROJECT
from quicksand.metrics.load import DEFAULT_START

FILE = f"loadtest/{PROJECT.package}/journeys"
OPENAPI = INFRA / "edge" / "pages" / "openapi.json"
REQUEST, EVENT = r"(POST|PUT|PATCH|DELETE) /[^\s?]*", r"[\w-]+(\.[\w-]+)+"
NO_SUCCESSFUL_END = f"{FILE} names no SUCCESSFUL_END"


class NoOptions(BaseModel, extra="forbid"):
    """The default for a script without `Options`: a load profile may then have no additional fields."""


@dataclass(frozen=True)
class Script:
    """The functions and constants of a load script. See docs/how-to/load-testing.md#the-load-script."""

    visit: Callable[[Any], object]
    starts: tuple[str, ...] = (DEFAULT_START,)
    ends: tuple[str, ...] = ()
    set_up: Callable[[Any], Any] = lambda _: None
    probe: Callable[[Any], object] | None = None
    visits_per_saga: Callable[[Any], float] = lambda _: 1.0
    options: type[Any] = NoOptions
    successful_ends: tuple[str, ...] = ()


@cache
def script() -> Script:
    """Load the project's script, or derive a script from OpenAPI. Raises `StackError` if neither is usable."""
    module = PROJECT.module("journeys")
    return of_module(module) if module else of_openapi(OPENAPI)


def options_model() -> type[Any]:
    """Return the model that validates a load profile's additional fields; `NoOptions` if the project has no script."""
    return script().options if PROJECT.module("journeys") else NoOptions


def of_module(module: ModuleType) -> Script:
    """Build the script from the project's module. Raises `StackError` naming what is missing or wrong."""
    names = {field.name: field.name for field in fields(Script)} | {"options": "Options"}
    del names["starts"], names["ends"], names["successful_ends"]
    parts = {field: getattr(module, name) for field, name in names.items() if hasattr(module, name)}
    if "visit" not in parts:
        raise StackError(f"{FILE} has no visit: write def visit(user: Session), with what one virtual user does")
    for field, part in parts.items():
        if not callable(part):
            kind = "pydantic model" if field == "options" else "function"
            raise StackError(f"{FILE}: {names[field]} must be a {kind}")
        if iscoroutinefunction(part):
            raise StackError(f"{FILE}: {field} is async: write a plain def, because a Session's calls block")
    starts = _strings(module, "START", REQUEST, '"POST /bookings"') or (DEFAULT_START,)
    ends = _strings(module, "ENDS", EVENT, '("booking.confirmed", "booking.cancelled")')
    successful = _strings(module, "SUCCESSFUL_END", EVENT, '"booking.confirmed"')
    for event in successful:
        if unversioned(event) not in map(unversioned, ends):
            raise StackError(f"{FILE}: the SUCCESSFUL_END {event} is none of the ENDS: correct it, or add it there")
    return Script(starts=starts, ends=ends, successful_ends=successful, **parts)


def unversioned(event: str) -> str:
    return re.sub(r"\.v\d+$", "", event)


def is_outcome(status: str, events: Collection[str]) -> bool:
    """Whether a saga's status stands for one of these event types: `booking.confirmed`, or only `confirmed`."""
    return any(unversioned(status) in (name, name.partition(".")[2]) for name in map(unversioned, events))


def _strings(module: ModuleType, name: str, pattern: str, example: str) -> tuple[str, ...]:
    """Read a module's constant that is one string or several, each of which must match the pattern."""
    value = getattr(module, name, ())
    strings = tuple(value) if isinstance(value, tuple | list | set | frozenset) else (value,)
    if not all(isinstance(text, str) and re.fullmatch(pattern, text) for text in strings):
        raise StackError(f"{FILE}: {name} cannot be {value!r}: write it as {name} = {example}")
    return strings


def of_openapi(file: Path) -> Script:
    """Build a script that posts `{}` to random idempotent routes. Raises `StackError` if no route accepts `{}`."""
    document = json.loads(file.read_bytes()) if file.exists() else {}
    routes = [path for path, item in document.get("paths", {}).items() if _takes_no_input(item.get("post"), document)]
    if not routes:
        raise StackError(
            f"there is no load script, and no idempotent route that accepts {{}}: write {FILE}.py with"
            " def visit(user), as the manual's page on load tests shows"
        )
    return Script(lambda user: user.command(user.random.choice(routes), {}), tuple(f"POST {path}" for path in routes))


def _takes_no_input(operation: dict[str, Any] | None, document: dict[str, Any]) -> bool:
    """Whether the operation requires an idempotency key, no other parameter, and no field in its body."""
    if not operation or [p["name"] for p in operation.get("parameters", ()) if p.get("required")] != [
        "Idempotency-Key"
    ]:
        return False
    if not operation.get("requestBody", {}).get("required"):
        return True
    schema = operation["requestBody"]["content"].get("application/json", {}).get("schema", {})
    if "$ref" in schema:
        schema = document["components"]["schemas"][schema["$ref"].rpartition("/")[2]]
    return schema.get("type") == "object" and not schema.get("required")


def failure(error: Exception, what: str = "the load script") -> str:
    """Return the error message for an exception of the script, with the innermost line of the project's code."""
    own = [frame for frame in traceback.extract_tb(error.__traceback__) if _is_project_code(Path(frame.filename))]
    place = f"{Path(own[-1].filename).relative_to(CHECKOUT)}, line {own[-1].lineno}" if own else FILE
    return f"{what} raised {type(error).__name__}: {' '.join(str(error).split())} ({place})"


def _is_project_code(file: Path) -> bool:
    return file.is_relative_to(CHECKOUT / "loadtest")


@contextmanager
def running() -> Iterator[None]:
    """Convert an exception of the script in this block into a `StackError`."""
    try:
        yield
    except StackError:
        raise
    except Exception as error:
        raise StackError(failure(error)) from error
