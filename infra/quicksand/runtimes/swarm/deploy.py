"""Deploys infra/swarm/stack.yml to a swarm.

Swarm's configs and secrets are immutable, so each name contains a hash of the content. When a file changes, the
services that mount the file refer to a new name, and Swarm updates them.
"""

import hashlib
import tempfile
from collections.abc import Callable, Collection, Mapping
from pathlib import Path
from typing import Any

import yaml

from quicksand.base import backup_settings, heartbeat, login
from quicksand.base.checkout import CHECKOUT
from quicksand.base.shared_secrets import SHARED_SECRETS
from quicksand.runtimes.docker import preflight
from quicksand.runtimes.swarm import broker_secrets, encryption

Row = dict[str, Any]

FILE = CHECKOUT / "infra" / "swarm" / "stack.yml"
NAME_LENGTH = 64  # Swarm's limit
SECONDS = 120.0


def deploy(
    name: str,
    *,
    secrets: Path,
    ports: Mapping[str, list[Row]],
    images: Mapping[str, str],
    variables: Mapping[str, str],
    docker: Callable[..., str],
    without: Collection[str] = (),
    certificate: Path | None = None,
    encrypted: bool = False,
) -> dict[str, str]:
    """Create or update the stack, and return the image of each service.

    `images` maps the stack file's image references to the images to deploy. `docker` runs a command on a manager.
    Services in `without` are left unchanged. With a `certificate`, the edges use TLS. `encrypted` applies only to new
    networks.
    """
    login.check_origins()
    document = yaml.safe_load(FILE.read_text())
    document["services"] = {name: one for name, one in document["services"].items() if name not in without}
    for service, more in ports.items():
        document["services"][service].setdefault("ports", []).extend(more)
    if certificate:
        encryption.enable_tls(document, certificate)
    if encrypted:
        encryption.encrypt_networks(document)
    with tempfile.TemporaryDirectory() as directory:
        broker_secrets.write(secrets, Path(directory))
        places = {"${SECRETS}": str(secrets.resolve()), "${RENDERED}": directory}
        places[backup_settings.IN_COMPOSE] = str(backup_settings.file_for_containers())
        places[heartbeat.IN_COMPOSE] = str(heartbeat.file() or CHECKOUT / heartbeat.DEFAULT)
        places |= {shared.in_compose: str(preflight.shared_file(shared)) for shared in SHARED_SECRETS}
        for kind in ("configs", "secrets"):
            document[kind] = {key: named(name, key, one["file"], places) for key, one in document[kind].items()}
        for one in document["services"].values():
            one["image"] = images[one["image"]]
            one["environment"] = _resolved(one.get("environment", {}))
        prune = [] if without else ["--prune"]
        args = ["stack", "deploy", *prune, "--with-registry-auth", "--resolve-image", "never", "-c", "-", name]
        text = yaml.safe_dump(document, sort_keys=False)
        docker(*args, stdin=text, environment=variables, timeout_seconds=SECONDS)
    return {service: one["image"] for service, one in document["services"].items()}


def _resolved(environment: Row) -> Row:
    """Resolve each variable that has no value as Compose does: take it from the shell or .env, or else drop it."""
    given = login.given(*(name for name, value in environment.items() if value is None))
    written = {name: value for name, value in environment.items() if value is not None}
    return written | {name: value.replace("$", "$$") for name, value in given.items()}


def environments() -> dict[str, Row]:
    """Return the variables that a deployment would give each service."""
    services = yaml.safe_load(FILE.read_text())["services"]
    return {name: _resolved(one.get("environment", {})) for name, one in services.items()}


def image_references() -> set[str]:
    """Return the image references in the stack file, with their variables unexpanded."""
    return {one["image"] for one in yaml.safe_load(FILE.read_text())["services"].values()}


def named(stack: str, key: str, place: str, places: Mapping[str, str]) -> Row:
    """Return the definition of a config or secret, with its resolved path and a name based on its content."""
    for variable, directory in places.items():
        place = place.replace(variable, directory)
    file = (FILE.parent / place).resolve()
    return {"file": str(file), "name": name_of(stack, key, file.read_bytes())}


def name_of(stack: str, key: str, content: bytes) -> str:
    """Return the name in Swarm for a config or secret of the stack file that has this content."""
    name = f"{stack}_{hashlib.sha256(content).hexdigest()[:12]}_{key}"
    return name[:NAME_LENGTH].rstrip("._-")  # Swarm wants a letter or a digit at the end
