"""The context of an idempotency key: the inputs besides path, query and body that may name an organization.

A response is not replayed in another context. Nor does the command run again, because the request may still be a retry.
"""

import json
import re

from fastapi.dependencies.models import Dependant
from fastapi.dependencies.utils import _get_flat_fields_from_params, get_dependant
from pydantic_core import to_jsonable_python
from starlette.requests import Request

from chassis.http.authentication import Caller
from chassis.http.callers import sees_claims
from chassis.http.dependencies import authentication_of, walk
from chassis.http.idempotency import short_hash

# The claims that differ when an issuer renews a token, and the scopes, which a replay checks anew. The second line has
# the claims of particular issuers.
PER_TOKEN = re.compile(
    "exp|iat|nbf|jti|auth_time|sid|nonce|at_hash|c_hash|acr|amr|scope|scp"
    "|session_state|uti|aio|rh|origin_jti|event_id|fva"
)
# The headers and cookies that may differ between a request and its retry.
PER_ATTEMPT = re.compile(
    "authorization|date|user-agent|trace(parent|state)|baggage|(x-)?(request|correlation)-id|x-forwarded-for|x-real-ip"
    "|content-.*|x-consistency-token|.*(signature|timestamp|nonce|[cx]srf).*"
)


class KeyContext:
    """One route's declared headers and cookies, and for a caller without a tenant, what its authentication reads."""

    def __init__(self, route: Dependant) -> None:
        self._sees_claims = sees_claims(route)
        self._of_route = _declared(route)
        own = authentication_of(route)
        self._of_authentication = _declared(get_dependant(path=route.path or "", call=own)) if own else []

    def hashes(self, request: Request, caller: Caller) -> dict[str, str]:
        """Return a hash of each input, by name."""
        values: dict[str, object] = {}
        for kind, name in self._of_route if caller.tenant else self._of_route + self._of_authentication:
            sent = [value for header, value in request.headers.items() if _header(header) == name]
            values[f"{kind}-{name.lower()}"] = request.cookies.get(name) if kind == "cookie" else sent
        if self._sees_claims and not caller.tenant:
            values["claims"] = {name: value for name, value in caller.claims.items() if not PER_TOKEN.fullmatch(name)}
        return {
            name: short_hash(json.dumps(to_jsonable_python(value, serialize_unknown=True), sort_keys=True))
            for name, value in values.items()
        }


def _declared(dependant: Dependant) -> list[tuple[str, str]]:
    """Return the kind and name of each header and cookie that the dependant or one of its dependencies takes."""
    found = []
    for each in walk(dependant):
        for kind, parameters in (("header", each.header_params), ("cookie", each.cookie_params)):
            for field in _get_flat_fields_from_params(parameters):  # a model stands for its fields
                name = field.validation_alias or field.alias
                found.append((kind, _header(name) if kind == "header" else name))
    return [(kind, name) for kind, name in found if not PER_ATTEMPT.fullmatch(name.lower())]


def _header(name: str) -> str:
    return name.lower().replace("_", "-")
