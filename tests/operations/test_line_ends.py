"""A secret that was written on Windows ends in CR LF: whoever reads it, in whatever language, leaves both out."""

import base64
import os
import subprocess
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread

import pytest
import yaml

from quicksand import compose_files
from quicksand.checkout import INFRA
from quicksand.native import Stack, jobs, postgres

SECRET = "it's \\my: own"


@pytest.fixture
def secrets(tmp_path: Path) -> Path:
    """A directory of such secrets."""
    for name in ("replicator", "rewinder", "patroni", "order_app", "redis", "redis_exporter"):
        (tmp_path / name).write_bytes(f"{SECRET}\r\n".encode())
    return tmp_path


def test_patronis_start_leaves_them_out(secrets: Path) -> None:
    configuration = secrets / "passwords.yml"
    command: list[str | Path] = ["/bin/sh", INFRA / "postgres" / "start.sh", "cat", configuration]
    places = {"SECRETS": str(secrets), "PASSWORDS": str(configuration), "PATRONI_POSTGRESQL_BIN_DIR": "/"}
    written = subprocess.run(command, env={"PATH": os.environ["PATH"]} | places, capture_output=True, check=True).stdout
    assert yaml.safe_load(written) == {
        "restapi": {"authentication": {"password": SECRET}},
        "postgresql": {"authentication": {role: {"password": SECRET} for role in ("replication", "rewind")}},
    }


def test_psql_leaves_them_out(stack: Stack, secrets: Path) -> None:
    text = (INFRA / "postgres" / "service.sql").read_text()
    (line,) = [line for line in text.splitlines() if line.startswith("\\set app_password ")]
    command = [*postgres.client(stack.layout, stack.plan, stack.primary), "-q", "-f", "-"]
    script = f"\\set app order_app\n{line}\n\\echo [:app_password]\n"
    said = jobs.run(stack.layout, "line-ends", command, env={"SECRETS": str(secrets)}, stdin=script)
    assert said == f"[{SECRET}]\n"
    text += (INFRA / "postgres" / "bootstrap.sql").read_text()
    assert text.count("tr -d") == text.count('"$SECRETS') == 6


def test_the_health_check_leaves_them_out(secrets: Path) -> None:
    told: list[str] = []

    class Answer(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            told.append(self.headers["Authorization"])
            self.send_response(200)
            self.end_headers()

    with HTTPServer(("127.0.0.1", 0), Answer) as server:
        Thread(target=server.handle_request).start()
        url = f"http://127.0.0.1:{server.server_port}/"
        command: list[str | Path] = ["bash", INFRA / "compose" / "probe", url, "monitor", secrets / "redis"]
        subprocess.run(command, check=True, timeout=10)
    assert told == [f"Basic {base64.b64encode(f'monitor:{SECRET}'.encode()).decode()}"]


def test_no_container_reads_one_otherwise() -> None:
    text = "".join(compose_files.texts().values())
    assert "cat /run/secrets" not in text
    assert "__FILE: " not in text  # Grafana's own script, which takes a file as it is
    assert text.count("tr -d") >= 3
