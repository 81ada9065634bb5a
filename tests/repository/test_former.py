"""Modules that have moved since a release are still found by their former names."""

import pkgutil
import re
import shutil
import subprocess
import sys
from importlib.util import find_spec

import pytest
import yaml

from quicksand import former
from quicksand.base.checkout import PACKAGE
from quicksand.dev.compatibility import commands, release
from quicksand.dev.compatibility.__main__ import CORRECTIONS

IMPORT = re.compile(r"\bfrom ((?:quicksand|chassis)[\w.]*) import (\w[\w, ]*)")
NAME = re.compile(r"`(quicksand(?:\.\w+)+)`")
SPAN_ATTRIBUTES = {"quicksand.result", "quicksand.subject"}
FILES = {"quicksand.lock", "quicksand.toml"}
# As `python -m NAME --help` for each name, all in one process.
HELP_OF_EACH = """
import contextlib, io, runpy, sys
for name in sys.argv[1:]:
    sys.argv = [name, "--help"]
    with contextlib.redirect_stdout(io.StringIO()) as said, contextlib.suppress(SystemExit):
        runpy.run_module(name, run_name="__main__", alter_sys=True)
    print(name if said.getvalue().startswith("usage: ") else f"no help: {name}")
"""


@pytest.fixture(scope="module")
def trees(tmp_path_factory):
    """The releases whose tools were a package."""
    found = {each: tmp_path_factory.mktemp(each.name) for each in release.RELEASES if "commands" not in each.without}
    for each, tree in found.items():
        release.unpack(each.commit, tree, ["."])
    return list(found.values())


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


@pytest.mark.slow
def test_each_entry_point_of_each_release_shows_its_help(trees):
    corrected = {sentence for each in yaml.safe_load(CORRECTIONS.read_text()).values() for sentence in each}
    typed = {each for tree in trees for each in commands.entry_points(tree)}
    kept = (each.split()[-1] for each in typed if f"{each}: the command is gone" not in corrected)
    names = sorted(name for name in kept if name.startswith("quicksand."))
    assert {"quicksand.runtime", "quicksand.bench", "quicksand.bearer"} <= {*names}

    done = subprocess.run([sys.executable, "-c", HELP_OF_EACH, *names], capture_output=True, text=True, check=False)

    assert done.stdout.splitlines() == names, done.stderr


def test_the_containers_former_entry_point_runs():
    done = subprocess.run([sys.executable, "-m", "quicksand.tools"], capture_output=True, text=True, check=True)
    assert done.stdout.startswith("usage: docker compose run --rm tools ")


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_each_name_that_the_docs_of_a_release_showed_can_be_imported(trees):
    text = "\n".join(page.read_text() for tree in trees for page in tree.rglob("*.md"))
    names = {f"{module}:{name.split()[0]}" for module, each in IMPORT.findall(text) for name in each.split(",")}
    names |= {*NAME.findall(text)} - SPAN_ATTRIBUTES - FILES
    assert {"quicksand.native:Stack", "quicksand.verify.told.Recorder"} <= names
    for name in sorted(names):
        pkgutil.resolve_name(name)
