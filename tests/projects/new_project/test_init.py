"""`init`, `upgrade` and `lock`, without a stack."""

import hashlib
import shutil
import signal
import subprocess
import sys
import zipfile
from contextlib import contextmanager

import pytest

import launcher
from outside.checkout import run
from outside.project import made, quicksand
from quicksand.base.checkout import CHECKOUT, PYTHON
from quicksand.base.waiting import until
from quicksand.dev.project import pin
from simulator.testing import free_port

GIT = ("git", "-c", "user.name=test", "-c", "user.email=test@quicksand.example")
OURS = (str(PYTHON), "-m", "quicksand")
STATIC = "infra/localhost/localhost.cfg"
PIN_USERS = ("infra/postgres/Dockerfile", "loadtest/Dockerfile", "services/Dockerfile")
VERSIONED = ("uv.lock", *(f"infra/packages/{name}/pyproject.toml" for name in ("chassis", "simulator", "tools")))


@pytest.fixture(scope="module")
def starter(tmp_path_factory):
    return made(tmp_path_factory.mktemp("starter") / "hotel")


@pytest.fixture
def project(starter, tmp_path):
    return shutil.copytree(starter, tmp_path / "hotel", symlinks=True)


def changed(project):
    return sorted(line[3:] for line in run(project, *GIT, "status", "--porcelain").splitlines())


def later(project, directory, edits):
    """The wheel of a later version, in which these files have other contents. `None` removes one."""
    file = directory / "later.whl"
    with zipfile.ZipFile(project / pin.read(project).fields["wheel"]) as old, zipfile.ZipFile(file, "w") as new:
        files = {name.removeprefix("quicksand/"): old.read(name) for name in old.namelist()}
        files[pin.VERSION_FILE] = files[pin.VERSION_FILE].replace(b'\nversion = "', b'\nversion = "9', 1)
        for name, content in (files | edits).items():
            if content is not None:
                new.writestr(f"quicksand/{name}", content)
    return str(file)


def test_the_starter_passes_its_own_checks(starter):
    quicksand(starter, "generate", "--check")
    run(starter, ".venv/bin/python", "-m", "ruff", "check")
    run(starter, ".venv/bin/python", "-m", "ruff", "format", "--check")
    assert changed(starter) == []


@pytest.mark.long
def test_the_starter_passes_its_own_mypy(starter):
    run(starter, ".venv/bin/python", "-m", "mypy")


def test_it_has_no_code_of_the_tools_or_the_chassis_and_generated_files_say_so(starter):
    files = run(starter, *GIT, "ls-files").splitlines()
    assert [name for name in files if name.startswith(("infra/quicksand", "services/chassis", ".quicksand"))] == []
    for name in ("docker-compose.yml", "infra/edge/haproxy.cfg", "infra/compose/health", "services/Dockerfile"):
        assert name in (starter / "infra/generated.txt").read_text().splitlines()
        assert "Generated" in "".join((starter / name).read_text().splitlines()[:2])


def test_an_upgrade_regenerates_and_touches_nothing_of_the_users(project, tmp_path):
    for name in (".env", "pyproject.toml", "services/slot/service.toml", "infra/edge/mine.cfg"):
        with (project / name).open("a") as file:
            file.write("# mine\n")
    run(project, *GIT, "add", "--all")
    run(project, *GIT, "commit", "--message", "mine")
    wheel = later(project, tmp_path, {STATIC: None, "infra/edge/new.yml": b"new: 1\n"})

    assert "has Quicksand 9" in quicksand(project, "upgrade", wheel)

    others = [name for name in changed(project) if not name.startswith("wheels/")]
    assert others == sorted(
        [STATIC, "infra/edge/new.yml", "infra/generated.txt", "quicksand.lock", *PIN_USERS, *VERSIONED]
    )
    assert not (project / STATIC).exists()
    assert len([*project.glob("wheels/*")]) == 1


@pytest.mark.long
def test_a_file_of_the_users_is_not_overwritten(project, tmp_path):
    (mine := project / "infra/edge/new.yml").write_text("mine")
    said = quicksand(project, "upgrade", later(project, tmp_path, {"infra/edge/new.yml": b"new: 1\n"}), status=1)
    assert "infra/edge/new.yml is yours" in said
    assert mine.read_text() == "mine"


def test_the_wheel_has_no_secret_of_the_clone_that_it_is_made_from(tmp_path):
    run(tmp_path, *GIT, "clone", "--quiet", "--depth=1", CHECKOUT.as_uri(), "clone")
    (tmp_path / "clone/infra/compose/s3.conf").write_text("a secret")
    (tmp_path / "clone/.env").write_text("KEY=a secret")
    code = "from quicksand.dev.project import pin; import pathlib; pin.of(None, wheel=True).save(pathlib.Path('../..'))"
    run(tmp_path / "clone/infra", str(PYTHON), "-c", code)
    with zipfile.ZipFile(next(tmp_path.glob("wheels/*"))) as wheel:
        assert "quicksand/infra/compose/s3.conf" not in wheel.namelist()
        assert b"a secret" not in wheel.read("quicksand/.env")


def test_a_failed_upgrade_leaves_the_project_as_it_was(project, tmp_path):
    wheel = later(project, tmp_path, {"infra/quicksand/dev/generate/redis.py": b"raise SystemExit('it is broken')"})
    said = quicksand(project, "upgrade", wheel, status=1)
    assert "it is broken" in said
    assert "going back to" in said
    assert changed(project) == []
    quicksand(project, "generate", "--check")


@pytest.mark.long
def test_a_new_service_with_an_engine_leaves_no_generated_file_outdated(project):
    quicksand(project, "new-service", "mail", "--from", "notification", "--listens-to", "booking.confirmed")
    quicksand(project, "generate", "--check")


@pytest.mark.long
@pytest.mark.parametrize("ending", [".whl", "-copy.whl"])
def test_a_failed_upgrade_keeps_the_wheel_that_the_user_has_put_into_the_project(project, tmp_path, ending):
    wheel = later(project, tmp_path, {"infra/quicksand/dev/generate/redis.py": b"raise SystemExit('it is broken')"})
    name = pin.of(wheel, wheel=False).fields["wheel"].replace(".whl", ending)
    shutil.move(wheel, project / name)
    assert "going back to" in quicksand(project, "upgrade", name, status=1)
    assert changed(project) == [name]


def test_the_clones_command_acts_on_the_project_that_it_is_called_in(project):
    (project / STATIC).write_text("edited")
    for folder in ("services", ".quicksand/infra"):
        assert STATIC in run(project / folder, *OURS, "generate", "--check", status=1)


def test_the_command_follows_a_pin_that_git_has_changed(project, tmp_path):
    before = quicksand(project, "--version")
    pin.of(later(project, tmp_path, {}), wheel=False).save(project)
    quicksand(project, "generate")
    assert quicksand(project, "--version") == before.replace(" ", " 9")


def test_a_wheel_that_is_not_the_pinned_one_is_not_run(project):
    shutil.rmtree(project / launcher.INSTALLED)
    wheel = next(project.glob("wheels/*"))
    pinned = hashlib.sha256(wheel.read_bytes()).hexdigest()
    assert pinned in (project / launcher.LOCK).read_text()
    wheel.write_bytes(wheel.read_bytes() + b"\0")
    assert "is not the file that quicksand.lock pins" in run(project, "infra/launcher.py", "status", status=1)


@contextmanager
def served(repository):
    """The address of this repository, on the loopback."""
    port = free_port()
    options = ["--export-all", "--listen=127.0.0.1", f"--port={port}", f"--base-path={repository.parent}"]
    url = f"git://127.0.0.1:{port}/{repository.name}"
    daemon = subprocess.check_output(["git", "--exec-path"], text=True).strip() + "/git-daemon"
    with subprocess.Popen([daemon, *options]) as server:
        try:
            assert until(
                lambda: not subprocess.run(["git", "ls-remote", url], capture_output=True, check=False).returncode, 60
            )
            yield url
        finally:
            server.terminate()


@pytest.mark.long
def test_a_git_address_is_pinned_by_its_commit_and_a_clone_fetches_that(project, tmp_path):
    repository = shutil.copytree(project / launcher.INSTALLED, tmp_path / "served" / "quicksand.git")
    for made_by_the_launcher in (launcher.LOCK, launcher.UNPACKED):
        (repository / made_by_the_launcher).unlink()
    for words in (["init"], ["add", "--all"], ["commit", "--message", "a release"], ["tag", "v1"]):
        run(repository, *GIT, *words)
    commit = run(repository, *GIT, "rev-parse", "HEAD").strip()
    with served(repository) as url:
        quicksand(project, "upgrade", f"git+{url}@v1")
        assert pin.read(project).fields["commit"] == commit
        assert f"ADD {url}#{commit} " in (project / "services/Dockerfile").read_text()
        assert [*project.glob("wheels/*")] == []
        run(repository, *GIT, "commit", "--allow-empty", "--message", "later")
        shutil.rmtree(project / launcher.INSTALLED)
        run(project, "infra/launcher.py", "generate", "--check")


@pytest.mark.parametrize(
    ("words", "sentence"),
    [
        (["init", "full"], "is not an empty directory"),
        (["init", "9"], "cannot name a stack"),
        (["upgrade"], "there is no quicksand.lock here"),
    ],
)
def test_a_mistake_is_one_sentence_and_writes_nothing(tmp_path, words, sentence):
    (tmp_path / "full").mkdir()
    (tmp_path / "full" / "mine").touch()
    [said] = run(tmp_path, *OURS, *words, status=1).splitlines()
    assert sentence in said
    assert sorted(path.name for path in tmp_path.rglob("*")) == ["full", "mine"]


@pytest.mark.parametrize("source", ["v2", "missing.whl", str(CHECKOUT / "README.md")])
def test_a_wrong_source_changes_nothing(project, source):
    assert len(quicksand(project, "upgrade", source, status=1).splitlines()) == 1
    assert changed(project) == []


@pytest.mark.long
def test_an_interrupted_init_leaves_nothing(tmp_path):
    command = ["env", "--default-signal", sys.executable, "-m", "quicksand", "init", "hotel"]
    with subprocess.Popen(command, cwd=tmp_path, stderr=subprocess.PIPE, text=True) as init:
        assert until((tmp_path / "hotel" / ".venv").exists, 200)
        init.send_signal(signal.SIGTERM)
        said = init.stderr.read()
    assert "Traceback" not in said
    assert f"interrupted\nthe unfinished project in {tmp_path / 'hotel'} was removed" in said
    assert init.returncode != 0
    assert [*tmp_path.iterdir()] == []


@pytest.mark.long
def test_a_missing_lock_is_named_with_the_command_that_writes_it(project):
    (project / "uv.lock").unlink()
    assert "uv.lock is missing: write it again with quicksand lock" in quicksand(project, "generate", status=2)
    quicksand(project, "lock")
    assert changed(project) == []
