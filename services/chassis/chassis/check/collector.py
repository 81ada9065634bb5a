"""Checks that an OTLP collector accepts an empty export from the service's own exporter."""

import asyncio
import os
from collections.abc import Callable
from http import HTTPStatus
from typing import Any, ClassVar

import requests
from pydantic import ValidationError

from chassis.check.findings import Finding, tls_label, unreachable
from chassis.runtime.tls import TlsSettings, Variables
from chassis.telemetry import log_export, tracing

EXPORTERS: dict[str, Callable[[str, requests.Session], Any]] = {"traces": tracing.exporter, "logs": log_export.exporter}
PREFIX = "OTEL_EXPORTER_OTLP"
FILES = {"ca_file": "CERTIFICATE", "certificate_file": "CLIENT_CERTIFICATE", "key_file": "CLIENT_KEY"}
# `requests` prefers these variables to OpenTelemetry's certificate setting.
OVERRIDING = ("REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE")


class _Settings(TlsSettings):
    variables: ClassVar[Variables] = Variables(
        "the scheme of its URL", f"{PREFIX}_CERTIFICATE", f"{PREFIX}_CLIENT_CERTIFICATE"
    )


class _StatusError(Exception):
    """The collector has responded with an error status, which is the exception's argument."""


class _Session(requests.Session):
    """Records the cause of a failure, because the exporter would only log the cause, and retry until its timeout."""

    failure: Exception | None = None

    def request(self, *args: Any, **options: Any) -> requests.Response:
        try:
            response = super().request(*args, **options)
        except (OSError, ValueError) as error:
            self.failure = error
        else:
            if response.status_code < HTTPStatus.MULTIPLE_CHOICES:  # a redirect counts as a failure
                return response
            self.failure = _StatusError(response.status_code)
        raise RuntimeError("the export has failed")  # the exporter would retry a connection error, but not this error


async def check(signal: str, endpoint: str) -> list[Finding]:
    """Check the collector at `endpoint`. `signal` is `traces` or `logs`."""
    server = f"the collector of {signal} at {endpoint}"
    files = {field: _variable(signal, name) for field, name in FILES.items()}
    secure = endpoint.startswith("https://")
    overriding = next(filter(os.environ.get, OVERRIDING), None)
    if secure and overriding and files["ca_file"]:
        return [Finding(ok=False, sentence=f"{overriding} hides {PREFIX}_CERTIFICATE from the exporter: unset it")]
    try:
        settings = _Settings(tls=True, **files) if secure else _Settings()
    except ValidationError as error:
        message = error.errors()[0]["msg"].removeprefix("Value error, ")
        return [Finding(ok=False, sentence=f"a variable {PREFIX}_* {message}")]
    try:
        with settings.explaining_tls(server):
            await asyncio.to_thread(_export_nothing, signal, endpoint)
    except _StatusError as error:
        return [Finding(ok=False, sentence=f"{server} responds with {error}: check its URL, and {PREFIX}_HEADERS")]
    except (OSError, ValueError) as error:
        return [unreachable(server, settings, error)]
    return [Finding(ok=True, sentence=f"{server} responds {tls_label(settings)}")]


def _export_nothing(signal: str, endpoint: str) -> None:
    with _Session() as session:
        EXPORTERS[signal](endpoint, session).export([])
    if session.failure:
        raise session.failure


def _variable(signal: str, name: str) -> str:
    return os.environ.get(f"{PREFIX}_{signal.upper()}_{name}", os.environ.get(f"{PREFIX}_{name}", ""))
