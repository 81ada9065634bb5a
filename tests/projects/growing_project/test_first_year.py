"""A project's first year, on one stack: each unsafe change is stopped, and its safe form is deployed under load.

Each test leaves its changes to the next, and also runs alone.
"""

import os
import re
import shlex
from datetime import UTC, datetime, timedelta

import pytest

from growing_project.hotel import Hotel
from outside import examples
from outside.checkout import python
from outside.project import made, running
from quicksand.base.checkout import CHECKOUT

PAGE = (CHECKOUT / "docs" / "how-to" / "changing-events.md").read_text()
PUBLISHER, CONSUMER = "booking/booking/events.py", "slot/slot/events.py"
BOOKINGS, SLOTS = "booking/booking/models.py", "slot/slot/models.py"
HOURS, CREATED = "    hours: Decimal", "    created_at: Mapped[datetime]"
REPORT = '''class Report(Base):
    """One run of a job."""

    __tablename__ = "reports"

    id: Mapped[int] = mapped_column(primary_key=True)
    job: Mapped[str]
    due: Mapped[datetime]
'''
JOBS = '''"""Scheduled jobs."""

from datetime import datetime

from booking.models import Report
from chassis.cron import Cron
from chassis.data import Transaction

cron = Cron(timezone="Europe/London")


@cron.job("frequent", "*/2 * * * * *", missed="all")
async def report_often(due: datetime, transaction: Transaction) -> None:
    transaction.session.add(Report(job="frequent", due=due))


@cron.job("nightly", "0 {hour} * * *", missed="latest")
async def report_nightly(due: datetime, transaction: Transaction) -> None:
    transaction.session.add(Report(job="nightly", due=due))
'''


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
                before = hotel.bindings()
                failing = [f"--set={service}.QS_UNKNOWN=1" for service in ("booking", "slot")]
                assert "slot is unsubscribed" in hotel.stopped(*shlex.split(command, comments=True), *failing)
                assert hotel.bindings() == before
            hotel.run(*shlex.split(command, comments=True))
        hotel.commit()
        hotel.wait_for("bookings", f"outbox WHERE type = 'booking.requested.{emitted}'")
        python(hotel.root, "-m", "ruff", "check", "services")
    assert not any(key.endswith("requested.v1") for _, key in hotel.bindings())


def test_a_model_gets_a_column_which_is_then_widened_and_renamed(hotel):
    hotel.edit(BOOKINGS, "import Numeric", "import Numeric, String")
    hotel.add(BOOKINGS, CREATED, '    channel: Mapped[str] = mapped_column(String(20), default="web")')
    assert re.search(r"bookings\.channel.*quicksand new-migration booking", hotel.stopped("up"))
    hotel.run("new-migration", "booking", "channel")
    hotel.deploy()

    hotel.edit(BOOKINGS, "channel:", "sales_channel:")
    assert 'mapped_column("channel")' in hotel.stopped("new-migration", "booking", "rename")
    hotel.edit(BOOKINGS, "Numeric, String", "Numeric, Text")
    hotel.edit(BOOKINGS, 'String(20), default="web"', '"channel", Text, default="the reception desk, by telephone"')
    hotel.run("new-migration", "booking", "longer channel")
    hotel.deploy()
    hotel.wait_for("bookings", "bookings WHERE length(channel) > 20")
    assert hotel.count("bookings", "bookings WHERE channel = 'web'") > 0

    hotel.edit(BOOKINGS, "Numeric(3, 2)", "Numeric(4, 3)")
    assert re.search(r"manual step.*bookings\.hours", hotel.run("new-migration", "booking", "scale"))
    hotel.discard()


def test_two_branches_each_have_the_next_migration(hotel):
    hotel.git("branch", "other")
    hotel.add(SLOTS, "mapped_column(primary_key=True)", "    floor: Mapped[int | None]")
    hotel.run("new-migration", "slot", "floor")
    hotel.deploy()

    hotel.git("checkout", "other")
    hotel.add(SLOTS, "Mapped[HoldStatus]", '    desk: Mapped[str] = mapped_column(default="front")')
    hotel.run("new-migration", "slot", "desk")
    hotel.commit()
    assert "0002_floor.py in the database, but 0002_desk.py in this code" in hotel.stopped("up")
    hotel.git("checkout", "main")
    hotel.git("merge", "--no-edit", "other")
    for command in ("generate --check", "up"):
        assert "0002_desk.py and 0002_floor.py are both migration 0002" in hotel.stopped(*command.split())

    old, new = (f"slot/slot/migrations/{number}_desk.py" for number in ("0002", "0003"))
    (hotel.services / old).rename(hotel.services / new)
    hotel.edit(new, 'revision = "0002"\ndown_revision = "0001"', 'revision = "0003"\ndown_revision = "0002"')
    hotel.deploy()
    hotel.wait_for("slots", "holds WHERE desk = 'front'")


def test_a_service_joins_later_and_is_rebuilt(project):
    project.discard()
    with project.under_load():
        listens = ("--listens-to", "booking.confirmed,booking.cancelled")
        project.run("new-service", "room", *listens, "--emits", "room.held")
        project.commit()
        project.run("up", "--set", "room.QS_AWAIT_BACKFILL=true")
        assert "exited: control-room" not in (project.stack.layout.logs / "supervisord.log").read_text()
        assert project.count("rooms", "rooms") == 0
        assert re.search(
            r"[1-9]\d* missing, 0 handled, 0 parked, 0 overtaken", project.run("backfill", "room", "--yes")
        )
        project.wait_for("rooms", "rooms")
        project.run("backfill", "room", "--rebuild", "--empty=rooms", "--yes", "--force")

    for condition in ("true", "status = 'cancelled'"):
        assert project.count("rooms", f"rooms WHERE {condition}") == project.count(
            "bookings", f"bookings WHERE {condition}"
        )
    confirmed = project.count("bookings", "outbox WHERE type = 'booking.confirmed.v1'")
    assert project.count("rooms", "outbox") == confirmed, "each was handled before its cancellation, and emitted once"


def test_a_job_runs_once_for_each_due_time_on_two_instances_that_restart(hotel):
    later = datetime.now(UTC) + timedelta(hours=12)
    (hotel.services / "booking/booking/jobs.py").write_text(JOBS.format(hour=later.hour))
    hotel.edit(BOOKINGS, "import StateMachine", "import Base, StateMachine")
    hotel.edit(BOOKINGS, "class Booking(", f"{REPORT}\n\nclass Booking(")
    hotel.add("booking/booking/app.py", "import consumer, timers", "from booking.jobs import cron")
    hotel.add("booking/booking/app.py", "    timers,", "    cron,")
    hotel.edit("booking/service.toml", "replicas = 1", "replicas = 2")
    hotel.run("new-migration", "booking", "reports")
    hotel.deploy()
    for instance in ("booking", "booking-2"):
        hotel.run("restart", instance)
        hotel.wait_for("bookings", "reports")

    gaps = "SELECT DISTINCT job, due - lag(due, 1, due - interval '2 s') OVER (ORDER BY due) FROM reports"
    assert hotel.stack.sql(gaps, "bookings") == "frequent|00:00:02"


def test_the_project_still_passes_its_static_checks(project):
    project.run("generate", "--check")
    for check in ("ruff check", "ruff format --check", "mypy"):
        python(project.root, "-m", *check.split())
