"""An OTLP/HTTP collector and Sentry server in the test's own process: it keeps what services export to it."""

import gzip
import json
import ssl
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread
from types import TracebackType
from typing import Any, Self

import brotli
from opentelemetry.proto.collector.logs.v1.logs_service_pb2 import ExportLogsServiceRequest
from opentelemetry.proto.collector.trace.v1.trace_service_pb2 import ExportTraceServiceRequest

SENTRY_PATH = "/api/1/envelope/"
DECODERS: dict[str, Callable[[bytes], bytes]] = {"": bytes, "gzip": gzip.decompress, "br": brotli.decompress}


@dataclass(frozen=True)
class Span:
    """A span as it was exported; ids are hexadecimal, `parent_id` is empty where it begins a trace."""

    trace_id: str
    id: str
    parent_id: str
    service: str
    name: str
    attributes: dict[str, str | int]
    failed: bool


@dataclass(frozen=True)
class Line:
    """A log line as it was exported; `trace_id` is empty outside a span."""

    trace_id: str
    service: str
    level: str
    words: str
    attributes: dict[str, str | int]


class Collector(AbstractContextManager["Collector"]):
    """Listens while it is entered; HTTP 1.0, so that no connection outlives it."""

    def __init__(self, port: int = 0, tls: ssl.SSLContext | None = None) -> None:
        self._bodies: dict[str, list[bytes]] = {"/v1/traces": [], "/v1/logs": [], SENTRY_PATH: []}
        self._server = ThreadingHTTPServer(("127.0.0.1", port), _keeping(self._bodies))
        if tls:
            self._server.socket = tls.wrap_socket(self._server.socket, server_side=True)
        self._server.daemon_threads = True
        self._thread = Thread(target=self._server.serve_forever, kwargs={"poll_interval": 0.05}, daemon=True)

    def __enter__(self) -> Self:
        """Listen."""
        self._thread.start()
        return self

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        """Be gone."""
        self._server.shutdown()
        self._server.server_close()

    @property
    def port(self) -> int:
        """Where it listens."""
        return self._server.server_port

    async def trace(self, trace_id: str) -> list[Span]:
        """The spans of a trace, as far as they have come."""
        bodies = list(self._bodies["/v1/traces"])
        return [span for body in bodies for span in _spans(body) if span.trace_id == trace_id]

    @property
    def sentry_dsn(self) -> str:
        """What makes Sentry's SDK send its events here."""
        return f"http://key@127.0.0.1:{self.port}/1"

    def sentry_items(self) -> list[Any]:
        """All envelopes, also of spans and logs, as far as they have come."""
        return [[json.loads(line) for line in body.splitlines()] for body in list(self._bodies[SENTRY_PATH])]

    def sentry_events(self) -> list[Any]:
        """All error events, as far as they have come."""
        return [payload for _, item, payload, *_ in self.sentry_items() if item["type"] == "event"]

    def lines(self) -> list[Line]:
        """All log lines, as far as they have come."""
        return [line for body in list(self._bodies["/v1/logs"]) for line in _lines(body)]


def _keeping(bodies: dict[str, list[bytes]]) -> type[BaseHTTPRequestHandler]:
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers["Content-Length"]))
            bodies.get(self.path, []).append(DECODERS[self.headers.get("Content-Encoding", "")](body))
            self.send_response(200 if self.path in bodies else 404)
            self.send_header("Content-Type", "application/x-protobuf")
            self.send_header("Content-Length", "0")
            self.end_headers()

        def log_message(self, *_: Any) -> None:
            """Nothing on the terminal."""

    return Handler


def _spans(body: bytes) -> Iterator[Span]:
    for resource in ExportTraceServiceRequest.FromString(body).resource_spans:
        service = _plain(resource.resource.attributes)["service.name"]
        for scope in resource.scope_spans:
            for span in scope.spans:
                yield Span(
                    trace_id=span.trace_id.hex(),
                    id=span.span_id.hex(),
                    parent_id=span.parent_span_id.hex(),
                    service=str(service),
                    name=span.name,
                    attributes=_plain(span.attributes),
                    failed=span.status.code == span.status.STATUS_CODE_ERROR,
                )


def _lines(body: bytes) -> Iterator[Line]:
    for resource in ExportLogsServiceRequest.FromString(body).resource_logs:
        service = str(_plain(resource.resource.attributes)["service.name"])
        for scope in resource.scope_logs:
            for line in scope.log_records:
                yield Line(
                    line.trace_id.hex(), service, line.severity_text, line.body.string_value, _plain(line.attributes)
                )


def _plain(attributes: Any) -> dict[str, str | int]:
    return {each.key: getattr(each.value, each.value.WhichOneof("value")) for each in attributes}
