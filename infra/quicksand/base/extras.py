"""The generated files that a project commits only on request: `extras` in its quicksand.toml.

A file without that key has all of them, as Quicksand's own and those of earlier releases do.
"""

import json
import re
import subprocess
import sys
from pathlib import Path

from quicksand.base import text, toml_file
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import DeclarationError, StackError

FILE = CHECKOUT / "quicksand.toml"
# The beginnings of each one's paths.
PATHS = {
    "kubernetes": ("infra/kubernetes/", "infra/edge/kubernetes.cfg", "infra/rabbitmq/cluster.conf"),
    "monitoring": (
        *("grafana/dashboards/", "grafana/provisioning/"),
        *("infra/alertmanager/", "infra/prometheus/", "infra/tempo/"),
    ),
    "openapi": ("docs/openapi/",),
    "own-servers": ("infra/compose/own-servers.yml",),
    "watch": ("infra/compose/watch.yml",),
}
LIST = re.compile(r"""^[ \t]*["']?extras["']?[ \t]*=[ \t]*\[""", re.MULTILINE)


def chosen(file: Path = FILE) -> list[str]:
    """The project's extras. Raises `DeclarationError` for an unknown one."""
    names: list[str] = toml_file.load(file).get("extras", [*PATHS])
    if not toml_file.all_match("|".join(PATHS), names):
        raise DeclarationError(f"{file}: extras must be a list with any of {json.dumps([*PATHS])}: correct it")
    return names


def are_listed() -> bool:
    """Whether the project has the key."""
    return "extras" in toml_file.load(FILE)


def add(name: str, file: Path = FILE) -> None:
    """Write this one into the list, unless the project has it. The file's comments stay."""
    if name not in (names := chosen(file)):
        entry = f'"{name}", ' if names else f'"{name}"'
        file.write_text(LIST.sub(lambda start: start[0] + entry, text.read(file), count=1), encoding="utf-8")


def monitoring_root() -> Path:
    """The directory below which this host has the monitoring's files. Call `render_monitoring` before reading them."""
    return CHECKOUT if "monitoring" in chosen() else CHECKOUT / ".monitoring_cache"


def render_monitoring() -> None:
    """Bring the files up to date, unless they are committed. Raises `StackError` for a wrong declaration."""
    if (root := monitoring_root()) != CHECKOUT:
        command = [sys.executable, "-P", "-m", "quicksand.dev.generate.monitoring", str(root)]
        done = subprocess.run(command, capture_output=True, text=True, check=False)  # noqa: S603  our own module
        if done.returncode:
            raise StackError(done.stderr.strip())
