"""The address that an exported service has for the chassis, and pip's ways to install it."""

import shutil
import sys
from pathlib import Path

import pytest

from chassis.service.metrics import VERSION
from outside.checkout import run
from quicksand.base.checkout import CHECKOUT
from quicksand.base.errors import StackError
from quicksand.dev.scaffold.dependency import FOLDER, address, is_changed

GIT = ("git", "-c", "user.name=test", "-c", "user.email=test@quicksand.example")
PIP = (sys.executable, "-m", "pip", "--quiet", "--disable-pip-version-check")
INSIDE = f"#subdirectory={FOLDER}"


@pytest.fixture
def clone(tmp_path: Path) -> Path:
    """A repository with the chassis, released."""
    clone = tmp_path / "clone"
    shutil.copytree(CHECKOUT / FOLDER, clone / FOLDER, ignore=shutil.ignore_patterns("__pycache__", "tests"))
    for words in (("init", "--quiet"), ("add", "."), ("commit", "--quiet", "--message", "all"), ("tag", f"v{VERSION}")):
        run(clone, *GIT, *words)
    return clone


def test_it_is_the_release_until_the_chassis_is_changed(clone: Path) -> None:
    assert address(None, clone) == f"git+file://localhost{clone}@v{VERSION}{INSIDE}"
    assert not is_changed(clone)
    (clone / FOLDER / "README.md").write_text("mine")
    assert is_changed(clone)
    run(clone, *GIT, "commit", "--quiet", "--all", "--message", "mine")
    assert (
        address(None, clone) == f"git+file://localhost{clone}@{run(clone, 'git', 'rev-parse', 'HEAD').strip()}{INSIDE}"
    )


def test_it_is_origin_once_that_has_the_commit_and_never_has_a_password(clone: Path) -> None:
    run(clone, "git", "remote", "add", "origin", "https://ann:secret@git.example/quicksand.git")
    assert address(None, clone).startswith("git+file://")
    run(clone, "git", "update-ref", "refs/remotes/origin/main", "HEAD")
    assert address(None, clone) == f"git+https://git.example/quicksand.git@v{VERSION}{INSIDE}"
    assert address("git@git.example:ann/fork.git", clone).startswith("git+ssh://git@git.example/ann/fork.git@v")
    with pytest.raises(StackError, match="'fork' is no git address"):
        address("fork", clone)


@pytest.mark.long
@pytest.mark.parametrize("way", ["clone", "git", "wheel"])
def test_pip_installs_it(clone: Path, tmp_path: Path, way: str) -> None:
    source = str(clone / FOLDER) if way == "clone" else f"quicksand-chassis[service] @ {address(None, clone)}"
    if way == "wheel":  # as the exported README says
        run(tmp_path, *PIP, "wheel", "--no-deps", "--wheel-dir", "wheels", address(None, clone))
        [source] = map(str, tmp_path.glob("wheels/*.whl"))
    run(tmp_path, *PIP, "install", "--no-deps", "--no-compile", "--target", "installed", source)
    installed = {path.relative_to(tmp_path / "installed") for path in (tmp_path / "installed" / "chassis").rglob("*")}
    assert installed == {path.relative_to(clone / FOLDER) for path in (clone / FOLDER / "chassis").rglob("*")}
    assert (tmp_path / "installed" / f"quicksand_chassis-{VERSION}.dist-info" / "entry_points.txt").exists()
