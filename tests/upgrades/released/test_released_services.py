"""Services that were written against a release's chassis work with today's: their own tests pass."""

import re

import pytest

from outside.checkout import run
from outside.release import Release
from quicksand.base.checkout import CHECKOUT, PYTHON
from quicksand.base.services import SERVICES

pytestmark = [pytest.mark.long, pytest.mark.upgrade]

# What is deprecated goes on working. Locust brings a fixture of the name of one of the chassis'.
PLUGINS = ("-p", "chassis.fixtures", "-p", "no:locust", "-W", "default::DeprecationWarning")


def test_their_own_tests_pass(release: Release, database_address: str) -> None:
    tests = [str(release.directory / "services" / service / "tests") for service in SERVICES]
    variables = {"TEST_DATABASE_URL": database_address, "PYTHONPATH": release.code(*SERVICES)}
    command = (str(PYTHON), "-m", "pytest", "-q", "-c", f"{CHECKOUT}/pyproject.toml", *PLUGINS, *tests)
    said = run(release.directory, *command, variables=variables)
    assert re.search(r"^\d+ passed", said, re.MULTILINE), said
