"""What people type, and what their shells export for other programs, changes nothing here."""

import json
import os
import re
import subprocess
import zipfile
from base64 import urlsafe_b64encode
from hashlib import sha256
from pathlib import Path

import pytest

from outside.checkout import copy_code
from quicksand.base.checkout import CHECKOUT
from repo_tools.compatibility.make import makefile

TYPED = """O'Brien's "big"  $HOME $(id) `id` * \\ #1"""
RECIPES = re.findall(r"^([a-z][a-z -]*):.*  #.*\n((?:\t.*\n)+)", makefile(CHECKOUT), re.MULTILINE)
VARIABLE = re.compile(r"\b[A-Z][A-Z_]*\b(?!=)")  # not what a recipe sets
OURS = {"PY", "Q", "DELETE"}
SWITCHES = {"WITHOUT", "DRY_RUN", "UPGRADE", "GRAFANA"}  # on or off: what they hold goes nowhere
SEVERAL = {("drill", "NAME"), ("logs", "C")}  # names, a word each
TAKERS = {
    target: found
    for targets, recipe in RECIPES
    for target in targets.split()
    if re.search(r"\$\((PY|Q)\)", recipe) and (found := set(VARIABLE.findall(recipe)) - OURS - SWITCHES)
}
SCRIPTS = [
    file
    for place in (".ci/*", "tests/run", "tests/coverage", "infra/native/*", "infra/offline/*")
    for file in CHECKOUT.glob(place)
    if file.is_file() and file.read_bytes().startswith(b"#!/bin/bash") and file.name not in {"as-user", "master-worker"}
]


@pytest.fixture
def recorder(tmp_path: Path) -> Path:
    """Stands for Python, and prints the words that it is given."""
    file = tmp_path / "recorder"
    file.write_text("#!/usr/bin/python3\nimport json, sys\nprint(json.dumps(sys.argv[1:]))\n")
    file.chmod(0o755)
    return file


def make(*words: str, **exported: str) -> str:
    environment = {name: value for name, value in os.environ.items() if name[:4] != "MAKE"} | exported
    done = subprocess.run(["make", *words], cwd=CHECKOUT, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout


@pytest.mark.parametrize("target", TAKERS)
@pytest.mark.parametrize("exported", [False, True])
def test_what_is_typed_gets_to_the_program_as_it_is(
    recorder: Path,
    target: str,
    exported: bool,  # noqa: FBT001  a table's column
) -> None:
    variables = dict.fromkeys(TAKERS[target], TYPED)
    words = [] if exported else [f"{name}={value}" for name, value in variables.items()]
    words += ["--assume-old=dev", "--assume-old=tools"]  # they are installed
    said = json.loads(make(target, f"PY={recorder}", *words, **(variables if exported else {})).splitlines()[-1])
    for name in variables:
        if (target, name) in SEVERAL:
            assert set(TYPED.split()) <= set(said)
        else:
            assert any(word == TYPED or word.endswith(f"={TYPED}") for word in said), f"{name}: {said}"


def test_secrets_are_made_from_any_shell(tmp_path: Path) -> None:
    """One that leaves the `~` in DIR=~/secrets as it is, and has libraries for another Python."""
    (tmp_path / "json.py").write_text("raise SystemExit('another one')\n")
    make("secrets", "DIR=~/my secrets", HOME=str(tmp_path), PYTHONPATH=str(tmp_path), PYTHONHOME="/nonexistent")
    assert (tmp_path / "my secrets" / "tokens").is_dir()


@pytest.mark.parametrize("script", SCRIPTS, ids=lambda file: file.name)
def test_scripts_hear_nothing_of_what_a_shell_exports(tmp_path: Path, script: Path) -> None:
    """CDPATH, BASH_ENV, SHELLOPTS and functions: `bash -p` ignores them all."""
    (tmp_path / "env").write_text("echo disturbed; exit 9\n")
    interpreter = script.read_text().splitlines()[0].removeprefix("#!").split()
    program = tmp_path / "program"
    program.write_text('cd "$1" && pwd; set -o | grep noclobber')
    (tmp_path / "infra").mkdir()
    disturbing = {"CDPATH": str(tmp_path), "BASH_ENV": str(tmp_path / "env"), "SHELLOPTS": "noclobber"}
    environment = {**os.environ, **disturbing, "BASH_FUNC_pwd%%": "() { echo disturbed; }"}
    said = subprocess.check_output([*interpreter, program, "infra"], cwd=CHECKOUT, env=environment, text=True)
    assert said.rsplit(maxsplit=2) == [str(CHECKOUT / "infra"), "noclobber", "off"]


def test_the_environment_is_made_where_cdpath_is_exported(tmp_path: Path) -> None:
    (tmp_path / "infra" / "native").mkdir(parents=True)
    environment = {**os.environ, "CDPATH": str(tmp_path)}
    subprocess.run(["infra/native/bootstrap", "tools"], cwd=CHECKOUT, env=environment, check=True)


def wheel(directory: Path) -> str:
    """Makes a package without content; returns its line in a lock."""
    names = {"small.py": "", "small-1.dist-info/METADATA": "Metadata-Version: 2.1\nName: small\nVersion: 1\n"}
    names["small-1.dist-info/WHEEL"] = "Wheel-Version: 1.0\nGenerator: test\nRoot-Is-Purelib: true\nTag: py3-none-any\n"
    file = directory / "small-1-py3-none-any.whl"
    with zipfile.ZipFile(file, "w") as archive:
        for name, text in names.items():
            archive.writestr(name, text)
        hashes = {name: urlsafe_b64encode(sha256(text.encode()).digest()).rstrip(b"=") for name, text in names.items()}
        record = "".join(f"{name},sha256={digest.decode()},{len(names[name])}\n" for name, digest in hashes.items())
        archive.writestr("small-1.dist-info/RECORD", record + "small-1.dist-info/RECORD,,\n")
    return f"small==1 --hash=sha256:{sha256(file.read_bytes()).hexdigest()}\n"


@pytest.mark.slow
def test_packages_are_installed_here_whatever_pip_is_told_elsewhere(tmp_path: Path) -> None:
    """A checkout with a lock of one package."""
    lock = wheel(tmp_path)
    for place in ("requirements.txt", "infra/postgres/requirements.txt", "services/chassis/pyproject.toml"):
        (tmp_path / place).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / place).write_text(lock)
    (tmp_path / "infra" / "native").symlink_to(CHECKOUT / "infra" / "native")
    copy_code(CHECKOUT / "infra" / "quicksand", tmp_path / "infra" / "quicksand")
    elsewhere = "".join(f"{place} = {tmp_path / 'elsewhere'}\n" for place in ("target", "prefix", "root"))
    (tmp_path / "pip.conf").write_text(f"[install]\nuser = true\n{elsewhere}")
    pip = {"PIP_CONFIG_FILE": str(tmp_path / "pip.conf"), "PIP_FIND_LINKS": str(tmp_path), "PIP_NO_INDEX": "1"}
    environment = {**os.environ, **pip, "QUICKSAND_STATE": str(tmp_path / "state")}
    subprocess.run([tmp_path / "infra" / "native" / "bootstrap"], env=environment, check=True, timeout=120)
    found = {file.parents[3] for file in tmp_path.rglob("small.py")}
    assert found == {tmp_path / ".venv", *(tmp_path / "state").glob(".patroni-*")}
