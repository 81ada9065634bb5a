"""Reads the list of releases from `releases.toml`, and extracts a release's files from git."""

import subprocess
import tomllib
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.base.project import FILE

SHORT = 7  # a release is named by this many digits of its commit id
# The paths of a release that the comparison reads.
OFFERED = (
    "README.md",
    "Makefile",
    ".env",
    "docker-compose.yml",
    FILE,
    "docs",
    "grafana",
    "infra",
    "loadtest",
    "services",
)


class Release(NamedTuple):
    name: str
    commit: str


RELEASES = tuple(  # oldest first
    Release(row["commit"][:SHORT], row["commit"])
    for row in tomllib.loads(Path(__file__).with_name("releases.toml").read_text())["release"]
)


def unpack(release: str, directory: Path, paths: Sequence[str] = ()) -> None:
    """Extract `paths` of a release into a directory; by default, all paths in `OFFERED` that the release has.

    Raises `StackError` if the clone lacks the release.
    """
    paths = paths or _git("ls-tree", "--name-only", release, *OFFERED).stdout.decode().split()
    packed = _git("archive", release, *paths)
    if packed.returncode:
        raise StackError(
            f"this clone does not have {release}, the release to compare with: git fetch --tags --unshallow"
            if _git("rev-parse", "--is-shallow-repository").stdout.strip() == b"true"
            else f"cannot read {release}: {packed.stderr.decode().strip()}"
        )
    subprocess.run(["tar", "-x", "-C", directory], input=packed.stdout, check=True)  # noqa: S603, S607


def _git(*arguments: str) -> subprocess.CompletedProcess[bytes]:
    return subprocess.run(["git", *arguments], cwd=CHECKOUT, capture_output=True, check=False)  # noqa: S603, S607
