"""Validates query parameters. Unknown ones are ignored, unless the client probably expects them to have an effect.

For example, `/things?state=lost` must not silently list all things. So a route rejects these undeclared parameters: the
usual names for filtering, sorting and paging, the names of the response's fields, and misspellings of the declared
parameters. Any other parameter, such as `utm_source`, is ignored.
"""

import inspect
import re
from collections.abc import Collection, Iterator
from contextlib import suppress
from difflib import get_close_matches
from typing import Any, get_args, get_origin
from urllib.parse import urlencode

from fastapi.dependencies.models import Dependant
from fastapi.exceptions import RequestValidationError
from pydantic import AliasChoices, BaseModel, PydanticUserError, TypeAdapter
from pydantic.fields import FieldInfo
from starlette.datastructures import QueryParams
from starlette.requests import Request

from chassis.http.problems import shortened

# In lower case and without punctuation, so that `pageSize` and `page_size` both match `pagesize`.
COMMON_NAMES = {
    *("status", "state", "q", "query", "search", "filter", "where", "since", "until"),
    *("cursor", "page", "pagenumber", "pagetoken", "offset", "skip", "start", "after", "before"),
    *("limit", "pagesize", "perpage", "size", "count", "top", "take", "maxresults"),
    *("sort", "sortby", "order", "orderby", "direction"),
    "dryrun",
}
SHORTEST_TYPO = 4  # in letters; shorter names are too alike
TYPO_SIMILARITY = 0.75  # one wrong letter of four


class Parameters:
    """Checks requests against a route's query parameters, which are collected once, when the route is created."""

    def __init__(self, dependant: Dependant, response_model: Any) -> None:
        self._lists = {name: _is_list(info.annotation) for name, info in _fields(dependant)}
        self._is_open = _reads_undeclared(dependant, declared=bool(self._lists))
        self._declared = {_normalized(name): name for name in self._lists}
        self._misleading = COMMON_NAMES | {*map(_normalized, _members(response_model))}

    def checked(self, given: QueryParams) -> QueryParams:
        """Validate the parameters, and drop empty ones, which count as absent. Raises `RequestValidationError`."""
        kept = [(name, value) for name, value in given.multi_items() if value or name not in self._lists]
        first: dict[str, str] = {}
        wrong: dict[str, str] = {}
        for name, value in kept:
            if name not in self._lists:
                if value and not self._is_open and (reason := self._rejection(name)):
                    wrong[name] = reason
            elif first.setdefault(name, value) != value and not self._lists[name]:
                wrong[name] = f"`{name}` has two different values: send one"
        if wrong:
            error = {"type": "value_error", "input": None}  # the form of pydantic's errors
            raise RequestValidationError([{**error, "loc": ("query", name), "msg": wrong[name]} for name in wrong])
        return QueryParams(kept)

    def canonical(self, request: Request) -> str | None:
        """Return the request's declared parameters as a sorted query string; `None` if the route declares none."""
        if not self._lists:
            return None
        return urlencode(
            [(name, value) for name in sorted(self._lists) for value in request.query_params.getlist(name)]
        )

    def _rejection(self, name: str) -> str | None:
        normalized = _normalized(name)
        if meant := self._meant(normalized):
            return f"there is no `{shortened(name)}`: did you mean `{meant}`?"
        if normalized not in self._misleading:
            return None
        known = ", ".join(f"`{each}`" for each in self._lists)
        return f"there is no `{shortened(name)}`: this path takes {known or 'no parameters'}"

    def _meant(self, normalized: str) -> str | None:
        """Return the declared parameter that this name misspells. A longer name, such as `utm_source`, is no typo."""
        if len(normalized) < SHORTEST_TYPO:
            return self._declared.get(normalized)
        alike = [
            each for each in self._declared if len(each) >= SHORTEST_TYPO and abs(len(each) - len(normalized)) <= 1
        ]
        closest = get_close_matches(normalized, alike, n=1, cutoff=TYPO_SIMILARITY)
        return self._declared[closest[0]] if closest else None


def _normalized(name: str) -> str:
    """Normalize a name for comparison. `filter[status]` and `$filter` become `filter`."""
    return re.sub(r"[^a-z0-9]", "", name.partition("[")[0].lower())


def _fields(dependant: Dependant) -> Iterator[tuple[str, FieldInfo]]:
    """Yield the name and the field of each declared parameter, including those grouped in a pydantic model."""
    for field in dependant.query_params:
        grouped = [each for model in _models(field.field_info.annotation) for each in model.model_fields.items()]
        for name, info in grouped or [(field.name, field.field_info)]:
            alias = info.validation_alias or info.alias or name
            for each in alias.choices if isinstance(alias, AliasChoices) else [alias]:
                yield str(each), info
    for dependency in dependant.dependencies:
        yield from _fields(dependency)


def _reads_undeclared(dependant: Dependant, *, declared: bool) -> bool:
    """Whether the endpoint may read undeclared parameters: from the `Request`, or as extras of a model."""
    models = (model for field in dependant.query_params for model in _models(field.field_info.annotation))
    if any(model.model_config.get("extra") == "allow" for model in models):
        return True
    function = inspect.unwrap(dependant.call) if dependant.call else None
    names = getattr(getattr(function, "__code__", None), "co_names", ())
    own = dependant.request_param_name is not None and not getattr(function, "__module__", "").startswith("chassis.")
    reads = own and (not declared or "query_params" in names)
    return reads or any(_reads_undeclared(each, declared=declared) for each in dependant.dependencies)


def _models(annotation: Any) -> Iterator[type[BaseModel]]:
    if isinstance(annotation, type) and issubclass(annotation, BaseModel):
        yield annotation
    for part in get_args(annotation):
        yield from _models(part)


def _is_list(annotation: Any) -> bool:
    kind = get_origin(annotation) or annotation
    if isinstance(kind, type) and issubclass(kind, Collection):
        return not issubclass(kind, str | bytes)
    return any(map(_is_list, get_args(annotation)))


def _members(response_model: Any) -> Iterator[str]:
    """Yield the names of all fields of the response, including nested fields. Yields none without a JSON schema."""
    if response_model is not None:
        with suppress(PydanticUserError):
            schema = TypeAdapter(response_model).json_schema(mode="serialization")
            for part in (schema, *schema.get("$defs", {}).values()):
                yield from part.get("properties", ())
