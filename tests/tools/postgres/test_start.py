"""What start.sh does before Patroni starts: the hold, and the node's optional variables."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from quicksand.runtimes.native.postgres import CONFIGURATION

START = ["/bin/sh", str(CONFIGURATION / "start.sh")]


@pytest.fixture
def variables(tmp_path: Path) -> dict[str, str]:
    for name in ("replicator", "rewinder", "patroni"):
        (tmp_path / name).write_text("secret")
    places = {"SECRETS": tmp_path, "PASSWORDS": tmp_path / "passwords.yml", "PGDATA": tmp_path / "cluster"}
    return {"PATH": os.environ["PATH"], "PATRONI_POSTGRESQL_BIN_DIR": "/"} | {k: str(v) for k, v in places.items()}


@pytest.mark.parametrize("released", [True, False])
def test_a_held_node_changes_nothing_until_it_is_released(variables, tmp_path: Path, released) -> None:
    for name in ("hold", "retire"):
        (tmp_path / name).touch()
    with subprocess.Popen([*START, "echo", "started"], env=variables, stdout=subprocess.PIPE, text=True) as node:
        assert "on hold" in node.stdout.readline()
        if released:
            (tmp_path / "hold").unlink()
        else:
            node.terminate()
        assert ("started" in node.stdout.read()) == released
    assert node.returncode == 0
    assert (tmp_path / "retire").exists() != released


def start(variables: dict[str, str], **options: str) -> subprocess.CompletedProcess[str]:
    """With a Python that runs scripts only: neither Patroni nor the backups start."""
    python = Path(variables["SECRETS"], "python")
    python.write_text(f'#!/bin/sh\n[ "$1" = -m ] || "{sys.executable}" "$@"\n')
    python.chmod(0o755)
    command = [*START, str(python), "-m", "patroni"]
    return subprocess.run(command, env=variables | options, capture_output=True, text=True, check=False)


def test_all_clients_are_admitted_only_while_the_variable_says_so(variables, tmp_path: Path) -> None:
    assert start(variables, POSTGRES_CLIENTS="all").returncode == 0
    options = json.loads((tmp_path / "40-options.yml").read_text())
    lines = [line.split() for line in Path(options["postgresql"]["parameters"]["hba_file"]).read_text().splitlines()]
    assert ["host", "replication", "replicator", "all", "scram-sha-256"] in lines
    assert "callbacks" not in options["postgresql"]

    assert start(variables).returncode == 0
    assert not (tmp_path / "40-options.yml").exists()


@pytest.mark.parametrize(
    ("name", "value"),
    [
        *(("POSTGRES_CLIENTS", value) for value in ("10.0.0.1", "10.0.0.1/8", "10.0.0.0/33", "all,", "all trust", "a")),
        ("POSTGRES_BOOTSTRAP_ON_PROMOTE", "yes"),
    ],
)
def test_a_malformed_variable_stops_the_start_with_one_sentence(variables, name: str, value: str) -> None:
    done = start(variables, **{name: value})
    assert done.returncode == 1
    assert done.stderr.startswith(name)
    assert done.stderr.count("\n") == 1


def test_a_rotation_keeps_the_bootstrap_method_and_a_start_drops_it(variables) -> None:
    (file := Path(variables["PASSWORDS"])).write_text(method := "bootstrap: {method: forbidden}\n")
    subprocess.run(["/bin/sh", CONFIGURATION / "passwords.sh"], env=variables, check=True)
    assert method in file.read_text()
    assert start(variables).returncode == 0
    assert method not in file.read_text()
