"""The manual's one-off script, and a job on request, beside a running service."""

import re

import pytest

from new_project.conftest import NAME
from new_project.test_verify import sql
from outside.project import made, quicksand, running
from quicksand.base.checkout import KIT
from quicksand.base.waiting import until

pytestmark = [pytest.mark.long, pytest.mark.servers]

JOB = """
from booking.events import BookingRequested
from booking.models import Booking
from chassis.cron import Cron
from chassis.data import uuid7
from chassis.messaging import emit

cron = Cron()

@cron.job("book", "@yearly", missed="latest")
async def book(due, transaction):
    booking = Booking(id=uuid7(), partition=0, status="pending", customer="ann", slot="hall", hours=1, created_at=due)
    emit(transaction, transaction.create(booking), BookingRequested.of(booking))

service = Service("""


def prepare(project):
    app = project / "services/booking/booking/app.py"
    app.write_text(app.read_text().replace("service = Service(", JOB).replace("    timers,", "    timers, cron,"))
    [script] = re.findall(r"```python\n(.*?)```", (KIT / "docs/how-to/scripts.md").read_text(), re.DOTALL)
    (project / "cancel.py").write_text(script)


def test_the_events_of_a_job_and_a_script_reach_the_other_service(tmp_path):
    prepare(project := made(tmp_path / f"{NAME}-one-off"))
    with running(project):
        assert quicksand(project, "run-job", "booking").startswith("book ")
        assert "choose one of book" in quicksand(project, "run-job", "booking", "typo", status=1)
        assert "ran for 2030-01-01" in quicksand(project, "run-job", "booking", "book", "--due=2030-01-01T00:00Z")
        assert until(lambda: sql(project, "bookings", "SELECT status FROM bookings") == "confirmed", 60)
        quicksand(project, "run-script", "booking", "cancel.py", sql(project, "bookings", "SELECT id FROM bookings"))
        assert until(lambda: sql(project, "slots", "SELECT status FROM holds") == "RELEASED", 60)
        quicksand(project, "verify")
