"""What a release attaches for Kubernetes."""

import re
import subprocess
import sys
import tarfile
from pathlib import Path

import yaml

from outside.chart import CHART
from quicksand.runtimes.docker.images import BUILT
from repo_tools.release.images import version

REGISTRY = "registry.example/team"


def test_the_packaged_chart_and_its_manifests_name_the_releases_images(tmp_path: Path) -> None:
    command = [sys.executable, "-m", "repo_tools.release", "chart", REGISTRY]
    done = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    package, manifests = (tmp_path / name for name in done.stdout.split())

    with tarfile.open(package) as archive:
        assert {"quicksand/values-laptop.yaml", "quicksand/values-production.yaml"} <= {*archive.getnames()}
        packaged = archive.extractfile("quicksand/values.yaml")
        assert packaged
        values = yaml.safe_load(packaged.read())
    expected = yaml.safe_load((CHART / "values.yaml").read_text())
    expected["image"] |= {"prefix": f"{REGISTRY}/", "tag": version()}
    assert values == expected

    text = manifests.read_text()
    objects = [one for one in yaml.load_all(text, yaml.CSafeLoader) if one]
    assert {one["metadata"]["namespace"] for one in objects} == {"quicksand"}
    assert "Pod" not in {one["kind"] for one in objects}  # `helm test`'s would run at once
    ours = {image for image in re.findall(r'\bimage: "(.+)"', text) if image.startswith((REGISTRY, "quicksand-"))}
    assert f"{REGISTRY}/order:{version()}" in ours
    assert ours <= {f"{REGISTRY}/{name}:{version()}" for name in BUILT}
