"""Detects changes in the configuration files that containers mount, which `docker compose up` ignores."""

import json
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from hashlib import file_digest, sha256
from itertools import islice
from pathlib import Path

from quicksand.base.checkout import CHECKOUT
from quicksand.runtimes.docker.containers import Container, Row

RECORDS = CHECKOUT / ".compose"
# Mounts whose changes need no restart: health check scripts, and directories that the services reread by themselves.
NO_RESTART = {"/health", "/probe", "/token-keys", "/certificates"}
HOST_DATA = ("/dev", "/proc", "/sys", "/var/log")
MAX_FILES = 1000  # a larger directory outside the checkout is not configuration
BACKUP_CONF = "backup-conf"  # the only secret whose change needs a restart; the others are rotated live


def sources(project: Row) -> dict[str, list[Path]]:
    """Return the host paths that configure each service of a `docker compose config` document."""
    found = {}
    for name, service in project["services"].items():
        binds = [each for each in service.get("volumes", ()) if each["type"] == "bind" and each.get("read_only")]
        paths = [each["source"] for each in binds if each["target"] not in NO_RESTART]
        paths += [project["configs"][each["source"]].get("file") for each in service.get("configs", ())]
        if any(each["source"] == BACKUP_CONF for each in service.get("secrets", ())):
            paths.append(project["secrets"][BACKUP_CONF].get("file"))
        found[name] = sorted(Path(path) for path in paths if path and _is_configuration(Path(path)))
    return found


def _is_configuration(path: Path) -> bool:
    """Whether a read-only mount is configuration, and not other data such as the host's logs or root directory."""
    if path.is_relative_to(CHECKOUT):
        return True
    return not any(map(path.is_relative_to, HOST_DATA)) and not any(islice(path.rglob("*"), MAX_FILES, None))


class Mounted:
    """A snapshot of a project's mounted configuration, taken when `up` begins."""

    def __init__(self, project: Row) -> None:
        self._sources = sources(project)
        self._digests = {service: _digest(paths) for service, paths in self._sources.items()}
        self._record = RECORDS / f"{project['name']}.json"

    def outdated(self, containers: Mapping[str, Container]) -> list[Container]:
        """Return the containers that were started before one of their files was written.

        A container is left out if `record` saw it run with the same content, because `git checkout` or an upgrade may
        rewrite files unchanged. The edge is never left out: it may have reloaded other content, and reloads are free.
        """
        recorded = []
        with suppress(OSError, ValueError):
            recorded = json.loads(self._record.read_text())
        return [
            one
            for one in containers.values()
            if one.state == "running" and last_change(self._sources.get(one.service, ())) > one.started
            if one.service == "edge" or self._entry(one) not in recorded
        ]

    def record(self, containers: Mapping[str, Container]) -> None:
        """Record that these containers run with the current files."""
        with suppress(OSError):  # in a read-only checkout, only the files' timestamps are compared
            RECORDS.mkdir(mode=0o700, exist_ok=True)
            (RECORDS / ".gitignore").write_text("*\n")
            self._record.write_text(json.dumps([*map(self._entry, containers.values())]))

    def _entry(self, one: Container) -> str:
        return f"{one.id} {one.started} {self._digests.get(one.service)}"


def last_change(paths: Iterable[Path]) -> float:
    """Return the latest UNIX time of a change. ctime reveals `mv` and `cp -p`; directories reveal deletions."""
    return max((max(status.st_mtime, status.st_ctime) for status in map(Path.stat, _entries(paths))), default=0.0)


def _digest(paths: Iterable[Path]) -> str:
    digest = sha256()
    for file in filter(Path.is_file, _entries(paths)):
        with suppress(PermissionError), file.open("rb") as content:  # skip keys that only a container may read
            digest.update(bytes(file) + file_digest(content, sha256).digest())
    return digest.hexdigest()


def _entries(paths: Iterable[Path]) -> Iterator[Path]:
    """Yield files and directories recursively, without sockets and dangling links."""
    for path in paths:
        yield from (each for each in (path, *sorted(path.rglob("*"))) if each.is_file() or each.is_dir())
