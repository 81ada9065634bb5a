"""Compares the settings, the Compose file's names and ports, and the metrics between two source trees."""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from quicksand.base.compose_files import below, merged
from repo_tools.compatibility import scripts, shown

PORT = re.compile(r"([^:]+):(\d+)(?:/\w+)?$")  # matches a Compose port mapping: the host port and the container port
METRIC = re.compile(r"^\| `(\w+)` \| (\w+) \| ([^|]*) \|", re.MULTILINE)


def breaks(old: Path, new: Path) -> Iterator[str]:
    """Yield each removed or changed name that a user's configuration, script or dashboard may rely on."""
    yield from _settings(old, new)
    yield from _compose(merged(below(old)), merged(below(new)))
    before, now = ({name: rest for name, *rest in METRIC.findall(_metrics(tree))} for tree in (old, new))
    for name, (kind, labels) in before.items():
        if name not in now:
            yield f"metric {name} is gone"
            continue
        if now[name][0] != kind:
            yield f"metric {name} is a {now[name][0]}, not a {kind}"
        gone = {*labels.split(", ")} - {*now[name][1].split(", ")} - {""}
        yield from (f"metric {name} has no label {label.strip('`')}" for label in sorted(gone))


def _metrics(tree: Path) -> str:
    return (tree / "docs" / "reference" / "metrics.md").read_text()


def _variables(tree: Path) -> dict[str, dict[str, bool]]:
    """Return, for each process, the variables that it reads and whether each is required."""
    packages = (file.parent for file in (tree / "services").glob("*/*/settings.py"))
    services = {package.name for package in packages if package.name == package.parent.name} - {"chassis"}
    found: dict[str, dict[str, bool]] = scripts.read("variables", tree, *sorted(services))
    return found


def _settings(old: Path, new: Path) -> Iterator[str]:
    current = _variables(new)
    for service, variables in _variables(old).items():
        now = current.get(service, {})
        gone = (name for name in variables if name not in now and shown.has(old, name))
        yield from (f"{service}: the setting {name} is gone" for name in gone)
        needed = (name for name, required in now.items() if required and not variables.get(name))
        yield from (f"{service}: the setting {name} is required" for name in needed)


def _compose(old: dict[str, Any], new: dict[str, Any]) -> Iterator[str]:
    for kind in ("services", "volumes", "networks", "secrets"):
        gone = old.get(kind, {}).keys() - new.get(kind, {}).keys()
        yield from (f"docker-compose.yml: {kind.removesuffix('s')} {name} is gone" for name in sorted(gone))
    for name, service in old["services"].items():
        if name in new["services"]:
            gone = _ports(service) - _ports(new["services"][name])
            yield from (f"docker-compose.yml: {name} has no port {port}" for port in sorted(gone))


def _ports(service: dict[str, Any]) -> set[str]:
    return {":".join(found.groups()) for port in service.get("ports", ()) if (found := PORT.search(str(port)))}
