"""Projects that `quicksand init` has written. They have nothing of the shop."""

import os
from collections.abc import Iterator
from pathlib import Path

import pytest

from installed.conftest import user, wheel  # noqa: F401  fixtures
from outside.project import made, running

NAME = os.environ.get("TEST_STACK", "tests")


@pytest.fixture(scope="session")
def hotel(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """The starter project, with its stack running."""
    project = made(tmp_path_factory.mktemp("projects") / f"{NAME}-hotel")
    with running(project):
        yield project
