"""Publishes a release's images: one host per CPU architecture pushes its builds, then a common tag joins them."""

import json
import os
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from string import Template

from quicksand.base.checkout import version
from quicksand.base.compose_files import merged
from quicksand.runtimes import docker
from quicksand.runtimes.compose import ComposeStack
from quicksand.runtimes.docker.images import BUILT, choose
from quicksand.stack import StackError

BUILT_PREFIX = "${COMPOSE_PROJECT_NAME}-"  # the prefix of the images that docker-compose.yml builds
PUSH_SECONDS = 1200.0
CONCURRENT_PUSHES = 4  # push in parallel, because Docker compresses each layer on one core


def push(stack: str, registry: str) -> None:
    """Build our images, and push each as `<registry>/NAME:1.0.0-amd64`."""
    services = [name for name, one in merged()["services"].items() if "build" in one and name != "test"]
    build = ("compose", *choose().options, "--profile", "*", "build", *services)
    if docker.show(*build, environment=ComposeStack(stack).environment()):
        raise StackError("the images could not be built: see above")
    architecture = docker.run("version", "--format", "{{.Server.Arch}}").strip()

    def push_one(name: str) -> None:
        image = f"{registry}/{name}:{version()}-{architecture}"
        docker.run("tag", f"{stack}-{name}", image)
        docker.run("push", "--quiet", image, timeout_seconds=PUSH_SECONDS)
        print(f"pushed {image}", flush=True)

    with ThreadPoolExecutor(CONCURRENT_PUSHES) as pool:
        list(pool.map(push_one, BUILT))


def join(registry: str, architectures: Iterable[str]) -> None:
    """Create the multi-architecture tag `<registry>/NAME:1.0.0` for each image."""
    for name in BUILT:
        image = f"{registry}/{name}:{version()}"
        docker.run("buildx", "imagetools", "create", "--tag", image, *(f"{image}-{each}" for each in architectures))


def pinned(registry: str, named: str) -> str:
    """Return the pull reference for an image of docker-compose.yml, pinned to its multi-architecture digest."""
    if named.startswith(BUILT_PREFIX):
        image = f"{registry}/{named.removeprefix(BUILT_PREFIX)}:{version()}"
    else:
        image = Template(named).substitute({**choose().variables, **os.environ})
    if "@" in image:
        return image
    manifest = json.loads(docker.run("buildx", "imagetools", "inspect", "--format", "{{json .Manifest}}", image))
    return f"{image}@{manifest['digest']}"
