"""The weekly proposal of newer images takes fixes, pins digests, and leaves every other decision to people."""

import json
import os
import shutil
import subprocess
from hashlib import sha256
from pathlib import Path

import pytest

from quicksand.base import env_file
from quicksand.base.checkout import CHECKOUT
from quicksand.runtimes.docker import images

REGISTRY = {
    "redis": ["8.2.9", "8.2.10", "8.2.11", "8.2.11-alpine", "8.2", "8.6.1"],
    "prom/prometheus": ["v3.5.5", "v3.5.10", "v3.5.11-rc.1"],
    "python": ["3.13.14-slim-trixie", "3.13.15-slim-trixie", "3.13.15", "3.14.1-slim-trixie"],
    "grafana/tempo": ["2.7.2", "2.7.3"],
}


@pytest.fixture
def skopeo(tmp_path: Path) -> str:
    """PATH with a command that knows this registry; an image's manifest is its name."""
    program = tmp_path / "skopeo"
    lists = "".join(f"    docker://{name}) echo '{json.dumps({'Tags': tags})}' ;;\n" for name, tags in REGISTRY.items())
    program.write_text(f'#!/bin/bash\ncase ${{@: -1}} in\n{lists}    *) echo -n "${{3#docker://}}" ;;\nesac\n')
    program.chmod(0o755)
    return f"{tmp_path}:{os.environ['PATH']}"


def pinned(image: str) -> str:
    return f"{image}@sha256:{sha256(image.encode()).hexdigest()}"


def test_the_newest_fix_of_each_series_is_pinned_by_its_digest(skopeo: str, tmp_path: Path) -> None:
    file = tmp_path / "images.env"
    before = {
        "IMAGE_REDIS": "redis:8.2.10",
        "IMAGE_PROMETHEUS": pinned("prom/prometheus:v3.5.5"),
        "IMAGE_PYTHON": "python:3.13.14-slim-trixie",
        "IMAGE_TEMPO": "grafana/tempo:2.7.2",  # newer ones cannot check themselves
    }
    file.write_text(
        "# official\n" + "".join(f"{name}={image}\n" for name, image in before.items()) + "EDGE_PORT=8080\n"
    )

    def propose() -> str:
        command = [CHECKOUT / ".ci" / "newer-images", file]
        environment = {**os.environ, "PATH": skopeo}
        return subprocess.run(command, env=environment, capture_output=True, text=True, check=True).stdout

    said = propose()
    assert env_file.read(file) == {
        "IMAGE_REDIS": pinned("redis:8.2.11"),
        "IMAGE_PROMETHEUS": pinned("prom/prometheus:v3.5.10"),
        "IMAGE_PYTHON": pinned("python:3.13.15-slim-trixie"),
        "IMAGE_TEMPO": pinned("grafana/tempo:2.7.2"),
        "EDGE_PORT": "8080",
    }
    assert "there is `8.6.1`, too" in said
    assert propose() == ""


def test_the_generated_files_follow_the_new_pins(skopeo: str, tmp_path: Path) -> None:
    shutil.copytree(CHECKOUT / ".ci", tmp_path / ".ci")
    (tmp_path / "infra").mkdir()
    (tmp_path / ".env").write_text("IMAGE_REDIS=redis:8.2.10\n")
    (tmp_path / "Makefile").write_text("generate:\n\tcp .env generated\n")

    said = subprocess.check_output([tmp_path / ".ci" / "newer-images"], env={"PATH": skopeo}, text=True)

    assert env_file.read(tmp_path / "generated") == {"IMAGE_REDIS": pinned("redis:8.2.11")}
    assert len(said.splitlines()) == 1  # it is the text of the pull request


def test_an_image_is_the_same_wherever_it_is_pinned() -> None:
    postgres = env_file.read(images.OFFICIAL)["IMAGE_POSTGRES"]
    for file in ("infra/postgres/Dockerfile", "infra/templates/repository/.github/workflows/checks.yml.jinja"):
        assert f"{postgres}\n" in (CHECKOUT / file).read_text(), file
