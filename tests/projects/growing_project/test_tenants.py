"""A project of `init` follows the page on tenants. With two instances and a backlog, nothing crosses 20 tenants."""

import os
import re
import shutil
from pathlib import Path

import jwt
import pytest

from growing_project.hotel import Hotel
from outside import examples
from outside.checkout import python
from outside.project import made, running
from outside.search import places_with
from quicksand.base.checkout import CHECKOUT
from quicksand.base.waiting import until

PAGE = CHECKOUT / "docs" / "how-to" / "tenants.md"
CONSUMERS = "(SELECT DISTINCT holder FROM partitions WHERE holder IS NOT NULL) AS holders"
KEYS = """
    INSERT INTO api_keys (digest, name, scope, tenant)
    SELECT sha256(CAST('secret-org-' || n AS bytea)), 'cron', 'book', 'org-' || n FROM generate_series(0, 19) AS n
"""
UNFILTERED = """
from sqlalchemy import select

@router.get("/all/tenants")
async def in_query(query: CurrentQuery) -> list[str]:
    return [*await query.scalars(select(Booking.tenant))]

@router.post("/all/tenants")
async def in_command(query: CurrentQuery, changes: CurrentChanges) -> list[str]:
    return await in_query(query)
"""
SYSTEM_TEST = f"""
import pytest
from quicksand.system import ResponseError

async def test_tenants(system):
    await system.fetch("booking", {KEYS!r})
    ann, stranger = (system.user("ann", "book", claims=dict(org=org)) for org in ("org-1", "org-2"))
    program = system.user("program", headers={{"X-API-Key": "secret-org-1", "Authorization": None}})
    await program.post("/bookings", dict(slot="a"))
    await system.settle()
    with system.paused("slot"):
        path = "/bookings/" + (await ann.post("/bookings", dict(slot="b")))["id"]
        await system.advance(minutes=10)
    await system.verify()
    assert (await ann.get(path))["status"] == "expired"
    assert await program.get("/bookings/all/tenants") == ["org-1"] * 2
    wrong = system.user("program", headers={{"X-API-Key": "wrong"}})
    for user, status in ((stranger, 404), (system.user("ann"), 403), (wrong, 401)):
        with pytest.raises(ResponseError, match=f"failed: {{status}}"):
            await user.get(path)
"""
UNIT_TEST = """
from datetime import timedelta
from booking.api import router
from booking.events import SlotHeld
from booking.handlers import consumer, timers
from chassis.testing import call, deliver, fire

async def test_calls(transaction):
    def send(org, *request, **options):
        return call(transaction, router, *request, caller="ann", scope="book", claims={"org": org}, **options)

    path = (await send("a", "POST", "/bookings", json={"slot": "a"})).headers["Location"]
    assert [(await send(org, "GET", path)).status for org in "aba"] == [200, 404, 200]
    late = (await send("b", "POST", "/bookings", json={"slot": "b"})).headers["Location"]
    await deliver(transaction, consumer, SlotHeld(subject=path.rpartition("/")[2], tenant="a"))
    assert await fire(transaction, timers, after=timedelta(hours=1)) == ["timed_out"]
    assert (await send("a", "GET", path)).json["status"] == "confirmed"
    assert (await send("b", "GET", late)).json["status"] == "expired"
"""


@pytest.fixture(scope="module")
def hotel(tmp_path_factory):
    hotel = Hotel(made(tmp_path_factory.mktemp("projects") / f"{os.environ.get('TEST_STACK', 'tests')}-tenants"))
    for example in (*examples.of_page(PAGE.with_name("personal-data.md")), *examples.of_page(PAGE)):
        example.follow(hotel.services)
    python(hotel.root, "-m", "ruff", "check", "services")
    hotel.edit("booking/service.toml", '["/bookings"', '["/bookings", "/erasures"')
    hotel.edit("booking/service.toml", "replicas = 1", "replicas = 2")
    hotel.edit("booking/booking/api.py", "customer=customer,", 'customer=customer, phone=f"phone of {customer}",')
    hotel.add("booking/booking/api.py", "    return booking", UNFILTERED)
    hotel.run("new-migration", "booking", "tenants")
    [policies] = re.findall(r"```sql\n(.*?)```", PAGE.read_text(), re.DOTALL)
    with (hotel.services / "booking/booking/migrations/0002_tenants.py").open("a") as migration:
        migration.writelines(f"    op.execute({line!r})\n" for line in policies.splitlines())
    hotel.run("generate")
    return hotel


def test_a_projects_tests_can_act_for_tenants(hotel):
    tests = {"tests/test_tenants.py": SYSTEM_TEST, "services/booking/tests/test_calls.py": UNIT_TEST}
    for path, text in tests.items():
        (hotel.root / path).write_text(text)
    assert "2 passed" in python(hotel.root, "-m", "pytest", *tests)


def test_twenty_tenants_stay_apart_and_erasure_and_verify_see_them_all(hotel):
    shutil.copy(Path(__file__).with_name("tenants_demo.py"), hotel.root / "loadtest/scenarios/demo.py")
    with running(hotel.root):
        assert until(lambda: hotel.count("bookings", CONSUMERS) == 2, 120)
        token = hotel.run(*re.findall(r"`quicksand (token .*?)`", PAGE.read_text())[0].split())
        assert jwt.decode(token.strip(), options={"verify_signature": False})["org"] == "acme"
        hotel.stack.sql(KEYS, "bookings")
        hotel.run("demo")  # it ends with `verify`, which compares the clients' history
        assert hotel.count("bookings", "bookings WHERE starts_with(slot, tenant || '-')") == 80

        path = f"/erasures/{hotel.request('admin', 'POST', '/erasures', {'user': 'ann'})[1]['id']}"
        assert until(lambda: hotel.request("admin", "GET", path)[1]["status"] == "complete", 120, poll_seconds=1)
        assert hotel.count("bookings", "bookings WHERE phone = '[erased]'") == 40
        assert places_with("phone of ann", hotel.stack, ("bookings", "slots")) == set()

        hotel.stack.sql("UPDATE bookings SET status = 'confirmed' WHERE slot = 'org-7-ann-expired'", "bookings")
        assert "org-7-ann-expired" in hotel.run("verify", status=1)
