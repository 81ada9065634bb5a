"""Fills the code blocks of the tour from the source. A block's first line selects its code: `# PATH: Class.method`."""

import ast
import re
from textwrap import dedent

from quicksand.base.checkout import CHECKOUT

PAGE = "docs/tutorials/tour.md"
BLOCK = re.compile(
    r"^(?P<head>```python\n# (?P<path>\S+\.py): (?P<name>[\w.]+)\n)(?P<code>.*?)(?=^```)", re.MULTILINE | re.DOTALL
)

Function = ast.FunctionDef | ast.AsyncFunctionDef


def files() -> dict[str, str]:
    """Return the page's text, by its path. A block stays as it is if its function is gone, as it may be in a fork."""

    def filled(block: re.Match[str]) -> str:
        return block["head"] + (excerpt(block["path"], block["name"]) or block["code"])

    return {PAGE: BLOCK.sub(filled, (CHECKOUT / PAGE).read_text())}


def excerpt(path: str, name: str) -> str | None:
    """Return a function's source with its decorators and without its docstring, or `None` if it does not exist."""
    source = (CHECKOUT / path).read_text() if (CHECKOUT / path).exists() else ""
    if (function := _find(ast.parse(source).body, name)) is None:
        return None
    first = min(node.lineno for node in (function, *function.decorator_list))
    docstring = _line_numbers(function.body[0]) if ast.get_docstring(function) else range(0)
    lines = source.splitlines(keepends=True)
    numbers = range(first, _line_numbers(function).stop)
    return dedent("".join(lines[number - 1] for number in numbers if number not in docstring))


def _find(nodes: list[ast.stmt], name: str) -> Function | None:
    outer, _, inner = name.partition(".")
    for node in nodes:
        if inner and isinstance(node, ast.ClassDef) and node.name == outer:
            return _find(node.body, inner)
        if not inner and isinstance(node, Function) and node.name == outer:
            return node
    return None


def _line_numbers(node: ast.stmt) -> range:
    return range(node.lineno, (node.end_lineno or node.lineno) + 1)
