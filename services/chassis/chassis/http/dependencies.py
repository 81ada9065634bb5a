"""What an endpoint can take as a parameter, and which of these dependencies a route has."""

from collections.abc import Callable, Collection
from contextlib import AsyncExitStack
from typing import Annotated, Any, TypeVar
from uuid import UUID

from fastapi import Depends, Request
from fastapi.dependencies.models import Dependant, _is_async_gen_callable, _is_gen_callable

from chassis.data import Changes, Query, Transaction
from chassis.data.reading import Opener, Reading
from chassis.http import authentication
from chassis.http.authentication import Caller
from chassis.http.decorators import KEYED
from chassis.runtime import Shared

# Where FastAPI keeps the exit stacks of dependencies with `yield`, by their scope.
FUNCTION_STACK, REQUEST_STACK = "fastapi_function_astack", "fastapi_inner_astack"

T = TypeVar("T")


def shared_of(request: Request) -> Shared:
    shared: Shared = request.app.state.shared
    return shared


def provided(kind: type[T]) -> Any:
    """Return a FastAPI dependency for the service's object of this type, such as its settings or a client.

    Declare the parameter as `settings: Annotated[Settings, provided(Settings)]`. If `Shared` has no such object, the
    request fails with 500.
    """

    async def find(request: Request) -> T:
        return shared_of(request).get(kind)

    return Depends(find)


def principal_of(request: Request) -> str | None:
    return getattr(request.scope["state"].get("caller"), "principal", None)


def _of_request(name: str) -> Callable[[Request], Any]:
    """A FastAPI dependency: what the route has put into the request's state."""

    async def find(request: Request) -> Any:
        return getattr(request.state, name)

    return find


def _query_of(opener: Opener) -> Callable[[Request], Any]:
    """A FastAPI dependency: a query that its attempt releases. One with `yield` costs a query a tenth more CPU."""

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


_changes, transaction_of, command_id_of = _of_request("changes"), _of_request("changes"), _of_request("command_id")
_reading, _query, _fresh_query = _of_request("reading"), _query_of(Reading.session), _query_of(Reading.fresh)
WRITING = (_changes, transaction_of)
READING = (_reading, _query, _fresh_query)


def depends_on(dependant: Dependant, *dependencies: Callable[..., Any]) -> bool:
    """Whether a route has one of these dependencies, directly or through another one."""
    return dependant.call in dependencies or any(depends_on(each, *dependencies) for each in dependant.dependencies)


def is_query(methods: Collection[str] | None, dependant: Dependant) -> bool:
    """Whether a route only reads: a GET, or for example a search by POST."""
    return "GET" in (methods or ()) or depends_on(dependant, *READING)


def needs_service_route(dependant: Dependant) -> bool:
    """Whether an endpoint uses what only a `ServiceRoute` provides."""
    return hasattr(dependant.call, KEYED) or depends_on(
        dependant, *WRITING, *READING, command_id_of, caller_of, admin_of
    )


def is_generator(dependant: Dependant) -> bool:
    return _is_gen_callable(dependant.call) or _is_async_gen_callable(dependant.call)


def has_yield(dependant: Dependant) -> bool:
    return is_generator(dependant) or any(map(has_yield, dependant.dependencies))


CurrentReading = Annotated[Reading, Depends(_reading)]
"""A parameter type: the consistency requirement of a query, to pass to `CacheReader.read`."""
CurrentChanges = Annotated[Changes, Depends(_changes)]
"""A parameter type: the `Changes` of a command, which may share its commit with other commands."""
CurrentTransaction = Annotated[Transaction, Depends(transaction_of)]
"""A parameter type: the `Transaction` of a command that runs SQL or locks rows. No other command shares it."""
CurrentQuery = Annotated[Query, Depends(_query)]
"""A parameter type: a `Query` that the replica may serve, once it has replayed the request's consistency token."""
FreshQuery = Annotated[Query, Depends(_fresh_query)]
"""A parameter type: a `Query` on the primary, for data that must be current."""
CommandId = Annotated[UUID, Depends(command_id_of)]
"""A parameter type: a new UUIDv7 for the row that a command creates. It stays the same if the chassis retries."""
CallerId = Annotated[str, Depends(caller_of)]
"""A parameter type: the caller's id, which is the subject of the bearer token."""
Admin = Depends(admin_of)
"""An entry for a router's `dependencies`: its routes respond with 403 unless the token has the scope `admin`."""
AdminId = Annotated[str, Admin]
"""A parameter type: like `CallerId`, but the response is 403 unless the token has the scope `admin`."""
