"""All mutants that harm chosen customers only, so that one set of services runs all of them at the same time."""

from types import ModuleType
from typing import get_args

from faults.mutants import (
    answering,
    blind,
    calls,
    charging,
    delivering,
    facts,
    mailing,
    mishaps,
    moves,
    placing,
    shelf,
    waiting,
)
from faults.mutants.mutant import Mutant, Scenario, Singles

FAMILIES = (moves, facts, calls, shelf)  # made of what the services declare
SINGLES: dict[ModuleType, Singles] = {
    module: module.SINGLES for module in (placing, answering, charging, waiting, mailing, delivering, blind)
}
MUTANTS_OF: dict[ModuleType, list[Mutant]] = {
    **{module: module.mutants() for module in FAMILIES},
    **{module: singles.mutants() for module, singles in SINGLES.items()},
}
MUTANTS = [mutant for mutants in MUTANTS_OF.values() for mutant in mutants]
# Whoever lives through the same, and is served as promised.
UNHARMED = [
    Mutant(f"unharmed.{scenario.replace(' ', '-')}", "", scenario, "", ())
    for scenario in get_args(Scenario)
    if scenario != "overtaken"  # the broker does not do this: it is a mutant by itself
]


def install(service: str) -> None:
    """Put all of a service's mutants over it, and what has to happen to their victims."""
    for family in FAMILIES:
        family.install(service)
    for singles in SINGLES.values():
        singles.install(service)
    mishaps.install(service, {mutant.name: mutant.scenario for mutant in [*MUTANTS, *UNHARMED]})
