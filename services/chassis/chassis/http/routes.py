"""The HTTP boundary: a command is one transaction, which is committed before the response is sent.

After a transient error the whole command is repeated. A query that fails on the replica is repeated on the primary. The
response to a command has a consistency token; a query with this token sees at least the command's changes
(`consistency`). Separating commands from queries is CQRS; both use the same tables.

The route class owns the transaction, with an exit stack for each attempt. FastAPI's dependencies with `yield` would
commit too late: after the response, so that a failed commit answers 200, or outside the route, where it cannot be
repeated.
"""

from collections.abc import AsyncGenerator, AsyncIterator, Callable, Collection, Coroutine
from contextlib import AsyncExitStack, asynccontextmanager, nullcontext, suppress
from functools import partial
from typing import Annotated, Any, TypeVar, overload
from uuid import UUID

from fastapi import Depends, Request
from fastapi.dependencies.models import Dependant, _is_async_gen_callable, _is_gen_callable
from fastapi.dependencies.utils import get_typed_return_annotation
from fastapi.routing import APIRoute, _effective_route_context_var
from starlette.responses import FileResponse, Response, StreamingResponse

from chassis.compat.names import deprecated
from chassis.data import Cause, Changes, Database, Query, Transaction, consistency
from chassis.data.database import transient
from chassis.data.errors import NeedsOwnTransactionError
from chassis.data.ids import uuid7
from chassis.data.reading import Opener, Reading, Reads
from chassis.http import authentication, metrics
from chassis.http.admission import Admission
from chassis.http.authentication import Authenticator, Caller
from chassis.http.bodies import JsonRequest
from chassis.http.commands import Command, Commands
from chassis.http.idempotency import MEANING, STREAMED, Key, once
from chassis.http.parameters import Parameters
from chassis.http.streams import COMMITTED, Streams
from chassis.runtime import Shared

KEYED = "__keyed__"
ALONE = "__alone__"
ANONYMOUS = "__anonymous__"
SERVED_BY_HEADER = "X-Served-By"
# Where FastAPI keeps the exit stacks of dependencies with `yield`, by their scope.
FUNCTION_STACK, REQUEST_STACK = "fastapi_function_astack", "fastapi_inner_astack"
# In the scope: an attempt's transient error, and what a dependency with `yield` has raised in its place.
TRANSIENT, TRANSLATED = "quicksand.transient", "quicksand.translated"
SWALLOWED = "a dependency with `yield` has caught the endpoint's error, so there is no response: raise it again"

Endpoint = Callable[[Request], Coroutine[Any, Any, Response]]
Attempts = Callable[[JsonRequest], Coroutine[Any, Any, Response]]
T = TypeVar("T")
EndpointT = TypeVar("EndpointT", bound=Callable[..., Any])


class ServiceRoute(APIRoute):
    """A route: a query if it has GET or takes a `Query`, else a command. It needs a token, unless it is `@anonymous`.

    Raises `TypeError` for an endpoint that could only fail.
    """

    def __init__(
        self, path: str, endpoint: Callable[..., Any], *, methods: Collection[str] | None = (), **options: Any
    ):
        named = {method.upper() for method in methods or ["GET"]}
        head = {"HEAD"} if "GET" in named else set()  # RFC 9110, 9.1: a resource with GET also has HEAD
        super().__init__(path, endpoint, methods=named | head, **options)

    def get_route_handler(self) -> Endpoint:
        """Wrap the endpoint in authentication, admission, the transaction and retries."""
        endpoint, dependant = super().get_route_handler(), self._included_dependant()
        self._check(dependant)
        keyed = getattr(self.endpoint, KEYED, False)
        yields = _yields(dependant)
        endpoint = partial(_record_transient, endpoint) if yields else endpoint
        # A shared command runs in another task, and a dependency with `yield` must end in the task that began it.
        shares = keyed and not (getattr(self.endpoint, ALONE, False) or yields or depends_on(dependant, _transaction))
        anonymous_ = getattr(self.endpoint, ANONYMOUS, False)
        reads_only = is_query(self.methods, dependant)
        parameters = Parameters(dependant, self.response_model if reads_only else None)

        async def command(request: JsonRequest) -> Response:
            shared = shared_of(request)
            request.state.command_id = id_ = uuid7()
            cause = Cause.new(request.state.correlation_id)
            asked = parameters.canonical(request)
            key = await Key.of(request, request.state.caller.principal, id_, asked) if keyed else None
            database = shared.get(Database)
            async for attempt in database.retrying(database.systemic_seconds):
                with attempt:
                    if attempt.retry_state.attempt_number > 1:
                        metrics.TRANSACTION_RETRIES.labels("http").inc()
                    if key is not None and shares:
                        run = partial(_run, request, endpoint)
                        with suppress(NeedsOwnTransactionError):
                            return await shared.get(Commands).answer(Command(key, cause, run))
                    places = shared.get(Admission).places if keyed else nullcontext()
                    async with _dependencies(request) if yields else nullcontext(), places:
                        return await _alone(request, endpoint, cause, key)
            raise AssertionError("retrying() returns or raises")

        attempts: Attempts = partial(_read, endpoint, yields=yields) if reads_only else command
        attempts = partial(_translate_last_error, attempts) if yields else attempts
        attempts = partial(_limit_streams, attempts) if _is_generator(dependant) and not reads_only else attempts
        subclassed = type(self) is not ServiceRoute  # it may read or decode any body, before or after this handler

        async def admitted(received: Request) -> Response:
            request = JsonRequest(received.scope, received.receive)
            if not anonymous_:
                shared = shared_of(request)
                caller = await shared.get(Authenticator).caller(request.headers.get(authentication.HEADER))
                request.state.caller = caller
                await shared.get(Admission).admit(caller, begins_work=keyed)
            if request.scope["query_string"]:
                request.keep(parameters.checked(request.query_params))
            if subclassed or request.method != "GET":
                # Every attempt needs it, and none should hold a connection while it arrives.
                request.set_body(await received.body())
            response = await attempts(request)
            if isinstance(response, StreamingResponse):
                _prepare_stream(request, response, committed=not reads_only)
            return response

        return admitted

    def _included_dependant(self) -> Dependant:
        """The endpoint with all its dependencies, also those that `include_router` adds."""
        included = _effective_route_context_var.get()
        if included is None or included.original_route is not self:
            return self.dependant
        dependant: Dependant = included.dependant
        return dependant

    def _check(self, dependant: Dependant) -> None:
        keyed = getattr(self.endpoint, KEYED, False) and self.methods != {"GET", "HEAD"}
        if keyed or depends_on(dependant, *WRITING, _command_id):
            if "GET" in (self.methods or ()):
                raise TypeError(
                    f"{self.name} serves GET, so it has no transaction, `CommandId` or idempotency key:"
                    " read with `CurrentQuery`, and write in a route without GET"
                )
            if depends_on(dependant, *READING):
                raise TypeError(
                    f"{self.name} is a command, and a query would not see its changes: read with `CurrentTransaction`"
                )
        generator = _is_generator(dependant)
        if generator and any(each.name and each.call in WRITING for each in dependant.dependencies):
            raise TypeError(
                f"{self.name} is a generator, which runs after its transaction has ended:"
                " write in a plain function that returns a `StreamingResponse`"
            )
        returned = get_typed_return_annotation(self.endpoint)
        if keyed and (generator or returned in (StreamingResponse, FileResponse)):
            raise TypeError(f"{self.name}: {STREAMED}")
        if getattr(self.endpoint, ANONYMOUS, False) and (keyed or depends_on(dependant, caller_of, admin_of)):
            raise TypeError(
                f"{self.name} is `@anonymous`, so it has no caller, which `@idempotent`, `CallerId` and `Admin` need:"
                " remove `@anonymous`, or the other"
            )


@overload
def idempotent(endpoint: EndpointT) -> EndpointT: ...
@overload
def idempotent(
    *, alone: bool = False, meaning: Callable[[str], str] | None = None
) -> Callable[[EndpointT], EndpointT]: ...
def idempotent(
    endpoint: EndpointT | None = None, *, alone: bool = False, meaning: Callable[[str], str] | None = None
) -> Any:
    """Mark a command that requires an `Idempotency-Key`. Repeated requests get the first response.

    Commands that arrive together share a transaction (`chassis.http.commands`), unless they take a
    `CurrentTransaction`, lock a row, or have a dependency with `yield`. Requests whose texts have the same `meaning`
    are the same request.
    """

    def mark(endpoint: EndpointT) -> EndpointT:
        setattr(endpoint, KEYED, True)
        setattr(endpoint, ALONE, alone)
        setattr(endpoint, MEANING, meaning)
        return endpoint

    if alone:
        deprecated("`alone=True`", "`CurrentTransaction`, which no other command shares")
    return mark if endpoint is None else mark(endpoint)


def anonymous(endpoint: EndpointT) -> EndpointT:
    """Mark an endpoint that needs no token. It cannot be `@idempotent`, because keys belong to a caller."""
    setattr(endpoint, ANONYMOUS, True)
    return endpoint


def shared_of(request: Request) -> Shared:
    shared: Shared = request.app.state.shared
    return shared


def provided(kind: type[T]) -> Any:
    """A FastAPI dependency: the service's object of this type, such as its settings or a client."""

    async def find(request: Request) -> T:
        return shared_of(request).get(kind)

    return Depends(find)


@asynccontextmanager
async def _dependencies(request: Request) -> AsyncIterator[None]:
    """An attempt's dependencies with `yield` end with its error, before a retry; after a success, with the request."""
    outer: AsyncExitStack = request.scope[REQUEST_STACK]
    stack = request.scope[REQUEST_STACK] = AsyncExitStack()
    try:
        yield
    except BaseException as error:  # noqa: BLE001  every branch raises
        original = request.scope.pop(TRANSIENT, error)
        try:
            await stack.__aexit__(type(error), error, error.__traceback__)
            raise
        except Exception as raised:
            if transient(raised) or not transient(original):
                raise
            request.scope[TRANSLATED] = original, raised
        raise original from original.__cause__
    else:
        outer.push_async_exit(stack)
    finally:
        request.scope[REQUEST_STACK] = outer


async def _record_transient(endpoint: Endpoint, request: Request) -> Response:
    """Keep a transient error for `_dependencies`, because those of the scope `function` may replace it first."""
    try:
        return await endpoint(request)
    except Exception as error:
        if transient(error):
            request.scope[TRANSIENT] = error
        raise


async def _translate_last_error(attempts: Attempts, request: JsonRequest) -> Response:
    """A dependency's translation of a transient error applies only when no retry is left."""
    try:
        return await attempts(request)
    except Exception as error:
        original, translated = request.scope.pop(TRANSLATED, (None, None))
        if error is original:
            raise translated from error
        raise


async def _limit_streams(attempts: Attempts, request: JsonRequest) -> Response:
    """Reject a command that is known to stream before it runs. Afterwards it is too late."""
    streams: Streams = request.app.state.streams
    if rejection := streams.rejection(_principal(request)):
        metrics.STREAMS_TOTAL.labels("rejected").inc()
        return rejection
    return await attempts(request)


def _principal(request: Request) -> str | None:
    return getattr(request.scope["state"].get("caller"), "principal", None)


def _prepare_stream(request: Request, response: StreamingResponse, *, committed: bool) -> None:
    if committed:
        request.scope[COMMITTED] = True
    if isinstance(response.body_iterator, AsyncGenerator):  # Starlette leaves an unfinished one to the collector
        request.scope[REQUEST_STACK].push_async_callback(response.body_iterator.aclose)


async def _run(request: JsonRequest, endpoint: Endpoint, changes: Changes) -> Response:
    request.rewind()
    async with AsyncExitStack() as stack:
        request.scope[FUNCTION_STACK] = stack
        request.state.changes = changes
        return await endpoint(request)
    raise RuntimeError(SWALLOWED)


async def _alone(request: JsonRequest, endpoint: Endpoint, cause: Cause, key: Key | None) -> Response:
    database = shared_of(request).get(Database)
    async with database.command(cause) as transaction:
        run = partial(_run, request, endpoint, transaction)
        response = await (run() if key is None else once(transaction, key, run))
    response.headers[consistency.HEADER] = database.token(transaction)
    return response


async def _read(endpoint: Endpoint, request: JsonRequest, *, yields: bool) -> Response:
    reads = shared_of(request).get(Reads)
    need = consistency.needed(request.headers.get(consistency.HEADER), reads.database.cluster.identifier)
    return await reads.run(need, partial(_answer, request, endpoint, yields=yields))


async def _answer(request: JsonRequest, endpoint: Endpoint, reading: Reading, *, yields: bool) -> Response:
    request.rewind()
    request.scope[REQUEST_STACK].callback(reading.close)
    async with _dependencies(request) if yields else nullcontext(), AsyncExitStack() as stack:
        request.scope[FUNCTION_STACK] = stack
        request.state.reading = reading
        reading.caller = _principal(request)
        response = await endpoint(request)
        reading.end_attempt()
        if reading.served_by is not None:
            response.headers[SERVED_BY_HEADER] = reading.served_by
        return response
    raise RuntimeError(SWALLOWED)


def _of_request(name: str) -> Callable[[Request], Any]:
    """A FastAPI dependency: what the route has put into the request's state."""

    async def find(request: Request) -> Any:
        return getattr(request.state, name)

    return find


def _query_of(opener: Opener) -> Callable[[Request], Any]:
    """A FastAPI dependency: a query that `_answer` releases. One with `yield` costs a query a tenth more CPU."""

    async def find(request: Request) -> Query:
        stack: AsyncExitStack = request.scope[FUNCTION_STACK]
        reading: Reading = request.state.reading
        query = await stack.enter_async_context(opener(reading))
        reading.extend(query, opener)
        return query

    return find


async def caller_of(request: Request) -> str:
    """The caller's id: the subject of the token."""
    caller: Caller = request.state.caller
    return caller.principal


async def admin_of(request: Request) -> str:
    """The caller's id, if the token has the scope `admin`. Raises `ProblemError` (403)."""
    caller: Caller = request.state.caller
    caller.require(authentication.ADMIN)
    return caller.principal


_changes, _transaction, _command_id = _of_request("changes"), _of_request("changes"), _of_request("command_id")
_reading, _query, _fresh_query = _of_request("reading"), _query_of(Reading.session), _query_of(Reading.fresh)
WRITING = (_changes, _transaction)
READING = (_reading, _query, _fresh_query)


def depends_on(dependant: Dependant, *dependencies: Callable[..., Any]) -> bool:
    """Whether a route has one of these dependencies, directly or through another one."""
    return dependant.call in dependencies or any(depends_on(each, *dependencies) for each in dependant.dependencies)


def is_query(methods: Collection[str] | None, dependant: Dependant) -> bool:
    """Whether a route only reads: a GET, or for example a search by POST."""
    return "GET" in (methods or ()) or depends_on(dependant, *READING)


def needs_service_route(dependant: Dependant) -> bool:
    """Whether an endpoint uses what only a `ServiceRoute` provides."""
    return hasattr(dependant.call, KEYED) or depends_on(dependant, *WRITING, *READING, _command_id, caller_of, admin_of)


def _is_generator(dependant: Dependant) -> bool:
    return _is_gen_callable(dependant.call) or _is_async_gen_callable(dependant.call)


def _yields(dependant: Dependant) -> bool:
    return _is_generator(dependant) or any(map(_yields, dependant.dependencies))


CurrentReading = Annotated[Reading, Depends(_reading)]  # the current attempt of a query
CurrentChanges = Annotated[Changes, Depends(_changes)]  # of a command; it may share its transaction with others
CurrentTransaction = Annotated[Transaction, Depends(_transaction)]  # of a command that runs SQL; it shares it with none
# The replica may serve it, once it has replayed the position of the request's consistency token.
CurrentQuery = Annotated[Query, Depends(_query)]
FreshQuery = Annotated[Query, Depends(_fresh_query)]  # on the primary, for data that must be current
CommandId = Annotated[UUID, Depends(_command_id)]  # for what the command creates; the same in every attempt
CallerId = Annotated[str, Depends(caller_of)]  # who is asking: the subject of the bearer token
Admin = Depends(admin_of)  # for a router's `dependencies`: all its routes need the scope `admin`
AdminId = Annotated[str, Admin]  # who is asking, for a route that needs the scope `admin`
