"""Runs the load script outside Locust, on a blocking connection: for its set-up, the calibration and probes.

A visit is one virtual user's run through the script. Think time is the script's waiting between requests.
"""

import json
import time
from collections.abc import Callable, Mapping
from contextlib import closing, suppress
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from itertools import count
from math import inf
from threading import Event
from typing import Any, cast
from urllib.parse import urlsplit

from quicksand.base.errors import StackError
from quicksand.clients import retries
from quicksand.clients.history import Exchange
from quicksand.clients.tokens import ADMIN, Tokens
from quicksand.load.plan import Plan
from quicksand.load.script import FILE, running, script
from quicksand.load.session import TIMEOUT_SECONDS, Call, Response, Session, parsed

SET_UP_SESSION = -1  # the set-up's session number, which no virtual user has
SKIPPED_SECONDS = 0.01  # think time is shortened to this, not to 0, so that a polling script does not spin


class EndVisit(BaseException):
    """Ends a virtual user's visit early. It is a `BaseException`, so that the script does not catch it."""


class Direct:
    """A blocking HTTP transport for one thread. After `deadline` (monotonic), sending and sleeping raise `EndVisit`."""

    def __init__(self, edge: str, tokens: Tokens, deadline: float = inf) -> None:
        self.edge = edge
        self.tokens = tokens
        self.exchanges: list[Exchange] = []
        self.failure = ""  # why the last request had no response
        self._deadline = deadline
        self._ended = Event()
        url = urlsplit(edge)
        self._prefix = url.path.rstrip("/")
        self._connection = (HTTPSConnection if url.scheme == "https" else HTTPConnection)(url.netloc)

    def now(self) -> float:
        return time.monotonic()

    def sleep(self, seconds: float) -> None:
        self.close()  # reconnect afterwards, because the edge may close an idle connection
        self._ended.wait(min(seconds, self._remaining_seconds()))

    @property
    def has_ended(self) -> bool:
        return self.now() >= self._deadline

    def end(self) -> None:
        """Let the deadline pass now. Any thread may call this."""
        self._deadline = -inf
        self._ended.set()

    def send(self, call: Call) -> Response:
        connection = self._connection
        connection.timeout = min(TIMEOUT_SECONDS, self._remaining_seconds())
        if connection.sock:
            connection.sock.settimeout(connection.timeout)
        try:
            connection.request(call.method, self._prefix + call.path, call.content, call.headers)
            response = connection.getresponse()
            document = parsed(response.read())
        except (OSError, HTTPException) as error:
            self.close()
            self.failure = str(error) or type(error).__name__
            return Response(0, None, {}, self.now() - call.due)
        headers = cast("Mapping[str, str]", response.headers)  # case-insensitive
        return Response(response.status, document, headers, self.now() - call.due)

    def record(self, exchange: Exchange) -> None:
        self.exchanges.append(exchange)

    def close(self) -> None:
        self._connection.close()

    def _remaining_seconds(self) -> float:
        if (remaining := self._deadline - self.now()) <= 0:
            raise EndVisit
        return remaining


class StrictDirect(Direct):
    """A transport that raises `StackError` for a failed request. A request that was shed is retried first."""

    def send(self, call: Call) -> Response:
        deadline = self.now() + retries.RETRY_SECONDS
        for number in count():
            response = super().send(call)
            seconds = retries.delay(response.status, response.headers, number)
            if seconds is None or self.now() + seconds > deadline:
                break
            self.sleep(seconds)
        if not 0 < response.status < 400:
            raise StackError(error_message(f"{self.edge}{call.path}", response, self.failure))
        return response


def error_message(what: str, response: Response, failure: str) -> str:
    if not response.status:
        return f"nothing responds at {what} ({failure}): see quicksand status"
    if response.status in (401, 403):
        return f"{what} does not accept our token ({response.status}): is it this stack's edge?"
    return f"{what} responded {response.status}: {json.dumps(response.json)[:200]} (see {FILE}, and quicksand status)"


def as_admin(edge: str, tokens: Tokens, plan: Plan, work: Callable[[Session], Any]) -> tuple[Any, list[Exchange]]:
    """Run `work` as the administrator. Returns its result and its requests. Raises `StackError` on any failure."""
    with closing(StrictDirect(edge, tokens)) as transport, running():
        admin = Session(transport, plan, SET_UP_SESSION)
        admin.name = ADMIN
        return json.loads(json.dumps(work(admin))), transport.exchanges


def set_up(edge: str, tokens: Tokens, plan: Plan) -> tuple[Plan, list[Exchange]]:
    """Run the script's `set_up`. Returns the plan with the result as `data`, and the requests. Raises `StackError`."""
    data, exchanges = as_admin(edge, tokens, plan, script().set_up)
    return plan.model_copy(update={"data": data}), exchanges


class _SessionThatStartsAtOnce(Session):
    def wait(self, seconds: float) -> None:
        super().wait(seconds if self.started else min(seconds, SKIPPED_SECONDS))


class _SessionWithoutThinkTime(_SessionThatStartsAtOnce):
    def wait(self, seconds: float) -> None:
        if self.started is not None:
            raise EndVisit
        super().wait(seconds)


def whole_visit(transport: Direct, plan: Plan, number: int) -> Response | None:
    """Like `visit_without_think_time`, but once a saga has started, the visit goes on as written."""
    return _visit(_SessionThatStartsAtOnce(transport, plan, number))


def visit_without_think_time(transport: Direct, plan: Plan, number: int) -> Response | None:
    """Run one visit without think time, up to its first wait after it has started a saga.

    Returns the response to the request that started the saga, if any. Raises `StackError` if the script raises.
    """
    return _visit(_SessionWithoutThinkTime(transport, plan, number))


def _visit(user: Session) -> Response | None:
    with running(), suppress(EndVisit):
        script().visit(user)
    return user.started
