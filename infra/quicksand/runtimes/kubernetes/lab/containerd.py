"""Adds images to containerd on a node of the lab, the local Kubernetes test cluster."""

import hashlib
import io
import json
import platform
import re
import tarfile
from collections.abc import Mapping
from pathlib import Path

from quicksand.base.errors import StackError
from quicksand.runtimes.kubernetes.lab import host, programs
from quicksand.runtimes.kubernetes.lab.layout import PAUSE_IMAGE, directory

OCI = "application/vnd.oci.image"
ARCHITECTURES = {"x86_64": "amd64", "aarch64": "arm64"}
IMPORT_SECONDS = 1800.0


def ctr(node: str, *arguments: str | Path, stdin: bytes = b"", timeout_seconds: float = host.TIMEOUT_SECONDS) -> str:
    """Run containerd's client in the kubelet's namespace, and return its output."""
    client = programs.debian() / "usr" / "bin" / "ctr"
    options = ("--address", directory(node) / "containerd.sock", "--namespace", "k8s.io")
    return host.run(client, *options, *arguments, stdin=stdin, timeout_seconds=timeout_seconds)


def responds(node: str) -> bool:
    """Whether containerd accepts requests."""
    try:
        return (directory(node) / "containerd.sock").exists() and bool(ctr(node, "version"))
    except StackError:
        return False


def references(node: str) -> set[str]:
    """Return the full names of the node's images."""
    return set(ctr(node, "images", "list", "--quiet").split())


def import_archive(node: str, archive: Path | bytes) -> None:
    """Import an OCI or Docker archive, and unpack the layers that the node lacks."""
    source, stdin = ("-", archive) if isinstance(archive, bytes) else (archive, b"")
    options = ("--local", "--discard-unpacked-layers")
    ctr(node, "images", "import", *options, source, stdin=stdin, timeout_seconds=IMPORT_SECONDS)


def link_layers(node: str, layers: Mapping[str, tuple[str, Path]]) -> None:
    """Add unpacked layers as snapshots whose files are hard links.

    `layers` maps each layer's chain id to its parent's chain id (or "") and its overlayfs directory. Parents are first.
    """
    present = {line.split()[0] for line in ctr(node, "snapshots", "list").splitlines()}
    for chain_id, (parent, source) in layers.items():
        if chain_id in present:
            continue
        draft = f"draft-{chain_id}"
        if draft in present:  # left by an interrupted run
            ctr(node, "snapshots", "remove", draft)
        mounts = ctr(node, "snapshots", "prepare", "--mounts", draft, *filter(None, [parent]))
        # The snapshot's own directory is the upper one of an overlay mount, or the source of a bind mount.
        found = re.search(r'(?:upperdir=|"Source": ")/var/lib/([^",]+/fs)', mounts)
        if found is None:
            raise StackError(f"containerd on {node} does not use overlayfs: see its log in {directory(node) / 'log'}")
        host.hard_link(source, directory(node) / "lib" / found[1])
        ctr(node, "snapshots", "commit", chain_id, draft)


def oci_archive(configs: Mapping[str, bytes], *layers: bytes) -> bytes:
    """Build an OCI image archive. `configs` maps full image names to their configurations.

    `layers` may omit any layer that the importing node already has.
    """
    blobs = {digest(layer): layer for layer in layers}

    def add(kind: str, content: bytes) -> dict[str, object]:
        blobs[digest(content)] = content
        return {"mediaType": f"{OCI}.{kind}.v1+json", "digest": digest(content), "size": len(content)}

    manifests = []
    for name, config in configs.items():
        manifest = {
            "schemaVersion": 2,
            "mediaType": f"{OCI}.manifest.v1+json",
            "config": add("config", config),
            "layers": [
                {"mediaType": f"{OCI}.layer.v1.tar", "digest": diff_id, "size": len(blobs.get(diff_id, b""))}
                for diff_id in json.loads(config)["rootfs"]["diff_ids"]
            ],
        }
        annotations = {"io.containerd.image.name": name}
        manifests.append({**add("manifest", json.dumps(manifest).encode()), "annotations": annotations})
    return _tar(
        {
            "oci-layout": b'{"imageLayoutVersion": "1.0.0"}',
            "index.json": json.dumps({"schemaVersion": 2, "manifests": manifests}).encode(),
            **{f"blobs/{name.replace(':', '/')}": content for name, content in blobs.items()},
        }
    )


def add_pause_image(node: str) -> None:
    """Give the node the image that holds a pod's namespaces. It is built from catatonit, as nothing can be pulled."""
    if PAUSE_IMAGE in references(node):
        return
    layer = _tar({"catatonit": (programs.debian() / "usr" / "bin" / "catatonit").read_bytes()})
    config = {
        "architecture": ARCHITECTURES.get(platform.machine(), platform.machine()),
        "os": "linux",
        "config": {"Entrypoint": ["/catatonit", "-P"], "User": "65535"},
        "rootfs": {"type": "layers", "diff_ids": [digest(layer)]},
    }
    import_archive(node, oci_archive({PAUSE_IMAGE: json.dumps(config).encode()}, layer))


def digest(content: bytes) -> str:
    """Return the OCI digest: `sha256:` and 64 hexadecimal digits."""
    return f"sha256:{hashlib.sha256(content).hexdigest()}"


def _tar(files: Mapping[str, bytes]) -> bytes:
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w") as archive:
        for name, content in files.items():
            entry = tarfile.TarInfo(name)
            entry.size, entry.mode = len(content), 0o755
            archive.addfile(entry, io.BytesIO(content))
    return buffer.getvalue()
