"""The OpenAPI operations of a service's webhook routes.

A webhook route is built from the service's settings, so it exists only at run time, and FastAPI cannot describe it
here. Instead, this module finds the calls of `webhook_router` in the source code, and reads their path argument.
"""

import ast
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any

from quicksand.base.errors import StackError
from quicksand.dev.generate.headers import CORRELATION

FACTORY = "webhook_router"
ABOUT = """\
For the external system that sends webhooks. The sender's signature headers take the place of a bearer token; with
Standard Webhooks they are `webhook-id`, `webhook-timestamp` and `webhook-signature`. A delivery takes effect once,
however often it is sent. After a 5xx, send it again."""
RESULT = {
    "type": "object",
    "required": ["result"],
    "properties": {"result": {"type": "string", "enum": ["handled", "duplicate", "ignored"]}},
}
REJECTIONS = {
    "400": "The signed body is malformed, or its event is too old to deduplicate.",
    "403": "The signature is missing, wrong or outside the time tolerance, or the service has no signing secret.",
    "413": "The body exceeds the route's size limit.",
}


def operations(
    package: Path, problem: dict[str, Any], more: Iterable[str] = ()
) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield the path and POST operation of each webhook route in a package. `problem` is OpenAPI's error response.

    `more` has the paths of the service's engine. Raises `StackError` for a path that is neither a string literal
    nor a constant of its module.
    """
    for path in sorted({path for file in package.rglob("*.py") for path in _paths(file)}.union(more)):
        accepted = {
            "description": "Committed, now or earlier, or of no interest to the service.",
            "content": {"application/json": {"schema": RESULT}},
            "headers": CORRELATION,
        }
        rejected = {status: {**problem, "description": reason} for status, reason in REJECTIONS.items()}
        operation = {
            "summary": "Receive Webhook",
            "description": ABOUT,
            "operationId": f"receive{path.replace('/', '_')}",
            "requestBody": {
                "description": "The sender's event, byte for byte as it was signed.",
                "required": True,
                "content": {"application/json": {"schema": {"type": "object"}}},
            },
            "responses": {"200": accepted, **rejected, "default": problem},
        }
        yield path, operation


def _paths(file: Path) -> Iterator[str]:
    module = ast.parse(file.read_bytes(), file)
    constants = {ast.unparse(line.targets[0]): line.value for line in module.body if isinstance(line, ast.Assign)}
    for call in ast.walk(module):
        if isinstance(call, ast.Call) and ast.unparse(call.func).rpartition(".")[2] == FACTORY:
            given = next(iter([*call.args, *(each.value for each in call.keywords if each.arg == "path")]), call)
            path = constants.get(ast.unparse(given), given)
            if not (isinstance(path, ast.Constant) and isinstance(path.value, str)):
                raise StackError(f"{file}:{call.lineno}: write the path of {FACTORY} as a string literal, for OpenAPI")
            yield path.value
