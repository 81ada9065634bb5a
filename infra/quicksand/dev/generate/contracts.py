"""Generates docs/contracts.json: the schemas of all events, effects and timers, if compatible with committed ones."""

from collections.abc import Collection
from dataclasses import replace

from quicksand.contracts import committed, describing
from quicksand.contracts.snapshot import Snapshot
from quicksand.dev.generate import erasures
from quicksand.topology.contracts import check_contracts, load

PATTERNS: list[str] = []


def files() -> dict[str, str]:
    """Return the file's text by its path. Raises `StackError` for a breaking change."""
    return {committed.FILE: checked()[0].dump()}


def checked(accept: Collection[str] = ()) -> tuple[Snapshot, list[str]]:
    """Returns the code's contracts, and the warnings about them. Raises `StackError` or `ContractError`."""
    contracts = load()
    check_contracts(contracts)
    snapshot, warnings = committed.check(describing.of_services(contracts), accept)
    earlier = [*filter(None, [committed.generated(), *committed.baselines()])]  # `up` also deploys uncommitted marks
    personal, missed = erasures.check(contracts, erasures.declared(), earlier)
    return replace(snapshot, personal=personal), [*warnings, *missed]
