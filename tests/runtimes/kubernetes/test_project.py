"""The starter project of `quicksand init` deploys without an edit."""

import json
import os

import pytest

from docker_compose.live.conftest import say
from kubernetes.conftest import NAME
from kubernetes.watched import LOW_RATE
from outside.checkout import run
from outside.project import made
from quicksand.base.ports import free_base
from quicksand.runtimes.kubernetes import lab

pytestmark = [
    pytest.mark.long,
    pytest.mark.timeout(3600),
    pytest.mark.usefixtures("cluster"),
    pytest.mark.phase("no_stack"),  # two releases do not fit on two cores
]

# Every count and invariant, without the latency SLOs, which three nodes on two cores miss.
PROFILE = "brief: {what: a test, phases: [[1, 30]], gates: {objectives: false, drops: true, backlog: 300}}\n"


def test_the_starter_project_takes_bookings(tmp_path, request):
    project = made(tmp_path / f"{NAME}-hotel")

    def quicksand(*words):
        return run(project, ".venv/bin/quicksand", *words, variables={"STACK": project.name})

    try:
        quicksand("up", f"--context={lab.CONTEXT}", f"--namespace={project.name}", f"--base-port={free_base()}")
        assert "every invariant holds" in quicksand("demo")
        (project / "loadtest").mkdir(exist_ok=True)
        (project / "loadtest" / "profiles.yml").write_text(PROFILE)
        say(request, quicksand("load", "brief", "--id=brief", f"--rate={os.environ.get('RATE') or LOW_RATE}"))
    finally:
        quicksand("down", "--volumes")
    results = json.loads((project / "loadtest" / "runs" / "brief" / "results.json").read_text())
    assert results["outcomes"]["booking.confirmed"] > 0
