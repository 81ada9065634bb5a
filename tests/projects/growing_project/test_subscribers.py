"""An event gains its first subscriber and loses it again under load, while the publisher's code stays as it is."""

import os

import pytest

from growing_project.hotel import TIMEOUT_SECONDS, Project
from outside.project import made
from quicksand.base.ports import free_base
from quicksand.base.waiting import until
from quicksand.topology import sink
from quicksand.topology.management import Management

pytestmark = pytest.mark.timeout(1800)

TYPE = "booking.confirmed.v1"
EVENT = f'class BookingConfirmed(Event, type="{TYPE}"): ...\n\n\nCONTRACT ='
HANDLER = "@consumer.on(BookingConfirmed)\nasync def note(event, transaction): ...\n\n\n@consumer.on("


@pytest.fixture
def project(tmp_path):
    project = Project(made(tmp_path / f"{os.environ.get('TEST_STACK', 'tests')}-subscribers"), "native")
    try:
        project.run("up", "--base-port", str(free_base()))
        yield project
    finally:
        project.run("down", "--volumes")


def test_the_publisher_follows_its_subscribers(project):
    broker = Management(project.stack.url("rabbitmq"), "topology", project.stack.secret("topology"))

    def returned():
        return sum(file.read_text().count("was returned by") for file in project.stack.layout.logs.glob("booking*"))

    project.edit("slot/slot/events.py", "CONTRACT =", EVENT)
    project.edit("slot/slot/events.py", "(BookingRequested,", "(BookingRequested, BookingConfirmed,")
    project.edit("slot/slot/handlers.py", "    CONTRACT,", "    CONTRACT,\n    BookingConfirmed,")
    project.edit("slot/slot/handlers.py", "@consumer.on(", HANDLER)
    project.run("generate")
    project.commit()
    assert "slot is unsubscribed" in project.stopped("up", "--set=slot.QS_TYPO=1")
    assert (sink.QUEUE, f"p00.{TYPE}") in project.bindings()
    project.run("up")

    bindings = [row for row in broker.get("bindings") if row["routing_key"].endswith(TYPE)]
    for row in bindings:
        broker.delete("bindings", row["vhost"], "e", row["source"], "q", row["destination"], row["properties_key"])
    project.request("ann", "POST", "/bookings", {"slot": "a"})
    assert until(returned, TIMEOUT_SECONDS), "a lost binding holds the event back"
    broker.post("definitions", body={"bindings": bindings})
    assert until(lambda: not project.count("bookings", "outbox WHERE published_at IS NULL"), TIMEOUT_SECONDS)

    project.git("revert", "--no-commit", "HEAD")
    assert f"--accept {TYPE}" in project.run("generate", status=1)
    project.run("generate", "--accept", TYPE)
    before = returned()
    with project.under_load():
        project.run("up", "--accept", TYPE)

    assert returned() == before
    assert not [(queue, key) for queue, key in project.bindings() if queue == sink.QUEUE or key.endswith(TYPE)]
