"""The GitHub workflows pass actionlint, and their jobs have the time and the programs that their suites need."""

import subprocess

import pytest
import yaml

from outside.conda import program
from quicksand.base.checkout import CHECKOUT
from repo_tools.repository import manifest

MANIFEST = manifest.load()
RUNS = MANIFEST.runs()
WORKFLOWS = sorted(CHECKOUT.glob(".github/workflows/*.yml"))
ACTION = "./.github/actions/parts"
JOBS = [
    pytest.param(job, part.split(), id=f"{file.stem}: {part}")
    for file in WORKFLOWS
    for job in yaml.safe_load(file.read_text())["jobs"].values()
    if any(step.get("uses") == ACTION for step in job.get("steps", ()))
    for part in job["strategy"]["matrix"]["part"]
]
SETUP_MINUTES = 15  # a new runner has no server, library or image
SLOWDOWN = 2  # a budget is for idle cores
# How a job gets each need that has no command: a step of the action that always runs has these words.
PROVIDED_BY = {
    "debian": "DEBIAN_MIRROR=",
    "micromamba": "setup-micromamba@",
    "node": "setup-node@",
    "root": "sudo --preserve-env",
}


def suites(names):
    measured = [name for name in MANIFEST.tier("all") if RUNS[name].coverage]
    return [RUNS[each] for name in names for each in (measured if name == "coverage" else [name])]


@pytest.mark.slow
def test_the_workflows_pass_actionlint():
    assert WORKFLOWS
    command = [program("actionlint", "1.7.12"), f"-shellcheck={program('shellcheck', '0.11.0')}", "-pyflakes="]
    done = subprocess.run([*command, *WORKFLOWS], cwd=CHECKOUT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


def test_the_checks_and_the_nightly_run_every_suite():
    run = [suite for job in JOBS if not job.id.startswith("release") for suite in suites(job.values[1])]
    assert [name for name in MANIFEST.tier("all") if RUNS[name] not in run] == []


@pytest.mark.parametrize(("job", "names"), JOBS)
def test_a_job_has_time_for_its_suites(job, names):
    assert SETUP_MINUTES + SLOWDOWN * sum(suite.budget_minutes for suite in suites(names)) <= job["timeout-minutes"]


@pytest.mark.parametrize(("job", "names"), JOBS)
def test_a_job_gets_what_its_suites_need(job, names):
    steps = yaml.safe_load((CHECKOUT / ACTION / "action.yml").read_text())["runs"]["steps"]
    always = "\n".join(step.get("run") or step["uses"] for step in steps if "if" not in step)
    of_the_machine = {need for suite in suites(names) for need in suite.needs if not MANIFEST.needs[need]}
    assert {need for need in of_the_machine if PROVIDED_BY[need] not in always} == set()
    assert job["steps"][0]["with"] == {"fetch-depth": 0}, "the tests need the releases' commits"


def test_a_machine_that_has_firefox_installs_no_other(tmp_path):
    """The runner has `firefox`, and Ubuntu has no package firefox-esr. Here the installer would not be found."""
    (tmp_path / "firefox").symlink_to("/bin/true")
    subprocess.run(["/bin/bash", "-c", MANIFEST.needs["firefox"]], cwd=tmp_path, env={"PATH": tmp_path}, check=True)
