"""Derives the JSON schemas that a payload's class writes and reads, for the rules in `chassis.contracts`."""

from collections.abc import Mapping
from typing import Any

from pydantic import BaseModel
from pydantic.json_schema import GenerateJsonSchema
from pydantic_core import core_schema

from chassis.contracts.reading import KEYS
from chassis.contracts.snapshot import Raw
from chassis.messaging.events import Event

Json = dict[str, Any]
ANNOTATIONS = {"title", "description", "examples", "deprecated", "readOnly", "writeOnly", "discriminator"}
DECIMAL_LIMITS = {
    "ge": "minimum",
    "gt": "exclusiveMinimum",
    "le": "maximum",
    "lt": "exclusiveMaximum",
    "multiple_of": "multipleOf",
    "max_digits": "maxDigits",
    "decimal_places": "decimalPlaces",
}


class AsSent(GenerateJsonSchema):
    """Names a model's fields as they are published: by alias only if the model has `serialize_by_alias`."""

    def model_schema(self, schema: core_schema.ModelSchema) -> Json:
        outer, self.by_alias = self.by_alias, schema["cls"].model_config.get("serialize_by_alias", False)
        try:
            return super().model_schema(schema)
        finally:
            self.by_alias = outer

    def decimal_schema(self, schema: core_schema.DecimalSchema) -> Json:
        """Mark a `Decimal`, which is sent as a string, with a format that distinguishes it from text."""
        return super().decimal_schema(schema) | {"format": "decimal"}


class _ComparableSchema(GenerateJsonSchema):
    """Generates comparable schemas for writers and readers, including constraints that JSON Schema cannot express."""

    def decimal_schema(self, schema: Mapping[str, Any]) -> Json:
        limits = {name: str(schema[key]) for key, name in DECIMAL_LIMITS.items() if key in schema}
        if {"max_digits", "decimal_places"} <= schema.keys():
            limits["wholeDigits"] = str(schema["max_digits"] - schema["decimal_places"])
        return {"type": "string", "format": "decimal", **limits}

    def datetime_schema(self, schema: core_schema.DatetimeSchema) -> Json:
        zone = {"timezone": schema["tz_constraint"]} if "tz_constraint" in schema else {}
        return super().datetime_schema(schema) | zone

    def dict_schema(self, schema: Mapping[str, Any]) -> Json:
        keys, values = (
            self.generate_inner(schema.get(f"{each}_schema", {"type": "any"})) for each in ("keys", "values")
        )
        limits = {
            f"{each}Properties": schema[f"{each}_length"] for each in ("min", "max") if f"{each}_length" in schema
        }
        names = {} if keys in ({}, {"type": "string"}) else {"propertyNames": keys}
        return {"type": "object", "additionalProperties": values, **names, **limits}

    def default_schema(self, schema: core_schema.WithDefaultSchema) -> Json:
        return self.generate_inner(schema["schema"])

    def handle_invalid_for_json_schema(self, schema: object, error_info: str) -> Json:
        return {}


class _WriterSchema(_ComparableSchema, AsSent):
    def generate_inner(self, schema: Any) -> Json:
        """Keep the format of a decimal or a UUID whose serializer is `str`."""
        if schema["type"] in ("decimal", "uuid") and schema.get("serialization", {}).get("function") is str:
            schema = {key: value for key, value in schema.items() if key != "serialization"}
        return super().generate_inner(schema)

    def field_is_required(self, field: Any, total: bool) -> bool:  # noqa: FBT001  Pydantic's signature
        """A writer always writes a field, even one with a default, unless the field is conditional."""
        always = field["type"] != "typed-dict-field" or field.get("required", total)
        return bool(always and not field.get("serialization_exclude_if"))


class _ReaderSchema(_ComparableSchema):
    def json_schema(self, schema: core_schema.JsonSchema) -> Json:
        """Allow both forms from which the chassis reads a `Json` field: the JSON text, and the parsed value."""
        return {"anyOf": [self.generate_inner(schema.get("schema") or core_schema.any_schema()), {"type": "string"}]}

    def model_field_schema(self, schema: Mapping[str, Any]) -> Json:
        found = self.generate_inner(schema["schema"])
        if not (alias := schema.get("validation_alias")):
            return found
        return found | {KEYS: [[alias]] if isinstance(alias, str) else alias if isinstance(alias[0], list) else [alias]}

    dataclass_field_schema = typed_dict_field_schema = model_field_schema


def written(model: type[BaseModel]) -> Raw:
    """The schema of the JSON that the chassis writes for this class."""
    return _without_annotations(model.model_json_schema(mode="serialization", schema_generator=_WriterSchema))


def expected(model: type[BaseModel]) -> Raw:
    """The schema of the JSON that the chassis can parse as this class."""
    schema = _without_annotations(model.model_json_schema(by_alias=False, schema_generator=_ReaderSchema))
    if issubclass(model, Event):  # `subject` (the aggregate's id) is read from the envelope, not the payload
        if reference := schema.pop("$ref", None):
            schema |= schema["$defs"][reference.rpartition("/")[2]]
        schema["properties"] = {name: each for name, each in schema.get("properties", {}).items() if name != "subject"}
        schema["required"] = [name for name in schema.get("required", ()) if name != "subject"]
    return schema


def _without_annotations(schema: Json) -> Json:
    """Strip documentation from a schema, so that an edited docstring or a moved field is not a new version."""
    found = {key: value for key, value in schema.items() if key not in ANNOTATIONS}
    for key, value in found.items():
        if key in ("properties", "$defs"):
            found[key] = {name: _without_annotations(each) for name, each in value.items()}
        elif key in ("anyOf", "oneOf", "allOf", "prefixItems"):
            found[key] = [*map(_without_annotations, value)]
        elif key in ("items", "additionalProperties", "propertyNames") and isinstance(value, dict):
            found[key] = _without_annotations(value)
        elif key == "required" and isinstance(value, list):
            found[key] = sorted(value)
    return found
