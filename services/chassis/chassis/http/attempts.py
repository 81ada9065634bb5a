"""Calls a route's endpoint through FastAPI, once for each attempt, and closes its dependencies that use `yield`.

The route class owns the transaction, and uses a new exit stack for each attempt. The transaction is not a FastAPI
dependency with `yield`, because that would commit too late: either after the response, so that a failed commit returns
200, or outside the route, where the transaction cannot be retried.
"""

from collections.abc import AsyncIterator, Callable, Coroutine
from contextlib import AbstractAsyncContextManager, AsyncExitStack, asynccontextmanager, nullcontext
from typing import Any

from fastapi import Request
from starlette.responses import Response

from chassis.data import Changes, consistency
from chassis.data.database import transient
from chassis.data.reading import Reading, Reads
from chassis.http.bodies import JsonRequest
from chassis.http.dependencies import FUNCTION_STACK, REQUEST_STACK, identity_of, shared_of

SERVED_BY_HEADER = "X-Served-By"
SWALLOWED = "a dependency with `yield` has caught the endpoint's error, so there is no response: raise it again"

Endpoint = Callable[[Request], Coroutine[Any, Any, Response]]


class Attempts:
    """One request's calls of its endpoint. `yields` says whether a dependency uses `yield`.

    Such a dependency ends with each attempt. It may turn a transient error into its own, which must not prevent a
    retry. So its error is kept, and raised only after the last attempt: see `translation_of`.
    """

    def __init__(self, request: JsonRequest, endpoint: Endpoint, *, yields: bool) -> None:
        self.request = request
        self._endpoint = endpoint
        self._yields = yields
        self._transient: Exception | None = None
        self._translated: tuple[BaseException | None, Exception | None] = None, None

    async def command(self, changes: Changes) -> Response:
        """Call the endpoint with these changes. A retry calls this again, and gets a fresh copy of the request."""
        request = await self.request.attempt()
        request.state.changes = changes  # the parameters `CurrentChanges` and `CurrentTransaction` read it from there
        return await self._call(request)

    async def query(self, *, late: bool = False) -> Response:
        """Run a query endpoint, with retries. With `late`, its queries hold a connection only during each read."""
        reads = shared_of(self.request).get(Reads)
        need = consistency.needed(self.request.headers.get(consistency.HEADER), reads.database.cluster.identifier)

        async def attempt(reading: Reading) -> Response:
            if late:
                reading.end_attempt()
            request = await self.request.attempt()
            request.scope[REQUEST_STACK].callback(reading.close)
            request.state.reading = reading
            reading.caller = identity_of(request)
            async with self.dependencies():
                return await self._call(request, reading)

        return await reads.run(need, attempt)

    async def _call(self, request: JsonRequest, reading: Reading | None = None) -> Response:
        async with AsyncExitStack() as stack:
            request.scope[FUNCTION_STACK] = stack
            try:
                response = await self._endpoint(request)
            except Exception as error:
                if transient(error):  # record it before a dependency with `scope="function"` can replace it
                    self._transient = error
                raise
            if reading:
                reading.end_attempt()
                if reading.served_by is not None:
                    response.headers[SERVED_BY_HEADER] = reading.served_by
            return response
        raise RuntimeError(SWALLOWED)

    def dependencies(self) -> AbstractAsyncContextManager[None]:
        """Wrap one attempt. After an error its dependencies end before the retry, and otherwise with the request."""
        return self._own_stack() if self._yields else nullcontext()

    @asynccontextmanager
    async def _own_stack(self) -> AsyncIterator[None]:
        scope, self._transient = self.request.scope, None
        outer: AsyncExitStack = scope[REQUEST_STACK]
        stack = scope[REQUEST_STACK] = AsyncExitStack()
        try:
            yield
        except BaseException as error:  # noqa: BLE001  every branch raises
            original = self._transient or error
            try:
                await stack.__aexit__(type(error), error, error.__traceback__)
                raise
            except Exception as raised:
                # If a dependency has replaced a transient error, raise the original, so that the attempt is retried.
                if transient(raised) or not transient(original):
                    raise
                self._translated = original, raised
            raise original from original.__cause__
        else:
            outer.push_async_exit(stack)
        finally:
            scope[REQUEST_STACK] = outer

    def translation_of(self, error: Exception) -> Exception | None:
        """Return the error that a dependency has raised in place of this error of the last attempt, if any."""
        original, translated = self._translated
        return translated if error is original else None
