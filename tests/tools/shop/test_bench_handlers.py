"""`quicksand bench handlers`: every style gives the right rows, a wrong result is no result, and nothing is left."""

import pytest

from quicksand.base.errors import StackError
from shop.bench import handlers
from shop.bench.wallet import workspace


@pytest.mark.long
@pytest.mark.parametrize("style", handlers.STYLES)
def test_each_style_drains_the_backlog_correctly(stack, style):
    assert handlers.measure(stack, style, handlers.MIN_EVENTS) > 0


@pytest.mark.slow
def test_a_wrong_balance_fails_the_run_and_nothing_is_left(stack, monkeypatch):
    monkeypatch.setattr(handlers, "FILL", handlers.FILL.replace("$3", "$3 + 1"))
    with pytest.raises(StackError, match="the balances are wrong"):
        handlers.measure(stack, "changes", handlers.MIN_EVENTS)
    assert workspace.DATABASE not in stack.sql("SELECT datname FROM pg_database")
    assert "bench" not in str([workspace.management(stack).get(kind, columns="name") for kind in ("vhosts", "users")])


def test_a_ratio_compares_the_turns_of_one_round():
    others = {"changes": 900, "concurrent": 400}
    rounds = [{**others, "session": 200, "plain": 100}, {**others, "session": 300, "plain": 300}]
    assert " ".join([*handlers.table(rounds)][2].split()).endswith("session 250 (200 to 300) 1.50 (1.00 to 2.00)")


@pytest.mark.parametrize("option", ["--events=1", "--events=1000000", "--rounds=0"])
def test_an_impossible_size_is_rejected(option, monkeypatch, capsys):
    monkeypatch.setattr("sys.argv", ["handlers", option])
    with pytest.raises(SystemExit):
        handlers.main()
    assert "give --events from 300" in capsys.readouterr().err
