"""Modules that have moved since a release are still found by their former names."""

import shutil
import subprocess
import sys
from importlib.util import find_spec

import pytest

from quicksand import former
from quicksand.base.checkout import PACKAGE


@pytest.mark.slow
def test_each_successor_exists():
    assert [new for new in former.MOVED.values() if not find_spec(new)] == []


def test_no_module_has_a_former_name():
    modules = (file.relative_to(PACKAGE.parent).with_suffix("").parts for file in PACKAGE.rglob("*.py"))
    assert [name for name in map(".".join, modules) if former.successor(name)] == []


def test_the_bytecode_that_an_upgrade_leaves_hides_no_former_name(tmp_path):
    package = tmp_path / "quicksand"
    for folder in ("native/__pycache__", "runtimes"):
        (package / folder).mkdir(parents=True)
    for name in ("__init__.py", "former.py"):
        shutil.copy(PACKAGE / name, package)
    (package / "runtimes" / "native.py").write_text("Stack = object")
    subprocess.run([sys.executable, "-c", "from quicksand.native import Stack"], cwd=tmp_path, check=True)


def test_the_containers_former_entry_point_runs():
    done = subprocess.run([sys.executable, "-m", "quicksand.tools"], capture_output=True, text=True, check=True)
    assert done.stdout.startswith("usage: docker compose run --rm tools ")
