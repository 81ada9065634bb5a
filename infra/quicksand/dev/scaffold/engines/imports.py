"""Adapts a project's code to a service that has moved from a copy to its engine."""

import ast
import re

from quicksand.dev.scaffold.engines.plan import Plan


def rewritten(code: str, plan: Plan) -> str:
    """Return the code with the engine in place of the copy's public modules."""
    for module, suffix in plan.recipe.copy.imports.items():
        new = plan.recipe.engine + suffix
        code = re.sub(rf"\bfrom {plan.name}\.{module} import ", f"from {new} import ", code)
        code = re.sub(rf"(?m)\bfrom {plan.name} import {module}$", f"import {new} as {module}", code)
    return code


def without_internals(code: str, plan: Plan) -> str:
    """Return the code without the tests and constants that need a name of the copy which the engine does not offer."""
    lines, gone = code.splitlines(keepends=True), set[str]()
    for statement in ast.parse(code).body:
        if isinstance(statement, ast.ImportFrom):
            gone |= {each.asname or each.name for each in statement.names if _is_gone(statement, each.name, plan)}
        elif not gone.isdisjoint(node.id for node in ast.walk(statement) if isinstance(node, ast.Name)):
            gone |= {*map(ast.unparse, getattr(statement, "targets", ())), getattr(statement, "name", "")}
            first = min(each.lineno for each in (statement, *getattr(statement, "decorator_list", ())))
            for number in range(first - 1, statement.end_lineno or first):
                lines[number] = ""
    return rewritten("".join(lines), plan)


def _is_gone(statement: ast.ImportFrom, name: str, plan: Plan) -> bool:
    package, _, module = str(statement.module).partition(".")
    copy = plan.recipe.copy
    if package != plan.name or module.partition(".")[0] not in copy.modules.split():
        return False
    return not copy.imports.get(module) and not (module in copy.imports and f'"{name}"' in plan.recipe.public_source)
