"""Runs uv in the project. If the user has configured pip but not uv, uv gets pip's index and certificates."""

import ast
import os
import re
import shutil
import subprocess
from collections.abc import Iterable, Mapping
from functools import cache
from pathlib import Path

from quicksand.base import files, workspace
from quicksand.base.checkout import CHECKOUT, PYTHON, VENV
from quicksand.base.errors import StackError

# Finds the default index in uv.lock. Every lock has the package pip, which always comes from the default index.
DEFAULT_INDEX = re.compile(r'^name = "pip"\n.*?^source = \{ registry = "(.+?)"', re.MULTILINE | re.DOTALL)
PIP_ERROR = 2  # the exit status for a damaged pip.conf; a Python without pip exits with 1
# The user's variables that are not passed on to uv.
IGNORED = ("PYTHONHOME", "PYTHONPATH", "VIRTUAL_ENV", "UV_FROZEN", "UV_LOCKED", "UV_NO_DEV", "UV_NO_SOURCES")


def program() -> str | None:
    """Return the path of uv in `.venv`.

    If `.venv` has neither uv nor pip (after `uv sync --package`), search the PATH.
    """
    own = shutil.which("uv", path=PYTHON.parent)
    return own or (shutil.which("uv") if PYTHON.exists() and not any(VENV.glob("lib/*/site-packages/pip")) else None)


def run(*arguments: str, advice: str, variables: Mapping[str, str] | None = None, stdin: str = "") -> str:
    """Run uv and return its output. On failure, raises `StackError` with uv's message, followed by `advice`."""
    environment = {name: value for name, value in os.environ.items() if name not in IGNORED}
    environment |= {"UV_PROJECT_ENVIRONMENT": str(VENV), **(variables or {})}
    if "UV_CACHE_DIR" not in environment and not files.can_create(_user_directory("XDG_CACHE_HOME", "~/.cache") / "uv"):
        environment["UV_NO_CACHE"] = "1"
    command = [program() or "uv", "--no-progress", "--color=never", *arguments]
    done = subprocess.run(  # noqa: S603  no shell
        command, input=stdin, cwd=CHECKOUT, env=environment, capture_output=True, encoding="utf-8", check=False
    )
    if done.returncode:
        raise StackError(f"{done.stderr.strip()}\n{files.FULL if files.mentions_full_disk(done.stderr) else advice}")
    return done.stdout


def export(*selection: str, without: Iterable[str] = ()) -> str:
    """Export the selected packages as requirements with hashes.

    Packages that do not come from PyPI or pip's index are left out, because pip must not look up private names there.
    """
    indexes = {workspace.PYPI, _pip_index()}
    others = {each.name for each in workspace.packages() if each.source.get("registry", "").rstrip("/") not in indexes}
    options = [f"--no-emit-package={name}" for name in sorted({*others, *without})]
    advice = "uv.lock cannot be used: run quicksand lock"
    return run("export", "--frozen", "--no-header", "--no-annotate", *selection, *options, advice=advice)


def sync(*selection: str, without: Iterable[str], into: Path = VENV) -> None:
    """Install the selected packages as they are locked, and remove no others. Raises `StackError`."""
    variables = index_settings() | {"UV_PROJECT_ENVIRONMENT": str(into)}
    # Pass these indexes only for their credentials; the lock already has their URLs.
    if extra := pip_settings().get("extra-index-url"):
        variables["UV_EXTRA_INDEX_URL"] = " ".join(extra.split())
    options = [f"--no-install-package={name}" for name in without]
    advice = "uv could not install uv.lock: correct what it says, or check the network"
    run("sync", "--frozen", "--inexact", *selection, *options, advice=advice, variables=variables)


def index_settings() -> dict[str, str]:
    """Return variables that give uv pip's index and certificates, without overriding uv's own settings."""
    pip = pip_settings()
    found = {"SSL_CERT_FILE": pip.get("cert"), "UV_INSECURE_HOST": " ".join(pip.get("trusted-host", "").split())}
    if not _has_default_index():
        found |= {"UV_DEFAULT_INDEX": pip.get("index-url"), "UV_SYSTEM_CERTS": "1"}
    return {name: value for name, value in found.items() if value and name not in os.environ}


def lock_settings() -> dict[str, str]:
    """Like `index_settings`, but prefer the index of an existing lock to pip's index."""
    locked = {name: index for name, index in locked_index().items() if index.rstrip("/") != _pip_index()}
    return index_settings() | locked


def locked_index() -> dict[str, str]:
    """Return UV_DEFAULT_INDEX set to the lock's index, so that one host's pip settings do not change a team's lock.

    The result is empty if there is no lock, or if uv has a default index configured.
    """
    found = DEFAULT_INDEX.search(workspace.content(workspace.LOCK)) if workspace.exists() else None
    return {"UV_DEFAULT_INDEX": found[1]} if found and not _has_default_index() else {}


def _pip_index() -> str:
    """Return pip's index URL without credentials, as a lock records it."""
    return re.sub(r"//[^/]*@", "//", pip_settings().get("index-url", workspace.PYPI)).rstrip("/")


def _user_directory(variable: str, default: str) -> Path:
    return Path(os.environ.get(variable) or os.path.expanduser(default))  # noqa: PTH111  `Path` raises without a home


def _has_default_index() -> bool:
    user = _user_directory("XDG_CONFIG_HOME", "~/.config")
    places = (workspace.ROOT, CHECKOUT / "uv.toml", user / "uv/uv.toml", Path("/etc/uv/uv.toml"))
    lines = (line for file in places if os.access(file, os.R_OK) for line in workspace.content(file).splitlines())
    configured = any(line.replace(" ", "").startswith(("default=true", "index-url=")) for line in lines)
    return configured or bool({"UV_DEFAULT_INDEX", "UV_INDEX_URL", "UV_CONFIG_FILE"} & os.environ.keys())


@cache
def pip_settings() -> dict[str, str]:
    """Return the options that `pip install` takes from configuration files and variables. Empty if pip is missing."""
    command = [str(PYTHON), "-I", "-m", "pip", "config", "list"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)  # noqa: S603  no shell
    if done.returncode == PIP_ERROR:  # going on would take packages from PyPI instead of the configured index
        raise StackError(f"pip cannot read its configuration: {' '.join((done.stdout + done.stderr).split())}")
    pairs = [line.split("=", 1) for line in done.stdout.splitlines() if "=" in line]
    return {
        key.removeprefix(section): ast.literal_eval(value)
        for section in ("global.", "install.", ":env:.")
        for key, value in pairs
        if key.startswith(section)
    }
