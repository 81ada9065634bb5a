"""A project has the manual in `.quicksand/docs`, so a message must not name a page as `docs/..`."""

import ast
import re
from collections.abc import Iterator

from quicksand.base.checkout import CHASSIS, INFRA, MANUAL_PAGE, PACKAGE

LOCATING = {"located", "Parser", "StackError", "DeclarationError"}
# These write files that `quicksand.dev.project.files` adapts.
EXEMPT = ("dev/generate/compose.py", "dev/generate/swarm.py", "dev/generate/reference/")


def unlocated(node: ast.AST) -> Iterator[int]:
    """The lines of the strings that name a page, outside docstrings and the calls that rewrite it."""
    match node:
        case ast.Expr(value=ast.Constant()):
            return
        case ast.Call(func=ast.Name(id=name)) if name in LOCATING:
            return
        case ast.Constant(value=str(text)) if MANUAL_PAGE.search(text):
            yield node.lineno
    for child in ast.iter_child_nodes(node):
        yield from unlocated(child)


def test_the_tools_and_the_chassis_locate_each_page_that_they_name() -> None:
    tools = [file for file in PACKAGE.rglob("*.py") if not file.relative_to(PACKAGE).as_posix().startswith(EXEMPT)]
    files = [*tools, *CHASSIS.glob("chassis/**/*.py")]
    assert [f"{file}:{line}" for file in files for line in unlocated(ast.parse(file.read_bytes()))] == []


def test_the_scripts_of_postgres_name_no_path_because_projects_run_them_unchanged() -> None:
    lines = [line for file in INFRA.glob("postgres/*.s[hq]*") for line in file.read_text().splitlines()]
    assert [line for line in lines if MANUAL_PAGE.search(line) and not re.match(r"\s*(#|--)", line)] == []
