"""Warns about configuration that Compose silently ignores, or that is set only in the current shell."""

import os
from collections.abc import Iterator, Mapping

from quicksand.base import env_file
from quicksand.base.checkout import CHECKOUT
from quicksand.runtimes.docker import images, preflight
from quicksand.runtimes.docker.containers import Row

OVERRIDE = "docker-compose.override.yml"
# Without COMPOSE_FILE, Compose reads the first of these that exists.
OVERRIDES = ("compose.override.yml", "compose.override.yaml", OVERRIDE, "docker-compose.override.yaml")
DURABLE = ("ENVIRONMENT", "SECRETS", "COMPOSE_FILE", "BACKUP_CONF")  # production must set these in .env


def warnings(project: Row, shell: Mapping[str, str]) -> Iterator[str]:
    """Yield the warnings for a `docker compose config` document and the variables that produced it."""
    written = env_file.read(images.OFFICIAL, shell={name: shell[name] for name in shell.keys() - {*DURABLE}})
    given = written | dict(shell)
    exported = [name for name in DURABLE if env_file.path(given.get(name, "")) != env_file.path(written.get(name, ""))]
    if exported and given.get("ENVIRONMENT") == preflight.PRODUCTION:
        yield (
            f"only this shell sets {', '.join(exported)}, so docker compose up in another one would break the stack:"
            f" write the values into {images.OFFICIAL}"
        )
    passed = {pair for service in project["services"].values() for pair in service.get("environment", {}).items()}
    if ignored := [name for name in written if name.startswith("QS_") and (name, given[name]) not in passed]:
        yield (
            f"no container gets {', '.join(ignored)} from .env: add the file that passes it on to COMPOSE_FILE,"
            f" or set it in {OVERRIDE}"
        )
    if given.get("COMPOSE_FILE"):
        yield from (f"{name} is ignored: add it to COMPOSE_FILE" for name in overrides() if not lists(given, name))


def overrides() -> list[str]:
    """Return the names of the project's override files, in Compose's order of preference."""
    return [name for name in OVERRIDES if (CHECKOUT / name).exists()]


def lists(variables: Mapping[str, str], file: str) -> bool:
    """Whether COMPOSE_FILE lists this file of the project."""
    listed = variables.get("COMPOSE_FILE", "").split(variables.get("COMPOSE_PATH_SEPARATOR") or os.pathsep)
    return (CHECKOUT / file).resolve() in {(CHECKOUT / each).resolve() for each in listed}
