"""What `docker compose` makes of the file: these tests need its command line, and no engine."""

import json
import os
import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest

from quicksand.base.checkout import CHECKOUT

Document = dict[str, Any]


@pytest.fixture(scope="session", autouse=True)
def _compose() -> None:
    if shutil.which("docker") is None or _fails("docker", "compose", "version"):
        pytest.fail("these tests need `docker compose`: make test-compose installs it", pytrace=False)


def compose_config(*options: str, directory: Path = CHECKOUT, **variables: str) -> subprocess.CompletedProcess[str]:
    """`docker compose config` in an environment of its own."""
    environment = {name: os.environ[name] for name in ("PATH", "HOME", "DOCKER_CONFIG") if name in os.environ}
    environment |= variables
    command = ["docker", "compose", *options, "config", "--format", "json"]
    return subprocess.run(command, cwd=directory, env=environment, capture_output=True, text=True, check=False)


@pytest.fixture(scope="session")
def config() -> Document:
    """The file with all that is optional; nothing else is set."""
    done = compose_config("--profile", "*", OTLP_ENDPOINT="http://tempo:4318")
    assert done.returncode == 0, done.stderr
    document: Document = json.loads(done.stdout)
    return document


@pytest.fixture(scope="session")
def services(config: Document) -> dict[str, Document]:
    """Its services by name."""
    found: dict[str, Document] = config["services"]
    return found


def _fails(*command: str) -> bool:
    return subprocess.run(command, capture_output=True, check=False).returncode != 0
