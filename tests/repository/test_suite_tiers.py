"""No test runs twice in a tier, and none is left out. One collection serves all suites, because each takes long."""

import argparse
import json
import shlex
import subprocess
import sys
from collections import defaultdict

import pytest
from _pytest.mark.expression import Expression

from outside.runner import ROOT, lanes
from quicksand.dev.repository import manifest

pytestmark = pytest.mark.long

MANIFEST = manifest.load()
ON_OTHER_SERVERS = {"test-compose-oldest", "test-gateways"}
ON_OTHER_DRILLS = {"test-campaign-2", "test-campaign-3"}  # PART selects them, which the one collection does not see
COLLECT = """
import json, pathlib, sys, pytest
class Listing:
    def pytest_collection_finish(self, session):
        tests = {item.nodeid: [marker.name for marker in item.iter_markers()] for item in session.items}
        pathlib.Path(sys.argv[1]).write_text(json.dumps(tests))
sys.exit(pytest.main(["--collect-only", "-qq", *sys.argv[2:]], [Listing()]))
"""
OPTIONS = argparse.ArgumentParser()
OPTIONS.add_argument("-m")
OPTIONS.add_argument("-k")
OPTIONS.add_argument("--ignore", "--deselect", action="append", default=[])


@pytest.fixture(scope="module")
def own_folders(pytestconfig):
    """Those that pytest enters only when they are named."""
    return [folder for folder in pytestconfig.getini("norecursedirs") if "/" in folder]


@pytest.fixture(scope="module")
def tests(own_folders, tmp_path_factory):
    """The markers of every test."""
    file, found = tmp_path_factory.mktemp("collected") / "tests.json", {}
    for arguments in (["-m", "long or not long"], own_folders):
        subprocess.run([sys.executable, "-P", "-c", COLLECT, file, *arguments], cwd=ROOT, check=True)
        found |= json.loads(file.read_text())
    return found


def selections(suite: manifest.Suite) -> set[tuple[str, ...]]:
    """The arguments of each of its pytest processes."""
    if "tests/run " in suite.command:
        return selections(MANIFEST.suites[f"test-{suite.command.split()[-1]}"])
    if "pytest " in suite.command:
        return {tuple(shlex.split(suite.command.partition("pytest ")[2]))}
    side_by_side, alone = lanes.plan(suite)
    return {tuple(step.arguments) for steps in (*side_by_side, alone) for step in steps}


def below(name, paths):
    return any(name == path or name.startswith((f"{path}/", f"{path}::")) for path in paths)


def selected(arguments, tests, own_folders):
    options, rest = OPTIONS.parse_known_args(arguments)
    paths = [word for word in rest if not word.startswith("-")]
    ignored = options.ignore + [folder for folder in own_folders if not any(below(path, [folder]) for path in paths)]
    found = [test for test in tests if (not paths or below(test, paths)) and not below(test, ignored)]
    if options.m:
        markers = Expression.compile(options.m)
        found = [test for test in found if markers.evaluate(tests[test].__contains__)]
    if options.k:
        keywords = Expression.compile(options.k)
        found = [test for test in found if keywords.evaluate(test.__contains__)]
    return found


def suites_by_test(tier, tests, own_folders):
    found = defaultdict(list)
    for name in MANIFEST.tier(tier):
        for arguments in selections(MANIFEST.suites[name]):
            chosen = selected(arguments, tests, own_folders)
            assert chosen, f"{name}: {arguments} selects no test"
            for test in () if name in ON_OTHER_SERVERS | ON_OTHER_DRILLS else chosen:
                found[test].append(name)
    return found


@pytest.mark.parametrize("tier", manifest.TIERS)
def test_no_test_runs_twice_in_a_tier(tier, tests, own_folders):
    found = suites_by_test(tier, tests, own_folders)
    repeated = [f"{test}: {names}" for test, names in found.items() if len(names) > 1]
    assert not repeated, "\n".join(repeated)


def test_every_test_function_runs_in_the_tier_all(tests, own_folders):
    run = {test.partition("[")[0] for test in suites_by_test("all", tests, own_folders)}
    missing = {test.partition("[")[0] for test in tests} - run
    assert not missing, "\n".join(sorted(missing))
