"""Prunes the Compose files and the broker's topology to what one exported service needs, keeping their formatting."""

import re
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from quicksand.base import env_file
from quicksand.base.checkout import CHECKOUT
from quicksand.base.compose_files import COMMON, HERE, ROOT, directory_of, merged, texts
from quicksand.base.project import PROJECT
from quicksand.base.simulators import SIMULATORS
from quicksand.topology.files import Definitions, Row

OPERATORS = ("monitor", "topology")  # the broker's users that are not services
HEAD = "# The service with its servers: docker compose up --wait. Images, ports and the secrets' path are in .env.\n"
PORTS = '    ports: ["127.0.0.1:${HTTP_PORT}:8080"]\n'
ENVIRONMENT = "# Settings for `docker compose`. A variable in the shell overrides a line.\n"

REGION_MARKER = re.compile(r"^ *# (?:generated: |end of generated).*\n", re.MULTILINE)
SECTION = re.compile(r"^(?:#.*\n)*^([a-z][\w-]*):.*\n(?:^(?:[ ].*)?\n)*", re.MULTILINE)
ENTRY = re.compile(r"(?:^(?:  #.*)?\n)*^  ([\w-]+):.*\n(?:^    .*\n)*", re.MULTILINE)  # including the comments above it
MOUNTED = re.compile(r"^ +- (\.[^:]+):.*\n", re.MULTILINE)
# Mounts of frontend folders, which the Compose job `secrets` checks.
FRONTENDS = re.compile(r'^ +volumes: \["(\.[^:]+):/sources/.*\n', re.MULTILINE)
INCLUDED = re.compile(r"^ +- (\S+\.yml)\b.*\n", re.MULTILINE)
EXTENDED = re.compile(r"extends: .*service: (\w+)")


def write_compose(generated: Mapping[str, str], name: str, out: Path) -> None:
    """Write the Compose files and .env with only this service and its dependencies. The service gets a host port.

    `generated` has freshly generated files, by path, to use instead of the checkout's. The directory `out` must already
    contain every file that a container mounts, because mounts of missing files are removed.
    """
    ours = texts(lambda path: generated.get(path) or HERE(path))
    services: dict[str, Any] = merged(ours.__getitem__)["services"]
    kept = needed(services, name) | needed(services, "redis")
    unused = {f"services/{one.name}/compose.yml" for one in SIMULATORS.values() if one.container not in kept}
    networks = {network for each in kept for network in services[each].get("networks", [])}
    volumes = {source(volume) for each in kept for volume in services[each].get("volumes", [])}
    common = ours.pop(COMMON)
    files = {}
    for path, text in ours.items():
        pruned = keeping(REGION_MARKER.sub("", text), services=kept, networks=networks, volumes=volumes)
        if path not in unused and ENTRY.search(pruned):
            pruned = without_missing(FRONTENDS, pruned, out / directory_of(path))
            files[path] = without_missing(MOUNTED, pruned, out / directory_of(path))
        else:
            (out / path).unlink(missing_ok=True)
    files[COMMON] = keeping(common, services=set(EXTENDED.findall("".join([common, *files.values()]))))
    root = files[ROOT].partition(f"\nname: {PROJECT.name}\n")[2]
    included = INCLUDED.sub(lambda line: line[0] if line[1] in files else "", root)
    files[ROOT] = f"{HEAD}name: {name}\n" + ENTRY.sub(lambda one: one[0] + PORTS * (one[1] == name), included)
    for path, text in files.items():
        (out / path).parent.mkdir(parents=True, exist_ok=True)
        (out / path).write_text(text)
    (out / ".env").write_text(environment("".join(files.values())))


def keeping(text: str, **kept: set[str]) -> str:
    """Keep only the given entries in each top-level section that a keyword argument names."""
    return SECTION.sub(lambda one: entries(one[0], kept[one[1]].__contains__) if one[1] in kept else one[0], text)


def entries(section: str, keep: Callable[[str], bool]) -> str:
    """Keep only the section's entries whose name satisfies `keep`."""
    pruned = ENTRY.sub(lambda entry: entry[0] if keep(entry[1]) else "", section)
    # Write an empty section as `{}`, because YAML would read it as null.
    return pruned if ENTRY.search(pruned) else re.sub(r"^([\w-]+):$", r"\1: {}", pruned, flags=re.MULTILINE)


def without_missing(line: re.Pattern[str], text: str, directory: Path) -> str:
    """Remove the lines that match `line` and whose captured path does not exist in `directory`."""
    return line.sub(lambda found: found[0] if (directory / found[1]).exists() else "", text)


def source(volume: str | Row) -> str:
    """Return the source of a Compose volume, given in the short or the long syntax."""
    return volume.partition(":")[0] if isinstance(volume, str) else str(volume.get("source", ""))


def needed(services: dict[str, Any], name: str) -> set[str]:
    """Return a container and all its direct and indirect `depends_on`."""
    return {name}.union(*(needed(services, each) for each in services[name].get("depends_on", [])))


def environment(text: str) -> str:
    """The lines of .env that these Compose files read."""
    read = set(re.findall(r"\$\{(\w+)\}", text))
    lines = [each[0].strip() for each in env_file.statements(CHECKOUT / ".env") if each["name"] in read]
    return ENVIRONMENT + "\n".join([*lines, "HTTP_PORT=8080\n"])


def topology(definitions: Definitions, name: str) -> Definitions:
    """Reduce the broker's definitions to what this service needs to publish and consume."""
    vhosts = {row["vhost"] for row in definitions["permissions"] if row["user"] == name}
    shared = {*OPERATORS, *vhosts, "events", "dead-letters"}

    def is_needed(row: Row) -> bool:
        """Whether the definition is shared, or belongs to this service."""
        owner: str = row.get("user") or row.get("destination") or row["name"]
        return row.get("vhost", row.get("name")) in vhosts and (owner in shared or owner.partition(".")[0] == name)

    return {section: [row for row in rows if is_needed(row)] for section, rows in definitions.items()}
