"""The rental of docs/how-to/templates.md: a saved card, a deposit, a smaller capture, an expired hold and a receipt."""

import re

import pytest

from templates.conftest import RENTAL, changed, collected, lines_of_both_services, project

pytestmark = [pytest.mark.long, pytest.mark.timeout(3600)]

EXPLORE = ("explore", "--further", "0")


@pytest.fixture(scope="module")
def founder(installed):
    return project(installed, "bikes", RENTAL, "--empty")


def test_within_the_two_services_it_edits_only_mappings_and_texts():
    edited = re.findall(r"^(?:---|#) services/(?:billing|mail)/\w+/(\S+)", RENTAL, re.MULTILINE)
    assert {name.partition("/")[0] for name in edited} == {"mapping.py", "mails"}


@pytest.mark.parametrize("command", ["ruff check", "ruff format --check", "mypy", "quicksand generate --check"])
def test_it_passes_its_static_checks(founder, command):
    founder.having(".venv/bin/python", "-m").types(*command.split())


def test_the_two_services_have_at_most_250_lines(founder):
    assert lines_of_both_services(founder) <= 250


def test_only_its_own_tests_are_run(founder):
    mappings = {f"services/{name}/tests/test_{name}_mapping.py" for name in ("billing", "mail")}
    assert collected(founder) == {"tests/test_rental.py", *mappings}


def test_it_passes_its_tests(founder):
    founder.types("test")


def test_explore_passes(founder):
    assert "PASSED" in founder.types(*EXPLORE)


def test_explore_finds_a_forgotten_release(founder):
    mapping = founder.directory / "services/billing/billing/mapping.py"
    with changed(mapping, "return CancelRequested(subject=event.subject)", "return None"):
        assert "A deposit is still held for a ride that is over" in founder.types(*EXPLORE, "--failures", "1", status=1)
