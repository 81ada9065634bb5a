"""The route class: an HTTP command is one transaction, which is committed before the response is sent.

`Handler.handle` authenticates the caller, and applies rate limits and load shedding. A command then passes `_command`,
which reads its idempotency key, and `_transact`, which retries. `run_alone` is the transaction itself: it begins, calls
the endpoint, and commits. As an optimization, `@idempotent` commands that need no connection of their own share that
transaction instead (`commands.py`).

`_transact` retries a command after a transient error, but never one that may have committed without an idempotency key.

If a query fails on the replica, it is retried on the primary. The response to a command has a consistency token, and a
query with this token sees at least the command's changes (`chassis.data.consistency`). This separation of commands from
queries is CQRS, with the same tables for both.
"""

from collections.abc import AsyncGenerator, Callable, Collection
from contextlib import nullcontext, suppress
from dataclasses import replace
from http import HTTPStatus
from typing import Any

from fastapi import Request
from fastapi.dependencies.models import Dependant
from fastapi.dependencies.utils import get_typed_return_annotation
from fastapi.routing import APIRoute, _effective_route_context_var
from sqlalchemy.exc import DBAPIError
from starlette.responses import FileResponse, Response, StreamingResponse

from chassis.data import Cause, Database, Transaction, consistency
from chassis.data.database import transient, unavailable
from chassis.data.errors import NeedsOwnTransactionError
from chassis.data.ids import uuid7
from chassis.http import metrics
from chassis.http.admission import Admission
from chassis.http.attempts import Attempts, Endpoint
from chassis.http.authentication import Caller
from chassis.http.bodies import JsonRequest
from chassis.http.callers import authentication_for
from chassis.http.commands import Command, Commands
from chassis.http.decorators import ANONYMOUS, KEYED
from chassis.http.dependencies import (
    OUTER_STACK,
    READING,
    REJECTS_WRITES,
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
from chassis.http.idempotency import HEADER as KEY_HEADER
from chassis.http.idempotency import REPLAYED, STREAMED, Key, KeyReusedError, once
from chassis.http.key_context import KeyContext
from chassis.http.optional_keys import OptionalKey
from chassis.http.parameters import Parameters
from chassis.http.problems import MAY_HAVE_COMMITTED
from chassis.http.replays import Replays, UndecidedError
from chassis.http.spool import Spool
from chassis.http.streams import COMMITTED, Streams

ABORTED = "the route has caught a statement's error, which undoes all its changes: run it in `session.begin_nested()`"


class ServiceRoute(APIRoute):
    """The route class of a service's routers. It adds authentication, a transaction and retries to each endpoint.

    A route is a query if it serves GET or takes only a `Query`, and otherwise a command. A command is one transaction,
    which is committed before the response is sent. After a transient error the whole endpoint runs again, so it must
    change nothing outside the database. A command that may have committed is not run again, and gets 503.

    An authenticated command takes effect once for each `Idempotency-Key` that a client sends. `idempotent()` makes the
    key required.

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
        included = self._included()
        self._check(included.dependant)
        return Handler(self, included, super().get_route_handler()).handle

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


class Handler:
    """Serves the requests of one route. `included` is the route with what its outer routers add."""

    def __init__(self, route: ServiceRoute, included: Any, endpoint: Endpoint) -> None:
        dependant: Dependant = included.dependant
        self._is_idempotent = getattr(route.endpoint, KEYED, False)
        self._is_anonymous = getattr(route.endpoint, ANONYMOUS, False)
        self._is_query = is_query(route.methods, dependant)
        self._is_generator = is_generator(dependant)
        self._yields = has_yield(dependant)  # whether a dependency uses `yield`, and so must end with each attempt
        self._endpoint = endpoint
        self._authenticate = authentication_for(dependant)
        self._parameters = Parameters(dependant, route.response_model if self._is_query else None)
        self._context = KeyContext(dependant)
        self._replays = Replays(included)
        # A subclass may read or decode the body of any request, so the body is then always received into memory.
        self._is_subclassed = type(route) is not ServiceRoute
        self._max_body_bytes = None if self._is_subclassed else included.max_body_size
        needs_connection = depends_on(dependant, transaction_of, *READING)
        # Shared commands run in another task, and a dependency with `yield` must end in the task that began it.
        self._may_share = self._is_idempotent and not (needs_connection or self._yields)

    async def handle(self, received: Request) -> Response:
        request = await self._admit(received)
        attempts = Attempts(request, self._endpoint, yields=self._yields)
        database = shared_of(request).get(Database)
        commits = database.commit_count
        try:
            if self._is_query:
                request.scope[REJECTS_WRITES] = request.method not in ("GET", "HEAD")
                response = await attempts.query()
            else:
                response = await self._command(attempts, database)
        except Exception as error:
            if database.commit_count != commits and not self._is_idempotent:
                request.scope[MAY_HAVE_COMMITTED] = True
            if translated := attempts.translation_of(error):
                raise translated from error
            raise
        if isinstance(response, StreamingResponse):
            _prepare_stream(request, response, committed=not self._is_query)
        return response

    async def _admit(self, received: Request) -> JsonRequest:
        """Authenticate the caller, apply the limits, and receive the request."""
        spool = Spool(received, self._max_body_bytes)
        received.scope[OUTER_STACK].callback(spool.close)
        request = JsonRequest(received.scope, received.receive, spool)
        if not self._is_anonymous:
            request.state.caller = caller = await self._authenticate(request)
            await shared_of(request).get(Admission).admit(caller, begins_work=self._is_idempotent)
        if request.scope["query_string"]:
            request.parameters = self._parameters.checked(request.query_params)
        if self._is_subclassed or request.method != "GET":
            # Receive the whole body now, so that every attempt can read it, and no attempt holds a database connection
            # while the body arrives.
            await spool.fill()
        return request

    async def _command(self, attempts: Attempts, database: Database) -> Response:
        """Run a command once for its idempotency key, if it has one. A retry must pass the route's checks again."""
        request = attempts.request
        # Check the limit of streams first, as a command cannot be rejected after its commit.
        streams: Streams = request.app.state.streams
        if self._is_generator and (rejection := streams.rejection(identity_of(request))):
            metrics.STREAMS_TOTAL.labels("rejected").inc()
            return rejection
        request.state.command_id = uuid7()
        if not self._is_idempotent and (self._is_anonymous or not request.headers.get(KEY_HEADER)):
            return await self._transact(attempts, database, None)
        key = await self._key(request)
        try:
            if self._is_idempotent:
                response = await self._transact(attempts, database, key)
            else:
                response = await self._with_optional_key(attempts, database, OptionalKey.hashing(key))
        except KeyReusedError:
            with suppress(UndecidedError):
                await self._replays.authorize(request)
            raise
        if REPLAYED in response.headers:
            await self._replays.authorize(request)
        return response

    async def _key(self, request: JsonRequest) -> Key:
        caller: Caller = request.state.caller
        query = self._parameters.canonical(request)
        key = await Key.of(request, caller.principal, request.state.command_id, query, caller.tenant)
        context = self._context.hashes(request, caller)
        return replace(key, context=context) if context else key

    async def _with_optional_key(self, attempts: Attempts, database: Database, key: OptionalKey) -> Response:
        """Run a command that does not require a key, unless the key that the client has sent is stored."""
        if stored := await key.replay(database):
            return stored
        commits = database.commit_count
        try:
            return await self._transact(attempts, database, key)
        except Exception as error:
            # A concurrent duplicate may have committed first, and so have caused this error.
            if not unavailable(error) and database.commit_count == commits and (stored := await key.replay(database)):
                return stored
            raise

    async def _transact(self, attempts: Attempts, database: Database, key: Key | None) -> Response:
        """Run a command in a transaction, and return its response after the commit. Retries after a transient error."""
        shared, cause = shared_of(attempts.request), Cause.new(attempts.request.state.correlation_id)
        async for attempt in database.retrying(database.systemic_seconds, idempotent=self._is_idempotent):
            with attempt:
                if attempt.retry_state.attempt_number > 1:
                    metrics.TRANSACTION_RETRIES.labels("http").inc()
                if key is not None and self._may_share:
                    with suppress(NeedsOwnTransactionError):  # the endpoint has turned out to need a connection
                        return await shared.get(Commands).answer(Command(key, cause, attempts.command))
                slots = shared.get(Admission).slots if self._is_idempotent else nullcontext()
                async with attempts.dependencies(), slots:
                    return await run_alone(attempts, database, cause, key)
        raise AssertionError("retrying() returns or raises")


async def run_alone(attempts: Attempts, database: Database, cause: Cause, key: Key | None) -> Response:
    """Run a command in a transaction that no other command shares."""
    async with database.command(cause) as transaction:  # commits at the end of the block
        if key is None:
            response = await attempts.command(transaction)
        elif isinstance(key, OptionalKey):
            response = await key.run(transaction, attempts.command)
        else:
            response = await once(transaction, key, attempts.command)
        if response.status_code < HTTPStatus.BAD_REQUEST:
            await _require_intact(transaction)
    response.headers[consistency.HEADER] = database.token(transaction)
    return response


async def _require_intact(transaction: Transaction) -> None:
    """Raise if the endpoint has caught a statement's error, after which Postgres treats COMMIT as a rollback."""
    try:
        await transaction.access.raise_if_aborted()
    except DBAPIError as error:
        if transient(error):
            raise
        raise RuntimeError(ABORTED) from error


def _prepare_stream(request: Request, response: StreamingResponse, *, committed: bool) -> None:
    if committed:
        request.scope[COMMITTED] = True
    if isinstance(response.body_iterator, AsyncGenerator):  # Starlette does not close an unfinished generator
        request.scope[REQUEST_STACK].push_async_callback(response.body_iterator.aclose)
