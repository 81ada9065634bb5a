"""The HTTP API, on FastAPI: commands run in a transaction, queries may read a replica.

Give each router `route_class=ServiceRoute`, and pass the routers to `Http`, the service's HTTP component. An endpoint
declares what it needs by its parameters' types, such as `CallerId`, `CurrentQuery` and `CurrentChanges`. For the
clients' view, see docs/reference/http-api.md.
"""

from chassis.http.authentication import Caller
from chassis.http.caching import cacheable
from chassis.http.callers import authenticated_by, bearer_caller
from chassis.http.decorators import anonymous, idempotent
from chassis.http.dependencies import (
    Admin,
    AdminId,
    CallerId,
    CommandId,
    CurrentCaller,
    CurrentChanges,
    CurrentQuery,
    CurrentReading,
    CurrentTransaction,
    FreshQuery,
    provided,
    require_scopes,
)
from chassis.http.part import Http
from chassis.http.peers import Peer
from chassis.http.problems import ProblemError
from chassis.http.routes import ServiceRoute

__all__ = [
    "Admin",
    "AdminId",
    "Caller",
    "CallerId",
    "CommandId",
    "CurrentCaller",
    "CurrentChanges",
    "CurrentQuery",
    "CurrentReading",
    "CurrentTransaction",
    "FreshQuery",
    "Http",
    "Peer",
    "ProblemError",
    "ServiceRoute",
    "anonymous",
    "authenticated_by",
    "bearer_caller",
    "cacheable",
    "idempotent",
    "provided",
    "require_scopes",
]
