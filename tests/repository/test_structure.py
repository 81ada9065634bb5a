"""The chassis and the tools stay in layers, without import cycles, and know nothing of the shop."""

from pathlib import Path

import pytest

from quicksand.base.checkout import KIT
from quicksand.dev.structure import chassis, kit


def test_the_chassis_keeps_to_its_structure() -> None:
    assert list(chassis.Structure.read().broken()) == []


def test_the_tools_keep_to_their_layers_and_know_no_shop() -> None:
    assert [str(each) for each in kit.violations(KIT)] == []


def test_in_the_chassis_order_is_only_forbidden_in_identifiers() -> None:
    source = '"""Queues have no common order."""\norder = 1  # keeps its order\nMAX_ORDERS = 2  # of a customer\n'
    assert sorted(chassis.domain_words(source)) == [(2, "order"), (3, "ORDERS"), (3, "customer")]


@pytest.mark.parametrize(
    "line",
    [
        "the order's events",
        "order_id",
        "OrderPlaced",
        "MAX_ORDERS",
        "/products",
        "up('order')",
        "import order.app",
        "SKU",
    ],
)
def test_a_word_of_the_shop_is_found(line: str) -> None:
    assert kit.SHOP.first(line)


@pytest.mark.parametrize(
    "line",
    [
        "ORDER BY seq, whose order is the commit order.",
        "recorder, disorder, OrderedDict, BORDER",
        "PRODUCTION",
        "an email",
    ],
)
def test_the_same_letters_in_another_sense_are_not(line: str) -> None:
    assert not kit.SHOP.first(line)


REGION = "# generated: paths\n/orders\n# end of generated\n"


@pytest.mark.parametrize(
    ("files", "rules"),
    [
        ({"quicksand/load/a.py": "import quicksand.base.b", "edge/a.cfg": REGION}, []),
        ({"edge/a.cfg": "# Generated from services\n/orders", "edge/tests/test_a.py": "order = 1"}, []),
        ({"quicksand/base/a.py": "def f():\n    from quicksand.load import b"}, ["layers"]),
        ({"quicksand/ops/a.py": "import quicksand.cli"}, ["layers"]),
        ({"quicksand/runtimes/docker/a.py": "import quicksand.runtimes.swarm.b"}, ["layers"]),
        ({"quicksand/novel/a.py": ""}, ["layers"]),
        (
            {"quicksand/ops/a.py": "from quicksand.ops import b", "quicksand/ops/b.py": "import quicksand.ops.a"},
            ["cycle"],
        ),
        ({"quicksand/load/a.py": "from hotel.journeys import visit"}, ["import"]),
        ({"quicksand/load/a.py": "import booking.models"}, ["import"]),
        ({"quicksand/control_room/a.js": "fetch('/orders')"}, ["word"]),
        ({"quicksand/ops/payment.py": ""}, ["word"]),
        ({"edge/a.cfg": f"{REGION}backend payment"}, ["word"]),
    ],
)
def test_each_kind_of_violation_is_found(tmp_path: Path, files: dict[str, str], rules: list[str]) -> None:
    project = {"../loadtest/hotel/__init__.py": "", "../services/booking/booking/__init__.py": ""}
    for name, text in (project | files).items():
        file = (tmp_path / "infra" / name).resolve()
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
    assert [each.rule for each in kit.violations(tmp_path)] == rules
