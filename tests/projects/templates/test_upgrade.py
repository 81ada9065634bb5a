"""A project with copies of a release keeps its data in an upgrade, is told what they lack, and can take corrections."""

import re
import subprocess
from dataclasses import replace

import pytest

from installed.conftest import UV, with_pip
from outside.checkout import run
from quicksand.base.checkout import CHECKOUT
from quicksand.base.ports import free_base
from sidecar.conftest import free_port, joining
from sidecar.server import running
from templates.conftest import BLOCK, CORRECTIONS, PAGE, project, shell

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]

RELEASES = {"1.3.0": "9fb675e074c1dbfefd34a94d0c2aeb88e9f76fc9", "1.4.0": "0273350ec8be67ee9acad88f895d8cc959c4ddba"}
HOLDS = "every invariant holds"
USERS_FILES = ("services/*/*", "tests", "loadtest/scenarios", "conftest.py", "quicksand.toml", ":!*requirements.txt")
TABLES = {"bookings": "bookings", "billing": "payments", "mail": "notifications", "approvals": "approvals"}
BORROW = 'curl --fail --data book=Emma "$APP_URL/borrow"'
BOOK = """curl --fail "localhost:$BASE_PORT/bookings" -H "Authorization: Bearer $(quicksand token ann)" \\
    -H 'Idempotency-Key: in-flight' -H 'Content-Type: application/json' -d '{"slot": "in-flight"}'"""


@pytest.fixture(scope="module", params=RELEASES)
def version(request):
    return request.param


@pytest.fixture(scope="module")
def released(version, user, tmp_path_factory):
    """Types that release's `quicksand ..`."""
    source = tmp_path_factory.mktemp("release")
    run(CHECKOUT, "sh", "-c", 'git archive "$1" | tar -x -C "$2"', "-", RELEASES[version], str(source))
    subprocess.run([*UV, "build", "--wheel"], cwd=source, check=True)
    return with_pip(user, next(source.glob("dist/*.whl")), source / "environment")


def released_page(version, path):
    return run(CHECKOUT, "git", "show", f"{RELEASES[version]}:docs/{path}")


def released_project(released, version, name):
    page = released_page(version, "how-to/templates.md").partition(CORRECTIONS)[0]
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


def test_upgrade_names_the_corrections_of_both_copies(version, said):
    assert f"services/billing is a copy of payment {version}" in said
    assert f"services/mail is a copy of notification {version}" in said
    assert ("Stripe charged a subject again" in said) == (version == "1.3.0")
    assert "1.5.0: A second charge of a subject" in said
    assert "1.5.0: A further email of one kind and key" in said


@pytest.mark.usefixtures("said")
def test_it_passes_its_tests_and_its_demo(old):
    for file in old.directory.glob("services/*/tests/test_*_transitions.py"):  # as the changelog's table of names says
        file.write_text(re.sub(r"(?<![\w.])settle(?=[(,])", "apply_outcome", file.read_text()))
    assert re.search(r"\b\d+ passed", old.types("test"))
    shell(old).types("git restore services")  # the other tests merge the template's own change
    operator = old.having(*old.program, RUNTIME="native", BASE_PORT=str(free_base()))
    try:
        assert HOLDS in operator.types("demo")
    finally:
        operator.types("down", "--volumes")


def complete_contract(contract):
    """The user's contract names events that have moved to another file, and lacks the new ones."""
    listed = "PaymentActionRequired, PaymentCaptured, PaymentVoided, PaymentRefunded"
    needed = f"{listed}, PaymentCardSaved, PaymentPartiallyRefunded, PaymentRefundRejected"
    needed += ", PaymentRefundOwed, PaymentRefundSettled, PaymentExternallyRefunded"
    needed += ", PaymentDisputeOpened, PaymentDisputeClosed, PaymentChargedBack, RepeatRejected"
    needed += ", PaymentAuthorized, PaymentHoldExpired, PaymentCaptureRejected"
    assert f"without_subscribers=({listed})" in contract.read_text()
    text = contract.read_text().replace(listed, needed)
    contract.write_text(text.replace("import PUBLISHED", f"import PUBLISHED, {needed}"))


@pytest.mark.usefixtures("said")
def test_the_corrections_are_taken_as_the_page_says(version, old):
    [(_, steps)] = BLOCK.findall(PAGE.partition(CORRECTIONS)[2])
    copy = old.directory / "services" / "billing"

    shell(old).types(steps)
    shell(old).types("git worktree remove ../billing-template")  # the other release's project is in the same folder

    if version == "1.3.0":
        complete_contract(copy / "billing" / "events.py")
    assert "round(event.hours * 4000)" in (copy / "billing" / "mapping.py").read_text()
    upgraded = old.types("upgrade")
    assert "services/billing is a copy" not in upgraded
    assert "services/mail is a copy" in upgraded
    old.types("test", "services/billing/tests/test_billing_mapping.py", "tests/test_system.py")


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
