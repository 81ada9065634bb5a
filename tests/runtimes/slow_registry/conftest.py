"""These tests need root, and they use the last commit: each host gets a fresh clone."""

import shutil
import subprocess

import pytest

from outside.privileges import require_root
from quicksand.base.checkout import CHECKOUT
from slow_registry.hub import filled_registry


@pytest.fixture(scope="package")
def registry(tmp_path_factory):
    """The port of the registry behind each host's proxy."""
    require_root("starts engines in namespaces", "true")
    if not shutil.which("slirp4netns"):
        subprocess.run([CHECKOUT / "infra/native/install-packages", "slirp4netns"], check=True)
    with filled_registry(tmp_path_factory.mktemp("registry")) as port:
        yield port


@pytest.fixture(scope="package")
def newest_engine(tmp_path_factory):
    """The engine of Debian's next release, unpacked. With containerd's image store, it is what a new user has."""
    directory = tmp_path_factory.mktemp("engine")
    download = [CHECKOUT / "infra/offline/debian", "download", "forky", directory, "docker.io", "containerd"]
    subprocess.run(download, check=True)
    for package in directory.glob("*.deb"):
        subprocess.run(["dpkg", "--extract", package, directory], check=True)
    return directory
