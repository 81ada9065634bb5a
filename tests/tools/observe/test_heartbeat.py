"""The alert Watchdog, from a real Prometheus through a real Alertmanager, configured as in the native runtime."""

import asyncio
import re
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from urllib.request import Request, urlopen

import pytest
import yaml
from aiohttp import web
from aiohttp.test_utils import TestServer

from outside import rules
from outside.waiting import eventually
from quicksand.base import heartbeat
from quicksand.base.checkout import CHECKOUT, INFRA
from quicksand.base.errors import StackError
from quicksand.base.waiting import until
from quicksand.clients.prometheus import Prometheus
from quicksand.runtimes.native.monitoring import with_heartbeat
from quicksand.runtimes.native.program import installed
from quicksand.runtimes.native.temporary import DIE_WITH_PARENT
from quicksand.stack import probes
from simulator.testing import free_port

WAIT_SECONDS = 60
TRIAL = {"alert": "Trial", "expr": "vector(1)", "for": "1s", "labels": {"severity": "page"}}


@contextmanager
def server(directory: Path, program: str, config: object, *options: str) -> Iterator[str]:
    """Yields the address."""
    (directory / f"{program}.yml").write_text(yaml.safe_dump(config))
    port = free_port()
    command = [installed(program), f"--web.listen-address=127.0.0.1:{port}", f"--config.file={program}.yml", *options]
    with subprocess.Popen([*DIE_WITH_PARENT, *command], cwd=directory) as process:
        try:
            assert until(lambda: probes.http_ok(port, "/-/ready"), WAIT_SECONDS)
            yield f"127.0.0.1:{port}"
        finally:
            process.kill()


@contextmanager
def monitoring(directory: Path, on_call: str) -> Iterator[Prometheus]:
    routing = yaml.safe_load(with_heartbeat((INFRA / "alertmanager" / "alertmanager.yml").read_text()))
    routing["receivers"][-1] = {"name": "on-call", "webhook_configs": [{"url": on_call}]}
    routing["route"]["group_wait"] = "0s"
    watchdog = [rule for rule in rules.read() if rule.get("alert") == "Watchdog"]
    (directory / "rules.yml").write_text(yaml.safe_dump({"groups": [{"name": "a", "rules": [*watchdog, TRIAL]}]}))
    with server(directory, "prometheus-alertmanager", routing, "--storage.path=a", "--cluster.listen-address=") as to:
        alerting = {"alertmanagers": [{"static_configs": [{"targets": [to]}]}]}
        config = {"global": {"evaluation_interval": "1s"}, "rule_files": ["rules.yml"], "alerting": alerting}
        options = ("--storage.tsdb.path=p", "--rules.alert.resend-delay=1s")
        with server(directory, "prometheus", config, *options) as address:
            yield Prometheus(f"http://{address}")


@pytest.mark.parametrize("is_set", [True, False])
async def test_only_the_heartbeat_url_gets_the_watchdog(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, *, is_set: bool
) -> None:
    received = set()

    async def receive(request: web.Request) -> web.Response:
        received.update((request.path, alert["labels"]["alertname"]) for alert in (await request.json())["alerts"])
        return web.Response()

    async def so_far() -> set[tuple[str, str]]:
        return received

    (app := web.Application()).router.add_post("/{any}", receive)
    wanted = {("/on-call", "Trial"), *([("/secret", "Watchdog")] if is_set else [])}
    async with TestServer(app) as outside:
        (tmp_path / "url").write_text(f"{outside.make_url('/secret')}\n")
        monkeypatch.setenv(heartbeat.VARIABLE, str(tmp_path / "url") if is_set else "")
        with monitoring(tmp_path, str(outside.make_url("/on-call"))) as prometheus:
            await eventually(so_far, wanted.issubset, seconds=WAIT_SECONDS)
            listed = await asyncio.to_thread(prometheus.alerts)
    assert received == wanted
    assert [alert["labels"]["alertname"] for alert in listed] == ["Trial"]


def test_prometheus_accepts_the_heartbeat_of_a_stack_without_a_url(tmp_path: Path) -> None:
    with server(tmp_path, "prometheus", {}, "--storage.tsdb.path=p") as address:
        url = (CHECKOUT / heartbeat.DEFAULT).read_text().strip().replace("prometheus:9090", address)
        assert url.startswith(f"http://{address}/")
        with urlopen(Request(url, b"{}", {"Content-Type": "application/json"}), timeout=WAIT_SECONDS) as response:  # noqa: S310  our own
            assert response.status == 200


@pytest.mark.parametrize(
    "content", [b"", b"host/secret", b"\xef\xbb\xbfhttp://host/secret", b"http://a/secret\nhttp://b"]
)
def test_a_file_without_one_url_is_named_and_not_quoted(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, content: bytes
) -> None:
    (tmp_path / "url").write_bytes(content)
    for value in (str(tmp_path / "url"), str(tmp_path / "missing"), "https://host/secret"):
        monkeypatch.setenv(heartbeat.VARIABLE, value)
        with pytest.raises(StackError, match=rf"^{heartbeat.VARIABLE} (?!.*secret)"):
            heartbeat.file()


def test_every_query_of_alerts_names_its_alerts_or_a_severity() -> None:
    files = [*INFRA.glob("quicksand/**/*.py"), *CHECKOUT.glob("grafana/dashboards/*.json"), *rules.DIRECTORY.iterdir()]
    selectors = [selector for file in files for selector in re.findall(r"\bALERTS\{.*?\}", file.read_text())]
    assert selectors
    assert [selector for selector in selectors if not re.search("alertname=|severity", selector)] == []
