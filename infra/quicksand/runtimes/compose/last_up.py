"""Remembers what the last complete `up` made its containers from, so that the next one can tell what has changed.

The record names each container and its start time. So it is void once a container was replaced, restarted or removed,
as by an interrupted `up`, a restore, or `docker compose`. It says nothing about the data in the servers.
"""

import json
import os
import shutil
from collections.abc import Iterable, Iterator
from contextlib import suppress
from hashlib import sha256
from pathlib import Path

from quicksand.base.checkout import CHECKOUT
from quicksand.base.services import SERVICES
from quicksand.runtimes.compose import mounted
from quicksand.runtimes.docker import containers
from quicksand.runtimes.docker.containers import JOBS, LOCALHOST, Container, Row

UNUSED = shutil.ignore_patterns(".git", ".venv", ".compose", ".stacks.json", ".*_cache", "__pycache__")


class LastUp:
    """The inputs of an `up`, read when it begins. `project` is a `docker compose config` document."""

    def __init__(self, project: Row, replicas: int | None) -> None:
        self._name = project["name"]
        self._file = mounted.RECORDS / f"{self._name}.up.json"
        services = {name: one for name, one in project["services"].items() if name != LOCALHOST}  # `up` adds it last
        read = [path for paths in mounted.sources(project).values() for path in paths]
        read += [Path(one["file"]) for one in project.get("secrets", {}).values() if "file" in one]
        self._configuration = _digest(project | {"services": services}, replicas, *_versions(_files(read)))
        code = {name: {*(CHECKOUT / "services" / name / name).rglob("*.py")} for name in SERVICES}
        contexts = {Path(one["build"]["context"]) for one in services.values() if "build" in one}
        others = {*_files(contexts)}.difference(*code.values())
        self._sources = {name: _digest(*_versions(files)) for name, files in {**code, "": others}.items()}

    def edited(self, now: Iterable[Container]) -> set[str] | None:
        """Return the services whose Python files have changed, and "" if any other file of a build context has.

        Returns `None` if the configuration, a mounted file, a secret or a container has changed.
        """
        with suppress(OSError, ValueError):
            state, sources = json.loads(self._file.read_text())
            if state == self._state(now):
                return {name for name, digest in self._sources.items() if sources.get(name) != digest}
        return None

    def record(self) -> None:
        """Record that the project's containers now match these inputs."""
        with suppress(OSError):  # a read-only checkout
            self._file.write_text(json.dumps([self._state(containers.with_jobs(self._name)), self._sources]))

    def _state(self, now: Iterable[Container]) -> str:
        return _digest(self._configuration, *sorted((one.id, one.service in JOBS or one.started) for one in now))


def _files(paths: Iterable[Path]) -> Iterator[Path]:
    for path in paths:
        yield from [] if path.is_dir() else [path]
        for directory, folders, names in os.walk(path):
            folders[:] = {*folders} - UNUSED(directory, folders)
            yield from (Path(directory, name) for name in {*names} - UNUSED(directory, names))


def _versions(files: Iterable[Path]) -> Iterator[tuple[str, int, int]]:
    """Yield each file with the times of its last change. ctime reveals `mv` and `cp -p`."""
    for file in sorted(files):
        with suppress(OSError):  # a dangling link
            status = file.stat()
            yield str(file), status.st_mtime_ns, status.st_ctime_ns


def _digest(*values: object) -> str:
    return sha256(json.dumps(values, sort_keys=True).encode()).hexdigest()
