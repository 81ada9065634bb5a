"""A project with copies of a release keeps its data in an upgrade, and can move them to the engines."""

import re
from dataclasses import replace

import pytest

from quicksand.base.ports import free_base
from sidecar.conftest import free_port, joining
from sidecar.server import running
from templates.conftest import project, release, released_page, shell

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]

HOLDS = "every invariant holds"
USERS_FILES = ("services/*/*", "tests", "loadtest/scenarios", "conftest.py", "quicksand.toml", ":!*requirements.txt")
TABLES = {"bookings": "bookings", "billing": "payments", "mail": "notifications", "approvals": "approvals"}
BORROW = 'curl --fail --data book=Emma "$APP_URL/borrow"'
BOOK = """curl --fail "localhost:$BASE_PORT/bookings" -H "Authorization: Bearer $(quicksand token ann)" \\
    -H 'Idempotency-Key: in-flight' -H 'Content-Type: application/json' -d '{"slot": "in-flight"}'"""


@pytest.fixture(scope="module", params=["1.3.0", "1.4.0"])
def version(request):
    return request.param


@pytest.fixture(scope="module")
def released(version, user, tmp_path_factory):
    """Types that release's `quicksand ..`."""
    return release(version, user, tmp_path_factory.mktemp("release"))


def released_project(released, version, name):
    page = released_page(version, "how-to/templates.md").partition("\n## Taking corrections\n")[0]
    return project(released, f"{name}{version.replace('.', '')}", page).directory


@pytest.fixture(scope="module")
def old(version, released, installed):
    """Types today's `quicksand ..` in a project that has followed that release's page."""
    return replace(installed, directory=released_project(released, version, "inn"))


@pytest.fixture(scope="module")
def said(old):
    """What `upgrade` has printed."""
    printed = old.types("upgrade")
    assert old.having("git").types("status", "--porcelain", "services/*/*.py") == ""
    shell(old).types("git add --all && git commit --message Upgrade")
    return printed


def test_upgrade_names_both_copies(version, said):
    assert "services/billing is a copy of payment" in said
    assert "services/mail is a copy of notification" in said
    assert ("--listens-to" in said) == (version == "1.3.0")


@pytest.mark.usefixtures("said")
def test_it_passes_its_tests_and_its_demo(old):
    for file in old.directory.glob("services/*/tests/test_*_transitions.py"):  # as the changelog's table of names says
        file.write_text(re.sub(r"(?<![\w.])settle(?=[(,])", "apply_outcome", file.read_text()))
    try:
        assert re.search(r"\b\d+ passed", old.types("test"))
    finally:
        shell(old).types("git restore services")  # a copy is moved only if it is committed
    operator = old.having(*old.program, RUNTIME="native", BASE_PORT=str(free_base()))
    try:
        assert HOLDS in operator.types("demo")
    finally:
        operator.types("down", "--volumes")


@pytest.mark.usefixtures("said")
def test_both_copies_move_to_their_engines(version, old):
    for name, source, events in (("billing", "payment", ",booking.cancelled"), ("mail", "notification", "")):
        listens_to = ("--listens-to", f"booking.confirmed{events}") if version == "1.3.0" else ()
        old.types("new-service", name, "--from", source, "--replace-copy", *listens_to)
        shell(old).types("git add --all && git commit --message Move")

    mapping = (old.directory / "services/billing/billing/mapping.py").read_text()
    assert ("round(event.hours * 4000)" if version == "1.4.0" else "# TODO: amount_cents") in mapping
    assert "is a copy" not in old.types("upgrade")
    if version == "1.4.0":
        old.types("test", "tests/test_system.py")


def test_a_running_stack_with_a_sidecar_and_both_copies_upgrades_without_an_edit(
    version, released, installed, tmp_path
):
    directory = released_project(released, version, "lodge")
    today, tutorial = (
        replace(installed, directory=directory),
        released_page(version, "tutorials/existing-application.md"),
    )

    def rows():
        select = "quicksand admin primary -d {} -Atc 'SELECT id, status, version FROM {}'"
        return {table: set(joined.shell(select.format(name, table)).split()) for name, table in TABLES.items()}

    with (
        running(free_port(), "127.0.0.1") as server,
        joining(tmp_path, "native", server, project=directory, tutorial=tutorial) as joined,
    ):
        shell(today).types("git add --all && git commit --message Sidecar")
        assert version in joined.shell("quicksand --version")
        assert HOLDS in joined.shell("quicksand demo")
        finished = rows()
        assert all(finished.values())
        joined.shell(f"for name in billing mail library; do quicksand stop $name; done; {BOOK}; {BORROW}")

        today.types("upgrade")
        joined.shell(f"{BORROW}; quicksand up; {BORROW}")

        assert version not in joined.shell("quicksand --version")
        assert today.having("git").types("status", "--porcelain", "--", *USERS_FILES) == ""
        assert HOLDS in joined.shell("quicksand verify --wait 120")
        upgraded = rows()
        assert all(finished[table] <= upgraded[table] for table in finished)
        added = {table: [row.split("|")[1] for row in upgraded[table] - finished[table]] for table in finished}
        assert (added["bookings"], added["payments"], added["notifications"]) == (["confirmed"], ["captured"], ["sent"])
        assert server.sql("SELECT status, count(*) FROM loans_loan GROUP BY 1") == "approved|4"
        joined.shell("echo APPLICATION_READS = True >> services/library/library/migrations/__init__.py")
        joined.shell('quicksand sidecar-sql library | psql -v ON_ERROR_STOP=1 "$ADMIN_URL"; pg_dump "$DATABASE_URL"')
        assert HOLDS in joined.shell("quicksand demo")
