"""Generates docs/contracts.json: the schemas of all events, effects and timers. Rejects incompatible changes."""

from collections.abc import Collection
from dataclasses import replace

from chassis.contracts.snapshot import FILE, Snapshot
from quicksand.contracts import committed, describing
from quicksand.dev.generate import erasures
from quicksand.topology.contracts import check_contracts, load

PATTERNS: list[str] = []  # no generated file of this module can become stale


def files() -> dict[str, str]:
    """Return the file's text by its path. Raises `StackError` for a breaking change."""
    return {FILE: checked()[0].dump()}


def checked(accept: Collection[str] = ()) -> tuple[Snapshot, list[str]]:
    """Returns the code's contracts, and the warnings about them. Raises `StackError` or `ContractError`."""
    contracts = load()
    check_contracts(contracts)
    snapshot, warnings = committed.check(describing.of_services(contracts), accept)
    # Include the working tree's file: `up` may have deployed personal-data fields that are not in git yet.
    earlier = [*filter(None, [committed.generated(), *committed.baselines()])]
    personal, missed = erasures.check(contracts, erasures.declared(), earlier)
    return replace(snapshot, personal=personal), [*warnings, *missed]
