"""The chassis and the tools stay in layers, without import cycles, and know nothing of the shop."""

import sys
from pathlib import Path

import pytest

from outside.checkout import copy_code, run
from quicksand.base.checkout import KIT
from repo_tools.structure import chassis, kit, layers


def test_the_chassis_keeps_to_its_structure() -> None:
    assert list(chassis.violations()) == []


def test_the_tools_know_no_shop() -> None:
    assert list(kit.violations(KIT)) == []


def test_both_keep_to_their_layers() -> None:
    assert "\n".join(layers.broken()) == ""


def test_a_broken_contract_and_a_cycle_are_found(tmp_path: Path) -> None:
    copy_code(KIT / "services/chassis/chassis", tmp_path / "chassis")
    (tmp_path / "chassis/values/a.py").write_text("def f():\n    import chassis.data, chassis.values.b, shop")
    (tmp_path / "chassis/values/b.py").write_text("from chassis.values import a")
    code = "from repo_tools.structure import layers; print(*layers.broken())"
    said = run(tmp_path, sys.executable, "-c", code, variables={"PYTHONPATH": str(tmp_path), "COLUMNS": "200"})
    assert "chassis.values.a -> chassis.data" in said
    assert "chassis.values.a -> shop" in said
    assert "chassis.values.a imports chassis.values.b" in said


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
    ("name", "text", "count"),
    [
        ("edge/a.cfg", REGION, 0),
        ("edge/a.cfg", "# Generated from services\n/orders", 0),
        ("edge/tests/test_a.py", "order = 1", 0),
        ("quicksand/control_room/a.js", "fetch('/orders')", 1),
        ("quicksand/ops/payment.py", "", 1),
        ("edge/a.cfg", f"{REGION}backend payment", 1),
    ],
)
def test_only_hand_written_text_counts(tmp_path: Path, name: str, text: str, count: int) -> None:
    (file := tmp_path / "infra" / name).parent.mkdir(parents=True)
    file.write_text(text)
    assert len([*kit.violations(tmp_path)]) == count
