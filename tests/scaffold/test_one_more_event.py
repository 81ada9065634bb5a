"""Whoever does what the last section of docs/tutorial.md says has a service that works."""

import json
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from outside.checkout import copied, python
from quicksand.checkout import CHECKOUT

SECTION = (CHECKOUT / "docs" / "tutorial.md").read_text().partition("\n## Handle one more event\n")[2]
BLOCK = re.compile(r"^```\w*\n(.*?)^```", re.MULTILINE | re.DOTALL)
SERVICE = "services/notification/notification"
TESTS = "services/notification/tests"
CHECKS = "loadtest/quicksand/verify"


@pytest.fixture(scope="module")
def copy(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    """A copy of this checkout in which somebody has followed the page. The blocks are the page's own."""
    with copied(tmp_path_factory.mktemp("more")) as checkout:
        event, moves, handler, mail, test, expected, due, words, _ = BLOCK.findall(SECTION)
        imported = ("OrderConfirmed, PaymentRefunded\n", "OrderConfirmed, OrderPlaced, PaymentRefunded\n")
        edits = {
            f"{SERVICE}/events.py": (
                before("class OrderConfirmed(", f"{event}\n\n"),
                before("OrderConfirmed, OrderCancelled)", "OrderPlaced, "),
            ),
            f"{SERVICE}/models.py": (
                imported,
                before('"order_confirmed", "order_cancelled"', '"order_placed", '),
                before("        OrderConfirmed: {", moves),
            ),
            f"{SERVICE}/handlers.py": (
                imported,
                before("    OrderConfirmed.type:", '    OrderPlaced.type: "order_placed",\n'),
                before("OrderConfirmed | ", "OrderPlaced | "),
                before("async def _notify(", f"{handler}\n\n"),
            ),
            f"{TESTS}/test_notification_transitions.py": (imported, before("    (None, OrderConfirmed)", expected)),
            f"{CHECKS}/mails.py": (
                before('    if order.status == "cancelled":', due),
                before('    "order_confirmed":', words),
            ),
        }
        for name, replacements in edits.items():
            text = (checkout / name).read_text()
            for old, new in replacements:
                assert old in text, f"{name} has no {old!r}"
                text = text.replace(old, new, 1)
            (checkout / name).write_text(text)
        (checkout / SERVICE / "mails" / "order_placed.txt").write_text(mail)
        (checkout / TESTS / "test_notification_placed.py").write_text(test)
        yield checkout


def before(line: str, text: str) -> tuple[str, str]:
    """Puts the text in front of this."""
    return line, text + line


def test_the_broker_delivers_the_event(copy: Path) -> None:
    python(copy, "-m", "quicksand.generate")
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
