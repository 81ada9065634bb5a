"""The API reference is complete: it follows the exports, and every name in it has a docstring."""

import ast
import re
from pathlib import Path

import pytest

from quicksand.base.checkout import CHECKOUT
from repo_tools.repository.api import contents
from repo_tools.repository.api.markdown import FOLDER, Reference

PACKAGE = '''"""Gates. Begin with `Gate`."""
__all__ = ["LIMIT", "Gate", "enter"]
LIMIT = 3
class Gate:
    """Close it with `Gate.close`, after `enter()`."""
    def close(self, key: str, /, *, seconds: float = 1) -> None: ...
    def _oil(self) -> None: ...
def enter() -> None: ...
'''


@pytest.fixture
def chassis(tmp_path: Path) -> Path:
    (tmp_path / "chassis" / "gates").mkdir(parents=True)
    (tmp_path / "chassis" / "__init__.py").touch()
    (tmp_path / "chassis" / "gates" / "__init__.py").write_text(PACKAGE)
    return tmp_path / "chassis"


def test_every_public_name_has_a_docstring() -> None:
    assert [*contents.load().undocumented()] == [], f"write one, or omit an internal member in {contents.MANIFEST}"


def test_a_constant_a_method_and_a_function_each_need_a_docstring(chassis: Path) -> None:
    missing = contents.Contents({}, chassis).undocumented()
    assert [path.removeprefix("chassis.gates.") for path in missing] == ["LIMIT", "Gate.close", "enter"]


def test_a_new_package_gets_a_page_with_signatures_and_links(chassis: Path) -> None:
    files = Reference(contents.Contents({}, chassis).pages).files()
    assert "| [`chassis.gates`](gates.md) | Gates |" in files[f"{FOLDER}/README.md"]
    assert "def close(self, key: str, /, *, seconds: float = 1) -> None" in files[f"{FOLDER}/gates.md"]
    assert "[`Gate.close`](#gateclose), after [`enter()`](#enter)" in files[f"{FOLDER}/gates.md"]


def test_a_stale_entry_of_the_manifest_is_rejected(chassis: Path) -> None:
    with pytest.raises(SystemExit, match=r"Gate\.open does not exist"):
        contents.Contents({"omit": {"chassis.gates.Gate": ["open"]}}, chassis)


def test_the_reference_has_all_that_the_starter_imports() -> None:
    known = {(entry.module, entry.source.name) for page in contents.load().pages for entry in page.entries}
    files = (CHECKOUT / "infra" / "templates" / "starter").rglob("*.py")
    lines = [node for file in files for node in ast.parse(file.read_text()).body if isinstance(node, ast.ImportFrom)]
    ours = [line for line in lines if str(line.module).startswith(("chassis.", "quicksand."))]
    assert {(line.module, alias.name) for line in ours for alias in line.names} - known == set()


def test_each_page_exists_with_valid_code_and_unique_anchors() -> None:
    files = Reference(contents.load().pages).files()
    assert {f"{FOLDER}/{file.name}" for file in (CHECKOUT / FOLDER).iterdir()} == files.keys(), "run make generate"
    for path, text in files.items():
        for block in re.findall(r"^```python\n(.*?)^```", text, re.MULTILINE | re.DOTALL):
            ast.parse(block, path)
        anchors = re.findall(r"^##+ (.+)", text.lower().replace(".", ""), re.MULTILINE)
        assert len(anchors) == len({*anchors}), path
