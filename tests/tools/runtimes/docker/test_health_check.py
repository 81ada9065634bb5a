"""infra/compose/health: one check of the engine runs its command many times, and ends when there is a change."""

import base64
import os
import shutil
import socket
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest

from quicksand.base.checkout import INFRA
from quicksand.base.compose_files import merged
from quicksand.stack import READY_SECONDS


class Check:
    def __init__(self, directory):
        self.state, self._runs = directory / "state", directory / "runs"

    def succeeded(self, seconds_ago):
        now = float(Path("/proc/uptime").read_text().split()[0])
        self.state.write_text(f"{100 * (now - seconds_ago):.0f} 300\n")

    def run(self, seconds, healthy):
        """The exit status, the runs of the command, and the output. `healthy` compares the run's number."""
        self._runs.write_text("")
        command = f'echo >> "$0"; test $(wc -l < "$0") {healthy} || {{ echo broken; exit 7; }}'
        done = subprocess.run(
            ["sh", INFRA / "compose" / "health", str(seconds), "sh", "-c", command, self._runs],
            env=os.environ | {"HEALTH_STATE": str(self.state)},
            capture_output=True,
            text=True,
            check=False,
            timeout=30,
        )
        return done.returncode, len(self._runs.read_text()), done.stdout


@pytest.fixture
def check(tmp_path):
    return Check(tmp_path)


def test_a_starting_container_is_healthy_at_the_first_success(check):
    assert check.run(20, "-ge 2") == (0, 2, "")


def test_a_healthy_container_is_watched_by_one_check_until_the_first_failure(check):
    check.succeeded(seconds_ago=0)
    assert check.run(0, "-lt 20") == (1, 20, "broken\n")
    assert check.run(0, "-lt 0") == (1, 1, "broken\n")
    assert check.run(0, "-gt 0") == (0, 1, ""), "the recovery is reported at once"


def test_the_checks_of_a_healthy_container_become_long(check):
    assert [check.run(0, "-gt 0")[0] for _ in range(2)] == [0, 0]
    assert check.run(0, "-lt 20") == (1, 20, "broken\n")


def test_after_a_pause_the_first_success_is_reported(check):
    check.succeeded(seconds_ago=2)
    assert check.run(0, "-lt 20") == (0, 1, "")


def test_the_probe_gives_up_on_a_server_that_accepts_no_connection():
    with socket.create_server(("127.0.0.1", 0), backlog=0) as frozen, socket.create_connection(frozen.getsockname()):
        url = f"http://127.0.0.1:{frozen.getsockname()[1]}/"
        assert subprocess.run(["bash", INFRA / "compose" / "probe", url], check=False, timeout=60).returncode == 124


class Responses(BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.logins.append(self.headers["Authorization"])
        status = self.server.respond(len(self.server.logins))
        self.send_response(status)
        self.end_headers()
        self.wfile.write(b"one line\nand another\n")

    def log_message(self, *_):
        pass


@pytest.fixture
def server():
    with HTTPServer(("127.0.0.1", 0), Responses) as server:
        server.logins, server.url = [], f"http://127.0.0.1:{server.server_port}/ready"
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server
        server.shutdown()


def probe(*arguments, **variables):
    command = [shutil.which("bash"), INFRA / "compose" / "probe", *arguments]
    done = subprocess.run(command, env=os.environ | variables, capture_output=True, text=True, check=False, timeout=60)
    return done.returncode, done.stdout.strip()


REPEATING = {"HEALTH_REPEAT_EVERY": "0.01", "HEALTH_REPEAT_FOR": "50"}


def test_the_probe_repeats_without_any_program_until_the_first_failure(server):
    server.respond = lambda number: 200 if number < 20 else 503
    status, said = probe("--repeat", server.url, PATH="", **REPEATING)
    assert (status, said, len(server.logins)) == (1, f"{server.url} answered 503: one line and another", 20)


def test_the_probe_repeats_only_if_both_its_caller_and_the_check_ask_for_it(server):
    server.respond = lambda _: 200
    assert [probe(server.url, **REPEATING), probe("--repeat", server.url), len(server.logins)] == [(0, ""), (0, ""), 2]


def test_a_repeating_probe_ends_with_success_when_its_time_is_over(server):
    server.respond = lambda _: 200
    assert probe("--repeat", server.url, **REPEATING | {"HEALTH_REPEAT_FOR": "2"}) == (0, "")
    assert len(server.logins) > 1


def test_a_repeating_probe_takes_a_new_password(server, tmp_path):
    file = tmp_path / "password"
    file.write_bytes(b"old \\ one\r\nignored\n")

    def respond(number):
        file.write_text("new")
        return 200 if number == 1 else 401

    server.respond = respond
    assert probe("--repeat", server.url, "monitor", file, **REPEATING)[0] == 1
    logins = [base64.b64decode(login.removeprefix("Basic ")) for login in server.logins]
    assert logins == [b"monitor:old \\ one", b"monitor:new"]


ADOPTING = """
import ctypes, os, subprocess, sys
assert ctypes.CDLL(None).prctl(36, 1) == 0  # PR_SET_CHILD_SUBREAPER
os.sched_setaffinity(0, [min(os.sched_getaffinity(0))])  # so that the probe can end before its subshell
for _ in range(50):
    subprocess.run(sys.argv[1:], stdout=subprocess.DEVNULL)
try:
    sys.exit(f"an orphan: {os.wait()}")
except ChildProcessError:
    pass
"""


def test_the_probe_leaves_no_orphan_to_a_first_process_that_reaps_none(server):
    server.respond = lambda number: 200 if number % 2 else 503
    subprocess.run([sys.executable, "-c", ADOPTING, "bash", INFRA / "compose" / "probe", server.url], check=True)
    assert len(server.logins) == 50


def test_the_probe_fails_where_nobody_listens():
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        url = f"http://127.0.0.1:{closed.getsockname()[1]}/"
        assert probe(url) == (1, f"{url} did not respond")


def test_the_engine_starts_no_check_for_each_run_of_a_command():
    checks = {name: one["healthcheck"] for name, one in merged()["services"].items() if "healthcheck" in one}
    found = {name: (*check["test"][:3], check["timeout"]) for name, check in checks.items()}
    assert found == dict.fromkeys(checks, ("CMD", "sh", "/health", "6m"))
    assert not [name for name, check in checks.items() if "python" in " ".join(check["test"])]


def test_a_container_has_as_long_to_start_as_a_native_process():
    checks = {name: one["healthcheck"] for name, one in merged()["services"].items() if "healthcheck" in one}
    del checks["edge"]  # it waits for all the others
    assert {check["start_period"] for check in checks.values()} == {f"{READY_SECONDS:.0f}s"}
