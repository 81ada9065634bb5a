"""The FastAPI dependencies that endpoints take as parameters, and functions that inspect a route's dependencies."""

from collections.abc import Callable, Collection, Iterator
from contextlib import AsyncExitStack
from dataclasses import dataclass
from typing import Annotated, Any
from uuid import UUID

from fastapi import Depends, Request
from fastapi.dependencies.models import Dependant, _is_async_gen_callable, _is_gen_callable

from chassis.data import Changes, Query, Transaction
from chassis.data.reading import Opener, Reading
from chassis.http import authentication
from chassis.http.authentication import Caller
from chassis.http.command_query import CommandQuery
from chassis.http.decorators import KEYED
from chassis.http.read_only import reject_writes
from chassis.runtime import Shared

# The ASGI scope's keys for FastAPI's exit stacks, which close the dependencies that use `yield`.
FUNCTION_STACK, REQUEST_STACK = "fastapi_function_astack", "fastapi_inner_astack"
OUTER_STACK = "fastapi_middleware_astack"  # this stack closes last, after the exception handlers
REJECTS_WRITES = "quicksand.rejects_writes"  # set in the scope of a query that is not a GET


def shared_of(request: Request) -> Shared:
    shared: Shared = request.app.state.shared
    return shared


@dataclass(eq=False)
class SharedObject:
    """The dependency that `provided()` returns."""

    kind: type

    async def __call__(self, request: Request) -> object:
        return shared_of(request).get(self.kind)


def provided[T](kind: type[T]) -> Any:
    """Return a FastAPI dependency for the service's object of this type, such as its settings or a client.

    Declare the parameter as `settings: Annotated[Settings, provided(Settings)]`. If the service's registry of objects
    (`Shared`) has no such object, the request fails with 500.
    """
    return Depends(SharedObject(kind))


def identity_of(request: Request) -> str | None:
    return getattr(request.scope["state"].get("caller"), "identity", None)


def _of_request(name: str) -> Callable[[Request], Any]:
    """Return a FastAPI dependency that reads this attribute of the request's state, which the route has set."""

    async def find(request: Request) -> Any:
        return getattr(request.state, name)

    return find


def _query_of(opener: Opener) -> Callable[[Request], Any]:
    """Return a FastAPI dependency that opens a query on the attempt's exit stack. `yield` would cost 10 % more CPU."""

    async def find(request: Request) -> Query:
        if (transaction := request.scope["state"].get("changes")) is not None:
            return CommandQuery(transaction)
        stack: AsyncExitStack = request.scope[FUNCTION_STACK]
        reading: Reading = request.state.reading
        query = await stack.enter_async_context(opener(reading))
        reading.extend(query, opener)
        if request.scope.get(REJECTS_WRITES):
            reject_writes(query, stack)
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


@dataclass(frozen=True)
class Scopes:
    """A FastAPI dependency: the caller, who must have all these scopes."""

    names: tuple[str, ...] = ()

    async def __call__(self, request: Request) -> Caller:
        caller: Caller = request.state.caller
        for name in self.names:
            caller.require(name)
        return caller


def require_scopes(*scopes: str) -> Any:
    """Return a FastAPI dependency that responds with 403 unless the caller has all these scopes.

    List it in the `dependencies` of a router or route, or declare `caller: Annotated[Caller, require_scopes("read")]`.
    Raises `ValueError` without a scope.
    """
    if not scopes or not all(isinstance(each, str) and each for each in scopes):
        raise ValueError('`require_scopes` takes one or more names, as in require_scopes("read", "write")')
    return Depends(Scopes(scopes))


@dataclass(eq=False)
class Authentication:
    """Records a route's authentication function. It is a dependency so that routes inherit it from their routers."""

    authenticate: Callable[..., Any]

    async def __call__(self) -> None:
        """Do nothing: `ServiceRoute` has already authenticated the request."""


_changes, transaction_of, command_id_of = _of_request("changes"), _of_request("changes"), _of_request("command_id")
reading_of, _query, _fresh_query = _of_request("reading"), _query_of(Reading.session), _query_of(Reading.fresh)
WRITING = (_changes, transaction_of)
READING = (reading_of, _query, _fresh_query)


def walk(dependant: Dependant) -> Iterator[Dependant]:
    """Yield the dependant and all its direct and indirect dependencies, beginning with those of outer routers."""
    yield dependant
    for each in dependant.dependencies:
        yield from walk(each)


def authentication_of(dependant: Dependant) -> Callable[..., Any] | None:
    """Return the function of a route's innermost `authenticated_by`."""
    found = [each.call.authenticate for each in walk(dependant) if isinstance(each.call, Authentication)]
    return found[-1] if found else None


def scopes_of(dependency: Dependant) -> tuple[str, ...]:
    """The scopes that this dependency itself requires."""
    if dependency.call is admin_of:
        return (authentication.ADMIN,)
    return dependency.call.names if isinstance(dependency.call, Scopes) else ()


def needs_caller(dependant: Dependant) -> bool:
    return any(each.call in (caller_of, admin_of) or isinstance(each.call, Scopes) for each in walk(dependant))


def needs_transaction(dependant: Dependant) -> bool:
    return hasattr(dependant.call, KEYED) or depends_on(dependant, *WRITING, command_id_of)


def depends_on(dependant: Dependant, *dependencies: Callable[..., Any]) -> bool:
    """Whether a route has one of these dependencies, directly or through another one."""
    return any(each.call in dependencies for each in walk(dependant))


def is_query(methods: Collection[str] | None, dependant: Dependant) -> bool:
    """Whether a route only reads: a GET, or for example a search by POST."""
    return "GET" in (methods or ()) or (depends_on(dependant, *READING) and not needs_transaction(dependant))


def needs_service_route(dependant: Dependant) -> bool:
    """Whether an endpoint uses what only a `ServiceRoute` provides."""
    uses_database = needs_transaction(dependant) or depends_on(dependant, *READING)
    return uses_database or needs_caller(dependant) or authentication_of(dependant) is not None


def is_generator(dependant: Dependant) -> bool:
    return _is_gen_callable(dependant.call) or _is_async_gen_callable(dependant.call)


def has_yield(dependant: Dependant) -> bool:
    return is_generator(dependant) or any(map(has_yield, dependant.dependencies))


CurrentReading = Annotated[Reading, Depends(reading_of)]
"""A parameter type: how fresh the request's data must be. Pass it to `CacheReader.read` to read through the cache."""
CurrentChanges = Annotated[Changes, Depends(_changes)]
"""A parameter type: the `Changes` of a command, which may share its commit with other commands."""
CurrentTransaction = Annotated[Transaction, Depends(transaction_of)]
"""A parameter type: the `Transaction` of a command that runs SQL or locks rows. No other command shares it."""
CurrentQuery = Annotated[Query, Depends(_query)]
"""A parameter type: a `Query` that the replica may serve, once the replica has the client's earlier writes.

In a command, this query and `FreshQuery` read in the command's transaction, and changes to the loaded rows are
committed. A POST that takes only a query is no command: if it changes a row, it fails with 500.
"""
FreshQuery = Annotated[Query, Depends(_fresh_query)]
"""A parameter type: a `Query` on the primary, for data that must be current."""
CommandId = Annotated[UUID, Depends(command_id_of)]
"""A parameter type: a new UUIDv7 for the row that a command creates. It stays the same if the chassis retries."""
CurrentCaller = Annotated[Caller, Depends(Scopes())]
"""A parameter type: the `Caller`, with its scopes, verified claims and tenant."""
CallerId = Annotated[str, Depends(caller_of)]
"""A parameter type: the caller's id, which is the bearer token's subject or the `principal` of a `Caller`."""
Admin = Depends(admin_of)
"""An entry for a router's `dependencies`: its routes respond with 403 unless the token has the scope `admin`."""
AdminId = Annotated[str, Admin]
"""A parameter type: like `CallerId`, but the response is 403 unless the token has the scope `admin`."""
