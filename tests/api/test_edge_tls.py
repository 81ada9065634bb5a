"""With a certificate the edge speaks TLS to visitors, and goes on as without one for those inside."""

import os
import socket
import ssl
import subprocess
import urllib.error
import urllib.request
from collections.abc import Iterator
from pathlib import Path

import pytest

from quicksand.base.certificates import new_pair
from quicksand.runtimes.native import edge, free_base, tokens
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan
from quicksand.stack import probes

HSTS = "max-age=60; includeSubDomains"


@pytest.fixture
def ports(tmp_path: Path) -> Iterator[tuple[int, int]]:
    """An edge without services: its plain port, and the other."""
    key, certificate = new_pair("shop", ["localhost"])
    (tmp_path / "shop.pem").write_text(certificate + key)
    (tmp_path / "trusted.pem").write_text(certificate)
    layout, plan = Layout(tmp_path), Plan(base_port=free_base())
    layout.config.mkdir()
    tokens.generate(layout)
    edge.configure(layout, plan)
    program, port = edge.program(layout, plan), plan.ports["loadtest"]  # which a native stack leaves free
    own = {"EDGE_TLS_BIND": f"127.0.0.1:{port}", "EDGE_CERTIFICATE": str(tmp_path / "shop.pem"), "EDGE_HSTS": HSTS}
    with subprocess.Popen(program.command, env=os.environ | program.environment | own) as haproxy:
        try:
            while not program.ready():
                assert haproxy.poll() is None, "HAProxy has ended"
            yield plan.ports["edge"], port
        finally:
            haproxy.kill()


def test_visitors_are_answered_over_tls_and_those_inside_without(ports: tuple[int, int], tmp_path: Path) -> None:
    plain, encrypted = ports
    assert probes.http_status(plain, "/docs") == 200
    trusting = ssl.create_default_context(cafile=tmp_path / "trusted.pem")
    with urllib.request.urlopen(f"https://localhost:{encrypted}/docs", context=trusting) as answer:
        assert answer.status == 200
    trusting.set_alpn_protocols(["h2", "http/1.1"])
    with (
        socket.create_connection(("localhost", encrypted)) as connection,
        trusting.wrap_socket(connection, server_hostname="localhost") as wrapped,
    ):
        assert wrapped.selected_alpn_protocol() == "http/1.1"  # the edge's limits count connections


def test_responses_are_not_stored_or_sniffed_and_only_https_has_hsts(ports: tuple[int, int], tmp_path: Path) -> None:
    trusting = ssl.create_default_context(cafile=tmp_path / "trusted.pem")

    def headers(url: str, sent: dict[str, str]) -> list[str | None]:
        with pytest.raises(urllib.error.HTTPError) as error:
            urllib.request.urlopen(urllib.request.Request(url, headers=sent), context=trusting)  # noqa: S310  the edge
        with error.value as response:
            return [
                *map(response.headers.get, ("Cache-Control", "X-Content-Type-Options", "Strict-Transport-Security"))
            ]

    plain, encrypted = f"http://127.0.0.1:{ports[0]}/orders", f"https://localhost:{ports[1]}/orders"
    assert headers(plain, {}) == ["no-store", "nosniff", None]
    assert headers(encrypted, {}) == headers(plain, {"X-Forwarded-Proto": "https"}) == ["no-store", "nosniff", HSTS]
