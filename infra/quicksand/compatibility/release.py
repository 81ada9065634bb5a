"""The last release, as files."""

import subprocess
from collections.abc import Iterable
from pathlib import Path

from quicksand.checkout import CHECKOUT
from quicksand.errors import StackError

FIRST = "f96d57c"  # counts as released, though it has no tag
OFFERED = (
    "Makefile",
    "docker-compose.yml",
    "docs",
    "grafana/quicksand",
    "infra/compose",
    "infra/quicksand",
    "loadtest/quicksand",
    "services",
)


def last() -> str:
    """The latest tag of a version before this commit, or the first release."""
    tags = _git("describe", "--tags", "--abbrev=0", "--match", "v[0-9]*", "HEAD~1")
    return tags.stdout.decode().strip() if tags.returncode == 0 else FIRST


def unpack(release: str, directory: Path, paths: Iterable[str] = OFFERED) -> None:
    """Write these files of a release into a directory. Raises `StackError` if the clone does not have them."""
    packed = _git("archive", release, *paths)
    if packed.returncode:
        raise StackError(
            f"this clone does not have {release}, the release to compare with: git fetch --tags --unshallow"
            if _git("rev-parse", "--is-shallow-repository").stdout.strip() == b"true"
            else f"cannot read {release}: {packed.stderr.decode().strip()}"
        )
    subprocess.run(["tar", "-x", "-C", directory], input=packed.stdout, check=True)  # noqa: S603, S607


def _git(*words: str) -> subprocess.CompletedProcess[bytes]:
    return subprocess.run(["git", *words], cwd=CHECKOUT, capture_output=True, check=False)  # noqa: S603, S607
