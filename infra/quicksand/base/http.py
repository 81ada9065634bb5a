"""A blocking HTTP client for a stack's components. It uses no proxy, and follows no redirect.

It is not urllib3, whose import would slow `quicksand status` down.
"""

import base64
import ssl
from collections.abc import Mapping
from contextlib import closing
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from typing import NamedTuple
from urllib.parse import urlsplit


class NotHttpError(OSError):
    """The URL is malformed, or the server's response is not valid HTTP."""


class Response(NamedTuple):
    status: int
    reason: str
    body: bytes

    @property
    def ok(self) -> bool:
        return 200 <= self.status < 300

    @property
    def text(self) -> str:
        return self.body.decode(errors="replace")


def request(
    method: str,
    url: str,
    *,
    timeout_seconds: float,
    body: bytes | None = None,
    headers: Mapping[str, str] | None = None,
    tls: ssl.SSLContext | None = None,
) -> Response:
    """Send a request. An error status is returned; a missing or partial response raises `OSError`."""
    try:
        scheme, host, path, query, _ = urlsplit(url)
        if scheme == "https":
            connection: HTTPConnection = HTTPSConnection(host, timeout=timeout_seconds, context=tls)
        elif scheme == "http":
            connection = HTTPConnection(host, timeout=timeout_seconds)
        else:
            raise NotHttpError(f"{url} does not begin with http:// or https://")
        with closing(connection):
            connection.request(method, f"{path}?{query}" if query else path, body, dict(headers or {}))
            response = connection.getresponse()
            return Response(response.status, response.reason, response.read())
    except OSError:  # some are also among the errors below, such as `RemoteDisconnected` and a rejected certificate
        raise
    except (ValueError, HTTPException) as error:
        raise NotHttpError(repr(error)) from None


def basic(user: str, password: str) -> dict[str, str]:
    """Return the header for HTTP Basic authentication."""
    return {"Authorization": "Basic " + base64.b64encode(f"{user}:{password}".encode()).decode()}
