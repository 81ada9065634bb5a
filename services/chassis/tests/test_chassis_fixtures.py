"""The tests of a service run on a bare PostgreSQL, and say what they need where there is none."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from chassis.testing.databases import create

pytestmark = pytest.mark.slow

TESTS = Path(__file__).parents[2] / "notification/tests/test_notification_transitions.py"
PLUGINS = ("-p", "pytest_asyncio.plugin", "-p", "pytest_timeout", "-p", "chassis.fixtures")


def run(**given: str) -> subprocess.CompletedProcess[str]:
    """The tests of the notification service, without this repository's own fixtures: no other server can be used."""
    environment = {name: value for name, value in os.environ.items() if name != "TEST_DATABASE_URL"}
    return subprocess.run(
        [sys.executable, "-m", "pytest", "--noconftest", *PLUGINS, TESTS],
        env={**environment, "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1", **given},
        capture_output=True,
        text=True,
        check=False,
    )


def test_a_services_tests_need_nothing_but_a_database(database_address: str) -> None:
    ended = run(TEST_DATABASE_URL=database_address)
    assert ended.returncode == 0, ended.stdout


def test_without_an_address_they_say_what_to_set() -> None:
    ended = run()
    assert ended.returncode == 1
    assert "set TEST_DATABASE_URL=postgresql://user:password@host:port" in ended.stdout
    assert "def database_address" not in ended.stdout, "a sentence, and no traceback"


@pytest.mark.parametrize(
    ("address", "sentence"),
    [
        ("ann:secret@127.0.0.1", "TEST_DATABASE_URL must be postgresql://user:password@host:port"),
        ("postgresql://ann:secret@127.0.0.1:9", "user ann cannot create a database at 127.0.0.1:9, which"),
    ],
    ids=["malformed", "refused"],
)
async def test_an_address_that_is_of_no_use_is_named_without_its_password(address: str, sentence: str) -> None:
    with pytest.raises(pytest.fail.Exception, match=sentence) as error:
        await create(address, "notification")
    assert "secret" not in str(error.value)
