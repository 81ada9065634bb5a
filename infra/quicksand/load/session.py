"""The API of load scripts: a virtual user's session, which sends, times and records requests."""

import json
import time
from collections.abc import Callable, Mapping
from copy import copy
from dataclasses import dataclass, field
from random import Random
from typing import Any, NamedTuple, Protocol, Self
from urllib.parse import quote
from uuid import NAMESPACE_OID, UUID, uuid5

from quicksand.base.tokens import with_headers
from quicksand.clients.history import TOKEN, Exchange, Status
from quicksand.clients.tokens import Tokens
from quicksand.load.plan import Plan

KEY = "Idempotency-Key"
TIMEOUT_SECONDS = 15.0  # longer than the edge's timeout of 10 s for an instance
FIRST_POLL_SECONDS, LONGEST_BACKOFF_SECONDS, POLLING_SECONDS = 0.25, 2.0, 60.0


class Call(NamedTuple):
    """A request. `name` is its method and route template; `due` is its scheduled time, by `Transport.now`."""

    name: str
    method: str
    path: str
    headers: dict[str, str]
    content: str | None
    due: float
    visit: int  # the number of the virtual user


class Response(NamedTuple):
    """The result of a virtual user's request.

    `status` is 0 if no complete response arrived. `json` is the parsed body, or `None`. `seconds` is the latency.
    """

    status: int
    json: Any
    headers: Mapping[str, str]
    seconds: float  # measured from the request's scheduled time, not from when it was sent

    @property
    def ok(self) -> bool:
        """Whether the status is 2xx."""
        return 200 <= self.status < 300


class Transport(Protocol):
    """Sends a session's requests: Locust's client under load (`dispatcher`), or a blocking connection (`direct`)."""

    tokens: Tokens

    def now(self) -> float: ...
    def sleep(self, seconds: float) -> None: ...
    def send(self, call: Call) -> Response: ...
    def record(self, exchange: Exchange) -> None: ...


@dataclass
class _Visit:
    """The state that the sessions of one visit share."""

    due: float | None  # when the next request is due; `None`: at once
    consistency: dict[str, str] = field(default_factory=dict)
    commands: int = 0
    started: Response | None = None


class Session:
    """One virtual user of a load test. It times each request, and records it in the client history.

    A route is a path template that keyword arguments fill in. Statistics are grouped by route. Each request returns a
    `Response`, and never raises for a failure. Latency counts from when a request was due: at the user's arrival, after
    a `wait`, or at the previous response. Requests carry a bearer token, and the consistency token of the last write.

    The attribute `name` is the bearer token's `sub`, and `number` is the user's number in this run. `random` is seeded
    by `--seed` and that number. `plan.simulators` has the URL of each reachable simulator, by name.

    Set the attributes `scope` and `claims` for the bearer token, and `headers` for all further requests. A header with
    the value `None`, such as `Authorization`, is not sent.

    ```python
    def visit(user: Session) -> None:
        response = user.command("/bookings", {"slot": f"slot-{user.id}"})
        if response.ok:
            user.poll("/bookings/{id}", lambda booking: booking["status"] != "pending", id=response.json["id"])
    ```
    """

    def __init__(self, transport: Transport, plan: Plan, number: int, due: float | None = None) -> None:
        self.plan = plan
        self.number = number
        self.name = f"load-{number % plan.customers}"
        self.scope = ""
        self.claims: dict[str, object] = {}
        self.headers: dict[str, str | None] = {}
        self.random = Random(f"{plan.seed}/{number}")  # noqa: S311  repeatable choices, not secrets
        self._transport = transport
        self._visit = _Visit(due)

    def other(self, name: str, scope: str = "", *, claims: Mapping[str, object] | None = None) -> Self:
        """Return the session of another user who takes part in this visit, such as an approver.

        The two see each other's writes, and have the same `id`, `number` and `random`.
        """
        other = copy(self)
        other.name, other.scope, other.claims, other.headers = name, scope, {**(claims or {})}, {}
        return other

    @property
    def started(self) -> Response | None:
        """The response to the visit's latest `START` request, if it has sent one."""
        return self._visit.started

    @property
    def id(self) -> UUID:
        """The user's id. It is unique across runs, whereas `random` repeats its values with the same seed."""
        return uuid5(NAMESPACE_OID, f"{self.plan.run}/{self.number}")

    @property
    def data(self) -> Any:
        """The result of the load script's `set_up`, after a round trip through JSON."""
        return self.plan.data

    @property
    def options(self) -> Any:
        """The profile's additional fields, as the script's `Options`."""
        return self.plan.options

    def get(self, route: str, /, **parameters: object) -> Response:
        """Send a GET request."""
        return self.request("GET", route, **parameters)

    def post(self, route: str, body: object = None, /, **parameters: object) -> Response:
        """Send a POST request with a JSON body. Only the script's `START` routes get an idempotency key."""
        return self.request("POST", route, body, **parameters)

    def put(self, route: str, body: object = None, /, **parameters: object) -> Response:
        """Send a PUT request with a JSON body."""
        return self.request("PUT", route, body, **parameters)

    def command(self, route: str, body: object = None, /, **parameters: object) -> Response:
        """POST to an `@idempotent` route, with a new idempotency key."""
        return self._send("POST", route, body, parameters, idempotent=True)

    def request(self, method: str, route: str, body: object = None, /, **parameters: object) -> Response:
        """Send a request with any method, and a JSON body."""
        return self._send(method, route, body, parameters, idempotent=False)

    def wait(self, seconds: float) -> None:
        """Pause for a think time. The next request is due after it, even if the generator wakes up later."""
        self._visit.due = self._transport.now() + seconds
        self._transport.sleep(seconds)

    def poll(self, route: str, until: Callable[[Any], object], /, **parameters: object) -> Response:
        """GET with backoff until the body satisfies `until`, the status is 404, or a minute has passed.

        Returns the last response.
        """
        deadline, backoff = self._transport.now() + POLLING_SECONDS, FIRST_POLL_SECONDS
        while True:
            self.wait(backoff)
            response = self.get(route, **parameters)
            if response.status == 404 or (response.ok and until(response.json)) or self._transport.now() >= deadline:
                return response
            backoff = min(1.5 * backoff, LONGEST_BACKOFF_SECONDS)

    def _send(
        self, method: str, route: str, body: object, parameters: Mapping[str, object], *, idempotent: bool
    ) -> Response:
        transport, visit, name = self._transport, self._visit, f"{method} {route.partition('?')[0]}"
        path = route.format_map({key: quote(str(value), safe="") for key, value in parameters.items()})
        starts = name in self.plan.starts
        headers, content = transport.tokens.header(self.name, self.scope, self.claims) | visit.consistency, None
        if starts or idempotent:
            headers[KEY] = self._key(starts=starts)
        if body is not None:
            headers["Content-Type"], content = "application/json", json.dumps(body)
        if self.headers:
            headers = with_headers(headers, self.headers)
        due, visit.due, sent = transport.now() if visit.due is None else visit.due, None, time.time()
        response = transport.send(Call(name, method, path, headers, content, due, self.number))
        details: dict[str, Any] = {
            "body": body,
            "customer": self.name,
            "key": headers.get(KEY),
            "token": TOKEN in headers,
        }
        status: Status = response.status or "timeout"
        transport.record(
            Exchange(method, path, sent, time.time(), status, response.json, headers=response.headers, **details)
        )
        if token := response.headers.get(TOKEN):
            visit.consistency = {TOKEN: token}
        if starts:
            visit.started = response
        return response

    def _key(self, *, starts: bool) -> str:
        """Return a new idempotency key. The run's id is followed by "-" only if the request starts a saga.

        The measurement finds the run's sagas by that prefix.
        """
        earlier = self._visit.commands
        self._visit.commands += 1
        return f"{self.plan.run}{'-' if starts else '.'}{self.number}{f'-{earlier}' if earlier else ''}"


def parsed(content: bytes | None) -> Any:
    """Parse a body as JSON; `None` if it is empty or malformed."""
    try:
        return json.loads(content or b"null")
    except ValueError:
        return None
