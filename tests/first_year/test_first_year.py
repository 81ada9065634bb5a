"""A project's first year, on one stack: each unsafe change is stopped, and its safe form is deployed under load.

Each test leaves its changes to the next, and also runs alone.
"""

import os
import re
import shlex

import pytest

from first_year.hotel import Hotel
from outside import examples
from outside.checkout import python
from outside.project import made, running
from quicksand.base.checkout import CHECKOUT

PAGE = (CHECKOUT / "docs" / "how-to" / "changing-events.md").read_text()
PUBLISHER, CONSUMER = "booking/booking/events.py", "slot/slot/events.py"
HOURS = "    hours: Decimal"


@pytest.fixture(scope="module")
def project(tmp_path_factory):
    root = made(tmp_path_factory.mktemp("year") / f"{os.environ.get('TEST_STACK', 'tests')}-year")
    with running(root):
        yield Hotel(root)


@pytest.fixture
def hotel(project):
    project.discard()
    with project.under_load():
        yield project


def test_an_event_gets_a_field_which_is_then_renamed(hotel):
    for file in (PUBLISHER, CONSUMER):
        hotel.add(file, HOURS, "    guests: int")
    hotel.add(PUBLISHER, 'pending for too long."""', "    reason: str")
    said = hotel.stopped("up")
    assert "booking.requested.v1: slot cannot read what booking wrote before: guests is required" in said
    assert "booking.timer.timed_out: booking cannot read what booking wrote before: reason is required" in said

    hotel.edit(CONSUMER, "guests: int", "guests: int = 1")
    hotel.edit(PUBLISHER, "    reason: str", '\n    reason: str = "slow"')
    hotel.edit("booking/booking/api.py", "BookingRequested.of(booking)", "BookingRequested.of(booking, guests=2)")
    hotel.deploy()

    def rename():
        hotel.edit(PUBLISHER, "guests", "persons")
        hotel.edit("booking/booking/api.py", "guests", "persons")

    rename()
    message = re.search(r"^this change breaks the committed contracts:\n(.*?)```", PAGE, re.MULTILINE | re.DOTALL)[1]
    for command in ("generate", "generate --check", "up"):
        assert message in hotel.stopped(*command.split())
    assert hotel.git("status", "--porcelain", ":!services") == ""
    hotel.discard()

    hotel.add(CONSUMER, "from decimal import Decimal", "\nfrom pydantic import AliasChoices, Field")
    hotel.edit(CONSUMER, "int = 1", 'int = Field(default=1, validation_alias=AliasChoices("persons", "guests"))')
    hotel.run("generate")
    hotel.commit()
    rename()
    hotel.run("generate")
    assert re.search(r"deployed contracts:\n.* previous version of slot .*: guests", hotel.stopped("up"))
    hotel.git("stash")
    hotel.run("up")
    hotel.git("stash", "pop")
    hotel.deploy()


def test_an_event_goes_from_v1_to_v2_as_the_manual_says(hotel):
    for file in (PUBLISHER, CONSUMER):
        hotel.edit(file, "requested.v1", "requested.v2")
    assert "booking.requested.v1: slot no longer has it" in hotel.stopped("up")
    hotel.discard()

    steps = PAGE.split("\n### ")[1:]
    for step, emitted in zip(steps, ("v1", "v2", "v2"), strict=True):
        for _, file, _, text in examples.BLOCK.findall(step):
            if "persons=2" in (hotel.services / file).read_text():  # the previous test has added it
                hotel.edit(file, ", persons=2", "")
            examples.Example(file, text, is_new=False, is_diff=True).follow(hotel.services)
        for command in re.findall(r"quicksand ([^&\n]*)", re.search(r"```sh\n(.*?)```", step, re.DOTALL)[1]):
            if command.startswith("up --accept"):
                assert "slot no longer has it" in hotel.stopped("up")
            hotel.run(*shlex.split(command, comments=True))
        hotel.commit()
        hotel.wait_for("bookings", f"outbox WHERE type = 'booking.requested.{emitted}'")
        python(hotel.root, "-m", "ruff", "check", "services")
    hotel.run("generate", "--check")
