"""A machine that allows few open files, and a shell that exports what make reads as a variable."""

import os
import re
import resource
import subprocess
import time
import urllib.request
from pathlib import Path

import pytest

from quicksand.base.checkout import CHECKOUT
from quicksand.base.ports import HOST, free_base
from quicksand.runtimes.native import edge, tokens
from quicksand.runtimes.native.layout import Layout
from quicksand.runtimes.native.plan import Plan

MANY, FEW = 16384, 4096


@pytest.mark.parametrize(("files", "least", "most"), [(MANY, 3900, 4100), (FEW, 1800, 2048)])
def test_the_edge_takes_as_many_connections_as_files_allow(layout: Layout, files: int, least: int, most: int) -> None:
    allowed = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    assert allowed >= files, f"this test needs {files} open files: raise the hard limit (ulimit -Hn)"
    plan = Plan(base_port=free_base())
    layout.config.mkdir(parents=True)
    tokens.generate(layout)
    edge.configure(layout, plan)
    program = edge.program(layout, plan)
    limited = ["bash", "-c", f'ulimit -n {files}; exec "$@"', "bash", *program.command]
    with subprocess.Popen(limited, env={**os.environ, **program.environment}, stderr=subprocess.DEVNULL) as haproxy:
        try:
            while not program.ready():
                assert haproxy.poll() is None, "HAProxy has ended"
                time.sleep(0.05)
            url = f"http://{HOST}:{plan.ports['edge-metrics']}/metrics"
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(url) as answer:
                metrics = answer.read().decode()
        finally:
            haproxy.kill()
    found = re.search(r"^haproxy_process_max_connections (\d+)$", metrics, re.MULTILINE)
    assert found is not None
    assert least <= int(found[1]) <= most


@pytest.mark.parametrize(
    ("words", "exported", "deletes"),
    [
        (["VOLUMES=1"], None, True),
        ([], None, False),
        (["VOLUMES=0"], None, False),
        (["VOLUMES="], None, False),
        (["VOLUMES=yes"], None, False),
        (["VOLUMES=1 0"], None, False),
        ([], "1", False),
        (["-e"], "1", False),
        (["VOLUMES=0"], "1", False),
        (["VOLUMES=1"], "0", True),
    ],
)
def test_data_goes_only_where_volumes_1_is_typed(
    words: list[str],
    exported: str | None,
    deletes: bool,  # noqa: FBT001  a table's column
) -> None:
    environment: dict[str, str | Path] = {name: value for name, value in os.environ.items() if name[:4] != "MAKE"}
    environment.pop("VOLUMES", None)
    if exported is not None:
        environment["VOLUMES"] = exported
    command = ["make", "--dry-run", "down", *words]
    said = subprocess.run(command, cwd=CHECKOUT, env=environment, capture_output=True, text=True, check=True).stdout
    assert "-m quicksand down" in said
    assert ("--volumes" in said.split()) is deletes
