"""The bundle of a release is docker-compose.yml, with images that are pulled."""

import json
import subprocess
from pathlib import Path

import pytest

from docker_compose.conftest import Document, compose_config
from quicksand.base.checkout import CHECKOUT
from quicksand.runtimes.docker.containers import RISKS_CHECK
from repo_tools.release import bundle
from repo_tools.release.images import version

OWN = "registry.example/quicksand"


def test_the_bundle_starts_what_the_checkout_starts(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    checkout = configured(CHECKOUT)
    monkeypatch.chdir(tmp_path)
    subprocess.run(["tar", "xzf", bundle.write(lambda named: f"{OWN}/{named.strip('${}').lower()}")], check=True)
    released = configured(tmp_path / f"quicksand-{version()}")
    check, original = (each["services"].pop(RISKS_CHECK)["build"] for each in (released, checkout))
    assert f"FROM {OWN}/image_haproxy" in check.pop("dockerfile_inline")
    assert check.items() < original.items()
    assert {one.pop("image").rpartition("/")[0] for one in released["services"].values()} == {OWN}
    for one in checkout["services"].values():
        for key in ("image", "build", "pull_policy"):
            one.pop(key, None)
    del checkout["services"]["test"], checkout["volumes"]["test-home"]  # the bundle has no source code
    for secret in ("ca", "pip"):  # images are built with them
        del checkout["secrets"][secret]
    assert released == {name: part for name, part in checkout.items() if not name.startswith("x-")}


def configured(directory: Path) -> Document:
    """What Compose makes of the file there, with paths below the directory."""
    done = compose_config("--profile", "*", directory=directory)
    assert (done.returncode, done.stderr) == (0, "")
    document: Document = json.loads(done.stdout.replace(str(directory), ""))
    return document
