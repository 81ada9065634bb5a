"""Authorizes a retry before the stored response is replayed, because the caller may have lost a permission.

The route's *checks* are the `dependencies=[..]` of the route and its routers, and each dependency of the endpoint's
parameters that can tell callers apart: it takes the caller, the request, a header, a cookie or the database. The checks
run before the stored response is sent, in a transaction that is rolled back. After a check's 401, 403 or 404, the
response is withheld. Any other 4xx, such as for a quota that the first request has used up, is ignored, because that
status would make a committed command look failed.

Such a dependency is *ambiguous* if it may act on the outside instead: it takes a `provided()` client, or nothing to
decide by, such as the database. Running it again and skipping it are both unsafe, so its route replays nothing.
"""

from contextlib import AsyncExitStack, suppress
from inspect import isawaitable
from typing import Any

from fastapi.dependencies.models import Dependant
from fastapi.dependencies.utils import solve_dependencies
from fastapi.params import Form
from fastapi.security.base import SecurityBase
from pydantic import BaseModel

from chassis.data import Cause, Database
from chassis.data.database import transient
from chassis.http.attempts import SWALLOWED
from chassis.http.bodies import JsonRequest, UnreadableError
from chassis.http.callers import bearer_caller
from chassis.http.dependencies import (
    FUNCTION_STACK,
    READING,
    REQUEST_STACK,
    WRITING,
    Authentication,
    Scopes,
    SharedObject,
    depends_on,
    needs_caller,
    scopes_of,
    shared_of,
    walk,
)
from chassis.http.optional_keys import NOT_REPLAYED
from chassis.http.peers import Peer
from chassis.http.problems import LATER, ProblemError, shortened
from chassis.telemetry import get_logger

DENIED = (401, 403)
UNDECIDED = "the request was processed before, but this retry could not be authorized"
NOT_FOUND = "a request with this key was processed before, but its subject is gone or no longer yours"


class UndecidedError(ProblemError):
    """A check has neither passed nor denied."""


class _RollbackError(Exception):
    """Ends the checks' transaction without a commit."""


class Replays:
    """The checks of one route. `route` is an `APIRoute`, or FastAPI's wrapper for a route of an included router."""

    def __init__(self, route: Any) -> None:
        self._route = route
        dependencies = [each for each in route.dependant.dependencies if not isinstance(each.call, Authentication)]
        listed = [each for each in dependencies if each.name is None]
        known = [each.call for one in listed for each in walk(one)]
        named = [each for one in dependencies for each in walk(one) if each.name is not None and _is_check(each)]
        # Inner checks are listed too, because an ignored 4xx skips the rest of the outer one.
        self._checks = listed + named
        self.ambiguous = [each for each in dependencies if each.call not in known and _is_ambiguous(each)]

    async def authorize(self, request: JsonRequest) -> None:
        """Raises a check's 401 or 403, or `ProblemError`: 404, or 409 or 503 if the checks give no decision."""
        if self.ambiguous:
            raise UndecidedError(409, NOT_REPLAYED)
        database, checks = shared_of(request).get(Database), list(self._checks)
        while checks:
            started: list[Dependant] = []
            try:
                await database.retrying(database.systemic_seconds)(self._attempt, request, checks, started)
            except Exception as error:
                status = 503 if transient(error) or not started else await _status(request, error)
                if status in DENIED or isinstance(error, UndecidedError):
                    raise
                if status == 404:  # "not yours", or the command itself has deleted the row
                    raise ProblemError(404, NOT_FOUND) from error
                if status >= 500:
                    get_logger().error("a replay could not be authorized", exc_info=error)
                    raise UndecidedError(503, f"{UNDECIDED}; try again with the same key", headers=LATER) from error
                # Ignore this 4xx, but a later check may still deny. Rerun all other checks, because the error has ended
                # their transaction.
                checks.remove(started[-1])
            else:
                return

    async def _attempt(self, request: JsonRequest, checks: list[Dependant], started: list[Dependant]) -> None:
        request = await request.attempt()
        outer, passed = request.scope[REQUEST_STACK], False
        command = shared_of(request).get(Database).command(Cause.new(request.state.correlation_id))
        try:
            async with AsyncExitStack() as request.scope[REQUEST_STACK]:
                with suppress(_RollbackError):
                    async with command as transaction, transaction.atomic(may_roll_back=True):
                        request.state.changes = transaction
                        async with AsyncExitStack() as request.scope[FUNCTION_STACK]:
                            await self._run(request, checks, started)
                            passed = True
                        raise _RollbackError
        finally:
            request.scope[REQUEST_STACK] = outer
        if not passed:
            raise RuntimeError(SWALLOWED)

    async def _run(self, request: JsonRequest, checks: list[Dependant], started: list[Dependant]) -> None:
        body, cache = await self._body(request), dict[Any, Any]()
        for check in checks:
            started.append(check)
            solved = await solve_dependencies(
                request=request,
                dependant=Dependant(dependencies=[check]),
                dependency_cache=cache,
                async_exit_stack=request.scope[REQUEST_STACK],
                embed_body_fields=self._route._embed_body_fields,  # noqa: SLF001  FastAPI has no public name for it
                **body,
            )
            if solved.errors:  # FastAPI has skipped the check; reject, or omitting a header would evade the check
                location = solved.errors[0]["loc"]
                name = shortened(".".join(map(str, location)))
                # The input equals the first request's, so the client is not at fault.
                if location[0] not in ("header", "cookie"):
                    raise UndecidedError(503, f"{UNDECIDED}: {name} is no longer valid")
                raise ProblemError(403, f"{name} is missing or invalid: a retry needs it to be authorized")

    async def _body(self, request: JsonRequest) -> dict[str, Any]:
        """The argument `body` of `solve_dependencies`, if a check takes the body and the request has one."""
        if not any(each.body_params for check in self._checks for each in walk(check)):
            return {}
        if isinstance(self._route.body_field.field_info, Form):
            return {"body": await request.scope[REQUEST_STACK].enter_async_context(request.form())}
        if self._route.body_field.field_info.annotation is not bytes:
            with suppress(ValueError, UnreadableError):
                return {"body": await request.json()}
        return {"body": content} if (content := await request.body()) else {}


def _is_check(dependency: Dependant) -> bool:
    """Whether this dependency may deny a caller. Of the chassis' own dependencies, only the scopes do."""
    if scopes_of(dependency) or dependency.own_oauth_scopes:
        return True
    if not _is_services(dependency):
        return False
    reads_request = any(
        each.request_param_name or each.http_connection_param_name or each.header_params or each.cookie_params
        for each in filter(_is_services, walk(dependency))
    )
    return reads_request or needs_caller(dependency) or depends_on(dependency, bearer_caller, *READING, *WRITING)


def _is_services(dependency: Dependant) -> bool:
    return not str(getattr(dependency.call, "__module__", "")).startswith("chassis.")


def _is_ambiguous(dependency: Dependant) -> bool:
    """Whether a check takes a client, or has neither the token's content, the database nor a `Peer` to decide by."""
    if not _is_check(dependency) or dependency.own_oauth_scopes or isinstance(dependency.call, SecurityBase):
        return False
    kinds = [each.call.kind for each in walk(dependency) if isinstance(each.call, SharedObject)]
    if not all(isinstance(kind, type) and issubclass(kind, BaseModel | Peer) for kind in kinds):  # settings are models
        return True
    takes_token = any(scopes_of(each) or isinstance(each.call, Scopes) for each in walk(dependency))
    takes_peer = any(issubclass(kind, Peer) for kind in kinds)
    return not (takes_token or takes_peer or depends_on(dependency, bearer_caller, *READING, *WRITING))


async def _status(request: JsonRequest, error: Exception) -> int:
    """Return the status with which the application's exception handlers would respond to this error."""
    handlers = request.app.exception_handlers
    with suppress(Exception):  # there is no handler, or the handler raises
        response = next(handlers[kind] for kind in type(error).__mro__ if kind in handlers)(request, error)
        return int((await response if isawaitable(response) else response).status_code)
    return 500
