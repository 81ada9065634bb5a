"""A client of the Pushgateway. An unreachable gateway raises no error, because metrics must not fail the caller."""

import json
from typing import Any
from urllib.parse import quote

from prometheus_client import CollectorRegistry, generate_latest

from quicksand.base import http

TIMEOUT_SECONDS = 2


def push(gateway: str, registry: CollectorRegistry, **group: str) -> bool:
    """Replace the metrics of a group, given by its labels with `job` first. Return whether that succeeded."""
    return _request(f"{gateway}{_path(group)}", "PUT", generate_latest(registry)) is not None


def delete(gateway: str, **group: str) -> bool:
    """Delete the metrics of a group, if it has any. Return whether that succeeded."""
    return _request(f"{gateway}{_path(group)}", "DELETE") is not None


def groups(gateway: str, job: str) -> list[dict[str, str]] | None:
    """Return the labels of each group of this job; `None` if the gateway does not respond."""
    all_groups = read_groups(gateway, job)
    return None if all_groups is None else [one["labels"] for one in all_groups]


def read_groups(gateway: str, job: str) -> list[dict[str, Any]] | None:
    """Return this job's groups, each with its `labels` and its metrics by name; `None` if there is no response."""
    body = _request(f"{gateway}/api/v1/metrics", "GET")
    if body is None:
        return None
    all_groups: list[dict[str, Any]] = json.loads(body)["data"]
    return [one for one in all_groups if one["labels"]["job"] == job]


def _path(group: dict[str, str]) -> str:
    return "/metrics/" + "/".join(f"{name}/{quote(value, safe='')}" for name, value in group.items())


def _request(url: str, method: str, body: bytes | None = None) -> bytes | None:
    try:
        response = http.request(method, url, body=body, timeout_seconds=TIMEOUT_SECONDS)
    except OSError:
        return None
    return response.body if response.ok else None
