"""tests/suites.toml leaves no test out, and a mistake in it is named."""

import os
import shlex
import subprocess
import sys
from collections import defaultdict
from functools import cache
from pathlib import Path

import pytest

from outside.runner import lanes, manifest

MANIFEST = manifest.load()


def test_each_folder_that_pytest_skips_is_in_a_suite_of_the_tier_all(pytestconfig: pytest.Config) -> None:
    named = {word for name in MANIFEST.tier("all") for word in MANIFEST.suites[name].command.split()}
    steps = (step for name in MANIFEST.tier("all") for lane in MANIFEST.suites[name].lanes for step in lane)
    named |= {word for step in steps for word in step.split()}
    assert {folder for folder in pytestconfig.getini("norecursedirs") if "/" in folder} - named == set()


def test_the_lanes_of_the_core_share_all_test_paths(pytestconfig: pytest.Config) -> None:
    [[on_stack, *shared], *_], _ = lanes.plan(MANIFEST.suites["test"])
    for steps in ([on_stack], shared):
        paths = [word for step in steps for word in step.arguments[2:] if not word.startswith("-")]
        assert sorted(paths) == sorted({Path(path).parts[0] for path in pytestconfig.getini("testpaths")})


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ('teir = "ci"', "test-a: teir: Extra inputs"),
        ('tier = "nightly"', "test-a: tier: Input should be 'core'"),
        ('tier = "ci"', "give it budget_minutes"),
        ('needs = ["podman"]', "test-a names 'podman'"),
        ('replaces = "test-b"', "test-a names 'test-b'"),
        ("tier =\n", "line 4"),
    ],
)
def test_a_mistake_in_the_manifest_is_named(tmp_path: Path, line: str, message: str) -> None:
    (file := tmp_path / "suites.toml").write_text(f'[needs]\n[suites.test-a]\nabout = "a"\n{line}')
    with pytest.raises(SystemExit, match=message):
        manifest.load(file)


@cache
def collected(*arguments: str, **variables: str) -> set[str]:
    command = [sys.executable, "-m", "pytest", "--collect-only", "--quiet", *arguments]
    done = subprocess.run(
        command, cwd=manifest.ROOT, env=os.environ | variables, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, f"{arguments}\n{done.stdout[-3000:]}{done.stderr}"
    return {line for line in done.stdout.splitlines() if ".py::" in line}


def selections(suite: manifest.Suite) -> set[tuple[str, ...]]:
    """The arguments of each of its pytest processes."""
    if "tests/run " in suite.command:
        return selections(MANIFEST.suites[f"test-{suite.command.split()[-1]}"])
    if "pytest " in suite.command:
        return {tuple(shlex.split(suite.command.partition("pytest ")[2]))}
    side_by_side, alone = lanes.plan(suite)
    return {tuple(step.arguments) for steps in (*side_by_side, alone) for step in steps}


def suites_by_test(tier: manifest.Tier) -> dict[str, list[str]]:
    found = defaultdict(list)
    for name in {*MANIFEST.tier(tier)} - {"test-compose-oldest"}:  # it repeats tests on other servers
        for arguments in selections(suite := MANIFEST.suites[name]):
            for test in collected(*arguments, **suite.defaults):
                found[test].append(name)
    return found


@pytest.mark.long
@pytest.mark.parametrize("tier", manifest.TIERS)
def test_no_test_runs_twice_in_a_tier(tier: manifest.Tier) -> None:
    repeated = [f"{test}: {names}" for test, names in suites_by_test(tier).items() if len(names) > 1]
    assert not repeated, "\n".join(repeated)


@pytest.mark.long
def test_every_test_function_runs_in_the_tier_all(pytestconfig: pytest.Config) -> None:
    own_suites = [folder for folder in pytestconfig.getini("norecursedirs") if "/" in folder]
    every = collected("-m", "long or not long") | collected(*own_suites)
    missing = {test.partition("[")[0] for test in every} - {test.partition("[")[0] for test in suites_by_test("all")}
    assert not missing, "\n".join(sorted(missing))
