"""`@idempotent` and `@anonymous`. They only mark an endpoint; `ServiceRoute` acts on the marks."""

from collections.abc import Callable
from typing import Any, overload

from chassis.http.idempotency import MEANING

KEYED = "__keyed__"
ANONYMOUS = "__anonymous__"


@overload
def idempotent[EndpointT: Callable[..., Any]](endpoint: EndpointT) -> EndpointT: ...
@overload
def idempotent[EndpointT: Callable[..., Any]](
    *, meaning: Callable[[str], str] | None = None
) -> Callable[[EndpointT], EndpointT]: ...
def idempotent[EndpointT: Callable[..., Any]](
    endpoint: EndpointT | None = None, *, meaning: Callable[[str], str] | None = None
) -> Any:
    """Decorate a command so that it requires the header `Idempotency-Key`, and takes effect once for each key.

    Put this decorator below the router's decorator. A retry gets the stored response. The same key with another path,
    body or declared query parameter gets 422. `meaning` is a function that normalizes each string of the JSON body for
    that comparison. Keys are scoped to the caller, the caller's tenant and the route.

    A retry is authenticated again, and the route's dependencies may deny it with 401, 403 or 404. What they write is
    rolled back, and the endpoint does not run. docs/reference/http-api.md has the rules.

    Concurrent commands share a commit, unless they take a `CurrentTransaction` or a query, lock a row, or have a
    dependency with `yield`.
    """

    def mark(endpoint: EndpointT) -> EndpointT:
        setattr(endpoint, KEYED, True)
        setattr(endpoint, MEANING, meaning)
        return endpoint

    return mark if endpoint is None else mark(endpoint)


def anonymous[EndpointT: Callable[..., Any]](endpoint: EndpointT) -> EndpointT:
    """Decorate an endpoint that needs no bearer token. Put it below the router's decorator.

    The endpoint has no caller, so it cannot use `idempotent()`, `CallerId` or scopes. `Http` accepts a route of a plain
    `APIRouter`, or a mount, only with this mark: `router.mount("/static", anonymous(StaticFiles(directory="static")))`.
    """
    setattr(endpoint, ANONYMOUS, True)
    return endpoint
