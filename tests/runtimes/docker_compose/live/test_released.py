"""A release: its images in a registry, and its bundle in a directory that has nothing else.

It comes first, while no other stack runs. The images that it builds are those of the other tests.
"""

import os
import re
import subprocess
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest

from docker_compose.live.conftest import NAME, have_images
from outside.checkout import run
from quicksand.base.checkout import CHECKOUT, PYTHON
from quicksand.base.compose_files import texts
from quicksand.base.waiting import until
from quicksand.runtimes import docker
from quicksand.runtimes.docker import images, ports
from quicksand.runtimes.native import free_base
from quicksand.runtimes.swarm.images import named, push
from quicksand.stack import probes
from repo_tools.release.images import version
from simulator.testing import free_port

pytestmark = [pytest.mark.long, pytest.mark.phase("no_stack")]

USED = re.compile(r"image: \$\{(IMAGE_\w+)\}")
INSTALLED_SECONDS = 120


@pytest.fixture
def registry(tmp_path: Path) -> Iterator[str]:
    """An empty one."""
    port = free_port()
    with subprocess.Popen([CHECKOUT / "infra" / "offline" / "registry", str(port), tmp_path / "registry"]) as process:
        assert until(lambda: probes.http_ok(port, "/v2/") or process.poll() is not None, INSTALLED_SECONDS)
        assert process.poll() is None
        yield f"127.0.0.1:{port}"
        forget(f"127.0.0.1:{port}")
        process.terminate()


@pytest.fixture
def bundle(registry: str, tmp_path: Path) -> Path:
    """What a release offers, unpacked. The engine has none of its images: they are in the registry."""
    have_images()
    release = (str(PYTHON), "-m", "repo_tools.release", "--stack", NAME)
    run(tmp_path, *release, "push", registry)
    architecture = docker.run("version", "--format", "{{.Server.Arch}}").strip()
    run(tmp_path, *release, "bundle", registry, architecture, variables=official(registry))
    forget(registry)
    run(tmp_path, "tar", "xzf", f"quicksand-{version()}.tar.gz")
    return tmp_path / f"quicksand-{version()}"


def forget(registry: str) -> None:
    """Take away the engine's images of this registry."""
    here = [f"{row['Repository']}:{row['Tag']}" for row in docker.rows("image", "ls") if row["Tag"] != "<none>"]
    if ours := [image for image in here if image.startswith(registry)]:
        docker.run("image", "rm", *ours)


def official(registry: str) -> dict[str, str]:
    """The variables of .env that name other publishers' images. This registry has them, too."""
    used = set(USED.findall("".join(texts().values()))) - set(images.OPTIONAL)
    variables = images.SETS[os.environ["IMAGE_SET"]].variables
    here = named((variables[name] for name in used), {})
    with ThreadPoolExecutor() as pool:
        found = dict(zip(used, pool.map(lambda name: push(here[variables[name]], registry), used), strict=True))
    return found | dict.fromkeys(images.OPTIONAL, found["IMAGE_HAPROXY"])  # nobody starts them here


@pytest.fixture
def typed(bundle: Path) -> Iterator[Mapping[str, str]]:
    """The shell of somebody who has Docker alone, and other programs on the usual ports."""
    variables = {"COMPOSE_PROJECT_NAME": "quicksand-released", "COMPOSE_PROFILES": "", **ports.block(free_base())}
    yield variables
    run(bundle, "docker", "compose", "--profile", "*", "down", "--volumes", "--rmi", "all", variables=variables)


def test_a_release_runs_without_a_clone(bundle: Path, typed: Mapping[str, str]) -> None:
    run(bundle, "docker", "compose", "up", "--wait", "--quiet-pull", variables=typed)
    demo = run(bundle, "docker", "compose", "run", "--rm", "tools", "demo", variables=typed)
    assert "every invariant holds" in demo
