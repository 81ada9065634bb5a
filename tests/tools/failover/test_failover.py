"""Handing over the lead, as Patroni answers: a node of these tests' own plays it, because it has to refuse, too."""

import json
import subprocess
import sys
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread, Timer

import pytest

from quicksand.failover import FailoverError, Node, hand_over, switch_over

Answers = dict[str, tuple[int, str]]  # by method and path


@pytest.fixture
def node() -> Iterator[Callable[[str, Answers], Node]]:
    """Makes a node that answers so, also when `answers` is changed later, and 503 to everything else."""
    servers = []

    def make(name: str, answers: Answers) -> Node:
        named = {"GET /patroni": (200, f'{{"patroni": {{"name": "{name}"}}}}')}

        class Handler(BaseHTTPRequestHandler):
            def answer(self) -> None:
                status, body = {**named, **answers}.get(f"{self.command} {self.path}", (503, ""))
                self.rfile.read(int(self.headers.get("Content-Length") or 0))
                self.send_response(status)
                self.end_headers()
                self.wfile.write(body.encode())

            do_GET = do_POST = answer  # noqa: N815  the base class's names

            def log_message(self, *_: object) -> None:
                pass

        server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        servers.append(server)
        Thread(target=server.serve_forever, kwargs={"poll_interval": 0.01}).start()
        return Node(f"http://127.0.0.1:{server.server_port}")

    yield make
    for server in servers:
        server.shutdown()
        server.server_close()


LEADS: Answers = {"GET /primary": (200, "")}
FOLLOWS: Answers = {"GET /sync": (200, "")}


def test_without_a_leader_nothing_is_asked_for(node: Callable[[str, Answers], Node]) -> None:
    nodes = [node("a", {}), node("b", FOLLOWS)]
    with pytest.raises(FailoverError, match="none of a, b is the primary now"):
        switch_over(nodes, "secret", print)


def test_without_a_synchronous_standby_nothing_is_asked_for(node: Callable[[str, Answers], Node]) -> None:
    nodes = [node("a", LEADS), node("b", {})]
    with pytest.raises(FailoverError, match="a has no synchronous standby"):
        switch_over(nodes, "secret", print)


def test_a_new_leader_that_is_not_promoted_yet_does_not_count_as_its_own_standby(
    node: Callable[[str, Answers], Node],
) -> None:
    first, second = {**LEADS, "POST /switchover": (200, "")}, dict(FOLLOWS)
    nodes = [node("a", first), node("b", second)]

    def go_on(said: str) -> None:
        if said.startswith("a is the primary"):
            first.pop("GET /primary")
            second.update(LEADS)

    with pytest.raises(FailoverError, match="b has no synchronous standby"):
        switch_over(nodes, "secret", go_on, timeout_seconds=0.5)


def test_of_three_nodes_any_may_follow_the_new_leader(node: Callable[[str, Answers], Node]) -> None:
    first, second, third = {**LEADS, "POST /switchover": (200, "")}, dict(FOLLOWS), Answers()
    nodes = [node(name, answers) for name, answers in (("a", first), ("b", second), ("c", third))]

    def go_on(said: str) -> None:
        if said == "a is the primary; switching over to its synchronous standby b":
            first.pop("GET /primary")
            second.update(LEADS)
            second.pop("GET /sync")
        elif said.startswith("b is the primary"):
            third.update(FOLLOWS)

    assert switch_over(nodes, "secret", go_on, timeout_seconds=5) == nodes[1]


def test_a_refusal_is_passed_on_in_patronis_words(node: Callable[[str, Answers], Node]) -> None:
    nodes = [node("a", {**LEADS, "POST /switchover": (412, "the candidate lags")}), node("b", FOLLOWS)]
    with pytest.raises(FailoverError, match=r"Patroni rejected the switchover: the candidate lags \(HTTP 412\)"):
        switch_over(nodes, "secret", print)


def test_a_standby_that_was_too_busy_to_answer_is_asked_again(node: Callable[[str, Answers], Node]) -> None:
    first = {**LEADS, "POST /switchover": (412, "switchover is not possible: no good candidates have been found")}
    second = dict(FOLLOWS)
    nodes = [node("a", first), node("b", second)]

    def answer_later() -> None:
        first.pop("GET /primary")
        first.update({"POST /switchover": (200, ""), **FOLLOWS})
        second.update(LEADS)

    Timer(1, answer_later).start()
    assert switch_over(nodes, "secret", print) == nodes[1]


def test_a_standby_that_stays_silent_ends_the_switchover(node: Callable[[str, Answers], Node]) -> None:
    nodes = [node("a", {**LEADS, "POST /switchover": (412, "no good candidates")}), node("b", FOLLOWS)]
    with pytest.raises(FailoverError, match=r"no good candidates|b is not the primary after"):
        switch_over(nodes, "secret", print, timeout_seconds=1)


def primary_of(standby: Node, status: int = 200, response: str = "") -> Answers:
    members = [{"role": "replica", "api_url": ""}, {"role": "sync_standby", "api_url": f"{standby.url}/patroni"}]
    return {**LEADS, "GET /cluster": (200, json.dumps({"members": members})), "POST /switchover": (status, response)}


def test_a_node_that_cannot_hand_over_just_stops(node: Callable[[str, Answers], Node]) -> None:
    alone = {**LEADS, "GET /cluster": (200, '{"members": []}')}
    for answers in ({}, FOLLOWS, alone, primary_of(node("stopping", {}))):
        assert hand_over(node("a", answers), "secret", print) is None


@pytest.mark.parametrize(
    ("status", "response", "said"),
    [(200, "", "b is not the primary after"), (401, "", "HTTP 401"), (412, "no good candidates", "has not reached")],
)
def test_a_hand_over_that_does_not_succeed_ends_with_the_cause(node, status: int, response: str, said: str) -> None:
    primary = node("a", primary_of(node("b", FOLLOWS), status, response))
    with pytest.raises(FailoverError, match=f"{said}|timed out"):
        hand_over(primary, "secret", print, timeout_seconds=1)


def test_the_command_line_says_in_one_sentence_what_is_wrong(tmp_path: Path) -> None:
    password = tmp_path / "patroni"
    command = [
        sys.executable,
        "-m",
        "quicksand.failover",
        "--node",
        "http://127.0.0.1:1",
        "--password-file",
        str(password),
    ]
    missing = subprocess.run(command, capture_output=True, text=True, check=False)
    password.write_text("secret")
    silent = subprocess.run(command, capture_output=True, text=True, check=False)
    assert (missing.returncode, silent.returncode) == (1, 1)
    assert missing.stderr == f"cannot read {password}: No such file or directory\n"
    assert silent.stderr == "no Patroni responds at http://127.0.0.1:1: is the stack up?\n"
