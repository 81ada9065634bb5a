"""Compares a writer's schema with a reader's: can the reader parse every value, and which fields get their defaults?

The comparison is conservative. A constraint of the reader counts as a problem unless the writer's schema implies that
constraint.
"""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from decimal import Decimal
from typing import Any

from chassis.contracts.schema import Schema

KEYS = "x-keys"  # our schema keyword for a field's aliases: the JSON paths that are tried before the field's name
FORBIDDEN = "is written, but the reader forbids extra fields"
TYPES = {bool: "boolean", int: "integer", float: "number", str: "string", type(None): "null", list: "array"}
# The pairs (written, expected) of different types or formats that a reader accepts.
PROMOTIONS = {("integer", "number"), ("integer", "decimal"), *((f"uuid{version}", "uuid") for version in range(1, 9))}
# Each limit with its direction: 1 for a lower limit, -1 for an upper one.
LIMITS = dict.fromkeys(("minimum", "minLength", "minItems", "minProperties"), 1)
LIMITS |= dict.fromkeys(("maximum", "maxLength", "maxItems", "maxProperties", "decimalPlaces", "wholeDigits"), -1)
LIMITS |= {"maxDigits": -1}
EXCLUSIVE = {"minimum": "exclusiveMinimum", "maximum": "exclusiveMaximum"}
EXACT = ("pattern", "multipleOf", "uniqueItems", "timezone")  # constraints that the writer must have identically


@dataclass
class Reading:
    """The result of a comparison. A field is named by its path in the reader's class, such as `lines[].amount`."""

    problems: set[str] = field(default_factory=set)
    sources: dict[str, str] = field(default_factory=dict)  # for each field that is read, its path in the JSON
    defaulted: set[str] = field(default_factory=set)  # optional fields that are never written

    def add(self, other: Reading) -> None:
        self.problems |= other.problems
        self.sources |= other.sources
        self.defaulted |= other.defaulted


@dataclass(frozen=True)
class _Place:
    """A position in the payload: `name` is the path in the reader's class, and `source` is the path in the JSON."""

    name: str = ""
    source: str = ""
    within: tuple[object, ...] = ()  # the enclosing pairs of schemas, to stop the descent into a recursive model

    def member(self, name: str, source: str) -> _Place:
        return replace(self, name=f"{self.name}.{name}".lstrip("."), source=f"{self.source}.{source}".lstrip("."))

    def item(self, label: object = "") -> _Place:
        return replace(self, name=f"{self.name}[{label}]", source=f"{self.source}[{label}]")

    def problem(self, text: str) -> Reading:
        return Reading({f"{self.name or 'the payload'} {text}"})


def read(writer: Schema, reader: Schema) -> Reading:
    """Return the problems and defaulted fields that occur when the reader parses any of the writer's values."""
    return _read(writer, reader, _Place())


def paths(raw: Mapping[str, Any]) -> set[str]:
    """Return the JSON path of each field and alias, as in `lines.amount`. A list adds no step, and a mapping `*`."""
    return {*_paths(Schema(raw, raw), "", ())}


def _paths(schema: Schema, prefix: str, within: tuple[object, ...]) -> Iterator[str]:
    for variant in (each for each in schema.variants if each.raw not in within):
        raw = variant.raw
        for name, member in variant.properties.items():
            for key in (*member.raw.get(KEYS, ()), [name]):
                yield (path := prefix + ".".join(step for step in key if isinstance(step, str)))
                yield from _paths(member, f"{path}.", (*within, raw))
        for item in filter(None, (*raw.get("prefixItems", ()), raw.get("items"))):
            yield from _paths(variant.part(item), prefix, (*within, raw))
        if values := _values(variant):
            yield from _paths(values, f"{prefix}*.", (*within, raw))


def _read(writer: Schema, reader: Schema, place: _Place) -> Reading:
    result = Reading()
    for written in _cases(writer):
        tag = _tag(written) if sum(bool(each.properties) for each in reader.variants) > 1 else None
        candidates = [each for each in reader.variants if _converts(written, each)]
        candidates = [each for each in candidates if tag is not None and _tag(each) == tag] or candidates
        if readings := [_read_variant(written, each, place if tag is None else place.item(tag)) for each in candidates]:
            result.add(min(readings, key=lambda each: (len(each.problems), -len(each.sources))))
        else:
            expected = " or ".join(sorted({_kind(each) for each in reader.variants}))
            result.add(place.problem(f"can be {_kind(written)}, but is read as {expected}"))
    return result


def _cases(writer: Schema) -> Iterator[Schema]:
    """Yield the writer's alternatives. Each enum member is a separate alternative, with the limits of its value."""
    for variant in writer.variants:
        if variant.values is None:
            yield variant
        for value in variant.values or ():
            raw = {**variant.raw, "const": value, "type": TYPES.get(type(value), "object")}
            if isinstance(value, str):
                raw |= {"minLength": len(value), "maxLength": len(value)}
            elif isinstance(value, int | float):
                raw |= {"minimum": value, "maximum": value}
            yield variant.part(raw)


def _tag(schema: Schema) -> Any:
    """Return the discriminator value that identifies this model in a union, or `None`."""
    return next((each.raw["const"] for _, each in sorted(schema.properties.items()) if "const" in each.raw), None)


def _kind(schema: Schema) -> str:
    """Return the schema's format, such as "uuid", or else its JSON type."""
    form = schema.raw.get("format")
    return str(form if form not in (None, "password", "binary") else schema.raw.get("type", "anything"))


def _converts(writer: Schema, reader: Schema) -> bool:
    """Whether the reader accepts the writer's type and format."""
    written, expected = _kind(writer), _kind(reader)
    return expected in ("anything", written, writer.raw.get("type")) or (written, expected) in PROMOTIONS


def _read_variant(writer: Schema, reader: Schema, place: _Place) -> Reading:
    """Compare one alternative of the writer with one of the reader."""
    result, pair = Reading(), (writer.raw, reader.raw)
    if pair in place.within:
        return result
    place = replace(place, within=(*place.within, pair))
    if reader.values is not None:
        if writer.values is None:
            return place.problem(f"can be any {_kind(writer)}, but is read as an enum")
        if (value := json.dumps(writer.values[0])) not in map(json.dumps, reader.values):
            return place.problem(f"can be {value}, which the reader's enum lacks")
        return result
    for constraint in _unmet_constraints(writer.raw, reader.raw):
        result.add(place.problem(f"is read with {constraint} = {reader.raw[constraint]}, but not written with it"))
    parts = {"array": _items, "object": _members}.get(_kind(reader))
    for part in parts(writer, reader, place) if parts else ():
        result.add(part)
    return result


def _unmet_constraints(writer: Mapping[str, Any], reader: Mapping[str, Any]) -> Iterator[str]:
    """Yield the reader's constraints that are not implied by the writer's constraints."""
    implied = {"minLength": 0, "minItems": 0, "minProperties": len(writer.get("required", ()))}
    writer = {**implied, **({"decimalPlaces": 0} if writer.get("type") == "integer" else {}), **writer}
    for limit, sign in LIMITS.items():
        given = _bounds(writer, limit, sign).values()
        yield from (name for name, bound in _bounds(reader, limit, sign).items() if all(each < bound for each in given))
    for name in EXACT:
        if reader.get(name) not in (None, writer.get(name)) and not (name == "pattern" and _matches(writer, reader)):
            yield name


def _bounds(raw: Mapping[str, Any], limit: str, sign: int) -> dict[str, tuple[Decimal, bool]]:
    """Return a limit's inclusive and exclusive bounds, normalized so that the greater value is the stricter."""
    found = {}
    for name in raw.keys() & {limit, EXCLUSIVE.get(limit, limit)}:
        with suppress(ArithmeticError):  # skip a limit that is not a number, such as a date
            value, exclusive = sign * Decimal(str(raw[name])), name != limit
            whole = exclusive and raw.get("type") == "integer" and value == value.to_integral_value()
            found[name] = (value + 1, False) if whole else (value, exclusive)
    return found


def _matches(writer: Mapping[str, Any], reader: Mapping[str, Any]) -> bool:
    """Whether the writer writes a constant string that matches the reader's pattern."""
    with suppress(re.error):  # Pydantic's patterns use Rust's syntax, which `re` may reject
        return isinstance(writer.get("const"), str) and bool(re.search(reader["pattern"], writer["const"]))
    return False


def _items(writer: Schema, reader: Schema, place: _Place) -> Iterator[Reading]:
    """Compare two arrays: each position of a tuple, and then the remaining items."""

    def at(schema: Schema, index: int) -> Schema:
        prefix = schema.raw.get("prefixItems", ())
        return schema.part(prefix[index] if index < len(prefix) else schema.raw.get("items"))

    fixed = max(len(each.raw.get("prefixItems", ())) for each in (writer, reader))
    for index in range(min(fixed + 1, writer.raw.get("maxItems", fixed + 1))):
        yield _read(at(writer, index), at(reader, index), place.item(index if index < fixed else ""))


def _members(writer: Schema, reader: Schema, place: _Place) -> Iterator[Reading]:
    """Compare two objects: the reader's fields, and then the written keys for which the reader has no field."""
    others = writer.properties
    for name, schema in reader.properties.items():
        present = always = False
        for path in (*schema.raw.get(KEYS, ()), [name]):
            written, always = _find(writer, path)
            if written is not None:
                present, member = True, place.member(name, ".".join(map(str, path)))
                others.pop(path[0], None)
                yield Reading(sources={member.name: member.source})
                yield _read(written, schema, member)
            if always:
                break
        if name in reader.required and not always:
            yield place.member(name, name).problem(f"is required, but not {'always ' if present else ''}written")
        elif not present:
            yield Reading(defaulted={place.member(name, name).name})
    yield from _extra_keys(others, writer, reader, place)


def _extra_keys(others: Mapping[str, Schema], writer: Schema, reader: Schema, place: _Place) -> Iterator[Reading]:
    entries = [(place.member(name, name), {"const": name}, schema) for name, schema in others.items()]
    if (values := _values(writer)) is not None:
        entries.append((place.item(), writer.raw.get("propertyNames", {"type": "string"}), values))
    keys, expected = reader.raw.get("propertyNames"), _values(reader)
    for member, key, written in entries:
        if reader.raw.get("additionalProperties") is False:
            yield member.problem(FORBIDDEN)
        elif expected is not None:
            yield _read(writer.part(key), reader.part(keys), place.item("key"))
            yield _read(written, expected, member)


def _values(schema: Schema) -> Schema | None:
    """The schema of a mapping's values. `None` for a model, which has only its fields."""
    values = schema.raw.get("additionalProperties", False)
    return None if values is False else schema.part(values)


def _find(writer: Schema, path: Sequence[str | int]) -> tuple[Schema | None, bool]:
    """Return the writer's schema at a path (`None` if it is never written), and whether the path is always written."""
    if not path:
        return writer, True
    found, always, step = [], True, path[0]
    for variant in writer.variants:
        if _kind(variant) == "anything" or (isinstance(step, int) and _kind(variant) == "array"):
            inner: Schema | None = variant.part(variant.raw.get("items"))
        else:
            inner = variant.properties.get(str(step), _values(variant))
        schema, certain = _find(inner, path[1:]) if inner else (None, False)
        always = always and certain and step in variant.required
        found += [schema.raw] if schema else []
    return writer.part({"anyOf": found}) if found else None, always
