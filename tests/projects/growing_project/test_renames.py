"""A service and an event are renamed as docs/how-to/services.md says, with events in flight."""

import os
import re
import subprocess
from uuid import uuid4

import pytest

from growing_project.hotel import TIMEOUT_SECONDS, Hotel
from growing_project.test_first_year import PAGE as EVENTS_PAGE
from outside import examples
from outside.checkout import run
from outside.project import made, running
from quicksand.base.waiting import until

pytestmark = pytest.mark.timeout(1800)

SECTION = examples.PAGE.read_text().partition("\n## Renaming a service\n")[2].partition("\n### ")[0]
SHELL = re.compile(r"```sh\n(.*?)```", re.DOTALL)


@pytest.fixture(scope="module")
def hotel(tmp_path_factory):
    root = made(tmp_path_factory.mktemp("renames") / f"{os.environ.get('TEST_STACK', 'tests')}-renames")
    with running(root):
        yield Hotel(root)


def variables(hotel):
    path = f"{hotel.root}/.venv/bin:{os.environ['PATH']}"
    return {"PATH": path, "RUNTIME": "native", "STACK": hotel.root.name, "CONFIRM": "slot"}


def types(hotel, line):
    return run(hotel.root, "bash", "-ec", line, variables=variables(hotel))


def book(hotel):
    name = uuid4().hex
    assert hotel.request(name, "POST", "/bookings", {"slot": name, "hours": "0.25"})[0] == 202


def test_an_event_is_renamed(hotel):
    with hotel.under_load():
        for step in EVENTS_PAGE.replace("booking.requested.v2", "booking.asked.v1").split("\n### ")[1:]:
            if "Remove v1" in step:
                hotel.wait_for("slots", "inbox WHERE type = 'booking.asked.v1'")
                handled = "{} WHERE type = 'booking.requested.v1'"
                written = hotel.count("bookings", handled.format("outbox"))
                assert until(
                    lambda n=written, rows=handled: hotel.count("slots", rows.format("inbox")) == n, TIMEOUT_SECONDS
                )
            for _, file, _, text in examples.BLOCK.findall(step):
                examples.Example(file, text, is_new=False, is_diff=True).follow(hotel.services)
            types(hotel, SHELL.search(step)[1])
            hotel.commit()


def test_a_service_is_renamed(hotel):
    book(hotel)
    assert until(lambda: hotel.count("slots", "holds") == hotel.count("bookings", "bookings"), TIMEOUT_SECONDS)
    for line in "".join(SHELL.findall(SECTION)).splitlines():
        if "list_queues" in line:
            assert until(
                lambda line=line: not re.search(r"^booking\.\S+\s+[1-9]", types(hotel, line), re.MULTILINE),
                TIMEOUT_SECONDS,
            )
        if "retire-service" in line:
            assert "the database slots of spot belongs to the service slot" in hotel.run("up", status=1)
        said = types(hotel, line)
        assert "no longer has it" not in said
        book(hotel)  # so events wait in the old queues, in the outbox while there are none, and in the new queues

    hotel.run("verify", "--wait", str(TIMEOUT_SECONDS))
    assert hotel.count("slots", "holds") == hotel.count("bookings", "bookings")
    assert hotel.count("bookings", "parked") == hotel.count("slots", "parked") == 0
    doctor = ["bash", "-c", "quicksand doctor"]
    environment = os.environ | variables(hotel)
    assert until(
        lambda: not subprocess.run(doctor, cwd=hotel.root, env=environment, check=False).returncode,
        3 * TIMEOUT_SECONDS,
        5,
    )
    hotel.run("generate", "--check")
