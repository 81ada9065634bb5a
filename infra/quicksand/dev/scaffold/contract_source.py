"""Edits the call of `Contract` in a service's `events.py`. All other text, and each comment, stays."""

import ast
import sys

from chassis.messaging import Contract


def standalone(source: str, contract: Contract) -> str:
    """Add the arguments that follow from the project, for a service that leaves it. The result needs formatting."""
    discarded = [event for event in contract.publishes if contract.may_discard(event.type)]
    values = {
        "without_subscribers": f"({''.join(f'{event.__name__}, ' for event in discarded)})",
        "owners": repr({vhost: contract.owner(vhost) for vhost in contract.consumes}),
    }
    for name, value in values.items():
        if name not in {each.arg for each in call_in(source).keywords}:
            source = added(source, call_in(source), f"{name}={value}", "")
    missing = (event for event in discarded if not hasattr(sys.modules[f"{contract.service}.events"], event.__name__))
    imports = "".join(f"from {event.__module__.partition('.')[0]} import {event.__name__}\n" for event in missing)
    return source.replace("\nfrom chassis", f"\n{imports}from chassis", 1)


def call_in(source: str) -> ast.Call:
    """Return the call of `Contract`. Raises `StopIteration` if there is none."""
    calls = (each for each in ast.walk(ast.parse(source)) if isinstance(each, ast.Call))
    return next(each for each in calls if ast.unparse(each.func) == "Contract")


def argument(source: str, name: str) -> ast.expr:
    call = call_in(source)
    passed = [*zip(Contract.__match_args__, call.args, strict=False), *((one.arg, one.value) for one in call.keywords)]
    return next(value for key, value in passed if key == name)


def added(source: str, node: ast.expr, new: str, wrapped: str) -> str:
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
