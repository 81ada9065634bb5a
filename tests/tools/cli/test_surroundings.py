"""A closed pipe, a deleted working directory or a user without a home is silence or one sentence."""

import os
import pwd
import subprocess
from pathlib import Path

import pytest

import launcher
from quicksand.base import own_servers
from quicksand.base.checkout import PYTHON
from quicksand.base.errors import StackError
from quicksand.runtimes.native import layout


@pytest.mark.parametrize("words", ["help", "up --help", "completion bash", "drill list"])
@pytest.mark.parametrize("unbuffered", ["", "1"])
def test_a_closed_pipe_is_silent(words, unbuffered):
    reader, writer = os.pipe()
    os.close(reader)
    command, variables = [PYTHON, "-m", "quicksand", *words.split()], os.environ | {"PYTHONUNBUFFERED": unbuffered}
    done = subprocess.run(command, stdout=writer, stderr=subprocess.PIPE, env=variables, text=True, check=False)
    os.close(writer)
    assert done.stderr == ""


def test_a_closed_output_is_silent():
    command = ["/bin/sh", "-c", '"$0" -m quicksand up --help >&-', PYTHON]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert (done.returncode, done.stderr) == (0, "")


@pytest.mark.parametrize("program", [["-m", "quicksand"], [launcher.__file__]])
def test_a_deleted_working_directory_is_one_sentence(tmp_path, program):
    (gone := tmp_path / "gone").mkdir()
    command = [PYTHON, *program, "secrets", "relative"]
    done = subprocess.run(command, cwd=gone, preexec_fn=gone.rmdir, capture_output=True, text=True, check=False)
    assert done.stderr == "the working directory has been deleted: change to another one\n"
    assert done.returncode


def test_a_user_without_a_home_is_told_what_to_set(monkeypatch):
    for name in ("HOME", "XDG_DATA_HOME", "XDG_STATE_HOME", "QUICKSAND_STATE"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setattr(pwd, "getpwuid", {}.__getitem__)
    monkeypatch.setattr(os, "geteuid", lambda: 4711)
    with pytest.raises(SystemExit, match="no home directory: set XDG_DATA_HOME"):
        launcher.home()
    with pytest.raises(StackError, match="no home directory: set HOME"):
        layout._states()
    with pytest.raises(StackError, match="no home directory: set HOME"):
        own_servers.variables(given={"OWN_SERVERS": "~/shop"})
    monkeypatch.setenv("XDG_STATE_HOME", "/state")
    assert layout._states() == Path("/state/quicksand")


@pytest.mark.parametrize("closed", [".", ".."])
@pytest.mark.parametrize(
    "code",
    [
        "import launcher; launcher.FILES = launcher.FILES.parent; launcher.main()",  # as in the wheel
        "from quicksand.cli import program; program.main()",
    ],
    ids=["installed", "clone"],
)
def test_an_unreadable_working_directory_is_one_sentence(tmp_path, closed, code):
    (here := tmp_path / "above" / "here").mkdir(parents=True)
    directory = (here / closed).resolve()
    unprivileged = ["setpriv", "--bounding-set=-all", "--inh-caps=-all"] if os.geteuid() == 0 else []
    command = [*unprivileged, PYTHON, "-P", "-c", code, "init", "hotel"]
    done = subprocess.run(
        command, cwd=here, preexec_fn=lambda: directory.chmod(0), capture_output=True, text=True, check=False
    )
    directory.chmod(0o700)
    assert done.stderr == "the working directory cannot be read (Permission denied): change to another one\n"


def test_external_servers_are_found_in_a_new_shell(tmp_path, monkeypatch):
    (tmp_path / ".env").write_text(f"OWN_SERVERS={tmp_path}\n")
    (tmp_path / "servers.env").write_text("QS_BROKER_HOST=broker.example\n")
    monkeypatch.setattr("quicksand.base.login.CHECKOUT", tmp_path)
    assert own_servers.in_use()
    assert own_servers.variables()["QS_BROKER_HOST"] == "broker.example"
    assert not own_servers.in_use({})
