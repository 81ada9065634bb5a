"""The steps of "Handle one more event", as a reader follows them. The blocks are the page's own."""

import re
from collections.abc import Collection
from pathlib import Path

HEADING = "# Handle one more event\n"  # of a page, or before 1.5 of a section
BLOCK = re.compile(r"^```\w*\n(.*?)^```", re.MULTILINE | re.DOTALL)
SERVICE = "services/notification/notification"
TESTS = "services/notification/tests"
CHECK = re.compile(r"`(loadtest/\S+/mails\.py)`")  # its place differs between releases
IMPORTED = ("OrderConfirmed, PaymentRefunded\n", "OrderConfirmed, OrderPlaced, PaymentRefunded\n")

Edits = dict[str, tuple[tuple[str, str], ...]]


def follow(checkout: Path, page: Path, only: Collection[str] | None = None) -> None:
    """Write the new files, and edit the others or `only` these. Fails if a file is not as the page says."""
    section = page.read_text().partition(HEADING)[2].partition("\n## ")[0]
    event, *code, due, words, _ = BLOCK.findall(section)
    if "one entry to `KINDS`" in section:
        entry, mail, test = code
        of_service: Edits = {f"{SERVICE}/mapping.py": (_before('    Kind("order_confirmed",', entry),)}
    elif "`mapping.py`" in section:
        case, mail, test = code
        of_service = _before_2_0(case, (checkout / SERVICE / "mapping.py").read_text())
    else:
        moves, handler, mail, test, expected = code
        of_service = _before_1_4(moves, handler, expected)
    edits = {
        f"{SERVICE}/events.py": (
            _before("class OrderConfirmed(", f"{event}\n\n"),
            ('"orders": (', '"orders": (OrderPlaced, '),
        ),
        **of_service,
        CHECK.findall(section)[0]: (
            _before('    if order.status == "cancelled":', due),
            _before('    "order_confirmed":', words),
        ),
    }
    for name, replacements in edits.items():
        if only is not None and name not in only:
            continue
        text = (checkout / name).read_text()
        for old, new in replacements:
            assert old in text, f"{name} has no {old!r}"
            text = text.replace(old, new, 1)
        (checkout / name).write_text(text)
    (checkout / SERVICE / "mails" / "order_placed.txt").write_text(mail)
    (checkout / TESTS / "test_notification_placed.py").write_text(test)


def _before_2_0(case: str, text: str) -> Edits:
    if IMPORTED[0] in text:  # 1.4 has these lists on one line each
        imported, kind = IMPORTED, _before('"order_confirmed", "order_cancelled"', '"order_placed", ')
    else:
        imported = _before("    PaymentRefunded,\n", "    OrderPlaced,\n")
        kind = _before('    "order_confirmed",\n', '    "order_placed",\n')
    return {
        f"{SERVICE}/mapping.py": (
            imported,
            _before("OrderConfirmed, OrderCancelled, PaymentRefunded", "OrderPlaced, "),
            kind,
            _before("    OrderConfirmed.type:", '    OrderPlaced.type: "order_placed",\n'),
            _before('    "order_confirmed": [', '    "order_placed": [MONEY],\n'),
            _before("        case OrderConfirmed():", case),
        )
    }


def _before_1_4(moves: str, handler: str, expected: str) -> Edits:
    return {
        f"{SERVICE}/models.py": (
            IMPORTED,
            _before('"order_confirmed", "order_cancelled"', '"order_placed", '),
            _before("        OrderConfirmed: {", moves),
        ),
        f"{SERVICE}/handlers.py": (
            IMPORTED,
            _before("    OrderConfirmed.type:", '    OrderPlaced.type: "order_placed",\n'),
            _before("OrderConfirmed | ", "OrderPlaced | "),
            _before("async def _notify(", f"{handler}\n\n"),
        ),
        f"{TESTS}/test_notification_transitions.py": (IMPORTED, _before("    (None, OrderConfirmed)", expected)),
    }


def _before(line: str, text: str) -> tuple[str, str]:
    """Puts the text in front of this."""
    return line, text + line
