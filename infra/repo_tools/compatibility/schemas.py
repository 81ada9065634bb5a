"""Compares two versions of a JSON schema: old requests must stay valid, and responses must keep their fields.

We do not use the library `jsoncompat` (0.3.1): it does not say where a schema breaks, and it misses narrowed patterns.
"""

import re
import warnings
from collections.abc import Iterator
from typing import Any

from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st

from chassis.contracts.schema import Schema

LOWER_LIMITS = ("minimum", "exclusiveMinimum", "minLength", "minItems", "minProperties")
UPPER_LIMITS = ("maximum", "exclusiveMaximum", "maxLength", "maxItems", "maxProperties")
SAMPLING = settings(  # Hypothesis settings that make `counterexample` deterministic
    max_examples=200,
    derandomize=True,
    database=None,
    deadline=None,
    phases=[Phase.generate],
    suppress_health_check=[*HealthCheck],
)


def request_breaks(where: str, old: Schema, new: Schema) -> Iterator[str]:
    """Yield a message for each input that the old schema accepts and the new one rejects."""
    for variant in old.variants:
        reasons = [[*_input_breaks(where, variant, other)] for other in new.variants]
        yield from min(reasons, key=len, default=[])


def response_breaks(where: str, old: Schema, new: Schema) -> Iterator[str]:
    """Yield a message for each response field that is gone, has become optional, or may have another type."""
    for variant in new.variants:
        reasons = [[*_output_breaks(where, other, variant)] for other in old.variants]
        yield from min(reasons, key=len, default=[])


def _input_breaks(where: str, old: Schema, new: Schema) -> Iterator[str]:
    if old.types and new.types and (gone := old.types - new.types):
        yield f"{where} must be {_listed(new.types)}, not {_listed(gone)}"
        return
    yield from _value_breaks(where, old, new)
    for name, schema in old.properties.items():
        if name in new.properties:
            yield from request_breaks(f"{where}.{name}", schema, new.properties[name])
        else:
            yield f"{where}.{name} is gone"
    yield from (f"{where}.{name} is required" for name in sorted(new.required - old.required))
    if old.items and new.items:
        yield from request_breaks(f"{where}[]", old.items, new.items)


def _value_breaks(where: str, old: Schema, new: Schema) -> Iterator[str]:
    if new.values is not None:
        if old.values is None:
            yield f"{where} takes the listed values only"
        elif gone := [value for value in old.values if value not in new.values]:
            yield f"{where} does not take {_listed(gone)}"
        return
    for limits, sign in ((LOWER_LIMITS, 1), (UPPER_LIMITS, -1)):
        for limit in limits:
            before, now = old.raw.get(limit), new.raw.get(limit)
            if now is not None and (before is None or sign * now > sign * before) and not _trivial(limit, now):
                yield f"{where} has another {limit}: {now}, not {'none' if before is None else before}"
    if (form := new.raw.get("format")) not in (None, old.raw.get("format")):
        yield f"{where} must be a {form}"
    if (pattern := new.raw.get("pattern")) not in (None, old.raw.get("pattern")):
        rejected = "anything else" if "pattern" not in old.raw else counterexample(old.raw["pattern"], pattern)
        if rejected is not None:
            yield f"{where} does not take {rejected}"


def _trivial(limit: str, value: float) -> bool:
    """Whether the limit excludes nothing, like `minLength: 0`."""
    return limit.startswith("min") and limit != "minimum" and value == 0


def _output_breaks(where: str, old: Schema, new: Schema) -> Iterator[str]:
    if old.types and (other := new.types - old.types):
        yield f"{where} can be {_listed(other)}, not only {_listed(old.types)}"
        return
    for name, schema in old.properties.items():
        if name not in new.properties:
            yield f"{where}.{name} is gone"
            continue
        if name in old.required - new.required:
            yield f"{where}.{name} may be absent"
        yield from response_breaks(f"{where}.{name}", schema, new.properties[name])
    if old.items and new.items:
        yield from response_breaks(f"{where}[]", old.items, new.items)


def _listed(values: Any) -> str:
    return ", ".join(sorted(map(str, values)))


def counterexample(old: str, new: str) -> str | None:
    """Search generated samples for a string that matches the old pattern but not the new one."""
    found: list[str] = []

    @settings(SAMPLING)
    @given(st.from_regex(old, fullmatch=True))
    def sample(text: str) -> None:
        if not re.search(new, text):
            found.append(text)

    with warnings.catch_warnings():
        warnings.simplefilter("ignore")
        sample()
    return min(found, key=len, default=None) and ascii(min(found, key=len))
