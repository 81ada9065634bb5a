"""Error responses: every error is a problem document (RFC 9457) whose detail tells the client what to do."""

import http
from collections.abc import Mapping
from typing import Any

from fastapi import FastAPI, Request
from fastapi.encoders import jsonable_encoder
from fastapi.exceptions import RequestValidationError
from fastapi.responses import JSONResponse, Response
from fastapi.utils import is_body_allowed_for_status_code
from sqlalchemy.exc import IntegrityError
from sqlalchemy.exc import TimeoutError as PoolTimeoutError
from starlette.exceptions import HTTPException
from starlette.routing import Match

from chassis.data import DomainError
from chassis.data.database import transient
from chassis.data.errors import lock_timed_out
from chassis.data.systemic import systemic
from chassis.telemetry import get_logger

MEDIA_TYPE = "application/problem+json"
LATER = {"Retry-After": "2"}  # the headers of a response after which the same request may succeed
SYSTEMIC_ERROR = "systemic_error"  # the key in a request's state under which `chassis.http.failures` finds the error
MAY_HAVE_COMMITTED = "quicksand.may_have_committed"  # set in the scope of a failed request that has sent a COMMIT
UNKNOWN = "the request may have taken effect: read the result, or retry with the same Idempotency-Key if it had one"
JSON = "application/json"
MAX_ERRORS = 20  # the most validation errors that one response lists
MAX_MESSAGE = 500  # the most characters of one error message
MAX_SHOWN = 100  # the most characters of a client's input that a message quotes
METHODS = ("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE")
TITLES = {status.value: status.phrase for status in http.HTTPStatus}
# The 409 message for each SQLSTATE of a constraint that depends on other rows, which request validation cannot check.
# A violated CHECK or NOT NULL stays a 500: the service has let a wrong value pass, which is a bug.
CONFLICTS = {
    "23001": "other records still refer to this one; remove those first",
    "23503": "a record that this request refers to does not exist, or one that it removes is still in use",
    "23505": "a record with the same unique value exists already; use that record, or send another value",
    "23P01": "this request overlaps with an existing record; send other values",
}


class ProblemError(DomainError):
    """Raise it in a request to roll the transaction back, and respond with a problem document (RFC 9457).

    `detail` tells the client what is wrong, and `members` are added to the document.
    """

    def __init__(self, status: int, detail: str, *, headers: Mapping[str, str] | None = None, **members: Any) -> None:
        super().__init__(detail, **members)
        self.status = status
        self.headers = headers


def problem(status: int, detail: str, *, headers: Mapping[str, str] | None = None, **extensions: Any) -> JSONResponse:
    """A response with a problem document. `extensions` are added to its members."""
    body = {"type": "about:blank", "title": TITLES.get(status, "Error"), "status": status, "detail": detail}
    return JSONResponse(
        {**body, **extensions}, status, media_type=MEDIA_TYPE, headers=dict(headers) if headers else None
    )


def install(app: FastAPI) -> None:
    """Register the handlers that turn every error into a problem document."""
    app.add_exception_handler(DomainError, _handle_domain_error)
    app.add_exception_handler(RequestValidationError, _handle_validation_error)
    app.add_exception_handler(HTTPException, _handle_http_error)
    app.add_exception_handler(IntegrityError, _handle_integrity_error)
    for unavailable in (OSError, PoolTimeoutError):
        app.add_exception_handler(unavailable, _handle_unavailable)


async def _handle_domain_error(_: Request, error: Exception) -> JSONResponse:
    assert isinstance(error, DomainError)
    return problem(error.status, str(error), headers=error.headers, **error.members)


async def _handle_integrity_error(_: Request, error: Exception) -> JSONResponse:
    """Respond with 409 to a violated constraint. Postgres' message is omitted, as it reveals another row's values."""
    assert isinstance(error, IntegrityError)
    if (detail := CONFLICTS.get(getattr(error.orig, "sqlstate", ""))) is None:
        raise error
    constraint = getattr(getattr(error.orig, "__cause__", None), "constraint_name", None)
    get_logger().info("a request violates a constraint", constraint=constraint)
    return problem(409, detail)


async def _handle_validation_error(request: Request, error: Exception) -> JSONResponse:
    assert isinstance(error, RequestValidationError)
    details = error.errors()
    if any(each["loc"] == ("body",) and isinstance(each.get("input"), bytes) for each in details):
        return _media_type_response(request)  # FastAPI has not parsed the body, because of its media type
    errors = [{"field": _field(each["loc"]), "message": _message(each)} for each in details[:MAX_ERRORS]]
    lines = [f"{each['field']}: {each['message']}" for each in errors]
    if len(details) > MAX_ERRORS:
        lines.append(f"and {len(details) - MAX_ERRORS} more")
    return problem(422, "; ".join(lines), errors=errors)


def _media_type_response(request: Request) -> JSONResponse:
    sent = request.headers.get("Content-Type")
    what = f"{shortened(sent)} is not supported" if sent else "this header is missing"
    return problem(415, f"Content-Type: {what}; send JSON as {JSON}", headers={"Accept": JSON})


def _field(location: tuple[Any, ...]) -> str:
    """The name of a field: `body.items.0.quantity` becomes `items.0.quantity`. An invalid body is `body`."""
    if location[:1] == ("body",) and len(location) > 1 and not isinstance(location[1], int):
        location = location[1:]
    elif location[:1] == ("body",):
        location = ("body",)
    return shortened(".".join(str(part) for part in location))


def _message(error: Any) -> str:
    if error["type"] == "json_invalid" and error["loc"][-1] < 0:  # well-formed, but rejected by chassis.http.bodies
        return str(error["ctx"]["error"])
    if error["type"] == "json_invalid":
        return f"is not valid JSON ({error['ctx']['error']} at character {error['loc'][-1]})"
    if error["type"] == "missing" and error["loc"] == ("body",):
        return "is empty; send JSON"
    if error["type"] == "model_attributes_type":
        return "must be a JSON object"
    return shortened(str(error["msg"]).removeprefix("Value error, "), MAX_MESSAGE)


def shortened(text: str, length: int = MAX_SHOWN) -> str:
    """Truncate a client's input, so that an error message can quote it."""
    return text if len(text) <= length else f"{text[:length]}..."


async def _handle_http_error(request: Request, error: Exception) -> Response:
    assert isinstance(error, HTTPException)
    if error.status_code == http.HTTPStatus.METHOD_NOT_ALLOWED:
        served = {method for method in METHODS if _has_route(request, method)}
        allowed = ", ".join(method for method in METHODS if method in served or (method == "HEAD" and "GET" in served))
        return problem(error.status_code, f"this path allows {allowed}", headers={"Allow": allowed})
    if not is_body_allowed_for_status_code(error.status_code):
        return Response(status_code=error.status_code, headers=error.headers)
    detail: object = error.detail  # FastAPI allows any JSON, and RFC 9457 only a string
    members = {} if isinstance(detail, str) else {"data": jsonable_encoder(detail)}
    return problem(error.status_code, str(detail), headers=error.headers, **members)


def _has_route(request: Request, method: str) -> bool:
    """Whether a route has this path and method. The methods of a path may belong to several routes."""
    scope = {name: request.scope[name] for name in ("type", "path", "root_path", "headers")} | {"method": method}
    return any(route.matches(scope)[0] is Match.FULL for route in request.app.routes)


async def _handle_unavailable(request: Request, error: Exception) -> JSONResponse:
    if systemic(error):
        return _systemic_response(request, error)
    get_logger().warning("unavailable", error=repr(error))
    return _unavailable(request)


async def unexpected_error_response(request: Request, error: Exception) -> JSONResponse:
    """Respond to an unexpected error: 503 if the database is unavailable or the environment is broken, else 500."""
    if systemic(error):
        return _systemic_response(request, error)
    if lock_timed_out(error):
        return _unavailable(request, "a row or table is locked by another transaction")
    if transient(error):
        return _unavailable(request)
    get_logger().error("a request failed", exc_info=error)
    outcome = UNKNOWN if MAY_HAVE_COMMITTED in request.scope else "nothing was changed"
    return problem(500, f"the service has an internal error; {outcome}")


def _systemic_response(request: Request, error: Exception) -> JSONResponse:
    request.scope.setdefault("state", {})[SYSTEMIC_ERROR] = error
    return _unavailable(request)


def _unavailable(request: Request, cause: str = "the service is unavailable at the moment") -> JSONResponse:
    if MAY_HAVE_COMMITTED in request.scope:  # without `Retry-After`, on which some clients retry by themselves
        return problem(503, f"{cause}; {UNKNOWN}")
    return problem(503, f"{cause}; try again", headers=LATER)
