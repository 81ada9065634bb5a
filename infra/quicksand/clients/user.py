"""A user of the services, for demos and end-to-end tests. Any response but a success is an error."""

from collections.abc import Mapping
from typing import Any
from uuid import uuid4

from quicksand.base.errors import StackError
from quicksand.base.tokens import with_headers
from quicksand.clients.client import KEY, UNANSWERED, Answer, Client
from quicksand.clients.polling import polls

POLL_SECONDS = 0.02
TIMEOUT_SECONDS = 60


class User:
    """An HTTP client of a running stack. It sends its user's bearer token, and reads its own writes.

    Each method returns the response's JSON, or `None` for any other body. A method raises `StackError` if there is no
    response, or if the status is not 2xx.

    `scope` and `claims` go into the token; the default scope of the user "admin" is `admin`. `headers` are added to
    each request, and the value `None` removes a header, such as `Authorization`. `scope`, `claims` and `headers` are
    attributes, and can be changed later.
    """

    def __init__(
        self,
        client: Client,
        name: str,
        scope: str = "",
        *,
        claims: Mapping[str, object] | None = None,
        headers: Mapping[str, str | None] | None = None,
    ) -> None:
        self.client = client
        self.name = name
        self.scope = scope
        self.claims = dict(claims or {})
        self.headers = dict(headers or {})

    async def get(self, path: str) -> Any:
        """Send a GET request."""
        return await self.request("GET", path)

    async def post(self, path: str, body: object = None) -> Any:
        """Send a POST request with a JSON body and a new idempotency key."""
        return await self.request("POST", path, body)

    async def request(self, method: str, path: str, body: object = None) -> Any:
        """Send a request with any method. Only a POST gets an idempotency key."""
        response = await self._send(method, path, body)
        if not 200 <= response.status < 300:
            raise StackError(f"{method} {path} has failed: {_describe(response)}")
        return response.document

    async def until(self, path: str, /, **fields: object) -> Any:
        """Poll with GET until the JSON object has the values in `fields`, and return the object.

        Raises `StackError` after a minute, or for a status other than 200 and 404.
        """
        async for _ in polls(TIMEOUT_SECONDS, POLL_SECONDS):
            response = await self._send("GET", path)
            found = response.document
            if response.status == 200 and isinstance(found, dict) and fields.items() <= found.items():
                return found
            if response.status not in (200, 404):
                break
        raise StackError(f"GET {path} does not show {fields}, but {_describe(response)}")

    async def _send(self, method: str, path: str, body: object = None) -> Answer:
        bearer = self.client.tokens.header(self.name, self.scope, self.claims)
        key = {KEY: str(uuid4())} if method == "POST" else {}
        # The default `None` stops `client.ask` from adding a token if `self.headers` has removed ours.
        headers = {"Authorization": None, **with_headers(bearer | key, self.headers)}
        try:
            return await self.client.ask(method, path, customer=self.name, body=body, headers=headers)
        except UNANSWERED as error:
            reason = str(error) or type(error).__name__
            raise StackError(f"{method} {path} got no response ({reason}): see quicksand status") from None


def _describe(response: Answer) -> str:
    return f"{response.status} {response.text.strip()[:300]}"
