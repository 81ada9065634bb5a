"""Writes the release bundle: a `compose.yaml` derived from docker-compose.yml, its settings, and the mounted files."""

import subprocess
import tarfile
import tempfile
from collections.abc import Callable, Iterator
from copy import deepcopy
from pathlib import Path
from typing import Any

from quicksand.base import text
from quicksand.base.checkout import CHECKOUT, version
from quicksand.base.compose_files import merged
from quicksand.base.plain_yaml import dump
from quicksand.dev.generate.risks import SHELL_IMAGE
from quicksand.runtimes.docker.containers import RISKS_CHECK
from quicksand.runtimes.docker.images import OFFICIAL

Document = dict[str, Any]

HEAD = """\
# Quicksand {}. The manual is docs/how-to/docker-compose.md in its repository.
#   docker compose up --wait              starts everything
#   docker compose run --rm tools demo    sends requests, and verifies the invariants
"""
GENERATED = ("compose.yaml", ".env")
# Bundled even if no container mounts them; infra/compose has the passwords and the common environment.
ALWAYS = ("LICENSE", "infra/compose")
EXCLUDED = (":(exclude)*/tests/*", ":(exclude)infra/compose/*.yml")  # compose.yaml replaces these Compose files


def write(image: Callable[[str], str]) -> Path:
    """Write `quicksand-<version>.tar.gz` into the working directory.

    `image` maps each image name in docker-compose.yml to the reference to pull.
    """
    name = f"quicksand-{version()}"
    document = merged()
    del document["services"]["test"], document["volumes"]["test-home"]  # the bundle has no source code to test
    with tempfile.TemporaryDirectory() as temporary, tarfile.open(file := Path(f"{name}.tar.gz"), "w:gz") as archive:
        Path(temporary, "compose.yaml").write_text(HEAD.format(version()) + dump(released(document, image)))
        Path(temporary, ".env").write_text(settings())
        for directory, paths in ((temporary, GENERATED), (CHECKOUT, mounted(document))):
            for path in paths:
                archive.add(Path(directory, path), f"{name}/{path}", filter=_world_readable)
    return file


def released(document: Document, image: Callable[[str], str]) -> Document:
    """Rewrite the Compose document so that its images are pulled instead of built, and drop unused secrets."""
    pulled = {name: one for name, one in document["services"].items() if name != RISKS_CHECK}
    images = {named: image(named) for named in {one["image"] for one in pulled.values()}}
    services: dict[str, Any] = {
        name: {key: value for key, value in one.items() if key not in {"build", "pull_policy"}}
        | {"image": images[one["image"]]}
        for name, one in pulled.items()
    }
    # That check is a build, which needs only a shell.
    services[RISKS_CHECK] = check = deepcopy(document["services"][RISKS_CHECK])
    check["build"]["dockerfile_inline"] = check["build"]["dockerfile_inline"].replace(SHELL_IMAGE, images[SHELL_IMAGE])
    used = {secret["source"] for one in services.values() for secret in one.get("secrets", ())}
    used |= {*check["build"]["secrets"]}
    secrets = {name: one for name, one in document["secrets"].items() if name in used}
    return document | {"services": services, "secrets": secrets}


def settings() -> str:
    """Return the bundle's .env: the repository's .env without the paragraphs on images and builds."""
    _, *paragraphs = text.read(OFFICIAL).split("\n\n")
    kept = [each for each in paragraphs if "\nIMAGE_" not in each and "\nBUILD_" not in each]
    return "\n\n".join(["# Every line can be overruled from the shell: EDGE_PORT=9080 docker compose up", *kept])


def mounted(document: Document) -> list[str]:
    """List the checkout's files that containers mount."""
    paths = [*ALWAYS, *_sources(document), *EXCLUDED]
    command = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard", "--", *paths]
    done = subprocess.run(command, cwd=CHECKOUT, capture_output=True, text=True, check=True)  # noqa: S603  no shell
    return done.stdout.split("\0")[:-1]


def _sources(document: Document) -> Iterator[str]:
    for one in document["services"].values():
        for volume in one.get("volumes", ()):
            source = volume["source"] if isinstance(volume, dict) else volume.partition(":")[0]
            if source.startswith("./"):
                yield source


def _world_readable(entry: tarfile.TarInfo) -> tarfile.TarInfo:
    """Make an entry world-readable, whatever the checkout's umask was: containers run as other users."""
    entry.mode = 0o755 if entry.mode & 0o100 else 0o644
    entry.uid = entry.gid = 0
    entry.uname = entry.gname = ""
    return entry
