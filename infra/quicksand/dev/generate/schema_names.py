"""Resolves name collisions when the services' OpenAPI documents are merged into the edge's single namespace."""

import json
import re
from collections import Counter
from collections.abc import Collection, Mapping
from copy import deepcopy
from typing import Any

Document = dict[str, Any]

REFERENCE = re.compile(r'(?<="#/components/schemas/)[^"/]+')


def qualified(documents: Mapping[str, Document]) -> dict[str, Document]:
    """Copy the documents, renaming a colliding schema to `SERVICE.Name` and a colliding operation to `SERVICE_name`."""
    found = deepcopy(dict(documents))
    # Repeat, because renaming can make two equal schemas differ in their `$ref`s.
    while names := _ambiguous(found.values()):
        found = {service: _renamed(document, service, names) for service, document in found.items()}
    uses = Counter(name for one in found.values() for name in {each["operationId"] for each in _operations(one)})
    for service, document in found.items():
        for operation in _operations(document):
            if uses[operation["operationId"]] > 1:
                operation["operationId"] = f"{service}_{operation['operationId']}"
    return found


def _operations(document: Document) -> list[Document]:
    return [each for methods in document["paths"].values() for each in methods.values() if "operationId" in each]


def _ambiguous(documents: Collection[Document]) -> set[str]:
    """Return the schema names that have different definitions in different documents."""
    first: Document = {}
    schemas = (pair for document in documents for pair in document["components"]["schemas"].items())
    return {name for name, schema in schemas if first.setdefault(name, schema) != schema}


def _renamed(document: Document, service: str, names: Collection[str]) -> Document:
    def new(name: str) -> str:
        return f"{service}.{name}" if name in names else name

    found: Document = json.loads(REFERENCE.sub(lambda name: new(name[0]), json.dumps(document)))
    found["components"]["schemas"] = {new(name): schema for name, schema in found["components"]["schemas"].items()}
    return found
