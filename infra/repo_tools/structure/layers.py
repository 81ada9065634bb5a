"""The layers of the chassis and of the tools. import-linter checks the contracts in pyproject.toml."""

import subprocess
import sys
import tomllib
from collections.abc import Iterator
from graphlib import CycleError, TopologicalSorter
from pathlib import Path

import grimp

from quicksand.base.checkout import KIT

CONFIG = KIT / "pyproject.toml"


def summary() -> Iterator[str]:
    """Yield each contract's name, and its layers from the top down."""
    for contract in tomllib.loads(CONFIG.read_text())["tool"]["importlinter"]["contracts"]:
        if "layers" in contract:
            yield "\n  ".join([f"{contract['name']}:", *contract["layers"]])


def broken() -> Iterator[str]:
    """Yield import-linter's report if a contract is broken, and one cycle among modules if there are any.

    import-linter's own contract for cycles is stricter: it also forbids them between packages.
    """
    command = [str(Path(sys.executable).with_name("lint-imports")), "--no-cache", f"--config={CONFIG}"]
    done = subprocess.run([sys.executable, *command], capture_output=True, text=True, check=False)  # noqa: S603  constants
    if done.returncode:
        yield done.stdout + done.stderr
    graph = grimp.build_graph("chassis", "quicksand", cache_dir=None)
    try:
        TopologicalSorter(
            {name: graph.find_modules_directly_imported_by(name) - {name} for name in graph.modules}
        ).prepare()
    except CycleError as error:
        yield " imports ".join(reversed(error.args[1]))
