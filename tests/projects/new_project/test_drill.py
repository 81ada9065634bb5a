"""The drills of a project without the shop, and what its module `faults` adds."""

import json

import pytest

from outside.checkout import python
from outside.project import made, quicksand

DESCRIBE = """
import json
from quicksand.drill.declared import drills
found = drills().values()
print(json.dumps({one.name: [str(one.fault), one.symptom.shown()[1].title, *one.alert_names] for one in found}))
"""
FAULTS = """
from contextlib import asynccontextmanager
from quicksand.drill.faults import Fault

class Flagged(Fault):
    flag: str

    @asynccontextmanager
    async def at_work(self, stack):
        print(f"{self.flag} is on")
        yield
        print(f"{self.flag} is off")

KINDS = (Flagged,)
"""


@pytest.fixture
def extended(hotel):
    """The project's module `faults` and a drill's file, which a test may write."""
    module, drill = hotel / "loadtest/scenarios/faults.py", hotel / "loadtest/drills/redis-full.yml"
    drill.parent.mkdir(exist_ok=True)
    yield module, drill
    module.unlink(missing_ok=True)
    drill.unlink(missing_ok=True)


def test_the_kits_drills_hit_the_projects_services_and_name_its_panels_and_alerts(hotel):
    drills = json.loads(python(hotel, "-c", DESCRIBE))
    assert drills["event-poisoned"][0] == "slot: bug 'sql' in booking.requested.v1 of one booking"
    assert drills["table-locked"][0] == "bookings: LOCK TABLE bookings IN ACCESS EXCLUSIVE MODE"
    assert {"booking-killed", "slot-frozen", "slot-gone", "primary-lost", "binding-lost"} <= drills.keys()
    rules = "".join(file.read_text() for file in hotel.glob(".monitoring_cache/infra/prometheus/rules/*.yml"))
    assert [alert for _, _, *alerts in drills.values() for alert in alerts if f"alert: {alert}\n" not in rules] == []


def test_a_custom_kind_of_fault_is_injected_and_undone(hotel, extended):
    module, drill = extended
    module.write_text(FAULTS)
    drill.write_text("fault: {flag: read-only}")
    lines = quicksand(hotel, "fault", "redis-full", "--seconds", "0.1").splitlines()
    assert [line.partition(":")[0] for line in lines] == [
        "read-only is on",
        "injected the fault",
        "read-only is off",
        "the fault has ended",
    ]


def test_a_wrong_module_is_named_and_hides_no_drill(hotel, extended):
    extended[0].write_text("KINDS = (int,)")
    said = quicksand(hotel, "drill", "list", status=1)
    assert "loadtest/scenarios/faults: KINDS must be a tuple of subclasses" in said
    assert "slot-killed" in said


@pytest.mark.long
def test_without_services_the_drills_that_need_one_are_left_out(tmp_path):
    project = made(tmp_path / "empty", empty=True)
    listed = quicksand(project, "drill", "list")
    assert ("primary-lost" in listed, "event-poisoned" in listed, "$" in listed) == (True, False, False)
    assert "needs a service" in quicksand(project, "drill", "event-poisoned", status=2)
