"""Builds the stack's images, and pushes them to a registry or copies them to the lab (the local test cluster)."""

import tempfile
from collections.abc import Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from string import Template

from quicksand.base.ports import DEFAULT_BASE
from quicksand.runtimes import compose, docker
from quicksand.runtimes.docker import images as sets
from quicksand.runtimes.docker import pulling
from quicksand.runtimes.docker.ports import block
from quicksand.runtimes.swarm.machine import HOME, Machine
from quicksand.stack import Report, StackError

BASES = ("${IMAGE_PYTHON}", "${IMAGE_POSTGRES}", "${IMAGE_DEBIAN}")  # the images that ours are built from
COPY_SECONDS = 600.0  # enough to copy a gigabyte on a slow disk


def build(stack: str, base_port: int | None, wanted: Iterable[str] = (), report: Report = print) -> dict[str, str]:
    """Pull or build the `wanted` images of infra/swarm/stack.yml, and return the values of that file's variables."""
    chosen = sets.choose()
    environment = compose.ComposeStack(stack).environment()
    variables = {**chosen.variables, **environment, **block(base_port or DEFAULT_BASE)}
    third_party = [image for image in (*BASES, *wanted) if image.startswith("${IMAGE_")]
    pulling.pull((Template(image).substitute(variables) for image in third_party), report)
    if docker.show("compose", *chosen.options, "build", environment=environment):
        raise StackError("the images could not be built: see above")
    return variables


def named(wanted: Iterable[str], variables: Mapping[str, str]) -> dict[str, str]:
    """Tag the images, and map each reference to its tag. Built images get their id as tag, so Swarm sees changes."""
    return {image: _tagged(Template(image).substitute(variables)) for image in wanted}


def copy(wanted: Iterable[str], machines: Iterable[Machine]) -> None:
    """Copy images to each machine that lacks them."""
    here = {image: _id(image) for image in sorted(set(wanted))}
    lacking = {machine: missing for machine in machines if (missing := _missing(here, machine))}
    if not lacking:
        return
    with tempfile.TemporaryDirectory(dir=HOME) as directory, ThreadPoolExecutor() as pool:
        file = Path(directory, "images.tar")
        images = sorted(set().union(*lacking.values()))
        docker.run("save", "--output", str(file), *images, timeout_seconds=COPY_SECONDS)
        loading = [
            pool.submit(machine.docker, "load", "--quiet", "--input", str(file), timeout_seconds=COPY_SECONDS)
            for machine in lacking
        ]
        for each in loading:
            each.result()


def push(image: str, registry: str) -> str:
    """Push an image, and return its new name: `prom/prometheus:v3` becomes `<registry>/prometheus:v3`."""
    pushed = f"{registry}/{image.rpartition('/')[2]}"
    docker.run("tag", image, pushed)
    if docker.show("push", pushed):  # shows its progress, and takes as long as the uplink needs
        raise StackError(f"{pushed} could not be pushed: see above")
    return pushed


def _tagged(image: str) -> str:
    """Return a name with a tag and no digest, running `docker tag` if needed. Copying by digest would lose the name."""
    if ":" in image and "@" not in image:
        return image
    tagged = sets.tagged(image) if "@" in image else f"{image}:{_id(image).removeprefix('sha256:')[:12]}"
    docker.run("tag", image, tagged)
    return tagged


def _id(image: str, *engine: str) -> str:
    return docker.run(*engine, "image", "inspect", "--format", "{{.Id}}", image).strip()


def _missing(images: Mapping[str, str], machine: Machine) -> set[str]:
    return {image for image, id_ in images.items() if not _has(machine, image, id_)}


def _has(machine: Machine, image: str, id_: str) -> bool:
    try:
        return _id(image, *machine.engine) == id_
    except StackError:
        return False
