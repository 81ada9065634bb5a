"""Runs one attempt of a command or a query, and closes the attempt's FastAPI dependencies that use `yield`.

The route class owns the transaction, and uses a new exit stack for each attempt. The transaction is not a FastAPI
dependency with `yield`, because that would commit too late: either after the response, so that a failed commit returns
200, or outside the route, where the transaction cannot be retried.
"""

from collections.abc import AsyncIterator, Callable, Coroutine
from contextlib import AsyncExitStack, asynccontextmanager, nullcontext
from functools import partial
from http import HTTPStatus
from typing import Any

from fastapi import Request
from sqlalchemy.exc import DBAPIError
from starlette.responses import Response

from chassis.data import Cause, Changes, Database, Transaction, consistency
from chassis.data.database import transient
from chassis.data.reading import Reading, Reads
from chassis.http.bodies import JsonRequest
from chassis.http.dependencies import FUNCTION_STACK, REQUEST_STACK, identity_of, shared_of
from chassis.http.idempotency import Key, once
from chassis.http.optional_keys import OptionalKey

SERVED_BY_HEADER = "X-Served-By"
# The ASGI scope's keys for an attempt's transient error, and for the error that a dependency has raised instead.
TRANSIENT, TRANSLATED = "quicksand.transient", "quicksand.translated"
SWALLOWED = "a dependency with `yield` has caught the endpoint's error, so there is no response: raise it again"
ABORTED = "the route has caught a statement's error, which undoes all its changes: run it in `session.begin_nested()`"

Endpoint = Callable[[Request], Coroutine[Any, Any, Response]]


@asynccontextmanager
async def own_dependencies(request: Request) -> AsyncIterator[None]:
    """Give an attempt its own exit stack. After an error it closes before the retry, and otherwise with the request."""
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
            # If a dependency has replaced a transient error, raise the original, so that the attempt is retried.
            if transient(raised) or not transient(original):
                raise
            request.scope[TRANSLATED] = original, raised
        raise original from original.__cause__
    else:
        outer.push_async_exit(stack)
    finally:
        request.scope[REQUEST_STACK] = outer


async def record_transient(endpoint: Endpoint, request: Request) -> Response:
    """Call the endpoint, and record a transient error before a dependency with `scope="function"` can replace it."""
    try:
        return await endpoint(request)
    except Exception as error:
        if transient(error):
            request.scope[TRANSIENT] = error
        raise


def translation_of(request: Request, error: Exception) -> Exception | None:
    """Return the error that a dependency has raised in place of this error of the last attempt, if any."""
    original, translated = request.scope.pop(TRANSLATED, (None, None))
    return translated if error is original else None


async def run_command(request: JsonRequest, endpoint: Endpoint, changes: Changes) -> Response:
    """Call the route once, with these changes. A retry calls this again, and gets a fresh copy of the request."""
    request = await request.attempt()
    async with AsyncExitStack() as stack:
        request.scope[FUNCTION_STACK] = stack
        request.state.changes = changes  # the parameters `CurrentChanges` and `CurrentTransaction` read it from there
        return await endpoint(request)
    raise RuntimeError(SWALLOWED)


async def run_alone(request: JsonRequest, endpoint: Endpoint, cause: Cause, key: Key | None) -> Response:
    """Run a command in a transaction that no other command shares."""
    database = shared_of(request).get(Database)
    async with database.command(cause) as transaction:
        run = partial(run_command, request, endpoint, transaction)
        if key is None:
            response = await run()
        elif isinstance(key, OptionalKey):
            response = await key.run(transaction, run)
        else:
            response = await once(transaction, key, run)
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


async def run_query(endpoint: Endpoint, request: JsonRequest, *, yields: bool, late: bool = False) -> Response:
    """Run a query endpoint. With `late`, its queries hold a connection only during each read."""
    reads = shared_of(request).get(Reads)
    need = consistency.needed(request.headers.get(consistency.HEADER), reads.database.cluster.identifier)
    return await reads.run(need, partial(_attempt, request, endpoint, yields=yields, late=late))


async def _attempt(request: JsonRequest, endpoint: Endpoint, reading: Reading, *, yields: bool, late: bool) -> Response:
    if late:
        reading.end_attempt()
    request = await request.attempt()
    request.scope[REQUEST_STACK].callback(reading.close)
    async with own_dependencies(request) if yields else nullcontext(), AsyncExitStack() as stack:
        request.scope[FUNCTION_STACK] = stack
        request.state.reading = reading
        reading.caller = identity_of(request)
        response = await endpoint(request)
        reading.end_attempt()
        if reading.served_by is not None:
            response.headers[SERVED_BY_HEADER] = reading.served_by
        return response
    raise RuntimeError(SWALLOWED)
