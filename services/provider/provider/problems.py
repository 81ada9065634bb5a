"""Error responses as problem details (RFC 9457)."""

from collections.abc import Mapping
from http import HTTPStatus

from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import JSONResponse, Response


class Problem(Exception):  # noqa: N818  the name RFC 9457 gives it
    """A rejected request. `field` names the invalid body field, header, query parameter or path parameter."""

    headers: Mapping[str, str] | None = None

    def __init__(self, status: int, detail: str, field: str | None = None) -> None:
        super().__init__(detail)
        self.status = status
        self.detail = detail
        self.field = field


def handle_problem(_: Request, error: Exception) -> Response:
    assert isinstance(error, Problem)
    return _document(error.status, error.detail, error.field, headers=error.headers)


def handle_routing(_: Request, error: Exception) -> Response:
    """Respond to Starlette's own errors: an unknown path, or a method that is not allowed."""
    assert isinstance(error, HTTPException)
    return _document(error.status_code, error.detail, headers=error.headers)


def handle_defect(_: Request, __: Exception) -> Response:
    """Respond to an unexpected exception. The server logs its traceback."""
    return _document(500, "the provider has a defect: see its log")


def _document(
    status: int, detail: str, field: str | None = None, *, headers: Mapping[str, str] | None = None
) -> Response:
    title = HTTPStatus(status).phrase
    document: dict[str, object] = {"type": "about:blank", "title": title, "status": status, "detail": detail}
    if field is not None:
        document["errors"] = [{"field": field, "detail": detail}]
    return JSONResponse(document, status, headers, media_type="application/problem+json")
