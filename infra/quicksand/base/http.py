"""A blocking HTTP client for a stack's components. It ignores proxies configured in the environment.

It is not urllib3, whose import would slow `quicksand status` down.
"""

import base64
import ssl
import urllib.error
import urllib.request
from collections.abc import Mapping
from functools import lru_cache
from http.client import HTTPException
from typing import NamedTuple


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
    """Send a request and follow redirects.

    An error status is returned; a missing or partial response raises `OSError`.
    """
    try:
        prepared = urllib.request.Request(url, body, dict(headers or {}), method=method)  # noqa: S310  a stack URL
        try:
            response = _opener(tls).open(prepared, timeout=timeout_seconds)
        except urllib.error.HTTPError as error:
            response = error
        with response:
            return Response(response.status, response.reason, response.read())
    except urllib.error.URLError as error:
        raise (error.reason if isinstance(error.reason, OSError) else NotHttpError(error.reason)) from None
    except ConnectionError:  # pass these on: `RemoteDisconnected` is also an `HTTPException`, and would match below
        raise
    except (ValueError, HTTPException) as error:
        raise NotHttpError(repr(error)) from None


def basic(user: str, password: str) -> dict[str, str]:
    """Return the header for HTTP Basic authentication."""
    return {"Authorization": "Basic " + base64.b64encode(f"{user}:{password}".encode()).decode()}


@lru_cache(maxsize=2)
def _opener(tls: ssl.SSLContext | None) -> urllib.request.OpenerDirector:
    """Return an opener. It is cached, because building one may load the system's certificates."""
    return urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=tls))
