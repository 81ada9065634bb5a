"""A project with copies of 1.3.0 works after the upgrade, is told what they lack, and can take the corrections."""

import re
import subprocess
from dataclasses import replace

import pytest

from installed.conftest import UV, with_pip
from outside.checkout import run
from quicksand.base.checkout import CHECKOUT
from quicksand.base.ports import free_base
from templates.conftest import BLOCK, CORRECTIONS, PAGE, project, shell

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]

RELEASE = "9fb675e074c1dbfefd34a94d0c2aeb88e9f76fc9"


@pytest.fixture(scope="module")
def old(user, installed, tmp_path_factory):
    """Types today's `quicksand ..` in a project that has followed that release's page."""
    source = tmp_path_factory.mktemp("release")
    run(CHECKOUT, "sh", "-c", 'git archive "$1" | tar -x -C "$2"', "-", RELEASE, str(source))
    subprocess.run([*UV, "build", "--wheel"], cwd=source, check=True)
    released = with_pip(user, next(source.glob("dist/*.whl")), source / "environment")
    page = (source / "docs" / "how-to" / "templates.md").read_text()
    return replace(installed, directory=project(released, "inn", page).directory)


@pytest.fixture(scope="module")
def said(old):
    """What `upgrade` has printed."""
    printed = old.types("upgrade")
    assert old.having("git").types("status", "--porcelain", "services/*/*.py") == ""
    shell(old).types("git add --all && git commit --message Upgrade")
    return printed


def test_upgrade_names_the_corrections_of_both_copies(said):
    assert "services/billing is a copy of payment 1.3.0" in said
    assert "services/mail is a copy of notification 1.3.0" in said
    assert "Stripe charged a subject again" in said


@pytest.mark.usefixtures("said")
def test_it_passes_its_tests_and_its_demo(old):
    assert re.search(r"\b\d+ passed", old.types("test"))
    operator = old.having(*old.program, RUNTIME="native", BASE_PORT=str(free_base()))
    try:
        assert "every invariant holds" in operator.types("demo")
    finally:
        operator.types("down", "--volumes")


@pytest.mark.usefixtures("said")
def test_the_corrections_are_taken_as_the_page_says(old):
    [(_, steps)] = BLOCK.findall(PAGE.partition(CORRECTIONS)[2])
    copy = old.directory / "services" / "billing"

    shell(old).types(steps)

    # The user's contract names events that have moved to another file, and lacks the new ones.
    contract = copy / "billing" / "events.py"
    listed = "PaymentActionRequired, PaymentCaptured, PaymentVoided, PaymentRefunded"
    needed = f"{listed}, PaymentCardSaved, PaymentPartiallyRefunded, PaymentRefundRejected"
    assert f"without_subscribers=({listed})" in contract.read_text()
    text = contract.read_text().replace(listed, needed)
    contract.write_text(text.replace("import PUBLISHED", f"import PUBLISHED, {needed}"))
    assert "round(event.hours * 4000)" in (copy / "billing" / "mapping.py").read_text()
    upgraded = old.types("upgrade")
    assert "services/billing is a copy" not in upgraded
    assert "services/mail is a copy" in upgraded
    old.types("test", "services/billing/tests/test_billing_mapping.py", "tests/test_system.py")
