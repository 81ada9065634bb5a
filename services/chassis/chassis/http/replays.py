"""Authorizes a retry before the stored response is replayed, because the caller may have lost a permission.

The route's *checks* are its required scopes, and the `dependencies=[..]` of the route and its routers. The checks run
before the stored response is sent, in a transaction that is rolled back. A check's 401 or 403 replaces the response.
Any other 4xx, such as for a quota that the first request has used up, is ignored, because that status would make a
committed command look failed.
"""

from contextlib import AsyncExitStack, suppress
from inspect import isawaitable
from typing import Any

from fastapi.dependencies.models import Dependant
from fastapi.dependencies.utils import solve_dependencies
from fastapi.params import Form
from starlette.responses import Response

from chassis.data import Cause, Database
from chassis.data.database import transient
from chassis.http.attempts import SWALLOWED, Attempts
from chassis.http.bodies import JsonRequest, UnreadableError
from chassis.http.dependencies import FUNCTION_STACK, REQUEST_STACK, Authentication, scopes_of, shared_of, walk
from chassis.http.idempotency import REPLAYED, KeyReusedError
from chassis.http.problems import LATER, ProblemError, shortened
from chassis.telemetry import get_logger

DENIED = (401, 403)
UNDECIDED = "the request was processed before, but this retry could not be authorized"


class _UndecidedError(ProblemError):
    """A check has neither passed nor denied."""


class _RollbackError(Exception):
    """Ends the checks' transaction without a commit."""


class Replays:
    """The checks of one route. `route` is an `APIRoute`, or FastAPI's wrapper for a route of an included router."""

    def __init__(self, route: Any) -> None:
        self._route = route
        listed = [each for each in route.dependant.dependencies if each.name is None]
        scoped = [each for each in walk(route.dependant) if scopes_of(each) or each.own_oauth_scopes]
        checks = listed + [each for each in scoped if each.name is not None]
        self.checks: list[Dependant] = [each for each in checks if not isinstance(each.call, Authentication)]

    async def authorized(self, attempts: Attempts, request: JsonRequest) -> Response:
        """Run the command, and return its response. If the idempotency key is not new, the checks must pass, too."""
        try:
            response = await attempts(request)
        except KeyReusedError:
            with suppress(_UndecidedError):
                await self._authorize(request)
            raise
        if REPLAYED in response.headers:
            await self._authorize(request)
        return response

    async def _authorize(self, request: JsonRequest) -> None:
        """Raises a check's 401 or 403, or `ProblemError` (503) if a check has failed without a decision."""
        database, checks = shared_of(request).get(Database), list(self.checks)
        while checks:
            started: list[Dependant] = []
            try:
                await database.retrying(database.systemic_seconds)(self._attempt, request, checks, started)
            except Exception as error:
                status = 503 if transient(error) or not started else await _status(request, error)
                if status in DENIED or isinstance(error, _UndecidedError):
                    raise
                if status >= 500:
                    get_logger().error("a replay could not be authorized", exc_info=error)
                    raise _UndecidedError(503, f"{UNDECIDED}; try again with the same key", headers=LATER) from error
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
                    raise _UndecidedError(503, f"{UNDECIDED}: {name} is no longer valid")
                raise ProblemError(403, f"{name} is missing or invalid: a retry needs it to be authorized")

    async def _body(self, request: JsonRequest) -> dict[str, Any]:
        """The argument `body` of `solve_dependencies`, if a check takes the body and the request has one."""
        if not any(each.body_params for check in self.checks for each in walk(check)):
            return {}
        if isinstance(self._route.body_field.field_info, Form):
            return {"body": await request.scope[REQUEST_STACK].enter_async_context(request.form())}
        if self._route.body_field.field_info.annotation is not bytes:
            with suppress(ValueError, UnreadableError):
                return {"body": await request.json()}
        return {"body": content} if (content := await request.body()) else {}


async def _status(request: JsonRequest, error: Exception) -> int:
    """Return the status with which the application's exception handlers would respond to this error."""
    handlers = request.app.exception_handlers
    with suppress(Exception):  # there is no handler, or the handler raises
        response = next(handlers[kind] for kind in type(error).__mro__ if kind in handlers)(request, error)
        return int((await response if isawaitable(response) else response).status_code)
    return 500
