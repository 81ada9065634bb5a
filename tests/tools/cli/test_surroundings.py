"""A closed pipe, a deleted working directory a full disk or a user without a usable home is silence or one sentence."""

import errno
import os
import pwd
import subprocess
from contextlib import nullcontext
from pathlib import Path

import pytest

import launcher
from quicksand.base import own_servers, uv
from quicksand.base.checkout import KIT, PYTHON
from quicksand.base.errors import StackError
from quicksand.cli import program
from quicksand.clients.command import sentences
from quicksand.runtimes.native import layout

UNPRIVILEGED = ["setpriv", "--bounding-set=-all", "--inh-caps=-all"] if os.geteuid() == 0 else []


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


@pytest.mark.parametrize("entry", [["-m", "quicksand"], [launcher.__file__]])
def test_a_deleted_working_directory_is_one_sentence(tmp_path, entry):
    (gone := tmp_path / "gone").mkdir()
    command = [PYTHON, *entry, "secrets", "relative"]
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
    command = [*UNPRIVILEGED, PYTHON, "-P", "-c", code, "init", "hotel"]
    done = subprocess.run(
        command, cwd=here, preexec_fn=lambda: directory.chmod(0), capture_output=True, text=True, check=False
    )
    directory.chmod(0o700)
    assert done.stderr == "the working directory cannot be read (Permission denied): change to another one\n"


@pytest.mark.parametrize("command", [[KIT / "infra/native/bootstrap"], [PYTHON, "-m", "quicksand", "down"]])
def test_a_state_directory_that_cannot_be_written_is_one_sentence(tmp_path_factory, command):
    (home := tmp_path_factory.mktemp("h")).chmod(0o555)
    variables = os.environ | {"QUICKSAND_STATE": str(home / "s"), "RUNTIME": "native", "STACK": "a", "LC_ALL": "C"}
    done = subprocess.run([*UNPRIVILEGED, *command], env=variables, capture_output=True, text=True, check=False)
    assert done.returncode
    assert done.stderr == (
        f"the state directory {home}/s cannot be written (Permission denied): correct that, or set QUICKSAND_STATE to"
        " another one\n"
    )


def test_uv_works_without_a_cache_that_it_can_write(tmp_path):
    tmp_path.chmod(0o555)
    code = "from quicksand.base import uv; uv.run('pip', 'list', advice='')"
    variables = {name: value for name, value in os.environ.items() if not name.startswith("UV_")}
    subprocess.run([*UNPRIVILEGED, PYTHON, "-c", code], env=variables | {"XDG_CACHE_HOME": str(tmp_path)}, check=True)


def test_a_damaged_pip_conf_is_not_taken_for_none(tmp_path, monkeypatch):
    (tmp_path / "pip.conf").write_text("index-url = https://mirror.example\n")
    monkeypatch.setenv("PIP_CONFIG_FILE", str(tmp_path / "pip.conf"))
    with pytest.raises(StackError, match=r"pip cannot read its configuration: .*pip.conf"):
        uv.pip_settings.__wrapped__()


@pytest.mark.parametrize("handler", [nullcontext, sentences])
@pytest.mark.parametrize(
    ("error", "remedy"),
    [
        (OSError(errno.ENOSPC, "No space left on device"), "make room on that disk"),
        (OSError(errno.EDQUOT, "Disk quota exceeded", "run.csv"), "make room on that disk"),
        (OSError(errno.EROFS, "Read-only file system", "run.csv"), "mount its file system for writing"),
        (OSError(errno.EACCES, "Permission denied", "run.csv"), "run this as its owner"),
    ],
)
def test_any_command_names_the_remedy_for_a_file_that_it_cannot_write(monkeypatch, capsys, handler, error, remedy):
    def command(*_, **__):
        with handler():
            raise error

    monkeypatch.setattr(program, "_dispatch", command)
    with pytest.raises(SystemExit, match="2"):
        program.main()
    assert f"({error.strerror}): {remedy}" in capsys.readouterr().err


def test_external_servers_are_found_in_a_new_shell(tmp_path, monkeypatch):
    (tmp_path / ".env").write_text(f"OWN_SERVERS={tmp_path}\n")
    (tmp_path / "servers.env").write_text("QS_BROKER_HOST=broker.example\n")
    monkeypatch.setattr("quicksand.base.env_file.FILE", tmp_path / ".env")
    assert own_servers.in_use()
    assert own_servers.variables()["QS_BROKER_HOST"] == "broker.example"
    assert not own_servers.in_use({})
