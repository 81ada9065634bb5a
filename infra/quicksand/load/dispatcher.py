"""Starts virtual users when they are due, and sends their requests with Locust's client."""

import time
from collections.abc import Callable

import gevent
from gevent.pool import Pool
from locust.contrib.fasthttp import FastHttpSession, LocustBadStatusCode, ResponseContextManager

from quicksand.clients.history import Exchange
from quicksand.clients.tokens import Tokens
from quicksand.load.ledger import Ledger
from quicksand.load.plan import Plan
from quicksand.load.record import Request
from quicksand.load.script import script
from quicksand.load.session import Call, Response, Session, parsed
from quicksand.metrics.load import result_of


class Dispatcher:
    """Starts virtual users, and is their HTTP transport during a load test.

    While `plan.most_in_flight` users are active, a new one is dropped, not delayed. `started` is the run's start on the
    monotonic clock, and each `due` is in seconds after it. `failed` is called with the load script's exceptions.
    """

    def __init__(
        self,
        plan: Plan,
        http: FastHttpSession,
        tokens: Tokens,
        ledger: Ledger,
        *,
        started: float,
        failed: Callable[[Exception], None],
    ) -> None:
        self.tokens = tokens
        self.ledger = ledger
        self._http = http
        self._plan = plan
        self._started = started
        self._failed = failed
        self._active = Pool(plan.most_in_flight)

    def now(self) -> float:
        return time.perf_counter() - self._started

    def wait(self, due: float) -> None:
        """Sleep until `due` seconds after the start. Returns at once if that time has passed."""
        gevent.sleep(max(0.0, due - self.now()))

    def admit(self, number: int, due: float) -> bool:
        """Start this virtual user, or drop it at the concurrency limit. Returns whether it was started."""
        if self._active.full():
            self.ledger.drop()
            return False
        self.ledger.arrived(self.now() - due)
        self._active.spawn(self._visit, number, due)
        return True

    def close(self, timeout_seconds: float) -> None:
        """Wait for the active virtual users to finish, and kill those that remain after the timeout."""
        self._active.join(timeout=timeout_seconds)
        self._active.kill()

    def sleep(self, seconds: float) -> None:
        gevent.sleep(seconds)

    def send(self, call: Call) -> Response:
        """Send a request. Its latency counts from when it was due, also in Locust's statistics."""
        self.ledger.meter.due()
        sent = self.now()
        with self._http.request(
            call.method, call.path, name=call.name, data=call.content, headers=call.headers, catch_response=True
        ) as response:
            status = _status(response)
            result = result_of(status or None)
            seconds = self.now() - call.due
            response.request_meta["response_time"] = 1000 * seconds
            if result in ("ok", "rejected"):
                response.success()
            else:
                response.failure(f"{result} {status or ''}".strip())
        self.ledger.responded(
            Request(call.due, call.name, status, seconds, seconds + call.due - sent, call.visit), result
        )
        content = response.content if response.request_meta["response_length"] else b""  # one that broke off raises
        return Response(status, parsed(content), response.headers or {}, seconds)

    def record(self, exchange: Exchange) -> None:
        self.ledger.recorder.add(exchange.line)

    def _visit(self, number: int, due: float) -> None:
        try:
            script().visit(Session(self, self._plan, number, due))
        except Exception as error:  # noqa: BLE001  the project's code; it is reported, and the other users go on
            self._failed(error)
        finally:
            self.ledger.left()


def _status(response: ResponseContextManager) -> int:
    """Return the status, or 0 for an incomplete response: the service may have been killed after the headers."""
    error = response.request_meta["exception"]  # Locust also sets this for 4xx and 5xx
    return int(response.status_code or 0) if error is None or isinstance(error, LocustBadStatusCode) else 0
