"""The route class: an HTTP command is one transaction, which is committed before the response is sent.

An endpoint never commits. A request takes these steps:

1. `handle`, in `ServiceRoute.get_route_handler`, authenticates the caller, and applies rate limits and load shedding.
2. `_run_command` gives the command its transaction, and retries both after a transient error.
3. An idempotent command shares its transaction with those that arrive at the same time:
   `commands.py` calls their endpoints, and commits. For any other command, `run_alone` in `attempts.py` does both.

A query takes `run_query` instead of steps 2 and 3. If it fails on the replica, it is retried on the primary. The
response to a command has a consistency token, and a query with this token sees at least the command's changes
(`chassis.data.consistency`). This separation of commands from queries is CQRS, with the same tables for both.
"""

from collections.abc import AsyncGenerator, Callable, Collection
from contextlib import nullcontext, suppress
from functools import partial
from typing import Any

from fastapi import Request
from fastapi.dependencies.models import Dependant
from fastapi.dependencies.utils import get_typed_return_annotation
from fastapi.routing import APIRoute, _effective_route_context_var
from starlette.responses import FileResponse, Response, StreamingResponse

from chassis.data import Cause, Database
from chassis.data.errors import NeedsOwnTransactionError
from chassis.data.ids import uuid7
from chassis.http import metrics
from chassis.http.admission import Admission
from chassis.http.attempts import (
    Attempts,
    Endpoint,
    own_dependencies,
    record_transient,
    run_alone,
    run_command,
    run_query,
    translate_last_error,
)
from chassis.http.bodies import JsonRequest
from chassis.http.callers import authentication_for
from chassis.http.commands import Command, Commands
from chassis.http.decorators import ALONE, ANONYMOUS, KEYED
from chassis.http.dependencies import (
    OUTER_STACK,
    READING,
    REQUEST_STACK,
    WRITING,
    command_id_of,
    depends_on,
    has_yield,
    identity_of,
    is_generator,
    is_query,
    needs_caller,
    reading_of,
    shared_of,
    transaction_of,
)
from chassis.http.idempotency import STREAMED, Key
from chassis.http.parameters import Parameters
from chassis.http.replays import Replays
from chassis.http.spool import Spool
from chassis.http.streams import COMMITTED, Streams


class ServiceRoute(APIRoute):
    """The route class of a service's routers. It adds authentication, a transaction and retries to each endpoint.

    A route is a query if it serves GET or takes only a `Query`, and otherwise a command. A command is one transaction,
    which is committed before the response is sent. After a transient error the whole endpoint runs again, so it must
    change nothing outside the database.

    A request needs a bearer token, unless the route has `authenticated_by()` or `anonymous()`. Raises `TypeError` for
    an endpoint that cannot work, such as a GET that takes `CurrentChanges`.

    ```python
    router = APIRouter(prefix="/bookings", route_class=ServiceRoute)

    @router.get("/count")
    async def count_bookings(query: CurrentQuery) -> int | None:
        return await query.scalar(select(func.count(Booking.id)))
    ```
    """

    def __init__(
        self, path: str, endpoint: Callable[..., Any], *, methods: Collection[str] | None = (), **options: Any
    ):
        named = {method.upper() for method in methods or ["GET"]}
        head = {"HEAD"} if "GET" in named else set()  # RFC 9110, 9.1: a resource with GET also has HEAD
        super().__init__(path, endpoint, methods=named | head, **options)

    def get_route_handler(self) -> Endpoint:
        """Wrap the endpoint in authentication, admission, the transaction and retries."""
        endpoint, included = super().get_route_handler(), self._included()
        dependant: Dependant = included.dependant
        self._check(dependant)
        is_idempotent = getattr(self.endpoint, KEYED, False)
        is_anonymous = getattr(self.endpoint, ANONYMOUS, False)
        authenticate = authentication_for(dependant)
        reads_only = is_query(self.methods, dependant)
        parameters = Parameters(dependant, self.response_model if reads_only else None)
        run = self._runner(endpoint, included, parameters)  # for a command, this is `_run_command`
        # A subclass may read or decode the body of any request, so the body is then always received into memory.
        subclassed = type(self) is not ServiceRoute

        async def handle(received: Request) -> Response:
            spool = Spool(received, None if subclassed else included.max_body_size)
            received.scope[OUTER_STACK].callback(spool.close)
            request = JsonRequest(received.scope, received.receive, spool)
            if not is_anonymous:
                request.state.caller = caller = await authenticate(request)
                await shared_of(request).get(Admission).admit(caller, begins_work=is_idempotent)
            if request.scope["query_string"]:
                request.parameters = parameters.checked(request.query_params)
            if subclassed or request.method != "GET":
                # Receive the whole body now, so that every attempt can read it, and no attempt holds a database
                # connection while the body arrives.
                await spool.fill()
            response = await run(request)
            if isinstance(response, StreamingResponse):
                _prepare_stream(request, response, committed=not reads_only)
            return response

        return handle

    def _runner(self, endpoint: Endpoint, included: Any, parameters: Parameters) -> Attempts:
        """Return the function that runs a request. It is chosen once, when the route is declared."""
        dependant: Dependant = included.dependant
        yields = has_yield(dependant)  # whether a FastAPI dependency uses `yield`, and so must end with each attempt
        if yields:
            endpoint = partial(record_transient, endpoint)
        reads_only = is_query(self.methods, dependant)
        run: Attempts
        if reads_only:
            run = partial(run_query, endpoint, yields=yields)
        else:
            run = self._command_runner(endpoint, dependant, parameters, yields=yields)

        # An ordinary route needs none of these three wrappers. Each takes `run` as its first argument, and calls it.
        if yields:
            run = partial(translate_last_error, run)
        if is_generator(dependant) and not reads_only:
            run = partial(_limit_streams, run)
        replays = Replays(included)
        if getattr(self.endpoint, KEYED, False) and replays.checks:
            run = partial(replays.authorized, run)  # a retry must pass these checks before it gets the stored response
        return run

    def _command_runner(
        self, endpoint: Endpoint, dependant: Dependant, parameters: Parameters, *, yields: bool
    ) -> Attempts:
        """Return `_run_command` with all its arguments but the request."""
        is_idempotent = getattr(self.endpoint, KEYED, False)
        needs_connection = getattr(self.endpoint, ALONE, False) or depends_on(dependant, transaction_of, *READING)
        # Shared commands run in another task, and a dependency with `yield` must end in the task that began it.
        may_share = not (needs_connection or yields)
        return partial(
            _run_command, endpoint, parameters, is_idempotent=is_idempotent, may_share=may_share, yields=yields
        )

    def _included(self) -> Any:
        """Return this route with the prefix and the dependencies that `include_router` adds."""
        included = _effective_route_context_var.get()  # FastAPI sets it while it builds an included route's handler
        return self if included is None or included.original_route is not self else included

    def _check(self, dependant: Dependant) -> None:
        keyed = getattr(self.endpoint, KEYED, False) and self.methods != {"GET", "HEAD"}
        if keyed or depends_on(dependant, *WRITING, command_id_of):
            if "GET" in (self.methods or ()):
                raise TypeError(
                    f"{self.name} serves GET, so it has no transaction, `CommandId` or idempotency key:"
                    " read with `CurrentQuery`, and write in a route without GET"
                )
            if depends_on(dependant, reading_of):
                raise TypeError(
                    f"{self.name} is a command, and `CurrentReading` would not see its changes: use `CurrentQuery`"
                )
        generator = is_generator(dependant)
        ended = WRITING if is_query(self.methods, dependant) else (*WRITING, *READING)
        if generator and any(each.name and each.call in ended for each in dependant.dependencies):
            raise TypeError(
                f"{self.name} is a generator, which runs after its transaction has ended:"
                " write in a plain function that returns a `StreamingResponse`"
            )
        returned = get_typed_return_annotation(self.endpoint)
        if keyed and (generator or returned in (StreamingResponse, FileResponse)):
            raise TypeError(f"{self.name}: {STREAMED}")
        if getattr(self.endpoint, ANONYMOUS, False) and (keyed or needs_caller(dependant)):
            raise TypeError(
                f"{self.name} is `@anonymous`, so it has no caller, which `@idempotent`, `CallerId` and scopes need:"
                " remove `@anonymous`; for API keys or cookies, use `authenticated_by`"
            )


async def _run_command(
    endpoint: Endpoint,
    parameters: Parameters,
    request: JsonRequest,
    *,
    is_idempotent: bool,
    may_share: bool,
    yields: bool,
) -> Response:
    """Run a command in a transaction, and return its response after the commit. Retries after a transient error."""
    shared = shared_of(request)
    request.state.command_id = id_ = uuid7()
    cause = Cause.new(request.state.correlation_id)
    query, caller = parameters.canonical(request), request.scope["state"].get("caller")
    key = await Key.of(request, caller.principal, id_, query, caller.tenant) if is_idempotent else None
    database = shared.get(Database)
    async for attempt in database.retrying(database.systemic_seconds, idempotent=is_idempotent):
        with attempt:
            if attempt.retry_state.attempt_number > 1:
                metrics.TRANSACTION_RETRIES.labels("http").inc()
            if key is not None and may_share:  # the usual way of an idempotent command: see `commands.py`
                command = Command(key, cause, partial(run_command, request, endpoint))
                with suppress(NeedsOwnTransactionError):  # the endpoint has turned out to need a connection
                    return await shared.get(Commands).answer(command)
            slots = shared.get(Admission).slots if is_idempotent else nullcontext()
            async with own_dependencies(request) if yields else nullcontext(), slots:
                return await run_alone(request, endpoint, cause, key)
    raise AssertionError("retrying() returns or raises")


async def _limit_streams(attempts: Attempts, request: JsonRequest) -> Response:
    """Check the stream limit before a streaming command runs, as the command cannot be rejected after its commit."""
    streams: Streams = request.app.state.streams
    if rejection := streams.rejection(identity_of(request)):
        metrics.STREAMS_TOTAL.labels("rejected").inc()
        return rejection
    return await attempts(request)


def _prepare_stream(request: Request, response: StreamingResponse, *, committed: bool) -> None:
    if committed:
        request.scope[COMMITTED] = True
    if isinstance(response.body_iterator, AsyncGenerator):  # Starlette does not close an unfinished generator
        request.scope[REQUEST_STACK].push_async_callback(response.body_iterator.aclose)


# Earlier releases had these names here, and programs may still import them from this module.
from chassis.http.attempts import SERVED_BY_HEADER  # noqa: E402
from chassis.http.decorators import anonymous, idempotent  # noqa: E402
from chassis.http.dependencies import (  # noqa: E402
    Admin,
    AdminId,
    CallerId,
    CommandId,
    CurrentChanges,
    CurrentQuery,
    CurrentReading,
    CurrentTransaction,
    FreshQuery,
    admin_of,
    caller_of,
    needs_service_route,
    provided,
)

__all__ = [
    "ALONE",
    "ANONYMOUS",
    "KEYED",
    "SERVED_BY_HEADER",
    "Admin",
    "AdminId",
    "CallerId",
    "CommandId",
    "CurrentChanges",
    "CurrentQuery",
    "CurrentReading",
    "CurrentTransaction",
    "FreshQuery",
    "ServiceRoute",
    "admin_of",
    "anonymous",
    "caller_of",
    "depends_on",
    "idempotent",
    "is_query",
    "needs_service_route",
    "provided",
    "shared_of",
]
