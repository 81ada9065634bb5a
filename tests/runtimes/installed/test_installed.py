"""The installed command runs the shop from an empty directory."""

import os
import re
import shutil
import subprocess
import sys
import zipfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path

import pytest

from docker_compose.live.conftest import NAME, have_images
from installed.conftest import GIT, UV, User, with_pip
from outside import as_on_windows
from quicksand.base.checkout import CHECKOUT
from quicksand.base.ports import free_base
from repo_tools.release.images import version

STACK = f"{NAME}-installed"
LEFT_OUT = re.compile(r"\.\w+/|tests/|conftest|Makefile|CONTRIBUTING|SECURITY|\.python-v|infra/(launcher|repo_tools)")
PRETEND = "import os; os.environ.get('AS_ON_WINDOWS') and __import__('as_on_windows').pretend()\n"
DRILLS = (pytest.param("", id="without_faults"), pytest.param("provider-down", marks=pytest.mark.long))


@contextmanager
def up(user: User, *options: str) -> Iterator[str]:
    """Gives what `up` has said."""
    try:
        yield user.types("up", "--stack", STACK, "--base-port", str(free_base()), *options)
    finally:
        user.types("down", "--stack", STACK, "--volumes", *options)


def files(directory: Path) -> dict[Path, float]:
    found = (file for file in directory.rglob("*") if file.is_file() and "__pycache__" not in file.parts)
    return {file: file.stat().st_mtime for file in found}


def test_the_wheel_has_what_is_committed_and_can_be_run(wheel: Path) -> None:
    """The launcher knows a program by its first line: a wheel that was made on Windows has no modes."""
    with zipfile.ZipFile(wheel) as archive:
        names = {name.removeprefix("quicksand/") for name in archive.namelist()}
    listed = subprocess.check_output(["git", "ls-files", "-z"], cwd=CHECKOUT, text=True).split("\0")
    committed = {name for name in listed if name and not LEFT_OUT.match(name)}
    assert {name for name in committed - names if not name.endswith(".png")} == set()
    programs = [CHECKOUT / name for name in committed if os.access(CHECKOUT / name, os.X_OK)]
    assert [file for file in programs if not file.read_bytes().startswith(b"#!")] == []


def test_inside_a_clone_it_runs_that_clone_but_not_when_a_shell_starts(user: User, wheel: Path, tmp_path: Path) -> None:
    user = replace(with_pip(user, wheel, tmp_path / "installed"), directory=tmp_path)
    (package := tmp_path / "infra" / "quicksand" / "cli").mkdir(parents=True)
    (package.parent / "__init__.py").touch()
    shutil.copy(CHECKOUT / "infra" / "quicksand" / "__main__.py", package.parent)
    (package / "program.py").write_text("def main(): print('of the clone')")

    assert user.types("status") == "of the clone\n"
    assert "complete -o default" in user.types("completion", "bash")


@pytest.mark.parametrize("drill", DRILLS)
def test_with_docker_and_python_alone(user: User, wheel: Path, tmp_path: Path, drill: str) -> None:
    """The wheel, installed by pip. Nothing else is on the path, and Python has only what it has on Windows."""
    have_images()
    user = with_pip(user, wheel, tmp_path / "installed")
    (path := tmp_path / "path").mkdir()
    (path / "docker").symlink_to(str(shutil.which("docker")))
    (path / "python").symlink_to(tmp_path / "installed" / "bin" / "python")
    user = user.having(*user.program, PATH=str(path), AS_ON_WINDOWS="1", IMAGE_SET=os.environ["IMAGE_SET"])
    before = files(tmp_path / "installed")

    assert "start it with: quicksand up --stack" in user.types("status", "--stack", STACK, status=1)
    [libraries] = user.checkout.glob(".venv/lib/*/site-packages")
    shutil.copy(as_on_windows.__file__, libraries)
    (libraries / "windows.pth").write_text(PRETEND)
    with up(user) as said:
        assert "compose: the native runtime needs Linux" in said
        assert "every invariant holds" in user.types("demo")
        if drill:
            assert "\npassed: " in user.types("drill", drill, "--rate", "5")
            on_linux = user.having(*user.program, AS_ON_WINDOWS="")
            assert "0 parked" in on_linux.types("parked", "list", "payment")  # by way of the container `tools`

    assert files(tmp_path / "installed") == before
    assert list(user.directory.iterdir()) == []


@pytest.mark.parametrize("drill", DRILLS)
def test_as_plain_processes_when_the_installer_has_cleaned_up(user: User, tmp_path: Path, drill: str) -> None:
    """The repository, run by uvx. Its environment is deleted while the stack runs, which then starts a service anew."""
    cache = tmp_path / "cache"
    user = user.having(*UV, "tool", "run", "--from", GIT, "quicksand", UV_CACHE_DIR=str(cache))
    with up(user, "--runtime", "native"):
        cache.rename(tmp_path / "gone")
        try:
            own = user.having(user.checkout / ".venv" / "bin" / "quicksand")
            assert "serves again" in own.types("kill", "payment")
        finally:
            (tmp_path / "gone").rename(cache)
        assert "every invariant holds" in user.types("demo")
        assert user.types("parked", "list", "payment").strip() == "0 parked"
        if drill:
            assert "\npassed: " in user.types("drill", drill, "--rate", "5")


@pytest.mark.long
def test_pip_installs_the_repository(user: User, tmp_path: Path) -> None:
    with_pip(user, GIT, tmp_path)
    assert user.types(tmp_path / "bin" / "python", "-m", "quicksand", "--version") == f"quicksand {version()}\n"


@pytest.mark.long
def test_pipx_installs_it_and_a_service_is_exported_but_none_is_added(user: User, wheel: Path, tmp_path: Path) -> None:
    places = {f"PIPX_{name}": str(tmp_path / name) for name in ("HOME", "BIN_DIR", "MAN_DIR")}
    user.having(*UV, "tool", "run", "pipx", **places).types("install", "--python", sys.executable, wheel)
    user = user.having(tmp_path / "BIN_DIR" / "quicksand")

    assert "run it in a project (quicksand init) or in a clone" in user.types("new-service", "shipping", status=2)
    user.types("export-service", "payment", tmp_path / "payment")
    assert (tmp_path / "payment" / "services" / "payment" / "tests").is_dir()
