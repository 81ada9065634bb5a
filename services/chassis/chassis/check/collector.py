"""Whether an OTLP collector takes an export that is empty, with the files and headers of OpenTelemetry's variables."""

import asyncio
import os
import urllib.error
import urllib.request
from http.client import HTTPException
from typing import ClassVar

import certifi
from opentelemetry.util.re import parse_env_headers
from pydantic import ValidationError

from chassis.check.findings import ANSWER_SECONDS, Finding, how, unreachable
from chassis.runtime.tls import TlsSettings, Variables

PREFIX = "OTEL_EXPORTER_OTLP"
FILES = {"ca_file": "CERTIFICATE", "certificate_file": "CLIENT_CERTIFICATE", "key_file": "CLIENT_KEY"}
OVERRIDING = ("REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE")  # the exporter's library prefers them to OpenTelemetry's own


class _Settings(TlsSettings):
    variables: ClassVar[Variables] = Variables(
        "the scheme of its URL", f"{PREFIX}_CERTIFICATE", f"{PREFIX}_CLIENT_CERTIFICATE"
    )


async def check(signal: str, endpoint: str) -> list[Finding]:
    """`signal` is `traces` or `logs`."""
    server = f"the collector of {signal} at {endpoint}"
    files = {field: _variable(signal, name) for field, name in FILES.items()}
    secure = endpoint.startswith("https://")
    overriding = next(filter(os.environ.get, OVERRIDING), None)
    if secure and overriding and files["ca_file"]:
        return [Finding(ok=False, sentence=f"{overriding} hides {PREFIX}_CERTIFICATE from the exporter: unset it")]
    files["ca_file"] = os.environ[overriding] if overriding else files["ca_file"] or certifi.where()  # as it does
    try:
        settings = _Settings(tls=True, **files) if secure else _Settings()
    except ValidationError as error:
        said = error.errors()[0]["msg"].removeprefix("Value error, ")
        return [Finding(ok=False, sentence=f"a variable {PREFIX}_* {said}")]
    try:
        with settings.explaining_tls(server):
            await asyncio.to_thread(_export_nothing, signal, endpoint, settings)
    except urllib.error.HTTPError as error:
        error.close()
        return [Finding(ok=False, sentence=f"{server} answers {error.code}: check its URL, and {PREFIX}_HEADERS")]
    except (OSError, HTTPException) as error:
        return [unreachable(server, settings, error)]
    return [Finding(ok=True, sentence=f"{server} answers {how(settings)}")]


def _export_nothing(signal: str, endpoint: str, settings: TlsSettings) -> None:
    headers = {
        **parse_env_headers(_variable(signal, "HEADERS"), liberal=True),
        "Content-Type": "application/x-protobuf",
    }
    url = f"{endpoint.rstrip('/')}/v1/{signal}"
    request = urllib.request.Request(url, b"", headers)  # noqa: S310  the settings allow only http and https
    urllib.request.urlopen(request, timeout=ANSWER_SECONDS, context=settings.tls_context()).close()  # noqa: S310  likewise


def _variable(signal: str, name: str) -> str:
    return os.environ.get(f"{PREFIX}_{signal.upper()}_{name}", os.environ.get(f"{PREFIX}_{name}", ""))
