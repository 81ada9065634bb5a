"""With a certificate the edge speaks TLS to visitors, and goes on as without one for those inside."""

import os
import signal
import socket
import ssl
import subprocess
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import datetime
from itertools import count
from pathlib import Path

import pytest
from prometheus_client.parser import text_string_to_metric_families

from quicksand.base import certificates
from quicksand.base.certificates import new_pair
from quicksand.base.waiting import until
from quicksand.runtimes.native import edge, free_base, tokens
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan
from quicksand.stack import probes

HSTS = "max-age=60; includeSubDomains"


def handles_reload(pid: int) -> bool:
    masks = dict(line.split(":", 1) for line in Path(f"/proc/{pid}/status").read_text().splitlines())
    return bool(int(masks["SigCgt"], 16) & ~int(masks["SigBlk"], 16) & 1 << signal.SIGUSR2 - 1)


@contextmanager
def running(tmp_path: Path, *, tls: bool = True) -> Iterator[tuple[Plan, Callable[[], None]]]:
    """An edge without services, whose certificate is shop.pem. Yields its plan, and a function that reloads it."""
    layout, plan = Layout(tmp_path), Plan(base_port=free_base())
    layout.config.mkdir()
    tokens.generate(layout)
    edge.configure(layout, plan)
    program, port = edge.program(layout, plan), plan.ports["loadtest"]  # which a native stack leaves free
    own = {"EDGE_TLS_BIND": f"127.0.0.1:{port}", "EDGE_CERTIFICATE": str(tmp_path / "shop.pem"), "EDGE_HSTS": HSTS}
    variables, log, loads = os.environ | program.environment | (own if tls else {}), tmp_path / "stderr", count(1)

    def reload() -> None:
        """The master drops the signal until it has finished its last load, which a new worker's response precedes."""
        wanted = next(loads)
        assert until(lambda: log.read_text().count("Loading success") == wanted and handles_reload(haproxy.pid), 30)
        haproxy.send_signal(signal.SIGUSR2)

    with log.open("w") as stderr, subprocess.Popen(program.command, env=variables, stderr=stderr) as haproxy:
        try:
            while not program.ready():
                assert haproxy.poll() is None, "HAProxy has ended"
            yield plan, reload
        finally:
            haproxy.kill()
            print(log.read_text())


@pytest.fixture
def ports(tmp_path: Path) -> Iterator[tuple[int, int]]:
    """An edge's plain port, and the other."""
    key, certificate = new_pair("shop", ["localhost"])
    (tmp_path / "shop.pem").write_text(certificate + key)
    (tmp_path / "trusted.pem").write_text(certificate)
    with running(tmp_path) as (plan, _):
        yield plan.ports["edge"], plan.ports["loadtest"]


def expiries(plan: Plan) -> list[float]:
    """What Prometheus would scrape."""
    url = f"http://127.0.0.1:{plan.ports['edge-metrics']}/certificate"
    with urllib.request.urlopen(url) as response:
        assert response.headers["Content-Type"] == "text/plain"
        families = text_string_to_metric_families(response.read().decode())
    return [sample.value for family in families for sample in family.samples]


def test_the_expiry_of_the_loaded_certificate_is_a_metric(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def install(text: str) -> float:
        end = datetime.fromisoformat(f"{text}Z")
        monkeypatch.setattr(certificates, "NO_END", end)
        key, certificate = new_pair("shop", ["localhost"])
        (tmp_path / "shop.pem").write_text(certificate + key)
        return end.timestamp()

    expired = install("2009-08-09T08:09:08")
    with running(tmp_path) as (plan, reload):
        assert expiries(plan) == [expired]
        # Around a leap day, and from 2050 on, where a certificate writes its dates differently.
        for text in ("2028-01-31T00:00:00", "2028-02-29T23:59:59", "2028-03-01T12:30:00", "2099-12-31T23:59:59"):
            expected = [install(text)]
            assert expiries(plan) != expected  # the file alone does not count
            reload()
            assert until(lambda expected=expected: expiries(plan) == expected, 30), (text, expiries(plan))
        log = tmp_path / "stderr"
        assert until(lambda: log.read_text().count("Former worker") == 4, 30)
        assert "hard-stop" not in log.read_text()


@pytest.mark.parametrize("tls", [False, True])
def test_without_https_or_without_an_expiry_there_is_no_such_metric(tmp_path: Path, *, tls: bool) -> None:
    (tmp_path / "shop.pem").write_text("".join(new_pair("shop", ["localhost"])))
    with running(tmp_path, tls=tls) as (plan, _):
        assert expiries(plan) == []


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
