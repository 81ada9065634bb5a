"""Finds a request's caller: from the bearer token, or from the service's own authentication."""

import json
from collections.abc import Awaitable, Callable
from dataclasses import replace
from typing import Annotated, Any

from fastapi import Depends, Request
from fastapi.dependencies.models import Dependant, _is_async_gen_callable, _is_coroutine_callable
from fastapi.dependencies.utils import get_dependant
from fastapi.routing import get_request_handler
from jwt.utils import base64url_decode
from starlette.responses import Response

from chassis.data.query import NoConnectionError
from chassis.http.attempts import Attempts
from chassis.http.authentication import HEADER, MAX_PRINCIPAL_LENGTH, PRINCIPAL, Authenticator, Caller
from chassis.http.bodies import JsonRequest
from chassis.http.dependencies import (
    WRITING,
    Authentication,
    Scopes,
    authentication_of,
    command_id_of,
    depends_on,
    has_yield,
    needs_caller,
    shared_of,
    walk,
)
from chassis.http.middleware import MAX_BODY_BYTES
from chassis.http.problems import ProblemError

CHALLENGE = {"WWW-Authenticate": 'Bearer realm="quicksand"'}


async def bearer_caller(request: Request) -> Caller:
    """Verify the request's bearer token, and return its `Caller`. This is the default authentication.

    Raises `ProblemError`: 401 for a missing or invalid token, or 503 if the issuer's keys cannot be fetched.
    """
    caller = await _without_claims(request)
    _, payload, _ = caller.token.split(".")  # its signature has been verified
    return replace(caller, claims=json.loads(base64url_decode(payload)))


def _without_claims(request: Request) -> Awaitable[Caller]:
    return shared_of(request).get(Authenticator).caller(request.headers.get(HEADER))


def authenticated_by(authenticate: Callable[..., Any]) -> Any:
    """Return an entry for the `dependencies` of a router or route, which replaces the check of the bearer token.

    `authenticate` is an async FastAPI dependency that returns a `Caller`, or `None` for 401. It can take headers,
    cookies, path parameters, security schemes, the `Request`, `provided()` objects and a `FreshQuery`. To accept bearer
    tokens too, call `bearer_caller()` in it. Different users must have different principals, even in different tenants.

    `authenticate` runs first for each request, also before a stored response is replayed. It runs outside a command's
    transaction, and is retried like a query. Context variables that it sets last until the request ends. If a route has
    several such entries, the innermost applies. Raises `TypeError` for a function that is not async. See
    docs/how-to/tenants.md.
    """
    if not (_is_coroutine_callable(authenticate) or _is_async_gen_callable(authenticate)):
        raise TypeError("`authenticated_by` needs an `async def` function: a thread would lose its context variables")
    return Depends(Authentication(authenticate))


def authentication_for(route: Dependant) -> Callable[[JsonRequest], Awaitable[Caller]]:
    """Return the function that authenticates this route's requests. It parses claims only if the route needs them."""
    if own := authentication_of(route):
        return _as_query(own, route.path or "")
    return bearer_caller if sees_claims(route) else _without_claims


def sees_claims(route: Dependant) -> bool:
    """Whether the route's own code gets a `Caller`."""
    takes_caller = any(each.name and isinstance(each.call, Scopes) for each in walk(route))
    return takes_caller or depends_on(route, bearer_caller) or authentication_of(route) is not None


def _as_query(authenticate: Callable[..., Any], path: str) -> Callable[[JsonRequest], Awaitable[Caller]]:
    """Wrap the dependency to run as a query before the route. Raises `TypeError` if it needs the route's inputs."""

    async def keep(request: Request, caller: Annotated[object, Depends(authenticate)]) -> Response:
        request.state.caller = _checked(caller)
        return Response()

    dependant = get_dependant(path=path, call=keep, scope="function")
    if _needs_route(dependant):
        raise TypeError(
            f"the authentication of {path} runs before the route, so it cannot take the caller, a transaction, body"
            " parameters, the `Response` or background tasks: use those in another dependency"
        )
    endpoint, yields = get_request_handler(dependant), has_yield(dependant)

    async def attempt(request: JsonRequest, *, late: bool) -> None:
        if not late:
            await request.spool.fill()
        await Attempts(request.copy(), endpoint, yields=yields).query(late=late)

    async def run(request: JsonRequest) -> Caller:
        # `authenticate` may check a signature of the body, but must hold no database connection while the body arrives.
        # So a small body is received first. A large upload is not, because unauthenticated clients could fill the disk;
        # instead, `late` makes each database read borrow a connection briefly.
        length = request.headers.get("Content-Length", 0)
        is_upload = "Transfer-Encoding" in request.headers or int(length) > MAX_BODY_BYTES
        try:
            await attempt(request, late=is_upload)
        except NoConnectionError:  # `authenticate` needs a lasting connection, so receive the body first after all
            await attempt(request, late=False)
        del request.state.reading
        caller: Caller = request.state.caller
        return caller

    return run


def _needs_route(dependant: Dependant) -> bool:
    """Whether the dependency takes something that exists only once the route runs."""
    if needs_caller(dependant) or depends_on(dependant, *WRITING, command_id_of):
        return True
    return any(one.body_params or one.response_param_name or one.background_tasks_param_name for one in walk(dependant))


def _checked(caller: object) -> Caller:
    if caller is None:
        raise ProblemError(401, "the credentials are missing or invalid", headers=CHALLENGE)
    if not isinstance(caller, Caller):
        raise TypeError(f"the authentication has returned a {type(caller).__name__}: return a `Caller`, or `None`")
    for name in ("principal",) if caller.tenant is None else ("principal", "tenant"):
        if not isinstance(value := getattr(caller, name), str):
            raise TypeError(f"the caller's {name} has the type {type(value).__name__}: convert it with `str`")
        if not PRINCIPAL.fullmatch(value):
            detail = f"the caller's {name} has control characters, or not 1 to {MAX_PRINCIPAL_LENGTH} characters"
            raise ProblemError(401, detail, headers=CHALLENGE)
    scopes: Any = caller.scopes  # a string must be split, or `in` would find "admin" in "billing:admin"
    return replace(caller, scopes=frozenset(scopes.split() if isinstance(scopes, str) else scopes))
