"""A cluster that cannot be reached is one sentence."""

import os
import socket
import subprocess
from pathlib import Path

import pytest
import yaml

from quicksand.base.checkout import CHECKOUT, PYTHON
from quicksand.runtimes.kubernetes import target


@pytest.mark.parametrize("command", ["up --registry local", "status", "down --volumes"])
@pytest.mark.parametrize(
    ("context", "sentence"),
    [("closed", "the cluster 'closed' does not respond: see kubectl"), ("other", "there is no context 'other': name")],
)
def test_the_command_names_the_context(tmp_path: Path, command: str, context: str, sentence: str) -> None:
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        config = {
            "clusters": [{"name": "one", "cluster": {"server": f"https://127.0.0.1:{closed.getsockname()[1]}"}}],
            "users": [{"name": "one", "user": {"token": "none"}}],
            "contexts": [{"name": "closed", "context": {"cluster": "one", "user": "one"}}],
        }
        (tmp_path / "config").write_text(yaml.safe_dump(config))
        variables = {"KUBECONFIG": str(tmp_path / "config"), target.CONTEXT: context, target.NAMESPACE: "ours"}
        done = subprocess.run(
            [PYTHON.parent / "quicksand", *command.split(), "--stack=unreachable"],
            cwd=CHECKOUT,
            env=os.environ | variables | {"NO_PROXY": "*"},
            capture_output=True,
            text=True,
            check=False,
        )
    (message,) = done.stderr.splitlines()
    assert (done.returncode, message[: len(sentence)]) == (1, sentence)
