"""Lets an engine's service take part in the project's erasures, because every engine stores personal data.

The engine takes part if the service's contract says so. So only two contracts change: that one, and the coordinator's.
"""

import ast
from collections.abc import Callable
from pathlib import Path

from chassis.engines import members
from chassis.messaging import Contract
from chassis.personal import ErasureCoordinator
from quicksand.base.errors import StackError
from quicksand.base.services import SERVICES
from quicksand.dev.scaffold.contract_source import added, argument

IMPORT = "from chassis.personal import ErasureRequested, erasure_report\n"


def coordinator() -> Contract | None:
    """Return the contract of the service that coordinates erasures."""
    found = (each for name in SERVICES for each in members(name) if isinstance(each, ErasureCoordinator))
    return next((each.inventory.consumer.contract for each in found), None)


def join(root: Path, python: Callable[..., object], name: str, leader: Contract) -> None:
    """Connect the service `name` and the coordinator, in the project at `root`. The service's vhost has its name."""
    report = f"erasure_report({name!r})"
    for service, additions in (
        (name, (report, "ErasureRequested", leader.vhost)),
        (leader.service, ("ErasureRequested", report, name)),
    ):
        path = f"services/{service}/{service}/events.py"
        try:
            source = _extended((root / path).read_text(encoding="utf-8"), *additions)
        except StopIteration:
            raise StackError(f"{name} must take part in erasures: write `CONTRACT = Contract(..)` in {path}") from None
        (root / path).write_text(source, encoding="utf-8")
        for step in (("check", "--fix-only", "--select=I"), ("format",)):  # the first merges repeated imports
            python("-m", "ruff", *step, "--quiet", path)


def _extended(source: str, published: str, consumed: str, vhost: str) -> str:
    """Add a published and a consumed event to the module's contract. All other text, and each comment, stays."""
    if published not in ast.unparse(argument(source, "publishes")):
        source = added(source, argument(source, "publishes"), published, "(*{old}, {new})")
    consumes = argument(source, "consumes")
    entries = zip(consumes.keys, consumes.values, strict=True) if isinstance(consumes, ast.Dict) else ()
    if events := next((value for key, value in entries if getattr(key, "value", None) == vhost), None):
        source = added(source, events, consumed, "(*{old}, {new})")
    else:
        source = added(source, consumes, f"{vhost!r}: ({consumed},)", "{{**{old}, {new}}}")
    imports = (each for each in ast.parse(source).body if isinstance(each, ast.ImportFrom))
    line = next(each.lineno for each in imports if str(each.module).startswith("chassis")) - 1
    lines = source.split("\n")
    return "\n".join([*lines[:line], IMPORT, *lines[line:]])
