"""Copies images from the host's Docker engine to the nodes of the lab, the local Kubernetes test cluster.

Docker's `overlay2` driver and containerd keep unpacked layers in the same format. So the nodes get hard links to
Docker's files, and no layer is read, hashed or written. Any other engine's images go through `docker save`.
"""

import json
import tempfile
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from quicksand.runtimes import docker
from quicksand.runtimes.kubernetes.lab import containerd, host, machines
from quicksand.runtimes.kubernetes.lab.layout import NODES, STATE, directory
from quicksand.stack import Report, StackError


@dataclass(frozen=True)
class Image:
    """An image of the Docker engine."""

    reference: str
    id: str
    diff_ids: tuple[str, ...]  # lowest layer first
    directories: tuple[Path, ...]  # each layer's directory; empty unless Docker's storage driver is overlay2

    @property
    def name(self) -> str:
        return full_name(self.reference)


def load_images(references: Iterable[str], report: Report = host.quiet) -> None:
    """Copy images from the host's Docker engine to every node, under the same references. Pods may be running.

    An image that a node already has is not copied again, even under a new tag. Images stay until
    `quicksand lab down --volumes`. Raises `StackError` if Docker lacks an image, or if a node is down.
    """
    with host.locked("images"):
        if down := [node for node in NODES if not machines.is_up(node)]:
            raise StackError(f"images cannot be loaded while {down[0]} is down: run quicksand lab up")
        images = _inspect(sorted(set(references)))
        loaded = {node: _loaded(node) for node in NODES}
        missing = [each for each in images if any(loaded[node].get(each.name) != each.id for node in NODES)]
        if not missing:
            return
        report(f"loading {len(missing)} of {len(images)} images into the lab's nodes")
        names = {each.name for each in missing}
        kept = {node: {name: id_ for name, id_ in loaded[node].items() if name not in names} for node in NODES}
        for node in NODES:
            _record(node, kept[node])  # forget the old ids first, so that an interruption leaves no stale record
        if not _link(missing):
            report("copying them with docker save, because the engine's layers cannot be hard-linked")
            _copy(missing, kept)
        for node in NODES:
            _record(node, kept[node] | {each.name: each.id for each in missing})


def full_name(reference: str) -> str:
    """The name that the kubelet looks for: `redis` is `docker.io/library/redis:latest`."""
    if "@" in reference or reference.startswith("sha256:"):
        raise StackError(f"the lab cannot load {reference} by its digest: give the image a tag, and name that")
    first, slash, rest = reference.partition("/")
    has_registry = slash and ("." in first or ":" in first or first == "localhost")
    registry, path = (first, rest) if has_registry else ("docker.io", reference)
    if registry == "docker.io" and "/" not in path:
        path = f"library/{path}"
    return f"{registry}/{path}" if ":" in path else f"{registry}/{path}:latest"


def _inspect(references: list[str]) -> list[Image]:
    found = json.loads(docker.run("image", "inspect", "--", *references)) if references else []
    images = []
    for reference, details in zip(references, found, strict=True):
        driver = details.get("GraphDriver") or {}
        data = driver["Data"] if driver.get("Name") == "overlay2" else {}
        top_first = [data.get("UpperDir", ""), *data.get("LowerDir", "").split(":")]
        directories = tuple(Path(each) for each in reversed(top_first) if each)
        images.append(Image(reference, details["Id"], tuple(details["RootFS"].get("Layers", ())), directories))
    return images


def _link(images: list[Image]) -> bool:
    """Load images as hard links. Returns false, having changed nothing, if the engine's files cannot be linked."""
    root, *security = docker.run("info", "--format", "{{.DockerRootDir}}\n{{.SecurityOptions}}").splitlines()
    configs = {each.name: Path(root, "image/overlay2/imagedb/content", *each.id.split(":")) for each in images}
    remapped = any(option in "".join(security) for option in ("rootless", "userns"))  # owner ids would be wrong
    if remapped or any(len(each.directories) != len(each.diff_ids) for each in images):
        return False
    if not _linkable(configs[images[0].name]):
        return False
    layers = {}
    for image in images:
        parent = ""
        for diff_id, source in zip(image.diff_ids, image.directories, strict=True):
            chain_id = containerd.digest(f"{parent} {diff_id}".encode()) if parent else diff_id  # as OCI defines it
            layers[chain_id] = (parent, source)
            parent = chain_id
    archive = containerd.oci_archive({name: file.read_bytes() for name, file in configs.items()})

    def load(node: str) -> None:
        containerd.link_layers(node, layers)
        containerd.import_archive(node, archive)

    _on_each_node(load)
    return True


def _linkable(file: Path) -> bool:
    """Whether a file of the engine can be hard-linked. That fails across hosts or file systems."""
    with tempfile.TemporaryDirectory(dir=STATE) as work:
        try:
            host.hard_link(file, Path(work, "link"))
        except StackError:
            return False
    return True


def _copy(images: list[Image], loaded: dict[str, dict[str, str]]) -> None:
    new = [each for each in images if any(each.id not in loaded[node].values() for node in NODES)]
    with tempfile.TemporaryDirectory(dir=STATE) as work:
        archive = Path(work, "images.tar")
        if new:
            tagged = [each.name for each in new]  # without a tag, Docker would save the whole repository
            docker.run("save", "--output", str(archive), *tagged, timeout_seconds=containerd.IMPORT_SECONDS)

        def load(node: str) -> None:
            names = {id_: name for name, id_ in loaded[node].items()}
            for image in set(images) - set(new):
                containerd.ctr(node, "images", "tag", "--local", "--force", names[image.id], image.name)
            if new:
                containerd.import_archive(node, archive)

        _on_each_node(load)


def _on_each_node(action: Callable[[str], None]) -> None:
    with ThreadPoolExecutor(len(NODES)) as pool:
        list(pool.map(action, NODES))


def _loaded(node: str) -> dict[str, str]:
    """Return Docker's id for each image name on the node, from images.json, since containerd's ids can differ."""
    try:
        recorded = json.loads((directory(node) / "images.json").read_text())
    except FileNotFoundError, ValueError:
        return {}
    return {name: recorded[name] for name in containerd.references(node) if name in recorded}


def _record(node: str, ids: dict[str, str]) -> None:
    (directory(node) / "images.json").write_text(json.dumps(ids, indent=2))
