"""Describes the events that an engine's service consumes, for its Jinja templates: class names, fields and samples.

A `Recipe` says which fields the engine needs from the user's events.
"""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal
from keyword import iskeyword
from typing import Any, NamedTuple, get_args
from uuid import UUID

from chassis.messaging import Event
from quicksand.dev.scaffold.answers import PublishedEvent
from quicksand.dev.scaffold.engines.recipe import Recipe

SAMPLES = {
    "str": '"sample"',
    "int": "1",
    "float": "1.5",
    "bool": "True",
    "Decimal": 'Decimal("1.00")',
    "UUID": "UUID(int=1)",
    "date": "date(2100, 1, 1)",
    "datetime": "datetime(2100, 1, 1, tzinfo=UTC)",
}
JSON_TYPES = {"string": "str", "integer": "int", "number": "float", "boolean": "bool"}


class Field(NamedTuple):
    """A field's type annotation and a sample value, both as Python source."""

    annotation: str
    sample: str


@dataclass(frozen=True)
class Consumed:
    """An event that the service consumes. The comments show the values for `invoice.issued.v1`."""

    type: str
    publisher: str
    vhost: str
    kind: str  # invoice_issued
    meaning: str  # what it does as a further event of --listens-to; empty if its name does not tell
    class_name: str  # InvoiceIssued
    fields: Mapping[str, Field]
    others: list[str]  # the publisher's fields that are not in `fields`, such as lists and nested models
    mapped: list[str]  # the recipe's fields that the event has, matched by name and type


def consumed(event: PublishedEvent, source: type[Event], recipe: Recipe) -> Consumed:
    """Describe an event for the templates. `source` is the publisher's event class."""
    wanted = {**recipe.needs, **recipe.optional}
    words = re.findall(r"[a-z0-9]+", event["type"].rpartition(".")[0].lower())
    name = "".join(map(str.capitalize, words))
    schema = source.model_json_schema(mode="serialization")
    types = {key: found for key in event["fields"] if (found := _annotation(source, schema, key))}
    mapped = [key for key, sample in wanted.items() if types.get(key) == type(sample).__name__]
    fields = {
        key: Field(annotation, repr(wanted[key]) if key in mapped else SAMPLES[annotation.split()[0]])
        for key, annotation in types.items()
    }
    return Consumed(
        type=event["type"],
        publisher=event["publisher"],
        vhost=event["vhost"],
        kind="_".join(words),
        meaning=recipe.meaning(event["type"]),
        class_name=f"Incoming{name}" if re.search(rf"\b{name}\b", recipe.public_source) else name,
        fields=fields,
        others=[key for key in event["fields"] if key not in fields],
        mapped=mapped,
    )


def _annotation(source: type[Event], schema: Mapping[str, Any], key: str) -> str:
    """Return a scalar field's annotation, without the publisher's own types and constraints. Empty for other fields."""
    if not key.isidentifier() or iskeyword(key) or key in SAMPLES or key not in schema["properties"]:
        return ""
    choices = schema["properties"][key].get("anyOf", [schema["properties"][key]])
    resolved = (schema["$defs"][each["$ref"].rpartition("/")[2]] if "$ref" in each else each for each in choices)
    kinds = {each.get("type") for each in resolved}
    scalars = kinds - {"null"}
    if len(scalars) != 1 or not (name := JSON_TYPES.get(scalars.pop(), "")):
        return ""
    declared = source.model_fields[key].annotation if key in source.model_fields else None
    special = (each.__name__ for each in (Decimal, UUID, date, datetime) if each in (declared, *get_args(declared)))
    return next(special, name) + (" | None" if "null" in kinds else "")
