"""Arrivals come when they are due, whatever came before; the same seed brings the same visitors."""

from collections import Counter
from dataclasses import replace
from itertools import pairwise
from pathlib import Path
from statistics import fmean, pstdev

import pytest

from quicksand.load.arrivals import Phase, arrivals, rate_at
from quicksand.load.profiles import PROFILES, capacity_for, fitted
from shop.journeys.choices import draw_choices
from tools.load.kit import plan


def test_poisson_arrivals_have_the_rate_and_the_scatter_of_independent_people() -> None:
    due = list(arrivals([Phase(50, 200)], "1"))
    gaps = [after - before for before, after in pairwise(due)]
    assert len(due) == pytest.approx(50 * 200, rel=0.05)
    assert pstdev(gaps) == pytest.approx(fmean(gaps), rel=0.1)


def test_a_phase_has_its_own_rate_and_a_break_has_nobody() -> None:
    due = list(arrivals([Phase(10, 10), Phase(0, 5), Phase(100, 10)], "2"))
    counts = Counter("first" if at < 10 else "break" if at < 15 else "last" for at in due)
    assert counts["break"] == 0
    assert counts["first"] == pytest.approx(100, rel=0.3)
    assert counts["last"] == pytest.approx(1000, rel=0.1)


def test_the_seed_decides() -> None:
    first, again, other = (list(arrivals([Phase(9, 9)], seed)) for seed in "112")
    assert first == again != other


def test_the_rate_is_that_of_the_phase() -> None:
    phases = [Phase(1, 10), Phase(5, 10)]
    assert [rate_at(phases, at) for at in (0, 9.9, 10, 19.9, 20)] == [1, 1, 5, 5, 0]


def test_a_visitor_is_the_same_however_often_and_in_whatever_order_he_is_asked(tmp_path: Path) -> None:
    made = plan(tmp_path)
    assert [draw_choices(made, n) for n in (3, 1, 2)] == [draw_choices(made, n) for n in (3, 1, 2)]
    assert draw_choices(made, 3) != draw_choices(made.model_copy(update={"seed": "2"}), 3)


def test_visitors_do_what_the_mix_says(tmp_path: Path) -> None:
    mix, shelf = {"browses_per_order": 3, "cards": {"tok_ok": 3, "tok_slow": 1}}, {"hot": 2, "hot_share": 0.8}
    made = plan(tmp_path, mix=mix, shelf=shelf)
    visits = [draw_choices(made, number) for number in range(4000)]
    ordering = [one for one in visits if one.card]
    hot = [one for one in visits if one.sku in ("load-0", "load-1")]
    assert len(ordering) / len(visits) == pytest.approx(0.25, abs=0.03)
    assert len([one for one in ordering if one.card == "tok_slow"]) / len(ordering) == pytest.approx(0.25, abs=0.06)
    assert len(hot) / len(visits) == pytest.approx(0.8, abs=0.03)


def test_a_share_of_confirmations_changes_only_the_cards_of_a_seed(tmp_path: Path) -> None:
    plans = (plan(tmp_path, mix={"confirmations": share}) for share in (0, 0.3))
    usual, asked = ([draw_choices(made, number) for number in range(2000)] for made in plans)
    assert [replace(one, card=other.card) for one, other in zip(asked, usual, strict=True)] == usual
    cards = Counter(one.card for one in asked if one.card)
    assert cards.total() == sum(one.card not in (None, "tok_3ds") for one in usual)
    assert cards["tok_3ds"] / cards.total() == pytest.approx(0.3, abs=0.05)


def test_a_profile_is_fitted_to_the_capacity_and_the_time_there_is() -> None:
    surge = fitted(PROFILES["surge"], capacity=100, seconds=50)
    assert surge.phases == (Phase(15, 10), Phase(150, 30), Phase(15, 10))
    assert fitted(PROFILES["surge"], capacity_for(PROFILES["surge"], 15), 50).phases[1].per_second == pytest.approx(150)
    assert replace(surge, phases=PROFILES["surge"].phases) == PROFILES["surge"]
