"""With the containerd image store, the default of new engines, an unchanged checkout replaces no container.

The test runs an engine of its own, that of Debian's next release, in namespaces that have no network.
"""

import os
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import pytest

from docker_compose.live.conftest import APART, have_images, need_own_engine
from quicksand.base.checkout import CHECKOUT
from quicksand.base.waiting import until
from quicksand.runtimes import docker
from quicksand.runtimes.compose import ComposeStack
from quicksand.runtimes.docker import images
from quicksand.stack import StackError

pytestmark = pytest.mark.long

PATIENCE_SECONDS = 180.0
ENGINE = """
    mount -t tmpfs tmpfs /run && PATH=$0/usr/bin:$0/usr/sbin:$PATH exec dockerd --data-root "$0/data" \
        --host "unix://$0/engine" --config-file "$0/daemon.json" --iptables=false --ip6tables=false \
        --log-level error
"""
JOB = "secrets"  # its image is built without a network, and all servers wait for it


@pytest.fixture(scope="module")
def offline_images() -> Iterator[None]:
    """The engine cannot pull, and an official base image that only BuildKit has pulled cannot be saved for it."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("IMAGE_SET", "today")
        have_images()
        yield


@pytest.fixture(scope="module")
def engine(offline_images: None) -> Iterator[str]:
    """Its address. It has the image that the job's is built from."""
    need_own_engine()
    with tempfile.TemporaryDirectory() as made:  # short enough for a socket
        directory, host = Path(made), f"unix://{made}/engine"
        download = [CHECKOUT / "infra" / "offline" / "debian", "download", "forky", made, "docker.io", "containerd"]
        subprocess.run(download, check=True)
        for package in directory.glob("*.deb"):
            subprocess.run(["dpkg", "--extract", package, made], check=True)
        (directory / "daemon.json").write_text('{"features": {"containerd-snapshotter": true}}')
        base = images.choose().variables["IMAGE_PYTHON"]
        docker.run("save", "--output", f"{made}/base.tar", base, timeout_seconds=PATIENCE_SECONDS)

        def answers() -> bool:
            with suppress(StackError):
                return "io.containerd.snapshotter" in docker.at(host)("info")
            return False

        with subprocess.Popen([*APART, "sh", "-c", ENGINE, made]) as process:
            try:
                assert until(answers, PATIENCE_SECONDS)
                docker.at(host)("load", "--input", f"{made}/base.tar", timeout_seconds=PATIENCE_SECONDS)
                yield host
            finally:
                process.kill()


def container_after(*commands: str, environment: dict[str, str]) -> str:
    """The ids of the job's container and of its image, after these commands of Compose."""
    for command in commands:
        words = ("compose", *images.choose().options, command, JOB)
        docker.run(*words, environment=environment, timeout_seconds=PATIENCE_SECONDS)
    name = f"{environment['COMPOSE_PROJECT_NAME']}-{JOB}-1"
    container = docker.run("inspect", "--format", "{{.Id}}", name, environment=environment)
    image = f"{environment['COMPOSE_PROJECT_NAME']}-stack-jobs"
    return container + docker.run("image", "inspect", "--format", "{{.Id}}", image, environment=environment)


def test_quicksand_builds_the_same_image_again(engine: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("DOCKER_HOST", engine)
    environment = ComposeStack("ours").environment()
    first, second = (container_after("build", "create", environment=environment) for _ in range(2))
    assert first == second


def test_compose_alone_does_not_build_again(engine: str) -> None:
    environment = {**os.environ, "DOCKER_HOST": engine, "COMPOSE_PROJECT_NAME": "alone"}
    first, second = (container_after("create", environment=environment) for _ in range(2))
    assert first == second
    assert container_after("build", environment=environment) != first  # or this store would prove nothing
