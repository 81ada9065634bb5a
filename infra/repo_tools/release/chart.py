"""Packages a release's Helm chart, with the release's images as defaults, and renders its manifests."""

import json
import re
import shutil
import tempfile
from pathlib import Path

from quicksand.base import programs
from quicksand.base.checkout import CHECKOUT, version
from quicksand.base.errors import StackError
from quicksand.runtimes.kubernetes import chart_files, lab

NAMESPACE = "quicksand"  # the manifests' namespace and Helm release name
HEAD = f"""\
# Quicksand {{}} with the chart's default values, and so with the development passwords, which everybody knows.
#   kubectl create namespace {NAMESPACE}
#   kubectl apply --server-side -f THIS_FILE
"""


def write(registry: str) -> list[Path]:
    """Write `quicksand-<version>.tgz` and `quicksand-<version>-kubernetes.yaml` into the working directory.

    Needs Helm, and no cluster. Raises `StackError`.
    """
    package, manifests = Path(f"quicksand-{version()}.tgz"), Path(f"quicksand-{version()}-kubernetes.yaml")
    with tempfile.TemporaryDirectory() as temporary:
        chart = shutil.copytree(CHECKOUT / chart_files.CHART, Path(temporary, "chart"))
        values = chart / "values.yaml"
        values.write_text(_with_images(values.read_text(), prefix=f"{registry.rstrip('/')}/", tag=version()))
        _helm("package", str(chart), f"--app-version={version()}", f"--destination={temporary}")
        shutil.move(next(Path(temporary).glob("*.tgz")), package)
    rendered = _helm("template", NAMESPACE, str(package), f"--namespace={NAMESPACE}", "--skip-tests")
    manifests.write_text(HEAD.format(version()) + rendered)
    return [package, manifests]


def _with_images(values: str, **fields: str) -> str:
    """Set fields of `image` in values.yaml. Edit the text, to keep the comments that `helm show values` prints."""
    for field, value in fields.items():
        pattern = rf"^(image:\n(?:  .*\n)*?  {field}: )\S+"
        values, count = re.subn(pattern, rf"\g<1>{json.dumps(value)}", values, flags=re.MULTILINE)
        if count != 1:
            raise StackError(f"{chart_files.CHART}/values.yaml has no image.{field}: add it")
    return values


def _helm(*arguments: str) -> str:
    if not (helm := shutil.which("helm") or lab.program("helm")):
        raise StackError("there is no helm command here: install it, and put it on the PATH")
    return programs.run([helm, *arguments], name=f"helm {arguments[0]}").stdout
