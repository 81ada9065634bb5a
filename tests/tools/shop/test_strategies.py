"""The simulation of partitioning strategies: it shows what each is good and bad at."""

import pytest

from chassis.messaging import Partitions
from chassis.messaging.partitions.partitioning import strategy_of
from shop.experiments.strategies import Outcome, arrivals, main, simulate


def outcome(strategy: str, *, skewed: bool = False) -> Outcome:
    """What becomes of the orders."""
    return simulate(Partitions(4, strategy_of(strategy)), arrivals(4, skewed=skewed))


def test_a_customer_who_orders_most_fills_a_partition_only_if_the_customer_decides() -> None:
    assert outcome("hash", skewed=True).skew < 1.1
    by_customer = outcome("content", skewed=True)
    assert by_customer.skew > 1.3
    assert by_customer.p99_seconds > 10 * outcome("hash", skewed=True).p99_seconds
    assert all(len(homes) == 1 for homes in by_customer.homes.values())


def test_the_table_has_four_lines_for_each_strategy(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr("sys.argv", ["strategies", "round_robin", "chassis.messaging.partitions.partitioning:by_hash"])
    main()
    lines = capsys.readouterr().out.splitlines()
    assert [line.split()[1:3] for line in lines if line.startswith("round_robin")] == [
        ["even", "4"],
        ["even", "5"],
        ["few", "4"],
        ["few", "5"],
    ]
