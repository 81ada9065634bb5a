"""A fresh clone, of this repository's last commit and of a project, on a host whose PATH has only docker and git."""

import os
import re
import shutil
import subprocess
import sys
from dataclasses import dataclass, replace
from pathlib import Path

import pytest

from docker_compose.live.conftest import have_images
from installed.conftest import User
from new_project.conftest import NAME
from outside.privileges import require_root
from outside.project import made
from quicksand.base.checkout import CHECKOUT
from quicksand.base.ports import free_base
from quicksand.runtimes.docker import images, ports
from quicksand.runtimes.docker.building import SYSTEM_BUNDLE

pytestmark = pytest.mark.long

OWNER = 4321  # neither root nor the container's user
HOLDS = "every invariant holds"
TEST = ("run", "--rm", "test")


@dataclass(frozen=True)
class Bug:
    """An edit of a file, and the tests that notice it."""

    file: str
    right: str
    wrong: str
    tests: str


BUGS = {
    "shop": Bug(
        "services/order/order/quota.py", "units > limit", "units >= limit", "services/order/tests/test_order_quota.py"
    ),
    "project": Bug("services/slot/slot/handlers.py", "free_hours -= ", "free_hours += ", "services/slot/tests"),
}


@pytest.fixture(scope="module", params=BUGS)
def kind(request):
    return request.param


@pytest.fixture(scope="module")
def compose(kind, tmp_path_factory):
    """Types `docker compose` in the clone, which belongs to another user."""
    require_root("gives a clone to another user", "true")
    have_images()
    name, place = f"{NAME}-alone-{kind}", tmp_path_factory.mktemp(kind)
    source, clone = CHECKOUT if kind == "shop" else made(place / name), place / "a clone"
    subprocess.run(["git", "clone", "--quiet", "--no-hardlinks", source, clone], check=True, umask=0o022)
    (clone / ".build-secrets").mkdir()
    (clone / ".build-secrets/ca").write_bytes(Path(os.environ.get("PIP_CERT") or SYSTEM_BUNDLE).read_bytes())
    (clone / ".build-secrets/ca").chmod(0o644)  # for a proxy
    (clone / ".compose").mkdir(0o700)  # as `quicksand up` leaves it
    (clone / ".compose/.gitignore").write_text("*\n")
    subprocess.run(["chown", "-R", f"{OWNER}:{OWNER}", clone], check=True)
    offline = [str(file) for file in images.SETS[os.environ["IMAGE_SET"]].files if file != images.OFFICIAL]
    variables = {key: value for key, value in os.environ.items() if key == "HOME" or key.startswith("DOCKER_")}
    variables |= ports.block(free_base()) | {
        "PATH": programs(place / "bin", "docker", "git"),
        "COMPOSE_PROJECT_NAME": name,
        "COMPOSE_ENV_FILES": ",".join([".env", *offline]),
        "BUILD_CA": ".build-secrets/ca",
        "BUILDX_NO_DEFAULT_ATTESTATIONS": "1",
    }
    user = User(clone, variables, ("docker", "compose"))
    try:
        yield user
    finally:
        user.types("--profile", "*", "down", "--volumes")
        images.remove_built(name)


def programs(directory, *names):
    directory.mkdir()
    for name in names:
        (directory / name).symlink_to(shutil.which(name))
    return str(directory)


def files(clone):
    """Each path's owner and last change."""
    return {path: (path.lstat().st_uid, path.lstat().st_ctime_ns) for path in (clone, *clone.rglob("*"))}


def test_the_tests_pass_and_leave_the_clone_as_it_was(compose, kind):
    """tests/runtimes/slow_registry runs all of the shop's tests in this way."""
    before = files(compose.directory)
    said = compose.types(*TEST, *([BUGS[kind].tests] if kind == "shop" else []), seconds=3000)
    print(said)
    assert re.search(r"\d+ passed", said)
    assert files(compose.directory) == before


def test_a_planted_bug_fails_them_without_a_rebuild(compose, kind):
    """Beside the host's own .venv, which is private and was made for another system."""
    bug, venv = BUGS[kind], compose.directory / ".venv"
    (venv / "bin").mkdir(parents=True)
    (venv / "bin/python").write_text("made for macOS")
    venv.chmod(0o700)
    before, source = files(venv), (file := compose.directory / bug.file).read_text()
    assert source.count(bug.right) == 1
    try:
        assert " passed" in compose.types(*TEST, bug.tests)
        file.write_text(source.replace(bug.right, bug.wrong))
        assert f"FAILED {bug.tests}" in compose.types(*TEST, "--exitfirst", bug.tests, status=1)
        assert files(venv) == before
    finally:
        file.write_text(source)
        shutil.rmtree(venv)


def test_a_new_file_is_tested_until_it_is_deleted_and_an_unreadable_one_is_named(compose):
    (file := compose.directory / (name := "tests/test_new.py")).write_text("def test_new():\n    assert True\n")
    try:
        file.chmod(0o644)
        assert "1 passed" in compose.types(*TEST, name)
        file.write_text("def test_new():\n    assert False\n")
        file.chmod(0o600)
        assert re.search(rf"(?s){name}.*chmod go\+rX", compose.types(*TEST, name, status=2))
    finally:
        file.unlink()
    assert "not found" in compose.types(*TEST, name, status=pytest.ExitCode.USAGE_ERROR)


def test_quicksand_test_uses_the_container_on_a_host_without_apt_get(compose, kind, tmp_path):
    folder, tests = BUGS[kind].tests.split("/", 1)
    path = programs(tmp_path / "bin", "docker", "git", "dirname", "mktemp", "rm")
    command = compose.having(sys.executable, "-I", "-B", compose.directory / "infra/launcher.py", PATH=path)
    said = replace(command, directory=compose.directory / folder).types("test", tests)
    assert "using containers, because" in said
    assert re.search(r"\d+ passed", said)
    assert not (compose.directory / ".venv").exists()


def test_the_stack_starts_and_the_demo_passes(compose, tmp_path):
    """Also in the way that `make demo` and `make down` take without Python."""
    path = programs(tmp_path / "bin", "docker", "git", "dirname")
    fallback = compose.having(compose.directory / "infra/testing/fallback", PATH=path)
    try:
        compose.types("up", "--wait")
        assert "test" not in compose.types("ps", "--all", "--services").split()
        assert HOLDS in compose.types("run", "--rm", "tools", "demo")
        assert HOLDS in fallback.types("demo")
    finally:
        fallback.types("down")
    assert compose.types("ps", "--all", "--quiet") == ""


def test_the_dev_container_scaffolds_a_service_as_the_clones_owner(compose):
    """An editor gives the container's user the id of the host's, as `--user` does here."""
    clone = compose.directory
    shutil.rmtree(clone / ".quicksand", ignore_errors=True)  # an earlier test has installed it as root
    (clone / ".venv").mkdir()
    os.chown(clone / ".venv", OWNER, OWNER)
    dev = compose.having(*compose.program, "-f", "docker-compose.yml", "-f", ".devcontainer/compose.yml")
    assert "    user: dev\n" in dev.types("config", "test")  # an editor leaves a numeric user as it is
    shell = ("run", "--rm", "--user", f"{OWNER}:{OWNER}", "--env=HOME=/tmp", "--env=USER=dev", "--workdir=/workspace")
    script = "python3 infra/launcher.py new-service gift --emits gift.sent && .venv/bin/quicksand generate --check"
    try:
        dev.types(*shell, "--entrypoint", "bash", "test", "--login", "-c", script)
    finally:
        dev.types("--profile", "test", "down", "--volumes")
    assert (clone / "services/gift/service.toml").exists()
    assert [*(clone / ".venv").iterdir()] == []
    assert {owner for owner, _ in files(clone).values()} == {OWNER}
