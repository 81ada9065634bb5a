"""HTTP caching of public responses (RFC 9111, RFC 9110 section 13)."""

import hashlib

from starlette.requests import Request
from starlette.responses import Response

from chassis.data.consistency import HEADER
from chassis.http.problems import JSON


def cacheable(request: Request, body: bytes, seconds: int) -> Response:
    """Return the JSON `body` with an ETag, for shared caches to keep for `seconds` if the route is `@anonymous`.

    The response is 304 if `If-None-Match` matches. It is marked private if the request has a caller, or a consistency
    token (the client wants to read its own write), because shared caches ignore both.
    """
    etag = f'"{hashlib.blake2b(body, digest_size=12).hexdigest()}"'
    own = HEADER in request.headers or hasattr(request.state, "caller")
    headers = {"ETag": etag, "Cache-Control": "private, no-cache" if own else f"public, max-age={seconds}"}
    known = request.headers.get("If-None-Match", "").split(",")
    if any(each.strip().removeprefix("W/") in ("*", etag) for each in known):  # weak comparison, as the RFC demands
        return Response(status_code=304, headers=headers)
    return Response(body, media_type=JSON, headers=headers)
