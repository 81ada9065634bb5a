"""Builds an exported service's documents: its OpenAPI and AsyncAPI, and a sample of each event that it consumes."""

import importlib
import json
from typing import Any

from quicksand.base.checkout import CHECKOUT
from quicksand.base.project import PROJECT
from quicksand.base.services import SERVICES

Document = dict[str, Any]

ID = "01900000-0000-7000-8000-000000000000"
TIME = "2100-01-01T00:00:00Z"  # in the future, so that no deadline in a sample has passed
# The project's optional module `export`. It may define SAMPLES (sample values by field name) and FIRST_STEPS (shell
# lines by service).
CUSTOM = PROJECT.module("export")
BY_NAME = {"customer": "me", **getattr(CUSTOM, "SAMPLES", {})}
BY_FORMAT = {"uuid": ID, "date-time": TIME, "date": TIME[:10], "time": "09:00:00", "duration": "PT1H", "decimal": "1"}
BY_TYPE = {"string": "sample", "integer": 4500, "number": 1.5, "boolean": True, "array": [], "null": None}
TOKENS = "`docker compose run --rm tools token me` prints one; with `--scope admin`, an administrator's."


def files(name: str) -> dict[str, Document]:
    """Return each document by its path in the exported repository."""
    routes = _routes(name)
    routes["components"]["securitySchemes"]["bearer"]["description"] = TOKENS
    events = _of_service(json.loads((CHECKOUT / "docs" / "asyncapi.json").read_text()), name)
    samples = {f"samples/{type_}.json": _sample(events, type_) for type_ in consumed(name)}
    return {"docs/openapi.json": routes, "docs/asyncapi.json": events, **samples}


def consumed(name: str) -> list[str]:
    """Return the event types that the service's contract consumes."""
    return list(importlib.import_module(f"{name}.events").CONTRACT.homes)


def first_steps(name: str) -> str:
    """Return the project's shell lines for the first example in this service's README, or an empty string."""
    return str(getattr(CUSTOM, "FIRST_STEPS", {}).get(name, ""))


def shown_at(name: str) -> str:
    """Guess the URL path whose GET returns one of the service's rows, with `$id` in place of the row's id."""
    root = next(iter(SERVICES[name].paths), "/")
    for path, operations in sorted(_routes(name)["paths"].items(), key=lambda each: each[0].count("/")):
        parameters = operations.get("get", {}).get("parameters", [])
        required = [each for each in parameters if each.get("required")]
        if path.startswith(root) and [each["schema"].get("format") for each in required] == ["uuid"]:
            key = required[0]["name"]
            return path.replace(f"{{{key}}}", "$id") if required[0]["in"] == "path" else f"{path}?{key}=$id"
    return root


def _routes(name: str) -> Document:
    document: Document = json.loads((CHECKOUT / "docs" / "openapi" / f"{name}.json").read_text())
    return document


def _of_service(document: Document, name: str) -> Document:
    """Reduce the AsyncAPI document to the events that this service publishes or consumes."""
    operations = {key: each for key, each in document["operations"].items() if key.startswith(f"{name}.")}
    channels = {
        type_: document["channels"][type_] for type_ in (_ref_name(one["channel"]) for one in operations.values())
    }
    servers = {_ref_name(server) for channel in channels.values() for server in channel["servers"]}
    messages, schemas = document["components"]["messages"], document["components"]["schemas"]
    return document | {
        "servers": {vhost: server for vhost, server in document["servers"].items() if vhost in servers},
        "channels": channels,
        "operations": operations,
        "components": {
            "messages": {type_: messages[type_] for type_ in channels},
            "schemas": {
                key: each for key, each in schemas.items() if key.partition(".data")[0] in {"envelope", *channels}
            },
        },
    }


def _sample(document: Document, type_: str) -> Document:
    """Build a sample event, as its publisher would send it."""
    own = document["components"]["messages"][type_]["payload"]["allOf"][1]["properties"]
    return {
        "specversion": "1.0",
        "id": ID,
        "source": own["source"]["const"],
        "type": type_,
        "subject": ID,
        "time": TIME,
        "datacontenttype": "application/json",
        "correlationid": ID,
        "partition": 0,
        "sequence": 1,
        "data": _sample_value(own["data"], document["components"]["schemas"]),
    }


def _sample_value(schema: Document, schemas: Document, name: str = "") -> Any:
    """Return a sample value that satisfies the JSON schema."""
    if "$ref" in schema:
        return _sample_value(schemas[_ref_name(schema)], schemas, name)
    if "anyOf" in schema:
        return _sample_value(schema["anyOf"][0], schemas, name)
    if "enum" in schema or "const" in schema:
        return schema["enum"][0] if "enum" in schema else schema["const"]
    if schema.get("type") == "object":
        return {field: _sample_value(each, schemas, field) for field, each in schema.get("properties", {}).items()}
    return BY_NAME.get(name) or BY_FORMAT.get(schema.get("format", "")) or BY_TYPE[schema.get("type", "null")]


def _ref_name(reference: Document) -> str:
    return str(reference["$ref"]).rpartition("/")[2]
