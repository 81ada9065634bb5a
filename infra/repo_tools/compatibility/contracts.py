"""Compares the HTTP API and the events between two source trees, using their OpenAPI and AsyncAPI documents."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from chassis.contracts.reading import read
from chassis.contracts.schema import Schema
from repo_tools.compatibility.schemas import request_breaks, response_breaks

Document = dict[str, Any]
METHODS = ("get", "head", "post", "put", "patch", "delete")


def breaks(old: Path, new: Path) -> Iterator[str]:
    """Yield the requests that a service now rejects, and the data that its responses and events now lack."""
    for file in sorted((old / "docs" / "openapi").glob("*.json")):
        document = new / "docs" / "openapi" / file.name
        if document.exists():
            yield from _api_breaks(_read(file), _read(document))
        else:
            yield f"{file.stem}: the service is gone"
    yield from _event_breaks(*(_read(tree / "docs" / "asyncapi.json") for tree in (old, new)))


def _read(file: Path) -> Document:
    document: Document = json.loads(file.read_text())
    return document


def _api_breaks(old: Document, new: Document) -> Iterator[str]:
    for path, operations in old["paths"].items():
        for method in operations.keys() & METHODS:
            name = f"{method.upper()} {path}"
            if (operation := new["paths"].get(path, {}).get(method)) is None:
                yield f"{name}: the route is gone"
                continue
            yield from _request_breaks(name, (old, operations[method]), (new, operation))
            yield from _response_breaks(name, (old, operations[method]), (new, operation))


def _request_breaks(name: str, old: tuple[Document, Document], new: tuple[Document, Document]) -> Iterator[str]:
    """Yield the breaking changes of an operation's parameters and body. `old` and `new` are (document, operation)."""
    before, now = ({(each["in"], each["name"]): each for each in one.get("parameters", ())} for _, one in (old, new))
    for (place, parameter), each in before.items():
        where = f"{name}: {place} parameter {parameter}"
        if (current := now.get((place, parameter))) is None:
            yield f"{where} is gone"
            continue
        if current.get("required") and not each.get("required"):
            yield f"{where} is required"
        yield from request_breaks(where, Schema(old[0], each["schema"]), Schema(new[0], current["schema"]))
    for (place, parameter), each in now.items():
        if each.get("required") and (place, parameter) not in before:
            yield f"{name}: {place} parameter {parameter} is new and required"
    for media_type, body in old[1].get("requestBody", {}).get("content", {}).items():
        if (current := new[1].get("requestBody", {}).get("content", {}).get(media_type)) is None:
            yield f"{name}: takes no {media_type}"
        else:
            yield from request_breaks(
                f"{name}: body", Schema(old[0], body["schema"]), Schema(new[0], current["schema"])
            )
    if new[1].get("requestBody", {}).get("required") and "requestBody" not in old[1]:
        yield f"{name}: needs a body"


def _response_breaks(name: str, old: tuple[Document, Document], new: tuple[Document, Document]) -> Iterator[str]:
    """Yield the breaking changes of an operation's successful responses, including their headers."""
    for status, response in old[1]["responses"].items():
        if not status.startswith("2"):
            continue
        current = new[1]["responses"].get(status)
        if current is None:
            yield f"{name}: does not respond with {status}"
            continue
        yield from (
            f"{name}: {status} without the header {header}"
            for header in response.get("headers", {})
            if header not in current.get("headers", {})
        )
        for media_type, body in response.get("content", {}).items():
            where = f"{name}: {status}"
            if media_type not in current.get("content", {}):
                yield f"{where} is no {media_type}"
            elif "schema" in body:
                schema = current["content"][media_type].get("schema", {})
                yield from response_breaks(where, Schema(old[0], body["schema"]), Schema(new[0], schema))


def _event_breaks(old: Document, new: Document) -> Iterator[str]:
    for name, channel in old["channels"].items():
        if new["channels"].get(name, {}).get("address") != channel.get("address"):
            yield f"event channel {name} ({channel.get('address')}) is gone"
    for name, message in old["components"]["messages"].items():
        if (current := new["components"]["messages"].get(name)) is None:
            yield f"event {name} is gone"
        else:
            # Check that an old consumer can read what the new schema writes.
            reading = read(Schema(new, current["payload"]), Schema(old, message["payload"]))
            yield from (f"event {name}: {problem}" for problem in sorted(reading.problems))
            yield from (f"event {name}: {field} is not written" for field in sorted(reading.defaulted))
