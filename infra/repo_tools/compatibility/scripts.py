"""Runs a script with one source tree's packages, in a subprocess: a process cannot import two versions of them."""

import json
import os
from pathlib import Path
from typing import Any

from quicksand.base import programs
from quicksand.base.checkout import PYTHON
from quicksand.base.errors import StackError


def read(what: str, tree: Path, *arguments: str) -> Any:
    """Run `<what>.py` from this directory, and parse the JSON that it prints. Raises `StackError` if it fails."""
    paths = [tree / "infra", tree / "loadtest", *sorted((tree / "services").glob("*/"))]
    command: list[str | Path] = [PYTHON, "-P", Path(__file__).with_name(f"{what}.py"), *arguments]
    done = programs.run(command, env=os.environ | {"PYTHONPATH": os.pathsep.join(map(str, paths))}, check=False)
    if done.returncode:
        raise StackError(f"the {what} of {tree} cannot be read: {done.stderr.strip().splitlines()[-1]}")
    return json.loads(done.stdout.splitlines()[-1])  # take the last line, because a module may print when imported
