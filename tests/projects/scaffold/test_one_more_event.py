"""Whoever does what docs/tutorials/one-more-event.md says has a service that works."""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest

from outside.checkout import copied, python
from outside.one_more_event import TESTS, follow

CHECKS = "loadtest/shop/invariants"


@pytest.fixture(scope="module")
def copy(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """A copy of this checkout in which somebody has followed the page."""
    with copied(tmp_path_factory.mktemp("more")) as checkout:
        follow(checkout, checkout / "docs" / "tutorials" / "one-more-event.md")
        yield checkout


def test_the_broker_delivers_the_event(copy: Path) -> None:
    python(copy, "-m", "quicksand.dev.generate")
    definitions = json.loads((copy / "infra" / "rabbitmq" / "definitions.json").read_text())
    bound = {(row["destination"], row["routing_key"]) for row in definitions["bindings"]}
    assert ("notification.p00", "p00.order.placed.v1") in bound


def test_the_code_passes_the_checks(copy: Path) -> None:
    python(copy, "-m", "ruff", "check", "services/notification", CHECKS)
    python(copy, "-m", "ruff", "format", "--check", "services/notification", CHECKS)
    python(copy, "-m", "pytest", "--collect-only", "-q", f"{TESTS}/test_notification_placed.py")


def test_the_state_table_is_total_and_verify_knows_the_mail(copy: Path) -> None:
    total = f"{TESTS}/test_notification_transitions.py::test_the_table_is_total"
    assert "order_placed" in python(copy, "-m", "pytest", "-v", total, "tests/repository/test_mail_texts.py")
