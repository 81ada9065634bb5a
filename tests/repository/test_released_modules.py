"""Every name that a module on an order's path had in 1.4.0 can still be imported from it.

Users edit the services and import from them, and `make compatibility` compares only the chassis' public API.
"""

import ast
from importlib import import_module
from pathlib import Path

import pytest

from quicksand.base.checkout import CHECKOUT
from quicksand.dev.compatibility import release

RELEASE = "0273350e"  # 1.4.0
SERVICES = ("order", "payment", "notification")
PATHS = (
    *SERVICES,
    *(f"chassis/http/{name}.py" for name in ("routes", "commands", "attempts")),
    *(f"chassis/data/{name}.py" for name in ("changes", "database", "group", "transaction", "transitions")),
    *("chassis/messaging/publishing", "chassis/messaging/consuming", "chassis/effects"),
)


def names_in(file: Path, service: str) -> set[str]:
    """The public names that a module defines or lists in `__all__`. In a service, also those from its other modules."""
    names = set()
    for node in ast.parse(file.read_text()).body:
        match node:
            case ast.FunctionDef(name=name) | ast.AsyncFunctionDef(name=name) | ast.ClassDef(name=name):
                names.add(name)
            case ast.Assign(targets=[ast.Name(id="__all__")], value=listed):
                names |= {each.value for each in ast.walk(listed) if isinstance(each, ast.Constant)}
            case ast.Assign() | ast.AnnAssign():
                targets = node.targets if isinstance(node, ast.Assign) else [node.target]
                found = (each for target in targets for each in ast.walk(target) if isinstance(each, ast.Name))
                names |= {each.id for each in found if isinstance(each.ctx, ast.Store)}
            case ast.ImportFrom(module=str(module)) if service in SERVICES and module.startswith(f"{service}."):
                names |= {alias.asname or alias.name for alias in node.names}
    return {name for name in names if name.isidentifier() and not name.startswith("_")}


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore::DeprecationWarning")
@pytest.mark.parametrize("path", PATHS)
def test_a_module_still_has_its_names_of_1_4_0(path, tmp_path):
    service = path.partition("/")[0]
    root = Path("services", service)
    release.unpack(RELEASE, tmp_path, [str(root / path)])
    files = [file.relative_to(tmp_path / root) for file in tmp_path.rglob("*.py") if "migrations" not in file.parts]
    assert files

    missing = []
    for file in files:
        module = ".".join(file.with_suffix("").parts).removesuffix(".__init__")
        released = names_in(tmp_path / root / file, service)
        if file.name == "app.py":  # importing it needs the service's settings
            released = names_in(tmp_path / root / file, service="")
            missing += [f"{module}.{name}" for name in released - names_in(CHECKOUT / root / file, service="")]
        else:
            missing += [f"{module}.{name}" for name in released if not hasattr(import_module(module), name)]
    assert sorted(missing) == []
