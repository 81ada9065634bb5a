"""A secret that was written on Windows ends in CR LF: whoever reads it, in whatever language, leaves both out."""

import base64
import os
import subprocess
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread

import jwt
import pytest
import yaml

from chassis.http.keys import KeyFile
from chassis.runtime.settings import SecretFile
from outside.managed import serving
from quicksand.base import compose_files, passwords
from quicksand.base.checkout import INFRA
from quicksand.base.errors import StackError
from quicksand.clients.tokens import Tokens
from quicksand.runtimes.docker import preflight
from quicksand.runtimes.docker.production import make_secrets
from quicksand.runtimes.native import NativeStack, jobs, postgres
from quicksand.topology.environment import read_secret
from simulator.testing import free_port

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


def test_psql_leaves_them_out(stack: NativeStack, secrets: Path) -> None:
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


MISREAD = [
    b"pw \r\n",
    b" pw\n",
    b"\xef\xbb\xbfpw\n",
    b"\npw\n",
    b"pw\xc2\xa0\n",
    b"p\rw\n",
    b"p\xe4w\n",
    "pw".encode("utf-16"),
]


@pytest.mark.parametrize("content", MISREAD)
def test_a_password_that_scripts_and_services_would_read_differently_stops_the_start(tmp_path, content):
    make_secrets(tmp_path)
    (file := tmp_path / "postgres" / "order_app").write_bytes(content)
    with pytest.raises(StackError, match=r"secret postgres/order_app (has|is not) .*: save "):
        preflight.check_secrets(tmp_path)
    with pytest.raises(SystemExit, match=r"secret order_app (has|is not) .*: save "):
        read_secret(file)
    with pytest.raises(StackError, match=r"secret postgres/order_app (has|is not) .*: save "):
        passwords.read(tmp_path, "order_app")


@pytest.mark.parametrize("content", ["p ä", "p ä\n", "p ä\r\n", "p ä\r\n\r\n \r\n", "p ä\nold\n"])
def test_every_reader_agrees_on_any_other(tmp_path, content):
    (file := tmp_path / "password").write_bytes(content.encode())
    of_scripts = subprocess.check_output(["sh", "-c", r"head -n 1 password | tr -d '\r\n'"], cwd=tmp_path).decode()
    assert of_scripts == read_secret(file) == SecretFile(file).get_secret_value() == "p ä"


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_keys_are_read_in_any_unicode_encoding(tmp_path, encoding):
    make_secrets(tmp_path)
    private, public = tmp_path / preflight.SIGNING_KEY, tmp_path / preflight.TOKEN_KEYS
    for file in (private, public):
        file.write_text(f"\n{file.read_text()}", encoding=encoding)
    preflight.check_secrets(tmp_path)
    kid = jwt.get_unverified_header(Tokens(private).of("me"))["kid"]
    assert KeyFile(public, production=True).find(kid)


def test_a_service_outside_the_stack_reads_a_password_with_a_byte_order_mark(tmp_path):
    (file := tmp_path / "password").write_text("p ä\r\n", encoding="utf-8-sig")
    assert SecretFile(file).get_secret_value() == "p ä"


@pytest.mark.parametrize("password", ["two words", "it's", 'a"b\\c$d`e\\n'])
def test_redis_in_a_container_gets_the_password_that_a_service_reads(tmp_path, password):
    for name in ("redis", "redis_exporter", "user-order"):
        (tmp_path / name).write_text(f"{password}\n")
    port = free_port()
    script = yaml.safe_load((INFRA / "compose" / "servers.yml").read_text())["services"]["redis"]["command"][-1]
    (etc := tmp_path / "etc").symlink_to(INFRA / "redis")  # the checkout's path may have a blank
    here = {"$$": "$", "/run/secrets": tmp_path, "/etc/redis": etc, "* -::*": f"127.0.0.1\nport {port}"}
    for theirs, ours in here.items():
        script = script.replace(theirs, str(ours))
    with serving(port, "/bin/sh", "-ec", script):
        for user in ("default", "exporter", "order"):
            ping = ["redis-cli", "-p", str(port), "--user", user, "--pass", password, "--no-auth-warning", "PING"]
            assert subprocess.check_output(ping, text=True) == "PONG\n"
