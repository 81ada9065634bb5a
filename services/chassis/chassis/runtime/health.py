"""The internal port: liveness, readiness, metrics. The edge (the reverse proxy) does not expose this port.

`/healthz` responds as long as the event loop runs. The edge sends requests only to instances whose `/readyz` succeeds.
The body of `/readyz` has these fields:

- `missing`: unavailable dependencies that every request needs. Any entry makes the check fail.
- `degraded`: unavailable dependencies that the service can do without for a while. The check still passes, because
  otherwise all instances would be unready at once, and the edge would reject requests that can wait.
- `faults`: lasting faults. If a fault makes requests fail, the edge prefers other instances (ejection.py).
- `waiting`: what a starting service waits for. The check fails until the service has started.
"""

import asyncio
import time
from collections.abc import Awaitable, Callable, Mapping

from prometheus_client import CONTENT_TYPE_LATEST, REGISTRY, generate_latest
from prometheus_client.openmetrics import exposition as openmetrics
from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from chassis.runtime import ejection
from chassis.runtime.metrics import CHECK_PASSING, STARTUP_WAITING
from chassis.runtime.part import Part, Stage
from chassis.runtime.server import Server
from chassis.telemetry import get_logger, tracing

Check = Callable[[], bool]
# The only metrics exported during startup. The other gauges are still 0, and would raise misleading alerts.
WHILE_STARTING = ("startup_waiting", "build_info", "log_problems_total")
LAST_CHECK = ("UP 1/", "DOWN")  # HAProxy's states of an instance that is down after one more failed check
IN_FLIGHT_SECONDS = 0.2  # for the edge to read that response, and for the requests that it has sent until then


class Startup:
    """Whether the service is still starting, and what it waits for."""

    def __init__(self) -> None:
        self.pending = False
        self._dependency = self._reason = ""
        self._since = 0.0

    def waits(self, dependency: str, reason: str) -> None:
        """Record a failed attempt to start. The attempt is logged only if the reason is new."""
        if dependency != self._dependency:
            self._since = time.monotonic()
            STARTUP_WAITING.clear()
            STARTUP_WAITING.labels(dependency).set(1)
        if reason != self._reason:
            get_logger().warning(f"waiting for the {dependency}", reason=reason)
        self._dependency, self._reason = dependency, reason

    def end(self) -> None:
        self.pending = False
        STARTUP_WAITING.clear()

    def readiness(self) -> dict[str, object]:
        """Return the body of `/readyz` while the service is starting."""
        missing = self._dependency or "startup"
        body: dict[str, object] = {"status": "unready", "missing": [missing], "degraded": [], "faults": {}}
        if self._dependency:
            body["waiting"] = {"reason": self._reason, "seconds": int(time.monotonic() - self._since)}
        return body


class Health(Part):
    """Serves the internal port while the process runs. Components add checks with `shared.get(Health).needs(..)`."""

    stage = Stage.CONNECTIONS

    def __init__(self, host: str, port: int) -> None:
        self._needs: dict[str, Check] = {}
        self._preferences: dict[str, Check] = {}
        self._faults: dict[str, Callable[[], str | None]] = {}
        self._ejecting: set[str] = set()
        self._ejection = ejection.Ejection()
        self.startup = Startup()
        self.marked_down = asyncio.Event()  # set once an edge has stopped sending requests to this unready instance
        self.host = host
        routes = [Route("/healthz", _alive), Route("/readyz", self._ready), Route("/metrics", self._metrics)]
        self._app = Starlette(routes=routes)
        self._server = Server(self._app, host, port)

    def needs(self, name: str, holds: Check) -> None:
        """Add a check without which the service is not ready."""
        self._needs[name] = holds
        CHECK_PASSING.labels(name, "yes").set_function(holds)

    def prefers(self, name: str, holds: Check) -> None:
        """Add a check without which the service is ready but degraded."""
        self._preferences[name] = holds
        CHECK_PASSING.labels(name, "no").set_function(holds)

    def reports(self, name: str, fault: Callable[[], str | None], *, ejects: bool = False) -> None:
        """Add a function that describes a current fault. With `ejects`, a fault makes the edge avoid this instance."""
        self._faults[name] = fault
        if ejects:
            self._ejecting.add(name)

    def serve(self, path: str, endpoint: Callable[[Request], Awaitable[Response]]) -> None:
        """Serve POST requests at one more path."""
        self._app.router.routes.append(Route(path, endpoint, methods=["POST"]))

    async def run(self) -> None:
        await self._server.serve()

    async def stop(self) -> None:
        self._server.should_exit = True

    async def _ready(self, request: Request) -> Response:
        if self.startup.pending:
            return JSONResponse(self.startup.readiness(), 503)
        missing = _failing(self._needs)
        faults = {name: message for name, fault in self._faults.items() if (message := fault())}
        if self._ejection.ejects(request.headers.get(ejection.HEADER, ""), faulty=bool(self._ejecting & faults.keys())):
            missing += sorted(self._ejecting & faults.keys())
        if missing and request.headers.get(ejection.HEADER, "").startswith(LAST_CHECK):
            asyncio.get_running_loop().call_later(IN_FLIGHT_SECONDS, self.marked_down.set)
        body = {
            "status": "unready" if missing else "ready",
            "missing": missing,
            "degraded": _failing(self._preferences),
            "faults": faults,
        }
        return JSONResponse(body, 503 if missing else 200)

    async def _metrics(self, request: Request) -> Response:
        registry = REGISTRY.restricted_registry(WHILE_STARTING) if self.startup.pending else REGISTRY
        if tracing.tracer() and "application/openmetrics-text" in request.headers.get("accept", ""):
            with_exemplars = openmetrics.generate_latest(registry)  # type: ignore[no-untyped-call]  # untyped library
            return Response(with_exemplars, media_type=openmetrics.CONTENT_TYPE_LATEST)
        return Response(generate_latest(registry), media_type=CONTENT_TYPE_LATEST)


def _failing(checks: Mapping[str, Check]) -> list[str]:
    return [name for name, holds in checks.items() if not holds()]


async def _alive(_: Request) -> Response:
    return JSONResponse({"status": "alive"})
