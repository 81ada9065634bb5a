"""Extras: optional groups of generated files. A project has only the groups that `extras` in quicksand.toml lists.

Without that key, a project has all extras. Quicksand's own repository and projects of earlier releases lack the key.
"""

import json
import re
import sys
from pathlib import Path

from quicksand.base import programs, text, toml_file
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import DeclarationError, StackError

FILE = CHECKOUT / "quicksand.toml"
# The path prefixes of each extra's files.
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
    """Return the names of the project's extras. Raises `DeclarationError` for an unknown name."""
    names: list[str] = toml_file.load(file).get("extras", [*PATHS])
    if not toml_file.all_match("|".join(PATHS), names):
        raise DeclarationError(f"{file}: extras must be a list with any of {json.dumps([*PATHS])}: correct it")
    return names


def are_listed() -> bool:
    """Whether quicksand.toml has the key `extras`."""
    return "extras" in toml_file.load(FILE)


def add(name: str, file: Path = FILE) -> None:
    """Add an extra to the list in quicksand.toml unless it is there, preserving the file's comments."""
    if name not in (names := chosen(file)):
        entry = f'"{name}", ' if names else f'"{name}"'
        file.write_text(LIST.sub(lambda start: start[0] + entry, text.read(file), count=1), encoding="utf-8")


def monitoring_root() -> Path:
    """Return the root directory of the monitoring configuration. Call `render_monitoring` before reading its files."""
    return CHECKOUT if "monitoring" in chosen() else CHECKOUT / ".monitoring_cache"


def render_monitoring() -> None:
    """Generate the monitoring configuration, unless the project keeps it in git. Raises `StackError` if that fails."""
    if (root := monitoring_root()) != CHECKOUT:
        command = [sys.executable, "-P", "-m", "quicksand.dev.generate.monitoring", str(root)]
        done = programs.run(command, check=False)
        if done.returncode:
            raise StackError(done.stderr.strip())
