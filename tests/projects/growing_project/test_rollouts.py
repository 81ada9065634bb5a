"""A rollout under load loses no field and no event, although the subscriber starts late."""

import os

import pytest

from growing_project.hotel import Project
from outside.project import made
from quicksand.base.ports import free_base

pytestmark = pytest.mark.timeout(3600)

MIGRATION = """
from alembic import op
revision, down_revision, compatible_from = "0002", "0001", "0001"
def upgrade():
    op.execute("CREATE TABLE seen (subject uuid, what text)")
"""
HANDLER = """
from sqlalchemy import text
from slot.events import BookingConfirmed

async def see(transaction, event, what):
    await transaction.execute(text("INSERT INTO seen VALUES (:id, :what)"), {"id": event.subject, "what": what})

@consumer.on(BookingConfirmed)
async def confirmed(event, transaction):
    await see(transaction, event, "confirmed")
"""
LATE = """
import sys, time
if "serve" in sys.argv or sys.argv[0].endswith("slot/__main__.py"):  # natively, or in a container
    time.sleep(15)
"""


@pytest.fixture(params=["native", "compose"])
def project(request, tmp_path):
    project = Project(made(tmp_path / f"{os.environ.get('TEST_STACK', 'tests')}-{request.param}"), request.param)
    try:
        project.run("up", "--base-port", str(free_base()))
        yield project
    finally:
        project.run("down", "--volumes")


def subjects(project, database, rows):
    return {*project.stack.sql(f"SELECT subject FROM {rows}", database).split()}  # noqa: S608  the test's own text


def test_a_new_field_and_a_new_subscription_miss_nothing(project):
    def append(path, text):
        (project.services / path).write_text((project.services / path).read_text() + text)

    (project.services / "slot/slot/migrations/0002_seen.py").write_text(MIGRATION)
    project.add("booking/booking/events.py", "    hours: Decimal", "    guests: int")
    project.edit("booking/booking/api.py", "BookingRequested.of(booking)", "BookingRequested.of(booking, guests=2)")
    confirmed = 'class BookingConfirmed(Event, type="booking.confirmed.v1"): ...'
    project.add("slot/slot/events.py", "    hours: Decimal", f"    guests: int = 0\n\n\n{confirmed}")
    project.edit("slot/slot/events.py", "(BookingRequested,", "(BookingRequested, BookingConfirmed,")
    project.add(
        "slot/slot/handlers.py",
        "    session = transaction.session",
        "    await see(transaction, event, str(event.guests))",
    )
    append("slot/slot/handlers.py", HANDLER)
    append("slot/slot/app.py", LATE)
    project.run("generate")
    project.commit()

    if project.stack.runtime == "native":
        assert "slot is unsubscribed from booking.confirmed.v1" in project.stopped("up", "--set=slot.QS_TYPO=1")
        assert not [key for queue, key in project.bindings() if queue.startswith("slot") and "booking.confirmed" in key]

    with project.under_load():
        project.run("up")

    with_guests = subjects(project, "bookings", "outbox WHERE data ->> 'guests' = '2'")
    assert with_guests == subjects(project, "slots", "seen WHERE what = '2'") != set()
    ready = project.stack.sql("SELECT max(since) FROM members", "slots")
    while_late = f"outbox WHERE type = 'booking.confirmed.v1' AND created_at + INTERVAL '15 s' > '{ready}'"
    assert (
        set()
        != subjects(project, "bookings", while_late)
        <= subjects(project, "slots", "seen WHERE what = 'confirmed'")
    )

    services_gain_fields_from_each_other(project)
    a_breaking_change_is_stopped_before_its_service_starts(project)


def services_gain_fields_from_each_other(project):
    """No order is safe, and one of the two old versions meets the other's new field."""
    project.add("booking/booking/events.py", "    guests: int", "    pets: int")
    project.edit("booking/booking/api.py", "guests=2", "guests=2, pets=3")
    project.add("slot/slot/events.py", "    guests: int = 0", "    pets: int = 0")
    project.edit("slot/slot/handlers.py", "str(event.guests)", "str(event.pets)")
    project.add("slot/slot/events.py", "    slot: str", "    floor: int")
    project.edit("slot/slot/handlers.py", "SlotHeld.of(hold)", "SlotHeld.of(hold, floor=4)")
    project.add("booking/booking/events.py", '    """From the slot service."""', "\n    floor: int = 0")
    project.edit(
        "booking/booking/handlers.py", "BookingConfirmed.of(booking)", "BookingConfirmed.of(booking, floor=event.floor)"
    )
    project.add("booking/booking/events.py", '    """The slot is held for the customer."""', "\n    floor: int")
    project.run("generate")
    project.commit()

    with project.under_load():
        project.run("up")

    with_pets = subjects(project, "bookings", "outbox WHERE data ? 'pets'")
    assert with_pets == subjects(project, "slots", "seen WHERE what = '3'") != set()
    confirmed = subjects(project, "bookings", "outbox WHERE type = 'booking.confirmed.v1'")
    with_floor = subjects(project, "slots", "outbox WHERE data ? 'floor'") & confirmed
    assert with_floor == subjects(project, "bookings", "outbox WHERE data ->> 'floor' = '4'") != set()


def a_breaking_change_is_stopped_before_its_service_starts(project):
    """Each stack must accept a removal, and this one is down when the commit does."""
    project.run("down")
    project.edit("slot/slot/app.py", LATE, "")
    project.edit("booking/booking/events.py", 'kind="timed_out"', 'kind="expired"')
    project.run("generate", "--accept", "booking.timer.timed_out")
    project.commit()
    assert "a stored timer would never run" in project.run("up", status=1)
    assert not any(each.pid for each in project.stack.components() if each.name.startswith("booking"))
    project.run("up", "--accept", "booking.timer.timed_out")
    project.run("verify")
