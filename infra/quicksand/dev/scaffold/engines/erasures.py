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

IMPORT = "from chassis.personal import ErasureRequested, erasure_report\n"


def coordinator() -> Contract | None:
    """Return the contract of the service that coordinates erasures."""
    found = (each for name in SERVICES for each in members(name) if isinstance(each, ErasureCoordinator))
    return next((each.inventory.consumer.contract for each in found), None)


def join(root: Path, python: Callable[..., object], name: str, leader: Contract) -> None:
    """Connect the service `name` and the coordinator, in the project at `root`. The service's vhost has its name."""
    report = f"erasure_report({name!r})"
    for service, additions in (
        (name, (report, "ErasureRequested", leader.vhost, leader.service)),
        (leader.service, ("ErasureRequested", report, name, name)),
    ):
        path = f"services/{service}/{service}/events.py"
        try:
            source = _extended((root / path).read_text(encoding="utf-8"), *additions)
        except StopIteration:
            raise StackError(f"{name} must take part in erasures: write `CONTRACT = Contract(..)` in {path}") from None
        (root / path).write_text(source, encoding="utf-8")
        for step in (("check", "--fix-only", "--select=I"), ("format",)):  # the first merges repeated imports
            python("-m", "ruff", *step, "--quiet", path)


def _extended(source: str, published: str, consumed: str, vhost: str, owner: str) -> str:
    """Add a published and a consumed event to the module's contract. All other text, and each comment, stays."""
    if published not in ast.unparse(_argument(source, "publishes")):
        source = _added(source, _argument(source, "publishes"), published, "(*{old}, {new})")
    consumes = _argument(source, "consumes")
    entries = zip(consumes.keys, consumes.values, strict=True) if isinstance(consumes, ast.Dict) else ()
    if events := next((value for key, value in entries if getattr(key, "value", None) == vhost), None):
        source = _added(source, events, consumed, "(*{old}, {new})")
    else:
        source = _added(source, consumes, f"{vhost!r}: ({consumed},)", "{{**{old}, {new}}}")
        if "owners" not in {each.arg for each in _contract(source).keywords}:
            source = _added(source, _contract(source), "owners={}", "")
        source = _added(source, _argument(source, "owners"), f"{vhost!r}: {owner!r}", "{{**{old}, {new}}}")
    imports = (each for each in ast.parse(source).body if isinstance(each, ast.ImportFrom))
    line = next(each.lineno for each in imports if str(each.module).startswith("chassis")) - 1
    lines = source.split("\n")
    return "\n".join([*lines[:line], IMPORT, *lines[line:]])


def _contract(source: str) -> ast.Call:
    calls = (each for each in ast.walk(ast.parse(source)) if isinstance(each, ast.Call))
    return next(each for each in calls if ast.unparse(each.func) == "Contract")


def _argument(source: str, name: str) -> ast.expr:
    call = _contract(source)
    passed = [*zip(Contract.__match_args__, call.args, strict=False), *((one.arg, one.value) for one in call.keywords)]
    return next(value for key, value in passed if key == name)


def _added(source: str, node: ast.expr, new: str, wrapped: str) -> str:
    """Append `new` to a literal's items or a call's arguments. Any other expression is unpacked as in `wrapped`."""
    lines = source.encode().splitlines(keepends=True)  # the columns count bytes

    def end_of(part: ast.expr | ast.keyword) -> int:
        return len(b"".join(lines[: (part.end_lineno or 1) - 1])) + (part.end_col_offset or 0)

    old, end = ast.get_source_segment(source, node) or "", end_of(node)
    if isinstance(node, ast.Tuple | ast.Dict) or not wrapped:
        items = [each for each in ast.iter_child_nodes(node) if isinstance(each, ast.expr | ast.keyword)]
        start = end = max(map(end_of, items), default=end - 1)
        text = f", {new}" if items else f"{new},"
    else:
        start, text = end - len(old.encode()), wrapped.format(old=old, new=new)
    return (source.encode()[:start] + text.encode() + source.encode()[end:]).decode()
