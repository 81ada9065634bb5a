"""A user's project on each release passes its checks after the upgrade, and its stack opens with its data."""

import os
import re
import shutil

import pytest

from outside.checkout import python, run
from outside.project import quicksand
from quicksand.base.checkout import CHECKOUT, PYTHON
from quicksand.dev.stacks import lock_stack
from quicksand.runtimes.native import NativeStack, free_base
from released import project
from released.orders import ENDS
from repo_tools.compatibility.release import RELEASES

pytestmark = [pytest.mark.long, pytest.mark.upgrade]

WITH_CHASSIS = RELEASES[1:]
WITH_INIT = RELEASES[5:]  # those whose projects are uv workspaces
WAIT_SECONDS = "120"
ORDERS = "SELECT customer, status, reason FROM orders"
MIGRATIONS = ("services/*/*/migrations/*.py", "services/chassis/chassis/schema/versions/*.py")
BY_THE_CLOCK = {"charging", "overdue"}  # customers whose order ends by how long the stack was down
# Both run in the release's Python.
PRELUDE = """
import os, runpy
orders = runpy.run_path(os.environ["ORDERS"])
stack = orders["Stack"](os.environ["STACK"], base_port=int(os.environ["BASE_PORT"]))
"""
START = f"""{PRELUDE}
stack.up(settings=orders["SETTINGS"])
orders["finish_orders"](stack, orders["Customer"](stack))
"""
LEAVE = f"""{PRELUDE}
customer = orders["Customer"](stack)
stack.stop("shipping")
orders["leave_orders"](stack, customer)
stack.stop("rabbitmq")
customer.place("unpublished")
"""


@pytest.fixture(params=WITH_CHASSIS, ids=lambda each: each.name)
def clone(request, tmp_path):
    project.make(tmp_path / "clone", request.param.commit)
    return tmp_path / "clone"


@pytest.fixture
def own_stack():
    stack = NativeStack(f"{os.environ.get('TEST_STACK', 'tests')}-upgraded")
    with lock_stack(stack, "TEST_STACK"):
        stack.down(volumes=True)
        yield stack
        if "KEEP_STACK" not in os.environ:
            stack.down(volumes=True)


@pytest.mark.parametrize("clone", [WITH_CHASSIS[0], WITH_CHASSIS[-1]], ids=lambda each: each.name, indirect=True)
def test_it_passes_its_tests_lint_and_types(clone, database_address):
    """The longest and the most common upgrade. The test of the stack merges every release."""
    project.upgrade(clone)

    run(clone, "git", "grep", "-l", "^<<<<<<< ", status=1)
    assert not (clone / "docs/metrics.md").exists()
    assert not (clone / "docs/reference.md").exists()
    python(clone, "-m", "quicksand", "generate", "--check")
    if (CHECKOUT / ".mypy_cache").exists():
        shutil.copytree(CHECKOUT / ".mypy_cache", clone / ".mypy_cache")
    run(clone, "make", "lint", "types")
    tests = (".venv/bin/python", "-m", "pytest", "-q", "services/shipping", "services/notification", "tests/repository")
    markers = "not stack and not slow and not long"  # what the upgrade guide's `make test` runs of them
    said = run(clone, *tests, "-m", markers, variables={"TEST_DATABASE_URL": database_address})
    assert re.search(r"^\d+ passed", said, re.MULTILINE), said


@pytest.mark.parametrize("release", WITH_INIT, ids=lambda each: each.name)
def test_a_project_of_init_takes_the_upgrade_and_passes_its_checks_unchanged(release, tmp_path):
    hotel = project.init(tmp_path, release.commit)

    assert ", and had " in run(hotel, str(PYTHON), "-m", "quicksand", "upgrade")

    own = ("services/*/*", "tests", "loadtest/scenarios", "conftest.py", "quicksand.toml", ":!*requirements.txt")
    assert run(hotel, "git", "status", "--porcelain", "--", *own) == ""
    quicksand(hotel, "generate", "--check")
    for check in ("ruff check", "ruff format --check", "mypy"):
        python(hotel, "-m", *check.split())
    assert re.search(r"\b\d+ passed", quicksand(hotel, "test"))


def test_its_stack_finishes_the_orders_that_were_half_way_and_restores_its_backups(clone, own_stack):
    shell = {
        "RUNTIME": "native",
        "STACK": own_stack.name,
        "BASE_PORT": str(free_base()),
        "ORDERS": str(CHECKOUT / "tests/upgrades/released/orders.py"),
    }

    def typed(command):
        return run(clone, "bash", "-ec", f"PATH=$PWD/.venv/bin:$PATH; {command}", variables=shell)

    def rows(query, database="orders"):
        return set(own_stack.sql(query, database).split())

    has_backups = any((clone / "docs").rglob("backups.md"))
    run(clone, ".venv/bin/python", "-c", START, variables=shell)
    if has_backups:
        taken = re.findall(r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d", typed("quicksand backup"))
        own_stack.sql("SELECT pg_sleep(1)")  # a release's `backup` can return before the second that it lists
        finished, moment = rows(ORDERS), own_stack.sql("SELECT clock_timestamp()").strip()
    run(clone, ".venv/bin/python", "-c", LEAVE, variables=shell)
    typed("make down")

    before = {file for pattern in MIGRATIONS for file in clone.glob(pattern)}
    project.upgrade(clone)
    migrated = {file for pattern in MIGRATIONS for file in clone.glob(pattern)} - before
    typed("make up")

    assert "replayed" in typed('eval "$(quicksand env payment)"; python -m chassis parked replay payment')
    typed(f"quicksand verify --wait {WAIT_SECONDS}")
    ends = rows(ORDERS)
    assert len(ends) == len(ENDS)
    assert {end.partition("|")[0] for end in ends - ENDS} <= BY_THE_CLOCK
    assert rows("SELECT id FROM orders WHERE status = 'confirmed'") <= rows(
        "SELECT id FROM shipments WHERE status = 'dispatched'", "shipments"
    )
    if has_backups:
        assert taken[-1] in typed("quicksand backup list")
        restore = f"quicksand restore --to '{moment}' --in-place"
        if migrated:
            assert "came after that time" in typed(f"! {restore} < /dev/null 2>&1")
        typed(f"{restore} --migrate --confirm {own_stack.name}")
        assert rows(ORDERS) == finished
        typed("quicksand backup")
