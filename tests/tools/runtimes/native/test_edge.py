"""The native edge: a reload fails no request, and `up` can tell when it routes to every service."""

import http.client
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import replace
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from quicksand.base.ports import HOST, free_base
from quicksand.base.services import SERVICES
from quicksand.base.waiting import until
from quicksand.runtimes.native import NativeStack, edge, launching, tokens
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan
from quicksand.runtimes.native.program import Program
from quicksand.runtimes.native.supervisor import Supervisor, render
from quicksand.stack import StackError, probes

GOES_ON = threading.Event()
CLIENTS = 12  # all but one keep their connection
PATH = "/front/services"  # the edge answers that itself


@pytest.fixture
def plan() -> Plan:
    return Plan(free_base())


@pytest.fixture
def program(layout: Layout, plan: Plan) -> Iterator[Program]:
    """An edge without services, in the hands of a supervisor of its own."""
    program = edge.program(layout, plan)
    for directory in (layout.logs, layout.data("edge")):
        directory.mkdir(parents=True)
    tokens.generate(layout)
    edge.configure(layout, plan)
    supervisor = Supervisor(layout)
    supervisor.config.write_text(render(layout, [program]))
    supervisor.start_daemon()
    launching.start(layout, program, GOES_ON)
    yield program
    NativeStack(layout.root.name).down()


def ask(port: int, answers: list[int], over: threading.Event, *, keep: bool) -> None:
    """One request after the other, on one connection for as long as the edge keeps it, or on a new one each."""
    connection = http.client.HTTPConnection(HOST, port, timeout=5)
    while not over.wait(0.002):
        connection.request("GET", PATH)
        response = connection.getresponse()
        response.read()
        answers.append(response.status)
        if not keep:
            connection.close()
    connection.close()


def test_every_request_is_answered_while_it_reads_its_files_again(layout: Layout, plan: Plan, program: Program) -> None:
    port, over = plan.ports["edge"], threading.Event()
    answers: list[list[int]] = [[] for _ in range(CLIENTS)]
    clients = [
        threading.Thread(target=ask, args=(port, each, over), kwargs={"keep": number > 0})
        for number, each in enumerate(answers)
    ]
    for client in clients:
        client.start()
    before = Supervisor(layout).pids()["edge"]
    text = (layout.config / "backends.cfg").read_text()
    layout.configure(
        "backends.cfg", text.replace("backend order ", "backend order-of-before from service\n\nbackend order ")
    )
    assert not launching.is_up_to_date(layout, program)
    launching.start(layout, program, GOES_ON)
    over.set()
    for client in clients:
        client.join()
    for answered in answers:
        assert answered
        assert set(answered) == {200}
    assert Supervisor(layout).pids()["edge"] == before
    told = probes.http_get(plan.ports["edge-metrics"], "/metrics")
    assert told is not None
    assert b'"order-of-before"' in told[1]


def test_a_configuration_that_is_wrong_leaves_it_as_it_is(layout: Layout, plan: Plan, program: Program) -> None:
    layout.configure("backends.cfg", "backend order from nowhere\n")
    with pytest.raises(StackError, match="edge-check failed"):
        launching.start(layout, program, GOES_ON)
    assert probes.http_ok(plan.ports["edge"], PATH)


class Shedding(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200 if self.path == "/readyz" else 503)
        self.end_headers()


@contextmanager
def shedding(plan, service):
    """An instance that is ready, and rejects every request."""
    name = plan.instances(service)[0]
    with ExitStack() as servers:
        for port in (plan.ports[name], plan.ports.internal(name)):
            server = servers.enter_context(ThreadingHTTPServer((HOST, port), Shedding))
            threading.Thread(target=server.serve_forever, args=(0.01,)).start()
            servers.callback(server.shutdown)
        yield


@pytest.mark.usefixtures("program")
def test_a_service_that_sheds_load_has_a_route_and_one_without_an_instance_has_none(plan, monkeypatch):
    def responds(port, path, status):
        return until(lambda: probes.http_status(plan.ports[port], path) == status, 30)

    assert responds("edge-metrics", "/routes", 503), "until its first health check, HAProxy takes an instance for ready"
    with shedding(plan, "order"), shedding(plan, "payment"):
        with shedding(plan, "notification"):
            assert until(lambda: edge.routes(plan), 30)
            assert responds("edge", "/orders", 503)
            assert responds("edge-metrics", "/routes", 200), "which Swarm and Kubernetes ask"
        assert until(lambda: not edge.routes(plan), 30)
        monkeypatch.setitem(SERVICES, "notification", replace(SERVICES["notification"], paths=[]))
        assert until(lambda: edge.routes(plan), 30), "a service without paths needs no route"
