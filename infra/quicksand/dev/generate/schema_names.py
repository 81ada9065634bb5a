"""Services name their models independently, and the edge's OpenAPI document has one namespace for all of them."""

import json
import re
from collections.abc import Collection, Mapping
from typing import Any

Document = dict[str, Any]

REFERENCE = re.compile(r'(?<="#/components/schemas/)[^"/]+')


def qualified(documents: Mapping[str, Document]) -> dict[str, Document]:
    """The services' documents, in which a schema is called `SERVICE.Name` if `Name` has several meanings."""
    found = dict(documents)
    while names := _ambiguous(found.values()):  # equal schemas differ once their references are renamed
        found = {service: _renamed(document, service, names) for service, document in found.items()}
    return found


def _ambiguous(documents: Collection[Document]) -> set[str]:
    first: Document = {}
    schemas = (pair for document in documents for pair in document["components"]["schemas"].items())
    return {name for name, schema in schemas if first.setdefault(name, schema) != schema}


def _renamed(document: Document, service: str, names: Collection[str]) -> Document:
    def new(name: str) -> str:
        return f"{service}.{name}" if name in names else name

    found: Document = json.loads(REFERENCE.sub(lambda name: new(name[0]), json.dumps(document)))
    found["components"]["schemas"] = {new(name): schema for name, schema in found["components"]["schemas"].items()}
    return found
