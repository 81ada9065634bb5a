"""A verdict that can be fooled proves nothing: every broken promise is named, by whoever suffers from it.

One set of services breaks all of them at the same time, each for customers and a product of its own; everybody else is
served as promised, and nobody of them may be named.
"""

from collections.abc import AsyncIterator

import pytest

from faults.mutants import listing, moves
from faults.mutants.catalogue import MUTANTS
from faults.mutants.mutant import Mutant
from faults.mutants.ordeal import Ordeal, live_through, mutated
from faults.mutants.traceless import is_traceless
from faults.mutants.victims import customer_of, name_of
from faults.reset import reset
from faults.system import System

pytestmark = pytest.mark.long


@pytest.fixture(scope="module")
async def ordeal(
    faults_system: System, faults_seed: str, tmp_path_factory: pytest.TempPathFactory
) -> AsyncIterator[Ordeal]:
    """All mutants at once, and what `verify` says before they have harmed anybody, and after."""
    faults_system.seed = faults_seed
    faults_system.recorded(tmp_path_factory.mktemp("mutants") / "told.jsonl", "mutants")
    faults_system.undisturbed()  # the provider's failures stand in its own log
    await reset(faults_system)
    async with mutated(faults_system):
        yield await live_through(faults_system)


def test_no_alarm_is_false(ordeal: Ordeal) -> None:
    assert ordeal.before.ok, f"nobody is harmed, and verify is red\n{ordeal.before}"


@pytest.mark.parametrize("mutant", MUTANTS, ids=lambda mutant: mutant.name)
def test_a_broken_promise_is_named_for_whoever_suffers_from_it(mutant: Mutant, ordeal: Ordeal) -> None:
    for victim in ordeal.of(mutant):
        named = ordeal.invariants(victim)
        assert named & set(mutant.named), f"{victim} is named by {sorted(named) or 'nobody'}, not by {mutant.named}"


@pytest.mark.parametrize("mutant", MUTANTS, ids=lambda mutant: mutant.name)
def test_one_live_run_names_the_victims_or_does_not_claim_the_guarantee(mutant: Mutant, ordeal: Ordeal) -> None:
    named = [sorted(ordeal.said(victim, live=True)) for victim in ordeal.of(mutant)]
    if is_traceless(mutant):
        assert not any(named), "it leaves a trace"
        assert ordeal.live.incomplete >= {*mutant.named}
    else:
        assert all(named)


@pytest.mark.parametrize("live", [False, True], ids=["complete", "live"])
def test_whoever_is_not_harmed_is_not_named(ordeal: Ordeal, *, live: bool) -> None:
    named = {victim.customer: said for victim in ordeal.unharmed if (said := ordeal.said(victim, live=live))}
    assert not named


def test_all_but_what_never_ends_comes_to_rest(ordeal: Ordeal) -> None:
    assert ordeal.after[0].at_rest


def test_no_two_mutants_share_a_name() -> None:
    assert len({mutant.name for mutant in MUTANTS}) == len(MUTANTS)


@pytest.mark.parametrize("refused", [False, True])
def test_a_customer_tells_whose_victim_they_are(*, refused: bool) -> None:
    for mutant in MUTANTS:
        assert name_of(customer_of(mutant.name, refused=refused)) == mutant.name


def test_every_move_of_the_state_tables_has_its_mutant() -> None:
    assert set(moves.MOVES) == set(moves.declared())


def test_the_list_has_them() -> None:
    listed = {line.split()[0] for line in listing.lines() if line.startswith("  ")}
    assert listed == {mutant.name for mutant in MUTANTS}
