"""`infra/offline/conda` with a stand-in for micromamba; tests/shop/smtp uses the real one."""

import shutil
import subprocess
from pathlib import Path

import pytest

CONDA = Path(__file__).parents[3] / "infra/offline/conda"
MICROMAMBA = """#!/bin/bash
echo "$*" >> "$HOME/calls"
while [ "$1" != --prefix ]; do shift; done
mkdir "$2" || exit 1
sleep 0.2
[ ! -e "$HOME/interrupt" ] || kill -KILL $PPID
"""


@pytest.fixture
def home(tmp_path):
    """A home whose bin/ is the whole PATH."""
    (tmp_path / "bin").mkdir()
    for program in ("realpath", "mkdir", "flock", "rm", "touch", "sleep"):
        (tmp_path / "bin" / program).symlink_to(shutil.which(program))
    (tmp_path / "bin/micromamba").write_text(MICROMAMBA)
    (tmp_path / "bin/micromamba").chmod(0o755)
    return tmp_path


def start(home, wanted="tool=1.2"):
    environment = {"HOME": str(home), "PATH": str(home / "bin")}
    return subprocess.Popen([CONDA, wanted], env=environment, text=True, stdout=subprocess.PIPE, stderr=subprocess.PIPE)


def test_two_at_once_and_a_later_one_install_once(home):
    outputs = [process.communicate() for process in [start(home), start(home)]] + [start(home).communicate()]
    assert outputs == [(f"{home}/.cache/quicksand/conda/tool-1.2\n", "")] * 3
    (call,) = (home / "calls").read_text().splitlines()
    assert call.endswith("--override-channels --channel conda-forge tool==1.2")


def test_an_interrupted_installation_is_made_again(home):
    (home / "interrupt").touch()
    assert start(home).communicate() == ("", "")
    (home / "interrupt").unlink()
    assert start(home).communicate()[0].endswith("/tool-1.2\n")
    assert len((home / "calls").read_text().splitlines()) == 2


@pytest.mark.parametrize(
    ("wanted", "advice"),
    [("tool=1.2", "install micromamba"), ("tool", "exact version"), ("other::tool=1", "exact version")],
)
def test_an_error_is_one_sentence(home, wanted, advice):
    (home / "bin/micromamba").unlink()
    process = start(home, wanted)
    output, error = process.communicate()
    assert (process.returncode, output, error.count("\n")) == (1, "", 1)
    assert advice in error
