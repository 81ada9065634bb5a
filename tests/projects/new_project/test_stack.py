"""What a project adds to its stack: an external service, a simulator, settings of the servers."""

import json
import os
import re
import subprocess
import sys
import tomllib
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path
from urllib.parse import urlsplit

import pytest

from new_project.conftest import NAME
from outside.project import made, quicksand, running
from quicksand.base.checkout import CHECKOUT
from quicksand.base.ports import DEFAULT_BASE
from quicksand.base.waiting import until

pytestmark = [pytest.mark.long, pytest.mark.servers]

CARRIER = """\
import os
from http.server import BaseHTTPRequestHandler, HTTPServer

class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()

HTTPServer((os.environ["QS_HTTP_HOST"], int(os.environ["QS_HTTP_PORT"])), Handler).serve_forever()
"""
PAGED = '''

class PagerSent(Event, type="pager.sent.v1"):
    """From the external service."""


CONTRACT = Contract('''
HANDLER = """

@consumer.on(PagerSent)
async def note_page(event: PagerSent, changes: Changes) -> None:
    await changes.locked_or_draft(Booking, event.subject)
"""


def example(page, holding):
    """The manual's block of TOML or YAML that has this text."""
    blocks = re.findall(r"```(?:toml|yaml)\n(.*?) *```", (CHECKOUT / "docs" / page).read_text(), re.DOTALL)
    return next(block for block in blocks if holding in block)


def write(file, text):
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(text)


def edit(file, *changes):
    text = file.read_text()
    for old, new in changes:
        assert old in text
        text = text.replace(old, new, 1)
    file.write_text(text)


@pytest.fixture(scope="module")
def project(tmp_path_factory):
    project = made(tmp_path_factory.mktemp("stack") / f"{NAME}-extended")
    services, booking = project / "services", project / "services/booking/booking"

    write(
        services / "pager/service.toml",
        example("reference/external-services.md", "external").replace("order.", "booking."),
    )
    edit(
        booking / "events.py",
        ("\n\nCONTRACT = Contract(", PAGED),
        ("consumes={", 'consumes={"pages": (PagerSent,), '),
    )
    edit(booking / "handlers.py", ("from booking.models", "from booking.events import PagerSent\nfrom booking.models"))
    write(booking / "handlers.py", (booking / "handlers.py").read_text() + HANDLER)

    write(services / "carrier/simulator.toml", example("how-to/simulators.md", "[ports]"))
    write(services / "carrier/pyproject.toml", '[project]\nname = "carrier"\nversion = "1"\n')
    write(services / "carrier/carrier/__init__.py", "")
    write(services / "carrier/carrier/__main__.py", CARRIER)
    write(services / "carrier/compose.yml", example("how-to/simulators.md", "hostname: carrier"))
    edit(services / "slot/service.toml", ("depends_on = []", 'depends_on = ["carrier"]'))

    write(project / "config/postgresql.conf", "work_mem = 5MB")
    write(project / "config/rabbitmq.conf", "heartbeat = 7\n")
    write(project / "config/redis.conf", "maxclients 300\n")
    write(project / "config/scrape.yml", "- job_name: mine\n  static_configs: []\n")
    quicksand(project, "generate")
    with running(project):
        yield project


def request(url, *parts):
    with closing(HTTPConnection(urlsplit(url).netloc, timeout=10)) as connection:
        connection.request(*parts)
        response = connection.getresponse()
        return response.status, response.read()


def variables(project, *component):
    return json.loads(quicksand(project, "env", "--json", *component))


def test_a_service_without_the_chassis_consumes_and_is_heard(project):
    def count(table):
        return quicksand(project, "admin", "primary", "-d", "bookings", "-Atc", f"SELECT count(*) FROM {table}").strip()  # noqa: S608  our own names

    headers = {"Authorization": f"Bearer {quicksand(project, 'token', 'ann').strip()}", "Idempotency-Key": "paged"}
    headers["Content-Type"] = "application/json"
    _, body = request(variables(project)["EDGE_URL"], "POST", "/bookings", '{"slot": "a"}', headers)
    booking = json.loads(body)["id"]
    command = [sys.executable, Path(__file__).with_name("pager.py")]
    with subprocess.Popen(command, env=os.environ | variables(project, "pager"), stdout=subprocess.PIPE) as pager:
        try:
            assert until(lambda: count("inbox") == "2", 60)  # slot.held and pager.sent
            quicksand(project, "verify")
        finally:
            pager.terminate()
        assert pager.stdout.read().decode().split() == ["booking.confirmed.v1", booking]
    assert count("parked") == "0"


def test_a_simulator_runs_and_has_its_variables(project):
    assert request(variables(project)["CARRIER_URL"], "GET", "/") == (200, b"")
    offset = tomllib.loads((project / "services/carrier/simulator.toml").read_text())["ports"]["http"]["offset"]
    assert f"\nCARRIER_PORT={DEFAULT_BASE + offset}\n" in (project / ".env").read_text()


def test_the_projects_settings_of_the_servers_win(project):
    assert quicksand(project, "admin", "primary", "-Atc", "SHOW work_mem").strip() == "5MB"
    assert quicksand(project, "admin", "redis", "CONFIG", "GET", "maxclients").split() == ["maxclients", "300"]
    assert "{ok,7}" in quicksand(project, "admin", "rabbitmq", "eval", "application:get_env(rabbit, heartbeat).")
    assert b"job_name: mine" in request(variables(project)["PROMETHEUS_URL"], "GET", "/api/v1/status/config")[1]


def test_swarm_is_declined_in_one_sentence(project):
    for command in ("up", "deploy registry.example", "replace 1", "update slot image"):
        said = quicksand(project, "swarm", *command.split(), status=1)
        assert said.splitlines()[-1].startswith("Swarm runs only"), command
