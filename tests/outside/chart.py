"""The Helm chart, rendered by Helm itself without a cluster."""

import subprocess
from pathlib import Path
from typing import Any

import yaml

from quicksand.base.checkout import INFRA
from quicksand.runtimes.kubernetes import lab

Objects = dict[tuple[str, str], dict[str, Any]]  # by kind and name

CHART = INFRA / "kubernetes" / "chart"


def run(*command: str | Path) -> str:
    """The output of a command that must succeed."""
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def helm(*words: str, values: tuple[str, ...], file: str = "values.yaml") -> list[str | Path]:
    """A command of Helm's for the chart, with one of its values files and arguments for `--set`."""
    program = lab.program("helm")
    assert program, "these tests need the lab's Helm: call lab.install() first"
    return [program, *words, CHART, "--namespace=ours", f"--values={CHART / file}", *(f"--set={one}" for one in values)]


def render(*values: str, file: str = "values.yaml") -> Objects:
    """The objects of the release `mine` in the namespace `ours`."""
    text = run(*helm("template", "mine", values=values, file=file))
    return {(one["kind"], one["metadata"]["name"]): one for one in yaml.load_all(text, yaml.CSafeLoader) if one}
