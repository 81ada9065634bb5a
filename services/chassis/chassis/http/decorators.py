"""`@idempotent` and `@anonymous`. They only mark an endpoint; `ServiceRoute` acts on the marks."""

from collections.abc import Callable
from typing import Any, TypeVar, overload

from chassis.compat.names import deprecated
from chassis.http.idempotency import MEANING

KEYED = "__keyed__"
ALONE = "__alone__"
ANONYMOUS = "__anonymous__"

EndpointT = TypeVar("EndpointT", bound=Callable[..., Any])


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
