"""Sends requests from the host to the Kubernetes API server of the lab (the local test cluster).

The requests carry the administrator's client certificate.
"""

import json
import ssl
from http import HTTPStatus
from typing import Any

from quicksand.base import http
from quicksand.base.errors import StackError
from quicksand.runtimes.kubernetes.lab.layout import API_PORT, CONTROL, PKI, address

TIMEOUT_SECONDS = 20.0


def responds(path: str, timeout_seconds: float = 3.0) -> bool:
    """Whether a GET of the path succeeds."""
    try:
        _request("GET", path, timeout_seconds=timeout_seconds)
    except StackError:
        return False
    return True


def items(path: str) -> list[dict[str, Any]]:
    """The objects of a collection."""
    return list(json.loads(_request("GET", path))["items"])


def create(path: str, name: str, **fields: object) -> None:
    """Add an object to a collection, unless an object of that name exists."""
    _request("POST", path, {"metadata": {"name": name}, **fields}, accepted=HTTPStatus.CONFLICT)


def patch(path: str, changes: dict[str, Any]) -> None:
    """Apply a JSON merge patch (RFC 7386)."""
    _request("PATCH", path, changes)


def _request(
    method: str,
    path: str,
    body: object = None,
    accepted: HTTPStatus | None = None,
    timeout_seconds: float = TIMEOUT_SECONDS,
) -> bytes:
    url, content = f"https://{address(CONTROL)}:{API_PORT}{path}", None if body is None else json.dumps(body).encode()
    headers = {"Content-Type": "application/merge-patch+json" if method == "PATCH" else "application/json"}
    try:
        tls = ssl.create_default_context(cafile=PKI / "ca.crt")
        tls.load_cert_chain(PKI / "admin.crt", PKI / "admin.key")
        response = http.request(method, url, body=content, headers=headers, tls=tls, timeout_seconds=timeout_seconds)
    except OSError as error:
        raise StackError(f"the lab's API server does not respond ({error}): run quicksand lab up") from None
    if not response.ok and response.status != accepted:
        raise StackError(f"the lab's API server rejected {method} {path}: {response.text.strip()}")
    return response.body
