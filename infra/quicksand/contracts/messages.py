"""The warnings and errors with which `generate` and `up` report the findings of a contract check."""

from collections.abc import Collection, Iterable

from chassis.contracts.rules import Finding, explain
from chassis.contracts.snapshot import Snapshot
from quicksand.base.errors import StackError


def warnings(found: Iterable[Finding]) -> list[str]:
    return [f"warning: {each}" for each in found]


def reject(breaks: Collection[Finding], baseline: str, command: str) -> None:
    """Raise `StackError` if there are breaks, listing the safe steps and the command that accepts them."""
    if breaks:
        options = " ".join(f"--accept {name}" for name in sorted({each.name for each in breaks}))
        raise StackError(explain(breaks, baseline, "docs/how-to/changing-events.md", f"{command} {options}"))


def reject_unknown(names: Iterable[str], *snapshots: Snapshot) -> None:
    """Raise `StackError` for an argument of `--accept` that names no payload in any of the snapshots."""
    choices = {name for each in snapshots for name in each.payloads}
    if unknown := sorted({*names} - choices):
        raise StackError(f"no event, effect or timer is called {unknown[0]}: choose from {', '.join(sorted(choices))}")
