"""Somebody who has no clone: an empty directory, a strict umask, and the command as an installer has made it."""

import os
import subprocess
import sys
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path

import pytest

from quicksand.base.checkout import CHECKOUT

UV = (sys.executable, "-m", "uv", "--quiet")
GIT = f"git+{CHECKOUT.as_uri()}"  # what is committed
PATIENCE_SECONDS = 1200


@dataclass(frozen=True)
class User:
    """Types `program` and more words in `directory`."""

    directory: Path
    variables: Mapping[str, str]
    program: Sequence[str | Path] = ()

    def having(self, *program: str | Path, **variables: str) -> User:
        return replace(self, program=program, variables={**self.variables, **variables})

    def types(self, *words: str | Path, status: int = 0, seconds: float = PATIENCE_SECONDS) -> str:
        """What it prints. Fails if its exit status is another one."""
        done = subprocess.run(
            [*self.program, *words],
            cwd=self.directory,
            env=self.variables,
            umask=0o077,
            capture_output=True,
            text=True,
            check=False,
            timeout=seconds,
        )
        assert done.returncode == status, done.stdout + done.stderr
        return done.stdout + done.stderr

    @property
    def checkout(self) -> Path:
        return Path(self.variables["XDG_DATA_HOME"]) / "quicksand"


@pytest.fixture(scope="session")
def user(tmp_path_factory: pytest.TempPathFactory) -> User:
    """One for all tests, so that the libraries are installed once."""
    ours = ("STACK", "BASE_PORT", "RUNTIME", "PYTEST_ADDOPTS")
    kept = {name: value for name, value in os.environ.items() if name not in ours}
    return User(tmp_path_factory.mktemp("empty"), kept | {"XDG_DATA_HOME": str(tmp_path_factory.mktemp("my data"))})


@pytest.fixture(scope="session")
def wheel(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Of the files as they are now, by way of a source distribution."""
    directory = tmp_path_factory.mktemp("dist")
    subprocess.run([*UV, "build", "--out-dir", directory], cwd=CHECKOUT, check=True)
    [found] = directory.glob("*.whl")
    return found


def with_pip(user: User, source: str | Path, environment: Path, python: str | Path = sys.executable) -> User:
    """After `pip install` into an environment of its own."""
    user.types(python, "-m", "venv", "--without-pip", environment)
    user.types(sys.executable, "-m", "pip", "--python", environment / "bin" / "python", "install", "--quiet", source)
    return user.having(environment / "bin" / "quicksand")
