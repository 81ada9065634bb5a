"""Downloads the programs of the lab (the local Kubernetes test cluster), from conda-forge and from Debian."""

import os
import shutil
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from quicksand.base.checkout import KIT
from quicksand.runtimes.kubernetes.lab import host
from quicksand.stack import Report, StackError

KUBERNETES = "1.34.3"
CONDA = {
    "kubernetes-client": KUBERNETES,
    "kubernetes-server": KUBERNETES,
    "kubernetes-node": KUBERNETES,
    "kubernetes-helm": "4.2.0",
    "coredns": "1.8.4",
}
CLIENTS = {"kubectl": "kubernetes-client", "helm": "kubernetes-helm"}
DEBIAN = {"forky": ("containerd", "containernetworking-plugins", "etcd-server"), "trixie": ("catatonit",)}
DOWNLOAD_SECONDS = 1800.0


def cache() -> Path:
    """Return the cache directory for the downloads. It can be deleted while the lab is down."""
    base = os.environ.get("XDG_CACHE_HOME") or os.path.expanduser("~/.cache")  # noqa: PTH111  `Path`'s may raise
    return Path(base, "quicksand").resolve()


def debian() -> Path:
    """The root of the unpacked Debian packages. They are not installed, so the host starts none of their services."""
    return cache() / "kubernetes-lab"


def program(name: str) -> Path | None:
    """The lab's `kubectl` or `helm`. None if it is not installed, and for any other name."""
    if name in CLIENTS and _installed(CLIENTS[name]):
        return _prefix(CLIENTS[name]) / "bin" / name
    return None


def search_path() -> str:
    """The PATH of the lab's nodes and control plane."""
    directories = [*(_prefix(package) / "bin" for package in CONDA), debian() / "usr" / "bin"]
    return os.pathsep.join([*map(str, directories), host.PATH])


def install(report: Report = host.quiet) -> None:
    """Download the programs that are missing into the user's cache. Needs no root, and starts nothing."""
    missing = [package for package in CONDA if not _installed(package)]
    if not missing and debian().exists():
        return
    if sys.platform != "linux":
        raise StackError("the lab's programs are for Linux: install kubectl and helm with your package manager")
    if missing and shutil.which("micromamba") is None:
        raise StackError("the lab installs Kubernetes from conda-forge: install micromamba and try again")
    report(f"installing Kubernetes {KUBERNETES}, Helm and containerd in {cache()}")
    with ThreadPoolExecutor() as pool:
        unpacking = pool.submit(_unpack_debian)
        for package in missing:
            host.run(
                KIT / "infra" / "offline" / "conda", f"{package}={CONDA[package]}", timeout_seconds=DOWNLOAD_SECONDS
            )
        unpacking.result()


def _prefix(package: str) -> Path:
    return cache() / "conda" / f"{package}-{CONDA[package]}"  # as infra/offline/conda names it


def _installed(package: str) -> bool:
    return os.path.exists(_prefix(package) / ".complete")  # noqa: PTH110  `Path.exists` may raise `PermissionError`


def _unpack_debian() -> None:
    if debian().exists():
        return
    cache().mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=cache()) as work:

        def download(release: str) -> None:
            script = KIT / "infra" / "offline" / "debian"
            host.run(script, "download", release, work, *DEBIAN[release], timeout_seconds=DOWNLOAD_SECONDS)

        with ThreadPoolExecutor() as pool:
            list(pool.map(download, DEBIAN))
        root = Path(work, "root")
        for package in Path(work).glob("*.deb"):
            host.run("dpkg-deb", "--extract", package, root)
        if not debian().exists():  # another process may have been faster
            root.rename(debian())
