"""Loads hand-written YAML files and validates them with pydantic. An error names the file and the field."""

from collections import defaultdict
from collections.abc import Hashable, Mapping
from copy import deepcopy
from functools import lru_cache
from pathlib import Path
from typing import Any, cast

import yaml
from pydantic import TypeAdapter, ValidationError
from pydantic_core import ErrorDetails

from quicksand.base import text
from quicksand.base.errors import StackError

REWORDED = dict.fromkeys(("extra_forbidden", "unexpected_keyword_argument"), "unknown field")
NO_NUMBER = "write a number, or null to switch an optional limit off: false, off, no and their opposites are no numbers"
_adapter = lru_cache(TypeAdapter)  # cached, because building an adapter takes far longer than a validation


class _Loader(yaml.CSafeLoader):
    """Rejects duplicate keys, as YAML requires. PyYAML would keep the last value."""

    def __init__(self, stream: str) -> None:
        super().__init__(stream)
        self._checked: set[yaml.Node] = set()

    def flatten_mapping(self, node: yaml.MappingNode) -> None:
        """Check a mapping once, before `<<` adds keys that its own may override."""
        seen = set()
        for key, _ in () if node in self._checked else node.value:
            if isinstance(key, yaml.ScalarNode):
                if key.value in seen:
                    raise yaml.MarkedYAMLError(problem=f"{key.value} is there twice", problem_mark=key.start_mark)
                seen.add(key.value)
        self._checked.add(node)
        super().flatten_mapping(node)


def load(file: Path, replacements: Mapping[str, str] | None = None) -> Any:
    """Parse the file after applying the text `replacements`. Returns None for an empty file. Raises `StackError`."""
    content = text.read(file)
    for old, new in (replacements or {}).items():
        content = content.replace(old, new)
    try:
        return deepcopy(_parsed(content))
    except yaml.MarkedYAMLError as error:
        line = error.problem_mark.line + 1 if error.problem_mark else 1
        raise StackError(f"{file}, line {line}, is not YAML: {error.problem}") from None
    except (yaml.YAMLError, ValueError) as error:  # e.g. a control character, or a date such as 2026-02-30
        raise StackError(f"{file} is not YAML: {str(error).splitlines()[0]}") from None


@lru_cache(maxsize=256)
def _parsed(content: str) -> Any:
    return yaml.load(content, _Loader)  # noqa: S506  it is a SafeLoader


def validated[T](model: type[T], document: object, file: Path, *, within: str = "", **given: str) -> T:
    """Validate the document, with the `given` fields added. Raises `StackError`.

    If the document is only a section of `file`, `within` is the section's key, for the error message.
    """
    if isinstance(document, dict):
        document = document | given
    adapter: TypeAdapter[T] = _adapter(cast("Hashable", model))
    try:
        result = adapter.validate_python(document)
    except ValidationError as error:
        path, problem = _likeliest_error(error.errors(include_url=False), document)
        reason = REWORDED.get(problem["type"], problem["msg"].removeprefix("Value error, "))
    else:
        path, reason = _boolean_for_number(adapter, document), NO_NUMBER
        if not path:
            return result
    field = ".".join(filter(None, [within, *path]))
    raise StackError(": ".join(filter(None, [str(file), field, reason])))


def _boolean_for_number(adapter: TypeAdapter[Any], document: object) -> list[str]:
    """Return the path of a boolean that pydantic has taken for 0 or 1, or an empty list.

    Strict mode would also reject a list for a tuple, and a mapping for a dataclass. So the document is validated again
    with a placeholder for each boolean, and the errors show which type each of those fields has.
    """
    expected: dict[tuple[str, ...], set[str]] = defaultdict(set)
    try:
        if (probe := _without_booleans(document)) != document:
            adapter.validate_python(probe)
    except ValidationError as error:
        for problem in error.errors(include_url=False):
            if problem["input"] is ...:
                expected[tuple(_split_location(problem, document)[0])].add(problem["type"])
    except TypeError, AttributeError:  # a project's validator cannot take the placeholder
        return []
    for path, types in expected.items():
        if types & {"int_type", "float_type"} and not types & {"bool_type", "literal_error"}:
            return list(path)
    return []


def _without_booleans(value: object) -> object:
    if isinstance(value, dict):
        return {key: _without_booleans(each) for key, each in value.items()}
    if isinstance(value, list):
        return list(map(_without_booleans, value))
    return ... if isinstance(value, bool) else value


def _likeliest_error(problems: list[ErrorDetails], document: object) -> tuple[list[str], ErrorDetails]:
    """Pick the error to report. A union fails once per member; the member with the fewest errors was probably meant."""
    by_members: dict[tuple[str, ...], list[tuple[list[str], ErrorDetails]]] = defaultdict(list)
    for problem in problems:
        path, members = _split_location(problem, document)
        by_members[tuple(members)].append((path, problem))
    return min(by_members.values(), key=len)[0]


def _split_location(problem: ErrorDetails, document: Any) -> tuple[list[str], list[str]]:
    """Split an error's location into the document's keys and the names of union members, which pydantic interleaves."""
    path, members = [], []
    for position, step in enumerate(problem["loc"], start=1):
        keys = document if isinstance(document, dict) else range(len(document)) if isinstance(document, list) else ()
        if step in keys:
            document = document[step]
            path.append(str(step))
        elif problem["type"].startswith("missing") and position == len(problem["loc"]):
            path.append(str(step))
        else:
            members.append(str(step))
    return path, members
