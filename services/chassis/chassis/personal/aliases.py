"""Finds all names that a field has in Python and in JSON, so that marking one name as personal covers them all."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cache
from typing import Any

from pydantic import BaseModel

from chassis.messaging import Event
from chassis.personal.events import ErasureReported, ErasureRequested

Fields = Mapping[str, Any]  # maps the name of each personal field to the JSON value that replaces it in an erasure


@dataclass(frozen=True)
class EventField:
    """A field at any depth of an event. `paths` has every spelling of its location, such as `guest.name`."""

    type: str
    name: str
    aliases: tuple[str, ...]
    paths: frozenset[str]
    is_nested: bool

    @property
    def names(self) -> tuple[str, ...]:
        return (self.name, *self.aliases)

    @property
    def sources(self) -> list[str]:
        """The field's names, and the names of the fields that enclose it."""
        return [*self.names, *sorted({step for path in self.paths for step in path.split(".")})]


@cache
def fields_of(*events: type[Event]) -> list[EventField]:
    """Return the events' fields, from Pydantic's core schema, which covers dataclasses and generated aliases too."""
    found: list[EventField] = []
    for event in (each for each in events if not issubclass(each, ErasureRequested | ErasureReported)):
        schema: Mapping[str, Any] = event.__pydantic_core_schema__
        found += _walk(event.type, schema, {each["ref"]: each for each in schema.get("definitions", ())}, [""])
    return [each for each in found if each.is_nested or each.name != "subject"]


def _walk(type_: str, schema: Any, definitions: Mapping[str, Any], prefixes: list[str]) -> Iterator[EventField]:
    """Yield every field in a core schema, recursively. `prefixes` are the spellings of the path to `schema`."""
    if isinstance(schema, list | tuple):
        for each in schema:
            yield from _walk(type_, each, definitions, prefixes)
    if not isinstance(schema, Mapping):
        return
    if (reference := schema.get("schema_ref", "")) in definitions:
        others = {name: each for name, each in definitions.items() if name != reference}  # a model may contain itself
        yield from _walk(type_, definitions[reference], others, prefixes)
    for name, field in _members(schema):
        aliases = _aliases(field)
        paths = frozenset(prefix + ".".join(path) for prefix in prefixes for path in ([name], *aliases))
        yield EventField(type_, name, tuple(dict.fromkeys(path[-1] for path in aliases)), paths, prefixes != [""])
        yield from _walk(type_, field, definitions, [f"{path}." for path in paths])
    for key, value in schema.items():
        if key.endswith("schema") or key in ("choices", "steps"):
            parts = [*value.values()] if key == "choices" and isinstance(value, dict) else value
            yield from _walk(type_, parts, definitions, prefixes)


def _members(schema: Mapping[str, Any]) -> Iterator[tuple[str, Mapping[str, Any]]]:
    if schema.get("type") in ("model-fields", "typed-dict"):
        yield from schema["fields"].items()
    if schema.get("type") == "dataclass-args":
        yield from ((each["name"], each) for each in schema["fields"])
    yield from ((each["property_name"], each) for each in schema.get("computed_fields", ()))


def _aliases(field: Mapping[str, Any]) -> list[list[str]]:
    """Return a field's aliases, each as a path of keys without list indexes."""
    paths: list[list[str | int]] = []
    for alias in filter(None, map(field.get, ("validation_alias", "serialization_alias", "alias"))):
        paths += [[alias]] if isinstance(alias, str) else alias if isinstance(alias[0], list) else [alias]
    return [[step for step in path if isinstance(step, str)] for path in paths]


def with_synonyms(fields: Fields, groups: Iterable[Collection[str]]) -> dict[str, Any]:
    """Extend the fields with all names that the groups of synonyms connect to them, directly or indirectly."""
    found, left = dict(fields), [*groups]
    while reached := [(group, found[name]) for group in left for name in group if name in found]:
        left = [group for group in left if found.keys().isdisjoint(group)]
        for group, replacement in reached:
            found = dict.fromkeys(group, replacement) | found
    return found


def in_responses(fields: Fields) -> dict[str, Any]:
    """Extend the fields with their aliases in all pydantic models, because a route may return any model."""
    found, models = dict(fields), BaseModel.__subclasses__()
    for model in models:
        models.extend(model.__subclasses__())
        for name, field in getattr(model, "__pydantic_fields__", {}).items():
            for source in fields.keys() & {name, str(field.validation_alias)}:
                found.setdefault(field.serialization_alias or name, fields[source])
    return found
