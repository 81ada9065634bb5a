"""These tests need Helm, and no cluster."""

import pytest

from quicksand.runtimes.kubernetes import lab


@pytest.fixture(scope="session", autouse=True)
def _helm() -> None:
    lab.install()
