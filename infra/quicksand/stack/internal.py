"""Requests to the internal port of a service's instance."""

from quicksand.base import http
from quicksand.base.errors import StackError

TIMEOUT_SECONDS = 5.0


def post(address: str, path: str, token: str, body: str) -> str:
    """POST to `address` (`host:port`), and return the body. Raises `StackError` unless the status is 200."""
    url, headers = f"http://{address}{path}", {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
    try:
        response = http.request("POST", url, body=body.encode(), headers=headers, timeout_seconds=TIMEOUT_SECONDS)
    except OSError as error:
        raise StackError(f"{address}{path} does not respond ({error})") from None
    if response.status != 200:
        raise StackError(f"{address}{path} responded {response.status}: {response.text}")
    return response.text
