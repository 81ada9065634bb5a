"""tests/suites.toml has every test in exactly one suite, and a mistake in it is named."""

import argparse
import json
import shlex
import subprocess
import sys
from collections import Counter, defaultdict
from pathlib import Path

import pytest
from _pytest.mark.expression import Expression

from outside.runner import ROOT, lanes
from repo_tools.compatibility.release import RELEASES
from repo_tools.repository import manifest

MANIFEST = manifest.load()
MAX_SUITES = 30
COLLECT = """
import json, pathlib, sys, pytest
class Listing:
    def pytest_collection_finish(self, session):
        tests = {item.nodeid: [marker.name for marker in item.iter_markers()] for item in session.items}
        pathlib.Path(sys.argv[1]).write_text(json.dumps(tests))
sys.exit(pytest.main(["--collect-only", "-qq", "-m", "long or not long", *sys.argv[2:]], [Listing()]))
"""
OPTIONS = argparse.ArgumentParser()
OPTIONS.add_argument("-m")
OPTIONS.add_argument("-k")
OPTIONS.add_argument("--ignore", action="append", default=[])


def below(test, paths):
    return test.startswith(tuple(f"{path}{separator}" for path in paths for separator in ("/", "::")))


@pytest.fixture(scope="module")
def selected(pytestconfig, tmp_path_factory):
    """Returns the tests that these arguments of pytest select. One collection serves all, because each takes long."""
    own_folders = [folder for folder in pytestconfig.getini("norecursedirs") if folder.startswith("tests/")]
    file, tests = tmp_path_factory.mktemp("collected") / "tests.json", {}
    for arguments in ([], own_folders):
        subprocess.run([sys.executable, "-P", "-c", COLLECT, file, *arguments], cwd=ROOT, check=True)
        tests |= json.loads(file.read_text())

    files = {str(file.relative_to(ROOT)) for file in ROOT.glob("tests/**/test_*.py") if ".venv" not in file.parts}
    assert files - {test.partition("::")[0] for test in tests} == set(), "pytest finds no test in these files"

    def selected(arguments):
        if arguments is None:
            return [*tests]
        options, rest = OPTIONS.parse_known_args(arguments)
        paths = [word for word in rest if not word.startswith("-")]
        assert [path for path in (*paths, *options.ignore) if not (ROOT / path).exists()] == []
        closed = [folder for folder in own_folders if not any(below(f"{path}/", [folder]) for path in paths)]
        found = [test for test in tests if not paths or below(test, paths)]
        found = [test for test in found if not below(test, closed + options.ignore)]
        if options.m:
            markers = Expression.compile(options.m)
            found = [test for test in found if markers.evaluate(tests[test].__contains__)]
        if options.k:
            keywords = Expression.compile(options.k)
            found = [test for test in found if keywords.evaluate(test.__contains__)]
        assert found, f"pytest {shlex.join(arguments)} selects no test"
        return found

    return selected


def run_by(suite, selected):
    processes = {tuple(step.arguments) for step in lanes.steps(suite)}
    return [test for arguments in processes for test in selected(arguments)]


@pytest.mark.slow
def test_every_test_is_in_one_suite_and_runs_once_in_it(selected):
    owners = defaultdict(set)
    for name, suite in MANIFEST.runs().items():
        counts = Counter(run_by(suite, selected))
        assert [test for test, count in counts.items() if count > 1] == [], name
        for test in () if suite.repeats else counts:
            owners[test].add(name.partition(".")[0])
    assert {test: owners[test] for test in selected(None) if len(owners[test]) != 1} == {}


@pytest.mark.slow
def test_the_tier_all_runs_every_test_function(selected):
    run = {test.partition("[")[0] for name in MANIFEST.tier("all") for test in run_by(MANIFEST.runs()[name], selected)}
    assert {test.partition("[")[0] for test in selected(None)} - run == set()


def test_there_are_few_suites():
    assert len(MANIFEST.suites) <= MAX_SUITES


def test_a_release_upgrades_from_the_last_one():
    [step] = lanes.steps(MANIFEST.runs()["test-released.short"])
    assert RELEASES[-1].name in step.arguments


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ('teir = "ci"', "test-a: teir: Extra inputs"),
        ('tier = "nightly"', "test-a: tier: Input should be 'core'"),
        ("", "give it a tier"),
        ('needs = ["podman"]', "test-a names 'podman'"),
        ('default = "short"', "test-a has no length 'short'"),
        ("lengths.short = {}", "budget_minutes: Field required"),
        ("tier =\n", "line 5"),
    ],
)
def test_a_mistake_in_the_manifest_is_named(tmp_path: Path, line: str, message: str):
    (file := tmp_path / "suites.toml").write_text(f'[needs]\n[suites.test-a]\nabout = "a"\nbudget_minutes = 1\n{line}')
    with pytest.raises(SystemExit, match=message):
        manifest.load(file)
