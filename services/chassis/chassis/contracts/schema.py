"""A JSON schema, with its references and alternatives resolved."""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from itertools import chain
from typing import Any


@dataclass(frozen=True)
class Schema:
    """A schema (`raw`), and the `document` against which its references are resolved."""

    document: Mapping[str, Any]
    raw: Mapping[str, Any]

    def part(self, raw: Mapping[str, Any] | bool | None) -> Schema:  # noqa: FBT001  JSON schema's `true`
        """Wrap another schema of the same document. `True` and `None` allow any value."""
        return Schema(self.document, raw if isinstance(raw, Mapping) else {})

    @cached_property
    def variants(self) -> list[Schema]:
        """The alternatives of `anyOf` or `oneOf`, with references resolved and `allOf` merged."""
        raw = dict(self.raw)
        if "$ref" in raw:
            found: Any = self.document
            for part in raw["$ref"].removeprefix("#/").split("/"):
                found = found[part]
            return Schema(self.document, found).variants
        if options := raw.get("anyOf") or raw.get("oneOf"):
            return [variant for option in options for variant in Schema(self.document, option).variants]
        for part in raw.pop("allOf", ()):
            (one,) = Schema(self.document, part).variants
            raw |= {**one.raw, "properties": _merged(raw.get("properties", {}), one.raw.get("properties", {}))}
            raw["required"] = [*self.raw.get("required", ()), *raw.get("required", ()), *one.raw.get("required", ())]
        return [Schema(self.document, raw)]

    @property
    def types(self) -> set[str]:
        """The allowed JSON types. `number` includes `integer`."""
        given_ = self.raw.get("type", ())
        types = {given_} if isinstance(given_, str) else {*given_}
        return types | ({"integer"} if "number" in types else set())

    @property
    def values(self) -> list[Any] | None:
        """The allowed values of a `const` or an `enum`, or else `None`."""
        return [self.raw["const"]] if "const" in self.raw else self.raw.get("enum")

    @property
    def properties(self) -> dict[str, Schema]:
        return {name: Schema(self.document, raw) for name, raw in self.raw.get("properties", {}).items()}

    @property
    def required(self) -> set[str]:
        return {*self.raw.get("required", ())}

    @property
    def items(self) -> Schema | None:
        return Schema(self.document, self.raw["items"]) if "items" in self.raw else None


def _merged(one: Mapping[str, Any], other: Mapping[str, Any]) -> dict[str, Any]:
    """Merge the properties of two `allOf` parts. If both set a keyword for a property, `other` wins."""
    return {name: {**one.get(name, {}), **other.get(name, {})} for name in dict.fromkeys(chain(one, other))}
